// Instances of a spec on a network without SNAT, in a whole cloud on twins: their data are in a new one after `instance rescue`,
// and they are reached by their own addresses, also when the gateway's host is off. Switches a compute host and a gateway off, and
// on again at the end. It needs the edge network `external` for itself:
//   HASTACK_DEPLOY=five-servers npm run real -- test/real/cloud-instances.test.ts
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { cut, healFaults } from '../../src/lab/faults.ts';
import { guestImage } from '../../src/lab/guest-image.ts';
import { inLab } from '../../src/lab/namespace.ts';
import { isOn, power } from '../../src/lab/power.ts';
import { type CloudInstance, listInstances, readInstance } from '../../src/openstack/instances.ts';
import { openSession } from '../../src/openstack/session.ts';
import { send } from '../../src/operations/cloud/maker.ts';
import { type GuestAccess, guestAccess } from '../../src/remote/guest-ssh.ts';
import { type Item, list } from './support/cloud-contents.ts';
import { MINUTES, run, say } from './support/lab-tools.ts';
import { NOTHING, TWINS, type TwinCloud, soon, twinCloud } from './support/twin-cloud.ts';
import { withResidentTenant } from './support/tenant/hooks.ts';

withResidentTenant({ mayReboot: true });

const OPEN = '192.168.11.0/24';

/** The lab's guest keeps nothing on its disk, and lets in every key among its metadata. */
const cloudWith = (image: string, key: string): string => `
networks: { proof-public: { physical: external, external: true } }
flavors: { proof-tiny: { vcpus: 1, ram: 128M, disk: 1 } }
images: { proof-guest: { file: ${image}, format: raw, guest: linux } }
projects:
  proof-rescue:
    users: { admin: member }
    networks: { open: { cidr: ${OPEN} } }
    routers: { proof-plain: { external: proof-public, snat: false, address: 203.0.113.90, networks: [open] } }
    securityGroups: { default: [ping, ssh] }
    instances:
      proof-broken: { image: proof-guest, flavor: proof-tiny, networks: [open], volume: 1, properties: { HA_Enabled: 'False', key: ${key} } }
      proof-lost: { image: proof-guest, flavor: proof-tiny, networks: [open], properties: { HA_Enabled: 'False', key: ${key} } }
`;

let twins: TwinCloud;
let guests: GuestAccess;

describe.skipIf(TWINS === undefined)('instances of a spec', () => {
  let cloud = '';
  const off = new Set<string>();

  beforeAll(async () => {
    twins = await twinCloud();
    await bringBack(off);
    guests = await guestAccess(join(twins.directory, 'key'), 'proof');
    cloud = cloudWith(await guestImage(twins.lab), guests.publicKey);
    await twins.apply(NOTHING);
    const said = await twins.apply(cloud, '--json');
    const [, network = '', via = ''] = /needs a route to open: (\S+) via ([\d.]+)/.exec(said) ?? [];
    expect(network, said).toBe(OPEN);
    await outside(['ip', 'route', 'replace', network, 'via', via]);
  });

  afterAll(async () => {
    await bringBack(off);
    await outside(['ip', 'route', 'flush', 'exact', OPEN]);
    await soon('all is removed', async () => twins.apply(NOTHING), 2 * MINUTES);
    await twins.close();
  });

  it('in ERROR: its data are in a new one after one command', async () => {
    const broken = await instance('proof-broken');
    const written = await fill(broken, 'vda');
    await send({ session: twins.admin }, `compute POST /servers/${broken.id}/action`, { 'os-stop': null });
    await soon('it is stopped', async () =>
      expect((await readInstance(twins.admin, broken.id)).status).toBe('SHUTOFF'),
    );
    await send({ session: twins.admin }, `compute POST /servers/${broken.id}/action`, {
      'os-resetState': { state: 'error' },
    });
    const rescued = await rescue(broken);
    expect.soft(await twins.plan(cloud)).toEqual([]);
    expect(await checksum(rescued, 'vda')).toBe(written);
    expect((await readInstance(twins.admin, broken.id)).status).toBe('ERROR');
    // Twins have little room, and the next test takes a host away.
    for (const { id } of [broken, rescued]) await send({ session: twins.admin }, `compute DELETE /servers/${id}`);
  });

  it('whose host is gone: its disk and its volume are in a new one after one command', async () => {
    const lost = await instance('proof-lost');
    const { host = '' } = lost;
    const written = [await fill(lost, 'vda')];
    await attachVolume(lost);
    written.push(await fill(lost, 'vdb'));
    await soon('nothing is being deleted', async () =>
      expect((await listInstances(twins.admin)).filter(({ task }) => task === 'deleting')).toEqual([]),
    );
    off.add(host);
    await power(twins.lab, host, 'off');
    // Pacemaker switches it on again. Without its cables it stays gone.
    for (const {
      networks: [network = ''],
    } of twins.lab.topology.nics.filter((nic) => nic.host === host))
      await cut(twins.lab, { host, network });
    const isDown = async () =>
      expect((await services()).filter((each) => each['host'] === host)).toMatchObject([{ state: 'down' }]);
    await soon(`Nova misses ${host}`, isDown);
    const rescued = await rescue(lost);
    expect([await checksum(rescued, 'vda'), await checksum(rescued, 'vdb')]).toEqual(written);
    expect((await readInstance(twins.admin, lost.id)).host).toBe(host);
    await isDown();
  });

  it('without SNAT: reached by its own address, also when the host of the gateway is off', async () => {
    const all = await listInstances(twins.admin);
    const target =
      all.find(({ name, status, host = '' }) => name.startsWith('proof') && status === 'ACTIVE' && !off.has(host)) ??
      expect.unreachable(`no instance is left: ${JSON.stringify(all)}`);
    const boot = 'cat /proc/sys/kernel/random/boot_id';
    const before = await inGuest(target, boot);
    const host = await soon('Neutron names the host of the gateway', gatewayHost, MINUTES);
    off.add(host);
    await power(twins.lab, host, 'off');
    // Switched on again by Pacemaker, it must not be the one that answers.
    await cut(twins.lab, { host, network: 'external' });
    say(`${host} is off`);
    expect(await inGuest(target, boot, 30_000)).toBe(before);
  });
});

