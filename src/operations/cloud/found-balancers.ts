// Load balancers, their listeners and floating IPs as found objects. Parts are read only where the spec names the
// load balancer, or hastack created it or one of its listeners.
import { grouped } from '../../lib/grouped.ts';
import { limiter } from '../../lib/limit.ts';
import { keyOf, listenerName, memberText, outerKey } from '../../model/cloud-objects.ts';
import type { Fields, FoundObject, WantedObject } from '../../model/cloud-objects.ts';
import type { LoadBalancer } from '../../openstack/load-balancers.ts';
import { hasStarted, namesOf } from './found.ts';
import { textsIn } from './maker.ts';
import type { Making } from './maker.ts';
import { NAMED, notesFor, notesInDescription, notesInTags } from './mark.ts';
import type { Mark } from './mark.ts';
import { balancersIn, readListener } from './raw-balancers.ts';
import type { ListenerParts, RawMember, RawPart } from './raw-balancers.ts';
import { listIn } from './raw.ts';
import type { Named, RawCloud, RawInstance } from './raw.ts';
import { renamed } from './spec-names.ts';

const AT_ONCE = 8;

export interface RawFloatingIp {
  readonly id: string;
  readonly project_id: string;
  readonly description: string;
  readonly floating_ip_address: string;
  readonly floating_network_id: string;
  readonly port_id: string | null;
}

interface Input extends Pick<Making, 'session' | 'mark' | 'signal'> {
  readonly raw: RawCloud;
  readonly wanted: readonly WantedObject[];
}

type Keyed = LoadBalancer & Named & { readonly key: string };

interface Known extends Input {
  /** By id. */
  readonly projects: ReadonlyMap<string, string>;
  readonly networks: ReadonlyMap<string, string>;
  readonly managed: readonly Keyed[];
}

export async function foundBalancers(input: Input): Promise<readonly FoundObject[]> {
  const { session, raw, mark, wanted } = input;
  if (!session.has('load-balancer')) return [];
  const projects = namesOf(raw).project;
  const networks = new Map(raw.networks.map(({ id, name }) => [id, name]));
  const projectOf = ({ project_id: id }: LoadBalancer): string => projects.get(id) ?? '';
  const listed = (await balancersIn(input)).filter((each) => projectOf(each) !== '');
  const balancers = renamed(listed, { kind: 'load balancer', wanted, mark }, projectOf).map((each) => ({
    ...each,
    key: `${projectOf(each)}/${keyOf(each.name)}`,
  }));
  const path = `/lbaas/listeners?tags=${encodeURIComponent(mark.tag)}`;
  const tagged = listed.length === 0 ? [] : await listIn(input)<RawPart>('load-balancer', path, 'listeners');
  const own = new Set([...listed, ...tagged].filter((each) => isOwn(mark, each)).map(({ id }) => id));
  const inSpec = new Set(wanted.filter(({ kind }) => kind === 'load balancer').map(({ key }) => key));
  const managed = balancers.filter(
    (each) => stays(each) && (inSpec.has(each.key) || [each, ...each.listeners].some(({ id }) => own.has(id))),
  );
  const known = { ...input, projects, networks, managed };
  const found = balancers.map((balancer: Keyed): FoundObject => {
    const { id, key, renamedTo, provisioning_status: status, vip_address: address } = balancer;
    const notes = notesInTags(mark, balancer);
    // Two aliases of the amphora provider.
    const provider = balancer.provider.replace(/^(?:octavia|amphorav2)$/, 'amphora');
    const network = networks.get(balancer.vip_network_id) ?? null;
    const fields = { status, provider, network, address, listeners: balancer.listeners.length };
    return { kind: 'load balancer', key, id, made: notes !== undefined, notes, renamedTo, fields };
  });
  return [...found, ...(await listeners(known)), ...(await floatingIps(known))];
}

export function isOwn(mark: Mark, { tags }: Pick<RawPart, 'tags'>): boolean {
  return tags.includes(mark.tag);
}

/** One that is being deleted has to be created again, with all its parts. */
function stays({ provisioning_status: status }: LoadBalancer): boolean {
  return status !== 'PENDING_DELETE';
}

