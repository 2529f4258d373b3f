// The page, its script and style, and the modules of Debian's noVNC. All are read once, so no request names a file.
// Their paths carry no version, because a browser may load them from several portals during an upgrade.
import { readFileSync, readdirSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import script from '#bundles/portal-page';
import { sha256Hex } from '../lib/hash.ts';
import { LOGO } from '../lib/markup.ts';
import type { Answer } from './answer.ts';
import { Refusal } from './refusal.ts';
import { pathOf } from './request.ts';
import { STYLE } from './style.ts';

export type Assets = (request: IncomingMessage) => Answer;

const PAGE = `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<title>Desktops</title><link rel="icon" href="/icon.svg"><link rel="stylesheet" href="/portal.css">
<script type="module" src="/portal.js"></script></head>
<body><div id="page"></div><noscript>This page needs JavaScript.</noscript></body></html>
`;
const SCRIPT_TYPE = 'text/javascript';

export function readAssets(novnc: string): Assets {
  const assets = new Map([
    ['/', asset('text/html', PAGE)],
    ['/portal.js', asset(SCRIPT_TYPE, script)],
    ['/portal.css', asset('text/css', STYLE)],
    ['/icon.svg', asset('image/svg+xml', `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 32 32">${LOGO}</svg>`)],
    ...novncModules(novnc).map(
      (name) =>
        [`/novnc/${name}`, asset(SCRIPT_TYPE, readFileSync(join(novnc, name), 'utf8'), 'max-age=3600')] as const,
    ),
  ]);
  return (request) => {
    const found = assets.get(pathOf(request));
    if (found === undefined) throw new Refusal('not-found');
    const { headers, text, packed } = found;
    if (request.headers['if-none-match'] === headers.etag) return { status: 304, headers };
    if (!/\bgzip\b/.test(String(request.headers['accept-encoding']))) return { status: 200, headers, body: text };
    return { status: 200, headers: { ...headers, 'content-encoding': 'gzip' }, body: packed };
  };
}

function asset(type: string, text: string, cache = 'no-cache') {
  const etag = `W/"${sha256Hex(text).slice(0, 16)}"`;
  const headers = { 'content-type': `${type}; charset=utf-8`, 'cache-control': cache, vary: 'accept-encoding', etag };
  return { headers, text, packed: gzipSync(text) };
}

function novncModules(directory: string): readonly string[] {
  try {
    return ['core', 'vendor'].flatMap((part) =>
      readdirSync(join(directory, part), { recursive: true, encoding: 'utf8' })
        .filter((name) => name.endsWith('.js'))
        .map((name) => `${part}/${name}`),
    );
  } catch (cause) {
    throw new Error(`${directory} does not hold noVNC: install the package novnc`, { cause });
  }
}
