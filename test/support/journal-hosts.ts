// Hosts whose journals and copies are real journal files: scripts run in this machine's shell, with its journalctl.
import { execFileSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { COPIES_DIRECTORY } from '../../src/model/central-logs.ts';
import { FakeTransport } from '../../src/remote/fake.ts';
import type { FakeHandler } from '../../src/remote/fake.ts';
import { sh } from '../../src/remote/shell.ts';
import { runShell } from './run-shell.ts';

/** Milliseconds since 1970, then fields as NAME=value. */
export type Written = readonly [number, ...string[]];

/** For each host the entries it has, by the host that they are of. */
export type Journals = Readonly<Record<string, Readonly<Record<string, readonly Written[]>>>>;

export function journalHosts(root: string, journals: Journals): FakeTransport {
  const handlers = Object.entries(journals).map(([host, kept]): [string, FakeHandler] => {
    const [own, copies, files] = [join(root, host, 'own'), join(root, host, 'copies'), join(root, host, 'files')];
    for (const directory of [own, files]) mkdirSync(directory, { recursive: true });
    for (const [of, entries] of Object.entries(kept)) writeJournal(of === host ? own : copies, of, entries);
    const journalctl = sh`journalctl() { case "$*" in *--directory*) command journalctl "$@" ;; *) command journalctl --directory ${own} "$@" ;; esac; }`;
    const here = (text: string): string =>
      text.replaceAll(COPIES_DIRECTORY, copies).replace('find /var/log ', `find ${files} `);
    return [host, ({ text }) => runShell(`${journalctl}\n${here(text)}`)];
  });
  return new FakeTransport(new Map(handlers));
}

function writeJournal(directory: string, host: string, entries: readonly Written[]): void {
  mkdirSync(directory, { recursive: true });
  const boot = `_BOOT_ID=${Buffer.from(host.padEnd(16)).toString('hex')}`;
  const input = entries.flatMap(([at, ...fields]) => [
    Buffer.from(`__REALTIME_TIMESTAMP=${at}000\n__MONOTONIC_TIMESTAMP=${at}000\n${boot}\n`),
    ...[`_HOSTNAME=${host}`, '_PID=7', ...fields].map(exported),
    Buffer.from('\n'),
  ]);
  const output = `--output=${join(directory, `${host}.journal`)}`;
  execFileSync('/lib/systemd/systemd-journal-remote', [output, '-'], { input: Buffer.concat(input), stdio: 'pipe' });
}

/** The binary form of the export format, which takes any value. */
function exported(field: string): Buffer {
  const at = field.indexOf('=');
  const value = Buffer.from(field.slice(at + 1));
  const size = Buffer.alloc(8);
  size.writeUInt32LE(value.length);
  return Buffer.concat([Buffer.from(`${field.slice(0, at)}\n`), size, value, Buffer.from('\n')]);
}
