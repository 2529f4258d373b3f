// An existing Ceph for twins with `lab: { existingCeph: true }`. Its pools and users come from the commands in the guide.
import { mkdirSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { consoleRun } from '../../../src/lab/console.ts';
import type { Lab } from '../../../src/lab/context.ts';
import { sh } from '../../../src/remote/shell.ts';
import { withInput } from '../../../src/resources/script.ts';

export const CEPH_HOST = 'ceph1';
const USERS = ['glance', 'cinder', 'cinder-backup'];
const GUIDE = new URL('../../../docs/guide/storage.md', import.meta.url);

/** `lab up` needs a valid spec before that Ceph runs. */
export function writeCephPlaceholders(directory: string): void {
  const key = Buffer.alloc(28);
  key.writeUInt16LE(16, 10);
  mkdirSync(join(directory, 'ceph'));
  const conf = '[global]\n\tfsid = 00000000-0000-4000-8000-000000000000\n\tmon_host = 127.0.0.1\n';
  writeFileSync(join(directory, 'ceph', 'ceph.conf'), conf);
  for (const user of USERS)
    writeFileSync(join(directory, 'ceph', keyringOf(user)), `[client.${user}]\n\tkey = ${key.toString('base64')}\n`);
}

/** Once for a lab. Replaces the placeholders in `directory`. */
export async function startExternalCeph(lab: Lab, directory: string): Promise<void> {
  const on = async (text: string): Promise<string> => {
    const { code, stdout, stderr } = await consoleRun(lab, CEPH_HOST, { text: `set -e\n${text}`, timeout: 900 });
    if (code !== 0) throw new Error(`${CEPH_HOST}: exit status ${code}: ${stderr}${stdout}`);
    return stdout;
  };
  const address = lab.cluster.hosts.find(({ name }) => name === CEPH_HOST)?.sshAddress ?? '';
  const script = await readFile(new URL('external-ceph.sh', import.meta.url), 'utf8');
  const [, guide] = /```sh\n(for pool [^`]+)```/.exec(await readFile(GUIDE, 'utf8')) ?? [];
  if (guide === undefined) throw new Error(`${GUIDE.pathname} no longer has the commands that create the pools`);
  await on(`mkdir -p /srv/ceph; cd /srv/ceph
${withInput('cat >start', `${script}${guide}`)}
${sh`export ADDRESS=${address} PROXY=${lab.cluster.apt.proxy ?? ''}`}
sh start </dev/null`);
  for (const name of ['ceph.conf', ...USERS.map(keyringOf)])
    writeFileSync(join(directory, 'ceph', name), await on(`cat /srv/ceph/${name}`));
}

function keyringOf(user: string): string {
  return `ceph.client.${user}.keyring`;
}
