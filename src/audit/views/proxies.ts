// HAProxy's proxies as rules ask for them: sections with what they inherit, servers with their parameters.
import { basesOf, inheritance, linesOf } from '../../formats/haproxy-cfg-read.ts';
import type { HaproxyLine, HaproxyReadSection } from '../../formats/haproxy-cfg-read.ts';
import { flatMapped } from '../../lib/flat-mapped.ts';
import { remembered, rememberedFor } from '../../lib/remembered.ts';
import { CUT_OFF, showsServers } from '../balancer-fragments.ts';
import type { AuditFile, Estate } from '../estate.ts';

export interface Proxy {
  /** Its place among all sections of the estate, from 0. */
  readonly number: number;
  readonly file: AuditFile<'haproxy'>;
  readonly section: HaproxyReadSection;
  readonly name: string;
  readonly defaults: HaproxyReadSection | undefined;
  /** `defaults`, and those that it is `from`: the nearest first. */
  readonly bases: readonly HaproxyReadSection[];
  /** Its file has a head of its own (global, defaults); one without is read together with others. */
  readonly whole: boolean;
  /** What is read together: its file, or the directory of those without a head. */
  readonly process: string;
  readonly mode: 'tcp' | 'http';
  readonly servers: readonly Server[];
  /** What its servers are, by their ports and its name. */
  readonly serves: Readonly<Record<Served, boolean>>;
}

type Served = 'api' | 'galera' | 'rabbit' | 'memcached';

export interface Server {
  readonly proxy: Proxy;
  readonly line: HaproxyLine;
  readonly name: string;
  readonly address: string;
  readonly port: number | undefined;
  readonly words: readonly string[];
}

/** Sections that hold servers; `words` as for `proxies`. */
export function serverProxies(estate: Estate, ...words: readonly string[]): readonly Proxy[] {
  return proxies(estate, ['backend', 'listen'], ...words);
}

/**
 * Sections of these kinds. With keywords: only those in which one of them stands, or in whose defaults. A rule that names
 * what it is about costs nothing for the thousands of sections that do not have it.
 */
export function proxies(estate: Estate, keywords: readonly string[], ...words: readonly string[]): readonly Proxy[] {
  const known = estate.view(selections);
  const name = keywords.join(' ');
  const front = keywords.includes('frontend');
  const found = known.get(name) ?? estate.view(allProxies).filter(({ section }) => keywords.includes(section.keyword) && (front || showsServers(section))); // prettier-ignore
  known.set(name, found);
  if (words.length === 0) return found;
  const marks = holders(estate, words);
  return marks === undefined ? [] : found.filter(({ number }) => marks[number] !== 0);
}

/** Sections with a server on one of these ports. */
export function proxiesOnPorts(estate: Estate, ports: readonly number[]): readonly Proxy[] {
  if (!ports.some((port) => estate.view(serverPorts).has(port))) return [];
  return serverProxies(estate).filter(({ servers }) => servers.some(({ port = 0 }) => ports.includes(port)));
}

function serverPorts(estate: Estate): ReadonlySet<number | undefined> {
  const ports = new Set<number | undefined>();
  for (const { servers } of serverProxies(estate)) for (const { port } of servers) ports.add(port);
  return ports;
}

/** Sections of any kind in whose own lines one of the keywords stands. */
export function sectionsWith(estate: Estate, ...words: readonly string[]): readonly Proxy[] {
  const marks = holders(estate, words);
  return marks === undefined ? [] : estate.view(allProxies).filter(({ number }) => marks[number] === OWN);
}

/** Whether one of the keywords stands in any line. */
export function isWritten(estate: Estate, ...words: readonly string[]): boolean {
  return words.some((word) => sectionsOfWord(estate, word).length > 0);
}

const [INHERITED, OWN] = [1, 2];

/** For each section by its number, how it has one of the words; nothing when none has. */
function holders(estate: Estate, words: readonly string[]): Uint8Array | undefined {
  const having = words.map((word) => sectionsOfWord(estate, word)).filter(({ length }) => length > 0);
  if (having.length === 0) return undefined;
  const marks = new Uint8Array(estate.view(allProxies).length);
  for (const numbers of having) for (const number of numbers) marks[number] = OWN;
  for (const [base, heirs] of estate.view(heirsOfDefaults))
    if (marks[base] === OWN) for (const heir of heirs) marks[heir] ||= INHERITED;
  return marks;
}