async function listeners(known: Known): Promise<readonly FoundObject[]> {
  const { mark, raw } = known;
  const limit = limiter(AT_ONCE);
  const wanted = new Map(known.wanted.filter(({ kind }) => kind === 'listener').map((each) => [each.key, each]));
  const instances = grouped(raw.instances.filter(hasStarted), ({ tenant_id: project }) => project);
  const read = async (balancer: Keyed, id: string): Promise<readonly FoundObject[]> => {
    const parts = await limit(async () => readListener(known, id));
    if (parts === undefined) return [];
    const key = `${balancer.key}/${listenerName(parts.listener.protocol, parts.listener.protocol_port)}`;
    const listed = textsIn(wanted.get(key)?.fields['members']);
    // As the spec spells it: by its address, or by the instance that has this address now. Users may add their own.
    const textsOf = (member: RawMember): readonly string[] => {
      const names = (instances.get(balancer.project_id) ?? [])
        .filter((instance) => hasAddress(instance, member.address))
        .map(({ metadata, name }) => metadata?.[NAMED] ?? name);
      const texts = [...names, member.address].map((name) => memberText(name, member.protocol_port));
      const matching = texts.filter((text) => listed.includes(text));
      return matching.length > 0 || !isOwn(mark, member) ? matching : texts.slice(0, 1);
    };
    const fields = { ...listenerFields(parts, mark), members: parts.members.flatMap(textsOf).toSorted() };
    return [{ kind: 'listener', key, id, made: isOwn(mark, parts.listener), fields }];
  };
  const all = known.managed.flatMap((balancer) => balancer.listeners.map(async ({ id }) => read(balancer, id)));
  return (await Promise.all(all)).flat();
}

function hasAddress({ addresses = {} }: RawInstance, address: string): boolean {
  return Object.values(addresses).some((all) => all.some(({ addr }) => addr === address));
}

export function listenerFields({ listener, pool, members, monitor }: ListenerParts, mark: Mark): Fields {
  const statuses = [listener, pool, monitor, ...members.filter((member) => isOwn(mark, member))].map(
    (part) => part?.provisioning_status ?? 'ACTIVE',
  );
  const names = ['type', 'url_path', 'delay', 'timeout', 'max_retries', 'max_retries_down'];
  const settings = Object.entries(monitor ?? {}).filter(([name, value]) => names.includes(name) && value !== null);
  return {
    status: statuses.find((status) => status !== 'ACTIVE') ?? 'ACTIVE',
    poolProtocol: pool?.protocol ?? null,
    algorithm: pool?.lb_algorithm ?? null,
    persistence: pool?.session_persistence?.type ?? null,
    monitor: monitor === undefined ? null : (Object.fromEntries(settings) as Fields),
  };
}

/** hastack's own by their mark, also after their load balancer is gone; the others by the port they are associated with. */
async function floatingIps(known: Known): Promise<readonly FoundObject[]> {
  const { mark, projects, networks, managed, wanted } = known;
  const byPort = new Map(managed.map(({ vip_port_id: port, key }) => [port, key]));
  const byNote = new Map(
    wanted
      .filter(({ kind }) => kind === 'load balancer')
      .map(({ key }) => [`${outerKey(key)}/${keyOf(notesFor(key).name)}`, key]),
  );
  const all = await listIn(known)<RawFloatingIp>('network', '/floatingips', 'floatingips');
  return all.flatMap((ip): readonly FoundObject[] => {
    const [project, name] = [projects.get(ip.project_id), notesInDescription(mark, ip)?.name];
    const noted = project === undefined || name === undefined ? undefined : `${project}/${keyOf(name)}`;
    const associated = ip.port_id === null ? undefined : byPort.get(ip.port_id);
    const balancer = byNote.get(noted ?? '') ?? associated ?? noted;
    if (balancer === undefined) return [];
    const key = `${balancer}/${keyOf(networks.get(ip.floating_network_id) ?? ip.floating_network_id)}`;
    // One in ERROR may be replaced, which deletes its port.
    const lasts = managed.find((each) => each.key === associated)?.provisioning_status !== 'ERROR';
    const fields = { associated: associated === balancer && lasts, address: ip.floating_ip_address };
    // One that a user has moved to another port is in use there.
    const made = name !== undefined && (ip.port_id === null || associated !== undefined);
    return [{ kind: 'floating IP', key, id: ip.id, made, notes: made ? { name } : undefined, fields }];
  });
}
