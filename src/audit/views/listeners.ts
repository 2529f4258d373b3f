// Who listens where on a host: HAProxy by its bind lines, services by their own files.
import { listenOption } from '../../formats/memcached-conf-read.ts';
import type { Place } from '../../formats/document.ts';
import { deepStatementsOf } from '../../formats/brace-conf-read.ts';
import { expands, linesOf } from '../../formats/haproxy-cfg-read.ts';
import type { HaproxyLine } from '../../formats/haproxy-cfg-read.ts';
import { flatMapped } from '../../lib/flat-mapped.ts';
import { grouped } from '../../lib/grouped.ts';
import type { AuditFile, Estate, HostFacts } from '../estate.ts';
import { iniOption } from '../estate.ts';
import { isRabbitHost } from './rabbit.ts';
import { proxies } from './proxies.ts';
import type { Proxy } from './proxies.ts';

export interface Address {
  /** '' is every address of the host. */
  readonly address: string;
  readonly port: number;
}

export interface Bind extends Address {
  readonly proxy: Proxy;
  readonly line: HaproxyLine;
}

/** Of all proxies that take connections. */
export function allBinds(estate: Estate): readonly Bind[] {
  return estate.view(readBinds);
}

function readBinds(estate: Estate): readonly Bind[] {
  return flatMapped(proxies(estate, ['frontend', 'listen']), bindsOf);
}

export function bindsOfProxy(estate: Estate, proxy: Proxy): readonly Bind[] {
  return estate.view(bindsByProxy).get(proxy) ?? [];
}

/** Ports at which any proxy listens. */
export function boundPorts(estate: Estate): ReadonlySet<number> {
  return estate.view(portsOfBinds);
}

function portsOfBinds(estate: Estate): ReadonlySet<number> {
  return new Set(allBinds(estate).map(({ port }) => port));
}

function bindsByProxy(estate: Estate): ReadonlyMap<Proxy, readonly Bind[]> {
  return grouped(allBinds(estate), ({ proxy }) => proxy);
}

/** The addresses on which the proxies of a host listen; '' is every one. */
export function boundOn(estate: Estate, host: string | undefined): ReadonlySet<string> {
  return estate.view(boundByHost).get(host) ?? new Set();
}

function boundByHost(estate: Estate): ReadonlyMap<string | undefined, ReadonlySet<string>> {
  const hosts = grouped(allBinds(estate), ({ proxy }) => proxy.file.host);
  return new Map([...hosts].map(([host, binds]) => [host, new Set(binds.map(({ address }) => address))]));
}

/** Addresses with one port; ranges, sockets and variables are left out. */
function bindsOf(proxy: Proxy): readonly Bind[] {
  const binds: Bind[] = [];
  for (const line of bindLines(proxy)) {
    const target = line.texts[1];
    for (const text of target === undefined || expands(line, 1) ? [] : targetsIn(target)) {
      const found = addressOf(text);
      if (found !== undefined) binds.push({ address: found.address, port: found.port, proxy, line });
    }
  }
  return binds;
}

/** Old releases took an address behind the name of a section: it is given as the bind line that it stands for. */
export function bindLines({ section }: Proxy): readonly HaproxyLine[] {
  const lines = linesOf(section, 'bind');
  const head = section.arguments[0];
  if (head?.text.includes(':') !== true) return lines;
  const { line, column } = head;
  return [
    {
      line,
      column,
      original: line,
      keyword: 'bind',
      conditional: section.conditional,
      words: [{ ...head, text: 'bind' }, head],
      texts: ['bind', head.text],
    },
    ...lines,
  ];
}

export function overlaps(one: Address, other: Address): boolean {
  return one.port === other.port && (one.address === '' || other.address === '' || one.address === other.address);
}

export interface Listener extends Address {
  readonly name: string;
  /** The port at which everybody expects it. */
  readonly usual?: number;
  readonly file: AuditFile;
  readonly place: Place;
}

/** Services that take an address of their own, as far as their files say that they run here. */
export function servicesOf(host: HostFacts): readonly Listener[] {
  return [...database(host), ...broker(host), ...cache(host), ...webServers(host), ...apis(host)];
}

/** `10.0.0.1:80`, `*:80`, `[::]:80`, `ipv4@:80`. */
function addressOf(text: string): Address | undefined {
  const match = /^(?:ipv[46]@)?\[?([\w.:*-]*?)\]?:(\d+)$/.exec(text);
  return match === null ? undefined : { address: normal(match[1] ?? ''), port: Number(match[2]) };
}

function normal(address: string): string {
  return /^(?:\*|0\.0\.0\.0|::)$/.test(address) ? '' : address;
}

