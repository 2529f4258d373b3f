// Whom services ask: every address with a port in their files, and where the floating addresses are that lead there.
import type { Option } from '../../formats/document.ts';
import { linesOf } from '../../formats/haproxy-cfg-read.ts';
import { flatMapped } from '../../lib/flat-mapped.ts';
import { grouped } from '../../lib/grouped.ts';
import type { AuditFile, Estate } from '../estate.ts';
import { iniOption } from '../estate.ts';
import { allBinds } from './listeners.ts';
import type { Bind } from './listeners.ts';
import { addressesFor } from './names.ts';
import { modeOf, serverProxies, serversOf } from './proxies.ts';
import { bare, entries, vrrpInstances } from './vrrp.ts';

export interface Call {
  readonly file: AuditFile<'oslo'>;
  readonly option: Option;
  readonly scheme: string;
  /** An address, or a name that no hosts file knows. */
  readonly host: string;
  readonly port: number;
  /** The scheme is a default and stands nowhere. */
  readonly implied?: true;
}

const URL_PARTS =
  /^(?<scheme>[a-z+]+):\/\/(?:[^@/]*@)?(?<host>\[[\da-f:]+\]|[^\s/:?,[\]]+)(?::(?<port>\d+))?(?:[/?]|$)/i;
const PORTS: Readonly<Record<string, number>> = { http: 80, https: 443, mysql: 3306 };
const OLD_KEYSTONE_PORT = 35_357;

export function calls(estate: Estate): readonly Call[] {
  return estate.view(allCalls);
}

function allCalls(estate: Estate): readonly Call[] {
  return estate.of('oslo').flatMap((file) => [
    ...file.document.sections.flatMap(({ options }) => flatMapped(options, (option) => byUrl(file, option))),
    ...byParts(file),
  ]).map((call) => ({ ...call, host: resolved(estate, call) })); // prettier-ignore
}

function byUrl(file: AuditFile<'oslo'>, option: Option): readonly Call[] {
  if (!option.value.includes('://') || /[$%{<]/.test(option.value)) return [];
  const { scheme = '', host = '', port } = URL_PARTS.exec(option.value)?.groups ?? {};
  const short = scheme.toLowerCase().replace(/\+.*/, '');
  const number = port === undefined ? PORTS[short] : Number(port);
  return host === '' || number === undefined ? [] : [{ file, option, scheme: short, host: host.replaceAll(/[[\]]/g, ''), port: number }]; // prettier-ignore
}

/** Until Mitaka the address of Keystone stood in three options, with https as the default of one. */
function byParts(file: AuditFile<'oslo'>): readonly Call[] {
  return [...new Set(file.document.sections.map(({ name }) => name))].flatMap((name) => {
    const option = iniOption(file.document, name, 'auth_host');
    if (option === undefined || iniOption(file.document, name, 'identity_uri') !== undefined) return [];
    const scheme = iniOption(file.document, name, 'auth_protocol');
    const port = Number(iniOption(file.document, name, 'auth_port')?.value ?? OLD_KEYSTONE_PORT);
    const call = { file, option, host: option.value, port, scheme: scheme?.value ?? 'https' };
    return [scheme === undefined ? { ...call, implied: true as const } : call];
  });
}

function resolved(estate: Estate, { file, host }: Call): string {
  return addressesFor(estate.hostOf(file), host)[0]?.line.address ?? host;
}

/** Addresses that move between hosts: Keepalived's, and those of the proxy that are no server's. */
export function floatingAddresses(estate: Estate): ReadonlySet<string> {
  return estate.view(allFloating);
}

function allFloating(estate: Estate): ReadonlySet<string> {
  const held = vrrpInstances(estate).flatMap(({ node }) =>
    ['virtual_ipaddress', 'virtual_ipaddress_excluded'].flatMap((block) =>
      entries(node, block).map(({ words }) => bare(words[0] ?? '')),
    ),
  );
  const servers = new Set(serverProxies(estate).flatMap((proxy) => serversOf(proxy).map(({ address }) => address)));
  const bound = allBinds(estate).flatMap(({ address }) => (address === '' || servers.has(address) ? [] : [address]));
  return new Set([...held, ...bound]);
}

export type Speech = 'tls' | 'plain';

/** What a port of the proxy speaks; undefined when it only passes bytes on, or when its lines differ. */
export function spokenAt(estate: Estate, address: string, port: number): Speech | undefined {
  const known = estate.view(speeches);
  const kinds = new Set([address, ''].flatMap((each) => [...(known.get(`${each}:${port}`) ?? [])]));
  const [only] = kinds;
  return kinds.size === 1 ? only : undefined;
}

/** Whether HAProxy listens there, on any host. */
export function isBoundAt(estate: Estate, address: string, port: number): boolean {
  return [address, ''].some((each) => estate.view(speeches).has(`${each}:${port}`));
}

/** By `ADDRESS:PORT`. */
function speeches(estate: Estate): ReadonlyMap<string, ReadonlySet<Speech | undefined>> {
  const binds = grouped(allBinds(estate), ({ address, port }) => `${address}:${port}`);
  return new Map([...binds].map(([place, all]) => [place, new Set(all.map(speechOf))]));
}

function speechOf({ proxy, line }: Bind): Speech | undefined {
  if (line.texts.includes('ssl')) return 'tls';
  return modeOf(proxy) === 'http' && linesOf(proxy.section, 'bind').length > 0 ? 'plain' : undefined;
}
