// Where Debian packages come from, as files and a refresh of the package lists when these files changed.
// Without options nothing is managed and the host keeps its own sources. Source: sources.list(5).
import { createHash } from 'node:crypto';
import type { AptOptions } from '../model/cluster.ts';
import type { Resource } from '../model/resource.ts';
import { sh } from '../remote/shell.ts';
import { absent, file } from './file.ts';
import { LOCK_SECONDS, PATIENTLY } from './packages-scripts.ts';
import { runOnce } from './run.ts';

const FIRMWARE_SOURCES = '/etc/apt/sources.list.d/hastack-firmware.sources';
const KEYRING = '/etc/apt/keyrings/hastack.asc';
const DEBIAN_KEYRING = '/usr/share/keyrings/debian-archive-keyring.gpg';

/** Sources, proxy and key; spread it into the list of resources, before `packages`. */
export function aptSources(options: AptOptions, suite = 'trixie'): readonly Resource[] {
  const files = [...proxyFiles(options), ...keyFiles(options), ...sourceFiles(options, suite)];
  if (files.length === 0) return [];
  const firmware = options.mirror === undefined ? '' : addFirmware(sources(options, suite, 'non-free-firmware'));
  const stamp = createHash('sha256').update(JSON.stringify(files)).update(firmware).digest('hex');
  const script = `export LC_ALL=C.UTF-8\n${PATIENTLY}\n${firmware}${UPDATE} || { printf '%s\\n' "$out"; exit 100; }\n`;
  return [...files, runOnce({ name: 'apt-update', stamp, script, timeout: LOCK_SECONDS + 300 })];
}

const UPDATE = 'patiently apt-get -q -o APT::Update::Error-Mode=any update';

/** Microcode and NIC firmware. A partial mirror lacks the component, and apt would then reject its `main` too. */
function addFirmware(content: string): string {
  return `${sh`printf %s ${content} >${FIRMWARE_SOURCES}; chmod 644 ${FIRMWARE_SOURCES}`}
if ${UPDATE}; then exit 0; fi
if printf '%s\\n' "$out" | grep -q '^E: .*non-free-firmware'; then ${sh`rm -f ${FIRMWARE_SOURCES}`}; fi
`;
}

function proxyFiles(options: AptOptions): readonly Resource[] {
  if (options.proxy === undefined) return [];
  return [
    file({
      path: '/etc/apt/apt.conf.d/01hastack-proxy',
      content: `Acquire::http::Proxy "${options.proxy}";\nAcquire::https::Proxy "${options.proxy}";\n`,
    }),
  ];
}

function keyFiles(options: AptOptions): readonly Resource[] {
  return options.key === undefined ? [] : [file({ path: KEYRING, content: options.key })];
}

function sourceFiles(options: AptOptions, suite: string): readonly Resource[] {
  if (options.mirror === undefined) return [];
  const content = sources(options, suite, 'main');
  return [file({ path: '/etc/apt/sources.list.d/debian.sources', content }), absent('/etc/apt/sources.list')];
}

function sources({ mirror, securityMirror, key }: AptOptions, suite: string, component: string): string {
  const keyring = key === undefined ? DEBIAN_KEYRING : KEYRING;
  return [
    [mirror, `${suite} ${suite}-updates`],
    [securityMirror ?? 'http://deb.debian.org/debian-security', `${suite}-security`],
  ]
    .map(
      ([uri, suites]) =>
        `Types: deb\nURIs: ${uri}\nSuites: ${suites}\nComponents: ${component}\nSigned-By: ${keyring}\n`,
    )
    .join('\n');
}
