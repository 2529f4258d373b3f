// The projects and objects that cloud-contract.ts checks: one of each kind that a project is emptied of, created by a
// member. The instance has an empty disk, so that no guest needs to boot.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { notYet, ready, waitUntil } from '../../src/lib/poll.ts';
import { systemClock } from '../../src/lib/system-clock.ts';
import type { HttpClient } from '../../src/net/http.ts';
import { OWNED_KINDS } from '../../src/openstack/owned-kinds.ts';
import type { ApiObject, OwnedKind } from '../../src/openstack/owned-kinds.ts';
import { callFor } from '../../src/openstack/owned.ts';
import { openSession } from '../../src/openstack/session.ts';
import type { Login, Session } from '../../src/openstack/session.ts';
import { PROJECT_DESCRIPTION, verifyName } from '../../src/operations/verify/names.ts';
import { grant } from '../../src/operations/verify/steps/account.ts';
import { listKind } from '../../src/operations/verify/sweep-kinds.ts';

export interface ContractCloud {
  readonly client: HttpClient;
  readonly admin: Login;
}

export interface Parties {
  readonly admin: Session;
  /** A member of the project that holds the objects. */
  readonly owner: Session;
  /** A member of another project. */
  readonly stranger: Session;
}

export interface Created {
  readonly kind: OwnedKind;
  readonly id: string;
  readonly name: string;
}

export function newRunId(): string {
  const time = new Date().toISOString().slice(0, 19).replaceAll(/[-:]/g, '').replace('T', '-');
  return `${time}-${randomBytes(3).toString('hex')}`;
}

export async function createProjects({ client, admin: login }: ContractCloud, run: string): Promise<Parties> {
  const admin = await openSession(client, login);
  const member = async (who: string): Promise<Session> => {
    const [name, password] = [verifyName(run, who), randomBytes(16).toString('hex')];
    const project = await create(admin, 'project', { name, domain_id: 'default', description: PROJECT_DESCRIPTION });
    const user = await create(admin, 'user', { name, domain_id: 'default', password });
    await grant(admin, { project: project.id, user: user.id, role: 'member' });
    return openSession(client, { ...login, user: name, password, project: { id: project.id } });
  };
  return { admin, owner: await member('owner'), stranger: await member('stranger') };
}

export async function createObjects(parties: Parties, run: string): Promise<readonly Created[]> {
  const { owner } = parties;
  // Nothing may still be in creation when the clean-up after a failure begins.
  const results = await Promise.allSettled([
    networking(owner),
    computing(parties, run),
    volumes(parties),
    stacks(owner),
  ]);
  return results.flatMap((result) => {
    if (result.status === 'rejected') throw result.reason;
    return result.value;
  });
}

async function networking(owner: Session): Promise<readonly Created[]> {
  const network = await create(owner, 'network', { name: 'network' });
  const subnet = await create(owner, 'subnet', { network_id: network.id, ip_version: 4, cidr: '192.168.232.0/24' });
  const group = await create(owner, 'security group', { name: 'security-group' });
  const port = await create(owner, 'port', { name: 'port', network_id: network.id, security_groups: [group.id] });
  const router = await create(owner, 'router', { name: 'router' });
  const path = `/routers/${router.id}/add_router_interface`;
  await owner.request('network', { method: 'PUT', path, body: { subnet_id: subnet.id } });
  const [external] = await listKind(owner, 'network', { query: 'router:external=true' });
  const floating =
    external === undefined ? [] : [await create(owner, 'floating IP', { floating_network_id: external.id })];
  return [network, group, port, router, ...floating];
}