function sectionsOfWord(estate: Estate, word: string): readonly number[] {
  if (!isValue(word)) return estate.view(sectionsByWord).get(word) ?? [];
  return estate
    .view(allProxies)
    .filter(({ section }) => section.lines.some(({ texts }) => texts.includes(word)))
    .map(({ number }) => number);
}

function sectionsByWord(estate: Estate): ReadonlyMap<string, readonly number[]> {
  const index = new Map<string, number[]>();
  const add = (text: string, number: number): void => {
    const known = index.get(text);
    if (known === undefined) index.set(text, [number]);
    else if (known[known.length - 1] !== number) known.push(number);
  };
  for (const { section, number } of estate.view(allProxies)) {
    let above: readonly string[] = [];
    for (const { texts } of section.lines) {
      for (let at = 0; at < texts.length; at++) {
        const text = texts[at] ?? '';
        if (!isValue(text) && text !== above[at]) add(text, number);
      }
      above = texts;
    }
  }
  return index;
}

/** It ends in a digit, as most different words of a file do and few keywords: such words are not worth an index. */
function isValue(word: string): boolean {
  const code = word.charCodeAt(word.length - 1);
  return code >= 48 && code <= 57;
}

function heirsOfDefaults(estate: Estate): readonly (readonly [base: number, heirs: readonly number[]])[] {
  const all = estate.view(allProxies);
  const heirsOf = remembered((_base: HaproxyReadSection): number[] => []);
  for (const { bases, number } of all) for (const base of bases) heirsOf(base).push(number);
  return all
    .filter(({ section }) => section.keyword === 'defaults')
    .map(({ section, number }) => [number, heirsOf(section)]);
}

/** Rules ask for the same few kinds again and again. */
function selections(): Map<string, readonly Proxy[]> {
  return new Map();
}

const NOTHING: Proxy['serves'] = { api: false, galera: false, rabbit: false, memcached: false };
const HEADS: ReadonlySet<string> = new Set(['global', 'defaults']);

function allProxies(estate: Estate): readonly Proxy[] {
  let count = 0;
  return flatMapped(estate.of('haproxy'), (file) => {
    const { sections } = file.document;
    const whole = sections.some(({ keyword }) => HEADS.has(keyword));
    const inherited = whole ? inheritance(file.document) : undefined;
    const shared = whole ? [] : [sharedDefaults(estate, file) ?? []].flat();
    const process = processOf(file.path, whole);
    return sections.map((section) =>
      proxyOf({
        number: count++,
        file,
        section,
        whole,
        process: section.name === CUT_OFF ? '' : process,
        bases: inherited === undefined ? shared : basesOf(section, inherited),
      }),
    );
  });
}

/** Each field by its name: of a spread with more fields V8 makes objects of a shape each, which every rule then reads slowly. */
function proxyOf({
  number,
  file,
  section,
  bases,
  whole,
  process,
}: Omit<Proxy, 'name' | 'defaults' | 'mode' | 'servers' | 'serves'>): Proxy {
  const name = section.name ?? '';
  const mode = effective({ section, bases }, 'mode').at(-1)?.texts[1] === 'http' ? 'http' : 'tcp';
  const proxy: { -readonly [Key in keyof Proxy]: Proxy[Key] } = {
    number,
    file,
    section,
    defaults: bases[0],
    bases,
    whole,
    process,
    name,
    mode,
    servers: [],
    serves: NOTHING,
  };
  proxy.servers = readServers(proxy);
  if (proxy.servers.length > 0) proxy.serves = servedBy(proxy);
  return proxy;
}

/** Deployers write a file for each service beside haproxy.cfg; HAProxy reads them as one, defaults first. */
function sharedDefaults(estate: Estate, file: AuditFile<'haproxy'>): HaproxyReadSection | undefined {
  return flatMapped(estate.hostOf(file).of('haproxy'), ({ document }) => document.sections).find(
    ({ keyword }) => keyword === 'defaults',
  );
}

