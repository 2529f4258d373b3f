// What a spec says of projects, networks and images, in the real services of a whole cloud on twins: made once, exported and made
// again, mended after changes by hand, beside what users made. It needs the edge network `external` for itself:
//   HASTACK_DEPLOY=five-servers npm run real -- test/real/cloud-objects.test.ts
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import type { HttpClient } from '../../src/net/http.ts';
import { logInToDashboard } from '../../src/openstack/dashboard.ts';
import type { Session } from '../../src/openstack/session.ts';
import { send } from '../../src/operations/cloud/maker.ts';
import { comparable, contentsOf, list, named } from './support/cloud-contents.ts';
import { MINUTES, run, say } from './support/lab-tools.ts';
import { NOTHING, TWINS, type TwinCloud, twinCloud } from './support/twin-cloud.ts';
import { withResidentTenant } from './support/tenant/hooks.ts';

withResidentTenant();

const CLOUD = `
domains: [proof, proof-spare]
networks:
  proof-public: { physical: external, external: true }
  proof-vlan: { physical: external, vlan: 120, shared: true, cidr: 10.120.0.0/24, mtu: 1400 }
flavors:
  proof-tiny: { vcpus: 1, ram: 128M, disk: 1 }
  proof-small: { vcpus: 1, ram: 2G, disk: 20, properties: { 'hw:cpu_policy': shared } }
  proof-medium: { vcpus: 2, ram: 4G, disk: 40, swap: 1G }
  proof-large: { vcpus: 4, ram: 8G, disk: 80 }
  proof-diskless: { vcpus: 2, ram: 4G }
  proof-apart: { vcpus: 2, ram: 256M, projects: [proof-physics] }
images:
  proof-linux: { file: images/proof-linux.raw, format: raw, guest: linux, minDisk: 1 }
  proof-windows: { file: images/proof-windows.raw, format: raw, guest: windows, firmware: uefi, agent: true, minRam: 4G }
  proof-private: { file: images/proof-private.raw, format: raw, visibility: private }
volumeTypes: { proof-type: { properties: { speed: fast } } }
quota: { instances: 5, volumes: 5, networks: 10 }
users:
  proof-anna: { keys: { laptop: KEY } }
  proof-ben: { email: ben@example.org }
  proof-cleo: { domain: proof }
  proof-dora: { enabled: false }
groups: { proof-teachers: { users: [proof-ben] }, proof-guests: {} }
projects:
  proof-physics:
    description: Optics
    users: { proof-anna: member, proof-ben: reader }
    groups: { proof-teachers: member }
    networks: { lan: { cidr: 192.168.10.0/24, dns: [10.10.1.1] } }
    routers: { gate: { external: proof-public, networks: [lan], routes: [{ to: 10.20.0.0/16, via: 192.168.10.254 }] } }
    securityGroups: { default: [ping, ssh], web: [https, tcp 8000-8010 from 10.0.0.0/8] }
  proof-biology:
    domain: proof
    users: { proof-cleo: member }
    quota: { instances: 8 }
    networks: { open: { cidr: 192.168.11.0/24 } }
    routers: { plain: { external: proof-public, snat: false, address: 203.0.113.90, networks: [open] } }
courses:
  proof-course: { students: 1, until: 2099-07-31, securityGroups: { default: [ssh] } }
`;

/** What `changeByHand` does, as the plan has to name it. */
const DRIFT = [
  'create domain proof-spare',
  'create group Default/proof-guests',
  'create key pair Default/proof-anna/laptop',
  'create membership Default/proof-teachers/Default/proof-ben',
  'create role Default/proof-physics/user/Default/proof-ben/reader',
  'update flavor proof-small: properties',
  'update image proof-windows: minRam, properties',
  'update network proof-vlan: shared',
  'update project Default/proof-physics: description',
  'update quota Default/proof-physics: instances, networks, volumes',
  'update router Default/proof-physics/gate: routes',
  'update router proof/proof-biology/plain: snat',
  'update security group Default/proof-physics/web: allowed',
  'update subnet Default/proof-physics/lan/192.168.10.0%2F24: dns',
  'update user Default/proof-ben: email',
  'update volume type proof-type: properties',
];

