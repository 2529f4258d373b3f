// HTTP from a test, which runs outside of the lab, to what answers inside only: by curl, which is told everything on its
// standard input, passwords too. Manual: curl(1), --config.
import type { HttpAnswer, HttpClient } from '../../../src/net/http.ts';
import { run } from './lab-tools.ts';

type Setting = readonly [name: string, value: string];

/** `curl`: how it is started. */
export function curlClient(
  [program, ...words]: readonly [string, ...string[]],
  always: readonly Setting[],
): HttpClient {
  return {
    close: async () => undefined,
    request: async ({ method, url, headers = {}, body, bodyFile, deadlineMs }) => {
      const settings: readonly Setting[] = [
        ...always,
        ['noproxy', '*'],
        ['url', url],
        ['request', method],
        ['max-time', String(deadlineMs / 1000)],
        ...Object.entries({ ...headers, expect: '' }).map(([name, value]): Setting => ['header', `${name}:${value}`]),
        ...(body === undefined ? [] : [['data-raw', body] as const]),
        ...(bodyFile === undefined ? [] : [['upload-file', bodyFile] as const]),
      ];
      const running = run(program, [...words, '-q', '-sSig', '--http1.1', '--config', '-'], { maxBuffer: 2 ** 26 });
      running.child.stdin?.end(settings.map(([name, value]) => `${name} = ${JSON.stringify(value)}\n`).join(''));
      return answerIn((await running).stdout);
    },
  };
}

function answerIn(text: string): HttpAnswer {
  const end = text.indexOf('\r\n\r\n');
  const [first = '', ...lines] = text.slice(0, end).split('\r\n');
  const headers = lines.map((line): Setting => {
    const colon = line.indexOf(':');
    return [line.slice(0, colon).toLowerCase(), line.slice(colon + 1).trim()];
  });
  return {
    status: Number(first.split(' ')[1]),
    headers: Object.fromEntries(headers),
    setCookies: headers.filter(([name]) => name === 'set-cookie').map(([, value]) => value),
    body: text.slice(end + 4),
  };
}
