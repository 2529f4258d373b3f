// The path of an operator with real servers: no --lab, a sudo user, relative paths in the spec, another working directory.
// One twin stands in for the server, and hastack runs inside the lab's network namespace. Needs root and the lab's packages.
import { spawnSync } from 'node:child_process';
import { copyFile, mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { packageProxyUrl } from '../../src/lab/package-cache.ts';
import { Deployment } from './support/deployment.ts';
import { MINUTES, run } from './support/lab-tools.ts';
import { HASTACK } from './support/running-twins.ts';

const VIP = '10.79.1.10';
/** `services` holds what a container cannot do: set the clock, and open as many files as a server. */
const SPEC = `cluster: operator-path
tuning: small
networks:
  management: { cidr: 10.79.1.0/24, interface: eno1 }
vips:
  public: { network: management, address: ${VIP}, name: cloud.operator-path.example }
  internal: { network: management, address: 10.79.1.9 }
hosts:
  srv1: { roles: [control], addresses: { management: 10.79.1.11 } }
ssh: { user: deployer, config: ssh_config, identity: keys/id_ed25519 }
services:
  chrony: { adjustClock: false }
  haproxy: { maxConnections: 4000 }
`;

let twins: Deployment;

beforeAll(async () => {
  twins = await Deployment.of('operator-path', SPEC);
  const { cluster, paths } = await twins.lab();
  await Promise.all(['keys', 'elsewhere'].map(async (name) => mkdir(join(twins.directory, name))));
  await copyFile(paths.identity, join(twins.directory, 'keys/id_ed25519'));
  // The host key is known only through this file.
  await writeFile(join(twins.directory, 'ssh_config'), `GlobalKnownHostsFile ${paths.knownHosts}\n`);
  await writeFile(twins.spec, `${SPEC}apt: { proxy: '${packageProxyUrl(cluster)}' }\n`);
  await twins.on(
    'srv1',
    `set -e
useradd --create-home --password '*' deployer
echo 'deployer ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/deployer
mv /root/.ssh /home/deployer/; chown -R deployer: /home/deployer/.ssh
echo '10.79.1.200 ldap.operator-path.example' >>/etc/hosts`,
  );
}, 15 * MINUTES);

afterAll(async () => expect(await twins.remove()).toEqual([]), 3 * MINUTES);

function hastack(...words: readonly string[]): { readonly code: number | null; readonly output: string } {
  const [program, ...argv] = twins.inLab([HASTACK, ...words, '../cluster.yaml']);
  const { status, stdout, stderr } = spawnSync(program, argv, {
    cwd: join(twins.directory, 'elsewhere'),
    encoding: 'utf8',
    timeout: 10 * MINUTES,
    maxBuffer: 1 << 26,
  });
  return { code: status, output: `${stdout}${stderr}` };
}

async function neighbour(action: 'add' | 'del'): Promise<void> {
  const [program, ...argv] = twins.inLab(['ip', 'address', action, `${VIP}/32`, 'dev', 'br-management']);
  await run(program, argv);
}

it('changes nothing while another machine has the VIP', { timeout: 3 * MINUTES }, async () => {
  await neighbour('add');
  const { code, output } = hastack('apply');
  await neighbour('del');
  expect(output).toMatch(/cluster\.yaml:6:\d+: The VIP public \(10\.79\.1\.10\) is in use/);
  expect(code).toBe(1);
  expect(await twins.on('srv1', 'find /etc/apt /etc/hosts -name "*hastack*"; grep hastack /etc/hosts; :')).toBe('');
});

it('deploys, is healthy, and then plans nothing', { timeout: 12 * MINUTES }, async () => {
  for (const words of [['apply'], ['status'], ['plan', '--detailed-exitcode']]) {
    const { code, output } = hastack(...words);
    expect(code, `${words.join(' ')}: ${output}`).toBe(0);
  }
  const names = await twins.on('srv1', 'getent hosts srv1 ldap.operator-path.example');
  expect(names).toMatch(/^10\.79\.1\.11\s+srv1\n10\.79\.1\.200\s+ldap\S+\n$/);
});