/** Where the router above would be: in the lab, on no twin. */
async function outside(argv: readonly [string, ...string[]]): Promise<string> {
  const [program, ...words] = inLab(twins.lab.names, argv);
  return (await run(program, words, { timeout: MINUTES })).stdout.trim();
}

async function instance(name: string): Promise<CloudInstance> {
  return (
    (await listInstances(twins.admin)).find((each) => each.name === name) ?? expect.unreachable(`there is no ${name}`)
  );
}

async function inGuest(
  { id, name, host, addresses: [address = ''] }: CloudInstance,
  text: string,
  ms = 2 * MINUTES,
): Promise<string> {
  try {
    return await soon(
      `${name} on ${host} answers at ${address}`,
      async () => outside(guests.argv({ address, user: 'root' }, text)),
      ms,
    );
  } catch (error) {
    const body = { 'os-getConsoleOutput': { length: 20 } };
    say(
      `its console: ${JSON.stringify(await send({ session: twins.admin }, `compute POST /servers/${id}/action`, body).catch(String))}`,
    );
    throw error;
  }
}

/** 1 MiB by chance at 512 MiB, far behind the system; resolves with its checksum. */
async function fill(guest: CloudInstance, disk: string): Promise<string> {
  const write = `dd if=/tmp/data of=/dev/${disk} bs=65536 seek=8192 conv=notrunc,fsync`;
  const sum = await inGuest(
    guest,
    `test -b /dev/${disk} && dd if=/dev/urandom of=/tmp/data bs=65536 count=16 && ${write} && sha256sum </tmp/data`,
  );
  expect(sum).toMatch(/^[0-9a-f]{64} /);
  return sum;
}

async function checksum(guest: CloudInstance, disk: string): Promise<string> {
  return inGuest(guest, `dd if=/dev/${disk} of=/tmp/read bs=65536 skip=8192 count=16 && sha256sum </tmp/read`);
}

async function rescue(old: CloudInstance): Promise<CloudInstance> {
  say((await twins.hastack('instance rescue', old.id)).trim());
  const rescued = await instance(`${old.name}-rescued`);
  expect(rescued.project).toBe(old.project);
  expect(rescued.addresses).not.toEqual(old.addresses);
  return rescued;
}

async function attachVolume({ id, project }: CloudInstance): Promise<void> {
  const owner = { session: await openSession(twins.client, { ...twins.login, project: { id: project } }) };
  const { volume } = await send<{ readonly volume: Item }>(owner, 'volume POST /volumes', {
    volume: { name: 'proof-data', size: 1 },
  });
  const is = async (status: string) =>
    soon(`the volume is ${status}`, async () =>
      expect(await send(owner, `volume GET /volumes/${volume.id}`)).toMatchObject({ volume: { status } }),
    );
  await is('available');
  await send(owner, `compute POST /servers/${id}/os-volume_attachments`, { volumeAttachment: { volumeId: volume.id } });
  await is('in-use');
}

async function services(): Promise<readonly Item[]> {
  const all = await list(twins.admin, ['compute', '/os-services', 'services']);
  return all.filter(({ binary }) => binary === 'nova-compute' || binary === 'nova-conductor');
}

async function gatewayHost(): Promise<string> {
  const [router] = await list(twins.admin, ['network', '/routers?name=proof-plain', 'routers']);
  const [port] = await list(twins.admin, [
    'network',
    `/ports?device_owner=network:router_gateway&device_id=${router?.id}`,
    'ports',
  ]);
  const host = String(port?.['binding:host_id']);
  expect(twins.lab.cluster.hosts.map(({ name }) => name)).toContain(host);
  return host;
}

/** Also what a run left that was killed. Nova takes a host for up for a minute after its last report: only a new one counts. */
async function bringBack(off: ReadonlySet<unknown>): Promise<void> {
  const { lab } = twins;
  const since = Date.now();
  await healFaults(lab);
  const isBack = ({ host, state, status, updated_at: heard }: Item): boolean =>
    state === 'up' && status === 'enabled' && (!off.has(host) || Date.parse(`${String(heard)}Z`) > since);
  const look = async (): Promise<void> => {
    for (const { name } of lab.cluster.hosts)
      if (!(await isOn(lab, name))) await power(lab, name, { action: 'on', bootSeconds: 0 });
    expect((await services()).filter((each) => !isBack(each))).toEqual([]);
  };
  await soon('all hosts are back in Nova', look, 5 * MINUTES);
}