describe.skipIf(TWINS === undefined)('what the cloud holds', () => {
  let twins: TwinCloud;
  let cloud = '';
  let made: Awaited<ReturnType<typeof comparable>>;

  beforeAll(async () => {
    twins = await twinCloud();
    const { directory } = twins;
    await mkdir(join(directory, 'images'));
    // Where an export wants their data too.
    for (const name of ['linux', 'windows', 'private'])
      await writeFile(join(directory, 'images', `proof-${name}.raw`), name.repeat(1024));
    await run('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-C', '', '-f', join(directory, 'key')]);
    cloud = CLOUD.replace('KEY', (await readFile(join(directory, 'key.pub'), 'utf8')).trim());
    await twins.apply(NOTHING);
    await twins.apply(cloud);
    made = await comparable(twins.admin);
  });

  afterAll(async () => {
    await twins.apply(NOTHING);
    await twins.close();
  });

  it('is made by one apply, and a second one changes nothing', async () => {
    const count = (kind: string): number => Object.keys(made).filter((key) => key.startsWith(`${kind} `)).length;
    expect(['projects', 'networks', 'flavors', 'images', 'users'].map(count), Object.keys(made).join('\n')).toEqual([
      3, 4, 6, 3, 5,
    ]);
    expect(await twins.plan(cloud)).toEqual([]);
    expect(await twins.apply(cloud, '--json')).toMatch(/"run-finished".*"changed":0\b/);
  });

  it('is the same, field by field, after export, removal and apply', async () => {
    const { text, missing } = JSON.parse(await twins.hastack('cloud export', '--json')) as {
      readonly text: string;
      readonly missing: readonly string[];
    };
    expect.soft(missing.filter((line) => line.includes('proof') && !line.startsWith('the data of image'))).toEqual([]);
    const exported = onlyOurs(text);
    expect(await twins.plan(exported), exported).toEqual([]);
    await twins.apply(NOTHING);
    expect.soft(Object.values(await contentsOf(twins.admin)).flat()).toEqual([]);
    await twins.apply(exported);
    // The export names every limit, the spec three. From here on the export is what the cloud was made of.
    cloud = exported;
    expect(await comparable(twins.admin)).toEqual(made);
    say(`${Object.keys(made).length} objects compared`);
  });

  it('names and mends a change by hand of each kind, and leaves alone what users made', async () => {
    const { admin } = twins;
    const byUsers = await Promise.allSettled([
      twins.hastack('openstack', '--', 'network', 'create', '--project', 'proof-physics', 'by-client'),
      groupByHorizon(twins, 'by-horizon'),
    ]);
    expect.soft(byUsers.flatMap((each) => (each.status === 'rejected' ? [String(each.reason)] : []))).toEqual([]);
    const theirs = async () =>
      Object.values(await contentsOf(admin))
        .flat()
        .filter(({ name }) => name.startsWith('by-'));
    const before = await comparable(admin);
    await changeByHand(admin);
    expect.soft(await twins.plan(cloud)).toEqual(DRIFT);
    const untouched = (await theirs()).map(({ id, name, revision_number: revision }) => ({
      id,
      name,
      revision_number: revision,
    }));
    expect.soft(untouched.map(({ name }) => name)).toEqual(['by-client', 'by-horizon']);
    await twins.apply(cloud);
    expect.soft(await twins.plan(cloud)).toEqual([]);
    expect.soft(await theirs()).toMatchObject(untouched);
    expect(await comparable(admin)).toEqual(before);
  });
});

/** What others keep on these twins must not become the spec's: it would go with it. */
function onlyOurs(text: string): string {
  const { name: _name, quota, domains, ...kinds } = parse(text) as Readonly<Record<string, object>>;
  const isOurs = (name: string): boolean => name.startsWith('proof');
  const ours = Object.entries(kinds).map(
    ([kind, all]) => [kind, Object.fromEntries(Object.entries(all).filter(([name]) => isOurs(name)))] as const,
  );
  return stringify({ quota, domains: (domains as readonly string[]).filter(isOurs), ...Object.fromEntries(ours) });
}

