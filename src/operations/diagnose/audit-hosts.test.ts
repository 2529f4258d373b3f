// Fetching the configuration of hosts: those that answer are read and audited, those that do not are named.
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';

import { Estate } from '../../audit/estate.ts';
import { RULE_FAMILIES } from '../../audit/rules/registry.gen.ts';
import { audit } from '../../audit/run.ts';

import { FakeTransport } from '../../remote/fake.ts';
import { fetchConfiguration } from './audit-hosts.ts';

const ANSWER = `${gzipSync(Buffer.alloc(1024)).toString('base64')}\n== digests\n== packages\nend-of-facts\n`;

it('reads the hosts that answer and names the one that does not', async () => {
  const handler = () => ({ code: 0, stdout: ANSWER, stderr: '' });
  const transport = new FakeTransport(
    new Map([
      ['a', handler],
      ['b', handler],
    ]),
  );
  transport.cut('b');
  const { tree, reached, unreachable } = await fetchConfiguration(transport, ['a', 'b']);
  expect(reached).toEqual(['a']);
  expect([...unreachable.keys()]).toEqual(['b']);
  expect(tree.files.map(({ path }) => path)).toEqual(['a/var/lib/dpkg/status']);
});

/** What the script of a host answers that has one file of MariaDB. */
function answerWith(cnf: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'hastack-live-'));
  try {
    mkdirSync(join(folder, 'etc/mysql'), { recursive: true });
    writeFileSync(join(folder, 'etc/mysql/my.cnf'), cnf);
    const tar = execFileSync('tar', ['--create', '--gzip', '--directory', folder, 'etc']).toString('base64');
    return `${tar}\n== digests\n== packages\nPackage: mariadb-server\nVersion: 1:11.8.3\n\nend-of-facts\n`;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

it('gives the audit what stands on the hosts: a fault in one, a difference between two', async () => {
  const cnf = (lines: string): string =>
    `[mariadb]\nwsrep_on = ON\nwsrep_provider = /usr/lib/galera/libgalera_smm.so\nwsrep_cluster_address = gcomm://a,b,c\n${lines}\nbinlog_format = ROW\n`;
  const host = (text: string) => () => ({ code: 0, stdout: answerWith(text), stderr: '' });
  const transport = new FakeTransport(
    new Map([
      ['ctl1', host(cnf('wsrep_cluster_name = cloud\nwsrep_node_address = 10.0.0.1'))],
      [
        'ctl2',
        host(cnf('wsrep_cluster_name = clowd\ninnodb_flush_log_at_trx_commit = 0\nwsrep_node_address = 10.0.0.2')),
      ],
    ]),
  );
  const { tree } = await fetchConfiguration(transport, ['ctl1', 'ctl2']);
  const { findings } = audit(new Estate(tree), RULE_FAMILIES.flat());
  expect(findings.map(({ rule, host: name, at }) => [rule, name, at.file, at.line])).toEqual([
    ['DB01', 'ctl2', 'ctl2/etc/mysql/my.cnf', 6],
    ['DB20', 'ctl2', 'ctl2/etc/mysql/my.cnf', 5],
  ]);
});