/** Files without a head in one directory are read together; one with a head may be of another process. */
function processOf(path: string, whole: boolean): string {
  return whole || !/\.d\/[^/]+$/.test(path) ? path : path.slice(0, path.lastIndexOf('/'));
}

/** Lines of the section, or else those of what it inherits. */
export function effective(
  proxy: Pick<Proxy, 'section' | 'bases'>,
  keyword: string,
  next?: string,
): readonly HaproxyLine[] {
  let lines = linesOf(proxy.section, keyword, next);
  for (let at = 0; lines.length === 0 && at < proxy.bases.length; at++)
    lines = linesOf(proxy.bases[at] ?? proxy.section, keyword, next);
  return lines;
}

export function modeOf(proxy: Proxy): 'tcp' | 'http' {
  return proxy.mode;
}

export function isOn(proxy: Proxy, option: string): boolean {
  const line = effective(proxy, 'option', option).at(-1);
  return line !== undefined && line.modifier === undefined && (!isKindOfCheck(line) || line === checkOf(proxy));
}

const CHECKS = ['httpchk', 'tcp-check', 'ssl-hello-chk', 'smtpchk', 'mysql-check', 'pgsql-check', 'redis-check', 'ldap-check', 'spop-check', 'external-check']; // prettier-ignore

export function isKindOfCheck({ keyword, texts }: HaproxyLine): boolean {
  return keyword === 'option' && CHECKS.includes(texts[1] ?? '');
}

/** A proxy has one kind of check: the last one that is written. */
export function checkOf({ section, bases }: Proxy): HaproxyLine | undefined {
  return lastCheck(section) ?? bases.map(lastCheck).find((line) => line !== undefined);
}

/** Thousands of proxies may ask one defaults section, and thousands of servers one proxy. */
export const lastCheck = rememberedFor((section: HaproxyReadSection) =>
  linesOf(section, 'option').findLast(({ texts, modifier }) =>
    CHECKS.includes(texts[modifier === undefined ? 1 : 2] ?? ''),
  ),
);

export function serversOf(proxy: Proxy): readonly Server[] {
  return proxy.servers;
}

function readServers(proxy: Proxy): readonly Server[] {
  const lines = linesOf(proxy.section, 'server');
  if (lines.length === 0) return [];
  // Each default-server adds to those before it, also to those of defaults, and holds for the servers below it.
  const inherited = proxy.bases.reduce((below: string[], base) => defaultParameters(base).concat(below), []);
  const own = linesOf(proxy.section, 'default-server');
  let next = 0;
  const named = lines.map((line) => {
    while ((own[next]?.line ?? Infinity) < line.line) for (const word of argumentsOf(own[next++])) inherited.push(word);
    const words = line.texts;
    const rest = words.slice(3);
    const { address, port } = targetParts(words[2] ?? '');
    return {
      proxy,
      line,
      name: words[1] ?? '',
      address,
      port,
      words: inherited.length === 0 ? rest : [...inherited, ...rest],
    };
  });
  if (!named.some((server) => has(server, 'backup'))) return named;
  const checked = new Set(named.filter((server) => has(server, 'check')).map(targetOf));
  // An unchecked backup that is a checked server again is no further one: it is for the moment when all checks fail.
  return named.filter((server) => has(server, 'check') || !has(server, 'backup') || !checked.has(targetOf(server)));
}

const defaultParameters = rememberedFor((base: HaproxyReadSection) =>
  flatMapped(linesOf(base, 'default-server'), argumentsOf),
);

function argumentsOf(line: HaproxyLine | undefined): readonly string[] {
  return line?.texts.slice(1) ?? [];
}

/** `10.0.0.1:80` */
function targetParts(target: string): { readonly address: string; readonly port: number | undefined } {
  const colon = target.lastIndexOf(':');
  const port = target.slice(colon + 1);
  if (colon < 0 || !/^\d+$/.test(port)) return { address: target, port: undefined };
  return { address: target.slice(0, colon), port: Number(port) };
}

function targetOf({ address, port }: Server): string {
  return `${address}:${port ?? ''}`;
}

/** And no later word takes it back, as `no-check` does with the `check` of default-server. */
export function has({ words }: Server, word: string): boolean {
  if (!words.includes(word)) return false;
  const opposite = oppositeOf(word);
  return !words.includes(opposite) || words.lastIndexOf(opposite) < words.lastIndexOf(word);
}