/** As a member, with the password that hastack gave her, by the form of the page. */
async function groupByHorizon({ client, login, lab }: TwinCloud, name: string): Promise<void> {
  const passwords = parse(await readFile(join(lab.stateDir, 'credentials', 'users.yaml'), 'utf8')) as Readonly<
    Record<string, string>
  >;
  const root = `https://${new URL(login.url).hostname}/`;
  let cookie = '';
  const browser: HttpClient = {
    ...client,
    request: async (request) => {
      cookie = request.headers?.['cookie'] ?? '';
      return client.request(request);
    },
  };
  const deadlineMs = 2 * MINUTES;
  await logInToDashboard({
    client: browser,
    url: root,
    user: 'proof-anna',
    password: passwords['Default/proof-anna'] ?? '',
    deadlineMs,
  });
  const url = `${root}project/security_groups/create/`;
  const form = await client.request({ method: 'GET', url, headers: { cookie }, deadlineMs });
  const [, token] = /name="csrfmiddlewaretoken" value="([^"]+)"/.exec(form.body) ?? [];
  if (token === undefined) throw new Error(`${url} answered ${form.status} without a form: ${form.body.slice(0, 500)}`);
  const body = new URLSearchParams({ csrfmiddlewaretoken: token, name, description: '' }).toString();
  const { status, headers } = await client.request({
    method: 'POST',
    url,
    headers: { cookie, referer: url },
    body,
    deadlineMs,
  });
  // It leads to the new group; after a failure to the list.
  if (!/[0-9a-f-]{36}/.test(headers['location'] ?? ''))
    throw new Error(`${url} answered ${status}, and leads to ${headers['location']}`);
}

async function changeByHand(session: Session): Promise<void> {
  const contents = { ...(await contentsOf(session)), roles: await list(session, ['identity', '/roles', 'roles']) };
  const id = (key: string, name: string): string => named(contents, key, name).id;
  const [physics, ben, spare] = [
    id('projects', 'proof-physics'),
    id('users', 'proof-ben'),
    id('domains', 'proof-spare'),
  ];
  const gateway = {
    network_id: id('networks', 'proof-public'),
    enable_snat: true,
    external_fixed_ips: [{ ip_address: '203.0.113.90' }],
  };
  const telnet = {
    security_group_id: id('security_groups', 'web'),
    project_id: physics,
    direction: 'ingress',
    protocol: 'tcp',
    port_range_min: 23,
    port_range_max: 23,
  };
  const changes: readonly (readonly [Parameters<typeof send>[1], unknown?])[] = [
    [`identity PATCH /domains/${spare}`, { domain: { enabled: false } }],
    [`identity DELETE /domains/${spare}`],
    [`identity DELETE /groups/${id('groups', 'proof-guests')}`],
    [`identity DELETE /groups/${id('groups', 'proof-teachers')}/users/${ben}`],
    [`identity DELETE /projects/${physics}/users/${ben}/roles/${id('roles', 'reader')}`],
    [`identity PATCH /projects/${physics}`, { project: { description: 'Lasers' } }],
    [`identity PATCH /users/${ben}`, { user: { email: 'otto@example.org' } }],
    [`compute DELETE /os-keypairs/laptop?user_id=${id('users', 'proof-anna')}`],
    [`compute POST /flavors/${id('flavors', 'proof-small')}/os-extra_specs`, { extra_specs: { 'hw:cpu_policy': 'dedicated', more: '1' } }],
    [`compute PUT /os-quota-sets/${physics}`, { quota_set: { instances: 99 } }],
    [`volume PUT /os-quota-sets/${physics}`, { quota_set: { volumes: 99 } }],
    [`volume POST /types/${id('volume_types', 'proof-type')}/extra_specs`, { extra_specs: { speed: 'slow' } }],
    [`network PUT /quotas/${physics}`, { quota: { network: 99 } }],
    [`network PUT /networks/${id('networks', 'proof-vlan')}`, { network: { shared: false } }],
    [`network PUT /subnets/${id('subnets', 'lan')}`, { subnet: { dns_nameservers: ['10.10.1.2'] } }],
    [`network PUT /routers/${id('routers', 'gate')}`, { router: { routes: [] } }],
    [`network PUT /routers/${id('routers', 'plain')}`, { router: { external_gateway_info: gateway } }],
    ['network POST /security-group-rules', { security_group_rules: [telnet] }],
  ]; // prettier-ignore
  for (const [request, body] of changes) await send({ session }, request, body);
  await session.request('image', {
    method: 'PATCH',
    path: `/images/${id('images', 'proof-windows')}`,
    headers: { 'content-type': 'application/openstack-images-v2.1-json-patch' },
    body: [
      { op: 'replace', path: '/min_ram', value: 1 },
      { op: 'replace', path: '/hw_firmware_type', value: 'bios' },
    ],
  });
}