async function computing({ admin, owner }: Parties, run: string): Promise<readonly Created[]> {
  const format = { disk_format: 'raw', container_format: 'bare', visibility: 'private' };
  const image = await create(owner, 'image', { ...format, name: 'image' });
  const community = await create(owner, 'image', { ...format, name: 'community-image', visibility: 'community' });
  const hidden = await create(owner, 'image', { ...format, name: 'hidden-image', os_hidden: true });
  await uploadEmptyDisk(owner, image);
  const flavor = await create(admin, 'flavor', { name: verifyName(run, 'flavor'), ram: 64, vcpus: 1, disk: 1 });
  const group = await create(owner, 'server group', { name: 'server-group', policy: 'soft-anti-affinity' });
  const instance = await create(owner, 'instance', {
    name: 'instance',
    imageRef: image.id,
    flavorRef: flavor.id,
    networks: 'none',
  });
  await reaches(owner, instance, 'ACTIVE');
  await owner.request('compute', { method: 'POST', path: `/servers/${instance.id}/action`, body: { lock: null } });
  return [image, community, hidden, group, instance];
}

async function uploadEmptyDisk(owner: Session, image: Created): Promise<void> {
  const directory = await mkdtemp(join(tmpdir(), 'hastack-contract-'));
  try {
    const bodyFile = join(directory, 'empty.raw');
    await writeFile(bodyFile, Buffer.alloc(2 ** 20));
    await owner.request('image', { method: 'PUT', path: `/images/${image.id}/file`, bodyFile });
    await reaches(owner, image, 'active');
  } finally {
    await rm(directory, { recursive: true });
  }
}

async function volumes({ admin, owner }: Parties): Promise<readonly Created[]> {
  const available = async (kind: OwnedKind, fields: ApiObject): Promise<Created> =>
    reaches(owner, await create(owner, kind, fields), 'available');
  const volume = await available('volume', { name: 'volume', size: 1 });
  const snapshot = await available('volume snapshot', { name: 'snapshot', volume_id: volume.id });
  const { services } = await admin.request<{ readonly services: readonly unknown[] }>('volume', {
    path: '/os-services?binary=cinder-backup',
  });
  if (services.length === 0) return [volume, snapshot];
  return [volume, snapshot, await available('volume backup', { name: 'backup', volume_id: volume.id })];
}

async function stacks(owner: Session): Promise<readonly Created[]> {
  const made: Created[] = [];
  for (const name of owner.has('orchestration') ? ['stack', 'second-stack'] : []) {
    const stack = await create(owner, 'stack', { stack_name: name, template: { heat_template_version: '2021-04-16' } });
    made.push(await reaches(owner, { ...stack, name }, 'CREATE_COMPLETE'));
  }
  return made;
}

async function create(session: Session, kind: OwnedKind, fields: ApiObject): Promise<Created> {
  const { service, path, key, version } = OWNED_KINDS[kind];
  const body = key === undefined || kind === 'stack' ? fields : { [key]: fields };
  const answer = await session.request<ApiObject>(service, {
    method: 'POST',
    path,
    body,
    ...(version === undefined ? {} : { version }),
  });
  return {
    kind,
    id: String(unwrapped(kind, answer)['id']),
    name: typeof fields['name'] === 'string' ? fields['name'] : kind,
  };
}

async function reaches(session: Session, object: Created, wanted: string): Promise<Created> {
  await eventually(`${object.name} to be ${wanted}`, async () => {
    const seen = unwrapped(object.kind, await session.request(OWNED_KINDS[object.kind].service, callFor(object)));
    const status = String(seen['stack_status'] ?? seen['status']);
    assert.doesNotMatch(status, /error|failed/i, JSON.stringify(seen));
    return status === wanted;
  });
  return object;
}

function unwrapped(kind: OwnedKind, answer: ApiObject): ApiObject {
  const { key } = OWNED_KINDS[kind];
  return key === undefined ? answer : (answer[key] as ApiObject);
}

export async function eventually(what: string, holds: () => Promise<boolean>): Promise<void> {
  await waitUntil({
    clock: systemClock,
    deadlineMs: 300_000,
    periodMs: 1000,
    what,
    probe: async () => ((await holds()) ? ready(undefined) : notYet('not yet')),
  });
}
