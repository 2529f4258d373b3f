import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { oldCertificates } from './old-certificates.ts';

const directory = mkdtempSync(join(tmpdir(), 'old-certificates-'));
afterAll(() => rmSync(directory, { recursive: true }));

function issue(name: string, by?: string): void {
  const request = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=${name} -keyout ${name}.key -out ${name}.crt`;
  const issuer = by === undefined ? [] : ['-CA', `${by}.crt`, '-CAkey', `${by}.key`];
  execFileSync('openssl', [...request.split(' '), ...issuer], { cwd: directory, stdio: 'pipe' });
  writeFileSync(join(directory, `${name}.pem`), '');
}

it("deletes what the cluster's CA issued for a VIP that neither the spec nor haproxy.cfg names", () => {
  issue('ca');
  for (const name of ['haproxy-public', 'haproxy-desk', 'haproxy-address.desk', 'haproxy-named', 'galera'])
    issue(name, 'ca');
  issue('haproxy-foreign');
  const config = join(directory, 'haproxy.cfg');
  const { unless = '', script } = oldCertificates(['haproxy-public'], { directory, config }).desired;
  const status = (text: string) => spawnSync('sh', ['-ec', `exec 3>&1\n${text}`]).status;
  expect(status(unless), 'without haproxy.cfg').toBe(0);

  writeFileSync(config, `bind :443 ssl crt ${directory}/haproxy-named.pem\n`);
  const before = readdirSync(directory);
  expect([status(unless), status(script), status(unless)]).toEqual([1, 0, 0]);
  expect(readdirSync(directory)).toEqual(before.filter((name) => !name.includes('desk')));
});