function database(host: HostFacts): readonly Listener[] {
  const bind = host.mycnf('bind_address');
  // Files of clients look the same; a member of a cluster is a server.
  const place = bind ?? host.mycnf('wsrep_cluster_address');
  if (place === undefined) return [];
  const port = Number(host.mycnf('port')?.option.value ?? 3306);
  const address = normal(bind?.option.value ?? '');
  return [{ name: 'MariaDB', usual: 3306, file: place.file, place: place.option, address, port }];
}

function broker(host: HostFacts): readonly Listener[] {
  const [file] = host.of('rabbitmq');
  const elsewhere = host.of('erlang').length > 0 || host.of('env').some(({ text }) => /NODE_(?:IP_ADDRESS|PORT)=/.test(text)); // prettier-ignore
  if (!isRabbitHost(host) || file === undefined || elsewhere) return [];
  const own = host.of('rabbitmq').flatMap((each) => each.document.options.filter(({ key }) => key.startsWith('listeners.tcp')).map((option) => ({ each, option }))); // prettier-ignore
  if (own.length === 0) return [{ name: 'RabbitMQ', file, place: { line: 1, column: 1 }, address: '', port: 5672 }];
  return own.flatMap(({ each, option }) => {
    const found = addressOf(/^\d+$/.test(option.value) ? `:${option.value}` : option.value);
    return found === undefined ? [] : [{ name: 'RabbitMQ', usual: 5672, file: each, place: option, ...found }];
  });
}

function cache(host: HostFacts): readonly Listener[] {
  return host.of('memcached').flatMap((file) => {
    const of = (key: string) => file.document.options.findLast((option) => option.key === key);
    const place = of('-l') ?? { line: 1, column: 1 };
    const port = Number(of('-p')?.value ?? 11_211);
    return (listenOption(file.document)?.value ?? '').split(',').map((address) => ({ name: 'memcached', usual: 11_211, file, place, address: normal(address), port })); // prettier-ignore
  });
}

/** Apache's `Listen`, and what uWSGI serves APIs on. */
function webServers(host: HostFacts): readonly Listener[] {
  const apache = host.of('apache').flatMap((file) =>
    deepStatementsOf(file.document.statements, 'listen').flatMap((place) => {
      const text = place.words[1]?.text ?? '';
      const found = addressOf(/^\d+$/.test(text) ? `:${text}` : text);
      return found === undefined ? [] : [{ name: 'Apache', file, place, ...found }];
    }),
  );
  const uwsgi = host.of('oslo').flatMap((file) => {
    const place = iniOption(file.document, 'uwsgi', 'http_socket') ?? iniOption(file.document, 'uwsgi', 'http');
    const found = addressOf(place?.value ?? '');
    return place === undefined || found === undefined ? [] : [{ name: 'uWSGI', file, place, ...found }];
  });
  return [...apache, ...uwsgi];
}

/** Section, options of the address and of the port, the usual port. */
const APIS = [
  { service: 'nova', name: 'nova-api', section: 'DEFAULT', keys: ['osapi_compute_listen', 'osapi_compute_listen_port'], usual: 8774 },
  { service: 'glance', name: 'glance-api', section: 'DEFAULT', keys: ['bind_host', 'bind_port'], usual: 9292 },
  { service: 'neutron', name: 'neutron-server', section: 'DEFAULT', keys: ['bind_host', 'bind_port'], usual: 9696 },
  { service: 'cinder', name: 'cinder-api', section: 'DEFAULT', keys: ['osapi_volume_listen', 'osapi_volume_listen_port'], usual: 8776 },
  { service: 'heat', name: 'heat-api', section: 'heat_api', keys: ['bind_host', 'bind_port'], usual: 8004 },
] as const; // prettier-ignore

/** APIs that say where they listen. Without the option, or under a web server, they serve through another program. */
function apis(host: HostFacts): readonly Listener[] {
  const served = new Set(webServers(host).map(({ port }) => port));
  return host.of('oslo').flatMap((file) =>
    APIS.filter(({ service, usual }) => isOf(file, service) && !served.has(usual)).flatMap(({ name, section, keys, usual }) => {
      const [address, own] = keys.map((key) => iniOption(file.document, section, key));
      const place = own ?? address;
      const port = /^\d+$/.test(own?.value ?? '') ? Number(own?.value) : usual;
      return place === undefined ? [] : [{ name, usual, file, place: address ?? place, address: normal(address?.value ?? ''), port }];
    }),
  ); // prettier-ignore
}

function isOf({ name }: AuditFile, service: string): boolean {
  return new RegExp(`(?:^|/)${service}(?:-api)?\\.conf$`).test(name);
}

/** Those of one `bind`. Most have one, and `split` takes long to see that. */
export function targetsIn(word: string): readonly string[] {
  return word.includes(',') ? word.split(',') : [word];
}
