// What the operator names, found in the cloud. An administrator sees every project's objects, so a name counts only
// among those that the project can use, and must be unique there.
import { contains, parseAddress, parseCidr } from '../../lib/cidr.ts';
import { HastackError } from '../../model/error.ts';
import type { SourceNic, SourceVm } from '../../model/source-vm.ts';
import { listAll } from '../../openstack/pages.ts';
import type { Service, Session } from '../../openstack/session.ts';

export interface Reader {
  readonly admin: Session;
  readonly signal?: AbortSignal | undefined;
}

export interface Named {
  readonly id: string;
  readonly name: string;
}

export interface Flavor extends Named {
  readonly vcpus: number;
  readonly ram: number;
  readonly disk: number;
}

export interface PlannedNic extends Pick<SourceNic, 'key' | 'mac'> {
  readonly from: string | undefined;
  readonly network: Named;
  readonly ip: string | undefined;
}

export interface NicChoices {
  /** Networks by the key of a NIC, by its source network, or by '' for all others. */
  readonly networks: ReadonlyMap<string, string>;
  /** By the key of a NIC, or by '' if there is only one. */
  readonly ips: ReadonlyMap<string, string>;
}

interface RawFlavor extends Flavor {
  readonly swap: number | '';
  readonly 'OS-FLV-EXT-DATA:ephemeral': number;
  readonly 'os-flavor-access:is_public': boolean;
  readonly extra_specs?: Readonly<Record<string, string>>;
}

interface RawNetwork extends Named {
  readonly project_id: string;
  readonly shared?: boolean;
  readonly 'router:external'?: boolean;
}

export const COMPUTE = '2.64';
/** As the network of a NIC: leave it out. */
const NONE = 'none';

export async function list<T>(
  { admin, signal }: Reader,
  service: Service,
  [path, key]: readonly [string, string],
): Promise<readonly T[]> {
  return listAll<T>(admin, service, { path, key, signal, ...(service === 'compute' && { version: COMPUTE }) });
}

/** `usable`: whether it may be found by its name. */
export function pick<T extends Named>(
  found: readonly T[],
  { kind, wanted }: { readonly kind: string; readonly wanted: string },
  usable: (each: T) => boolean = () => true,
): T {
  const namesakes = found.filter((each) => each.name === wanted && usable(each));
  const one = found.find(({ id }) => id === wanted) ?? (namesakes.length === 1 ? namesakes[0] : undefined);
  if (one !== undefined) return one;
  if (namesakes.length > 1)
    throw refused(
      `there is more than one ${kind} ${wanted}`,
      `give its id: ${namesakes.map(({ id }) => id).join(', ')}`,
    );
  const names = found.filter(usable).map(({ name }) => name);
  const others = names.length === 0 ? 'create it first' : `there are: ${names.toSorted().slice(0, 20).join(', ')}`;
  throw refused(`there is no ${kind} ${wanted}`, `${others}${names.length > 20 ? ', …' : ''}`);
}

export function named({ id, name }: Named): Named {
  return { id, name };
}

/** Unless one is named, the smallest public flavor that fits and adds no disks or special requirements. */
export async function flavorFor(
  reader: Reader,
  {
    wanted,
    size,
    diskGiB,
  }: { readonly wanted: string | undefined; readonly size: SourceVm['size']; readonly diskGiB: number },
): Promise<Flavor> {
  const all = await list<RawFlavor>(reader, 'compute', ['/flavors/detail?is_public=None', 'flavors']);
  const fitting = all
    .filter((each) => each['os-flavor-access:is_public'] && !each.swap && !each['OS-FLV-EXT-DATA:ephemeral'])
    .filter((each) => Object.keys(each.extra_specs ?? {}).length === 0)
    .filter(({ vcpus, ram, disk }) => size && vcpus >= size.vcpus && ram >= size.memoryMiB && disk >= diskGiB)
    .toSorted((a, b) => a.ram - b.ram || a.vcpus - b.vcpus || a.disk - b.disk || a.name.localeCompare(b.name));
  const flavor = wanted === undefined ? fitting[0] : pick(all, { kind: 'flavor', wanted });
  const choose = 'choose one with --flavor NAME; to list them: hastack openstack -- flavor list --all';
  if (flavor === undefined) {
    if (size === undefined) throw refused('a disk image does not say which flavor it needs', choose);
    const andDisk = diskGiB === 0 ? '' : ` and a disk of ${diskGiB} GiB`;
    throw refused(`no plain public flavor has ${size.vcpus} vCPU and ${size.memoryMiB} MiB${andDisk}`, choose);
  }
  const { vcpus, ram, disk } = flavor;
  if (disk < diskGiB)
    throw refused(`flavor ${flavor.name} has a disk of ${disk} GiB, and the VM needs ${diskGiB}`, choose);
  return { ...named(flavor), vcpus, ram, disk };
}

/** A NIC is never put on a network by a guess. One that was disconnected is left out unless it is named itself. */
export async function nicsFor(
  reader: Reader,
  { project, nics }: { readonly project: string; readonly nics: readonly SourceNic[] },
  { networks, ips }: NicChoices,
): Promise<readonly PlannedNic[]> {
  const described = nics.map(({ key, network }) => (network === undefined ? key : `${key} (${network})`)).join(', ');
  const stray = [...networks.keys()].find(
    (from) => !nics.some(({ key, network }) => ['', key, network].includes(from)),
  );
  if (stray !== undefined) throw refused(`the VM has no NIC or network "${stray}"`, `its NICs: ${described || 'none'}`);
  const all = await list<RawNetwork>(reader, 'network', ['/networks', 'networks']);
  const usable = (each: RawNetwork): boolean =>
    each.project_id === project || each.shared === true || each['router:external'] === true;
  const mapped = nics.flatMap(({ key, mac, network: from, connected }) => {
    const wanted = networks.get(key) ?? (connected ? (networks.get(from ?? '') ?? networks.get('')) : NONE);
    if (wanted === undefined)
      throw refused(
        `no network is given for ${key}`,
        `map each of ${described}: --network ${key}=NETWORK, or ${key}=${NONE}`,
      );
    return wanted === NONE ? [] : [{ key, mac, from, network: named(pick(all, { kind: 'network', wanted }, usable)) }];
  });
  const unplaced = [...ips.keys()].find((key) =>
    key === '' ? mapped.length !== 1 || ips.size > 1 : !mapped.some((nic) => nic.key === key),
  );
  if (unplaced !== undefined)
    throw refused(
      `no imported NIC takes the address ${ips.get(unplaced)}`,
      `write --ip NIC=ADDRESS; its NICs: ${described}`,
    );
  const planned = mapped.map((nic) => ({ ...nic, ip: ips.get(nic.key) ?? ips.get('') }));
  await Promise.all(planned.map(async (nic) => requireSubnet(reader, nic)));
  return planned;
}

async function requireSubnet(reader: Reader, { network, ip }: PlannedNic): Promise<void> {
  if (ip === undefined) return;
  const subnets = await list<{ readonly cidr: string }>(reader, 'network', [
    `/subnets?network_id=${network.id}`,
    'subnets',
  ]);
  const address = parseAddress(ip);
  if (address && subnets.map(({ cidr }) => parseCidr(cidr)).some((cidr) => cidr && contains(cidr, address))) return;
  const cidrs = subnets.map(({ cidr }) => cidr).join(', ');
  throw refused(`${ip} is not an address of network ${network.name}`, `its subnets: ${cidrs || 'none'}`);
}

export function refused(message: string, hint: string): HastackError {
  return new HastackError({ code: 'refused', message, hint });
}