const oppositeOf = remembered((word: string) => (word === 'disabled' ? 'enabled' : `no-${word}`));

/** The value of a parameter of a server (`inter 2s`); the last one counts. */
export function parameter({ words }: Server, name: string): string | undefined {
  for (let at = words.length - 1; at >= 0; at--) if (words[at] === name) return words[at + 1];
  return undefined;
}

const UNITS = new Map(Object.entries({ us: 0.001, ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 }));

/** A time of HAProxy in milliseconds (the unit without one). */
export function milliseconds(text: string | undefined): number | undefined {
  const match = text === undefined ? null : /^(\d+)(us|ms|s|m|h|d)?$/.exec(text);
  if (match === null) return undefined;
  return Number(match[1]) * (UNITS.get(match[2] ?? 'ms') ?? 1);
}

/** Where clients of this section's servers come in: itself, or the frontends that send to it. */
export function entrances(estate: Estate, proxy: Proxy): readonly Proxy[] {
  return estate.view(allEntrances)[proxy.number] ?? [];
}

/** HAProxy refuses a second backend of one name. A paste may show a few versions of it. */
const MOST_NAMESAKES = 8;

function allEntrances(estate: Estate): readonly (readonly Proxy[] | undefined)[] {
  const sending = senders(estate);
  const counts = remembered((_file: AuditFile) => new Map<string, number>());
  return estate.view(allProxies).map((proxy) => {
    const { file, name, section } = proxy;
    if (section.keyword === 'listen') return [proxy];
    const found = sending(file.host).get(name);
    if (found === undefined || found.length < MOST_NAMESAKES) return found;
    const earlier = counts(file).get(name) ?? 0;
    counts(file).set(name, earlier + 1);
    return earlier < MOST_NAMESAKES ? found : undefined;
  });
}

/** By host and name of the backend. */
function senders(estate: Estate): (host: string | undefined) => ReadonlyMap<string, readonly Proxy[]> {
  const onHost = remembered((_host: string | undefined) => new Map<string, Proxy[]>());
  for (const proxy of proxies(estate, ['frontend', 'listen'], 'default_backend', 'use_backend')) {
    const found = onHost(proxy.file.host);
    for (const { texts } of effective(proxy, 'default_backend').concat(effective(proxy, 'use_backend'))) {
      const known = found.get(texts[1] ?? '');
      if (known === undefined) found.set(texts[1] ?? '', [proxy]);
      else if (known.at(-1) !== proxy) known.push(proxy);
    }
  }
  return onHost;
}

export function timeout(proxy: Proxy, name: string): number | undefined {
  return milliseconds(effective(proxy, 'timeout', name).at(-1)?.texts[2]);
}

const WEB_PORTS = [80, 443, 8080, 15672];
const API_PORTS = [
  5000, 8774, 8775, 8776, 8778, 9292, 9696, 8004, 8000, 8003, 8041, 8042, 9311, 9001, 9876, 8786, 9511, 15868,
];

function servedBy({ servers, name }: Proxy): Proxy['serves'] {
  const onPorts = (wanted: readonly number[]): boolean => servers.some(({ port }) => port !== undefined && wanted.includes(port)); // prettier-ignore
  const isNamed = (word: RegExp, but?: RegExp): boolean =>
    word.test(name) && but?.test(name) !== true && !onPorts(WEB_PORTS);
  return {
    api: onPorts(API_PORTS),
    galera: onPorts([3306]) || isNamed(/galera|mysql|mariadb|percona/i, /admin/i),
    rabbit:
      onPorts([5671, 5672]) || isNamed(/rabbit|amqp/i, /mgmt|management|console|stream\b(?<!upstream)|mqtt|stomp/i),
    memcached: onPorts([11_211]) || isNamed(/memcache/i),
  };
}

/** An API of OpenStack, by the ports of its servers. */
export const isApi = ({ serves }: Proxy): boolean => serves.api;
export const isGalera = ({ serves }: Proxy): boolean => serves.galera;
export const isRabbit = ({ serves }: Proxy): boolean => serves.rabbit;
export const isMemcached = ({ serves }: Proxy): boolean => serves.memcached;
