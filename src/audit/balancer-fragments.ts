// A few lines out of haproxy.cfg or keepalived.conf, shown without the head of their section: they are read as if it
// stood above them. Lines keep their numbers. The section has the name CUT_OFF, by which views keep it from rules that
// ask what is absent. Only a paste that was marked is read so; any other file as its program reads it. Pure.
import type { Parsed } from '../formats/document.ts';
import { parseHaproxyCfg } from '../formats/haproxy-cfg-read.ts';
import type { HaproxyDocument, HaproxyReadSection } from '../formats/haproxy-cfg-read.ts';
import { parseKeepalivedConf } from '../formats/keepalived-conf-read.ts';
import type { KeepalivedDocument, PlacedNode } from '../formats/keepalived-conf-read.ts';

/** No file can name a section so. */
export const CUT_OFF = 'this section';

/** Lines that no other program has. */
export const OF_HAPROXY =
  /^[ \t]*(?:(?:use_backend|default_backend|use-server|default-server|server-template|stick-table|monitor-uri|errorfile|reqi?rep|re[qs]p?add|rspadd|(?:http|tcp)-(?:request|response|check)|ssl-default-(?:bind|server)-[a-z]+) +[^\s=]|acl +\S+ +(?:(?:req\.)?hdr|path|url|req[._]ssl|ssl_|nbsrv|method [A-Z]|base|dst_port)|server +[\w.-]+ +[\w.-]+:\d|bind +[\w.*:]*:\d+(?: +[a-z]|[ \t\r]*$)|option +(?:httpchk|forwardfor|httplog|tcplog|mysql-check|tcp-check)\b|redirect +(?:scheme|prefix|location) |timeout +(?:connect|client|server|tunnel) +\d|stats +(?:socket|uri|enable|auth)\b|balance +(?:roundrobin|leastconn|source)\b)/m;
export const OF_KEEPALIVED =
  /^[ \t]*(?:(?:virtual_ipaddress|virtual_routes|track_script|track_interface|unicast_peer)[ \t]*\{|(?:virtual_router_id|unicast_src_ip|advert_int|notify_master|lb_kind) +[^\s=]|real_server +\S+ +\d+|vrrp_track_(?:process|file) )/m;

/** The last line of a paste that begins in the middle of a section. */
export const MARK = '... cut off\n';
const LONGEST = 20_000;
const DOTS = /^[ \t]*(?:\.{3,}|…|\[\.\.\.\])[ \t\r]*$/gm;
const OF_GLOBAL = /^[ \t]*(?:daemon|chroot|pidfile|nbproc|nbthread|tune\.|ssl-default-|stats +socket|user |[ug]id |lua-load|master-worker|c(?:a|rt)-base|log +[^g\s])/m; // prettier-ignore
const OF_PROXY = /^[ \t]*(?:acl|bind|server|mode|option|timeout|balance|use_backend|default_backend|(?:http|tcp)-re\w+|redirect)\s/m; // prettier-ignore
const HEAD = /^[ \t]*(?:frontend|backend|listen|peers|userlist|resolvers|mailers|cache)[ \t]/m;

/** The block that a statement must stand in. */
const BLOCKS: readonly (readonly [RegExp, string])[] = [
  [/^(?:state|interface|virtual_router_id|priority|advert_int|authentication|virtual_(?:ipaddress\w*|routes|rules)|track_(?:script|interface)|unicast_\w+|nopreempt|preempt_delay|notify(?:_\w+)?|use_vmac|garp_\w+)$/, 'vrrp_instance'],
  [/^(?:real_server|sorry_server|lb_algo|lb_kind|delay_loop|persistence_timeout|protocol)$/, 'virtual_server'],
]; // prettier-ignore

/** With a last line that says so, if it begins in the middle of a section. */
export function markedIfCut(text: string, marginOf: (text: string) => string): string {
  if (text.length > LONGEST || text.startsWith('#!')) return text;
  // A sentence, or a key of YAML, is no line of either.
  const first = /^[> \t]*([^\s>#!.…]\S*)/m.exec(text)?.[1] ?? '';
  if (!/^[a-z][\w.{-]*$/.test(first)) return text;
  const cut = OF_KEEPALIVED.test(text)
    ? BLOCKS.some(([pattern]) => pattern.test(first.replace('{', '')))
    : OF_HAPROXY.test(text) && missingHead(text) !== undefined;
  return cut ? `${text}\n${marginOf(text)}${MARK}` : text;
}

export function readHaproxy(text: string, file: string): Parsed<HaproxyDocument> {
  const head = text.endsWith(MARK) ? missingHead(text) : undefined;
  if (head === undefined) return parseHaproxyCfg(text, file);
  const { document, problems } = parseHaproxyCfg(`${head} "${CUT_OFF}"\n${shown(text)}`, file);
  return { document: { file, sections: document.sections.map(raisedSection) }, problems: problems.map(raised) };
}

export function readKeepalived(text: string, file: string): Parsed<KeepalivedDocument> {
  if (!text.endsWith(MARK)) return parseKeepalivedConf(text, file);
  const parsed = parseKeepalivedConf(shown(text), file);
  const { nodes } = parsed.document;
  const [first] = nodes;
  const block = BLOCKS.find(([pattern]) => pattern.test(first?.words[0] ?? ''));
  if (first === undefined || block === undefined) return parsed;
  const end = nodes.findIndex(({ words }) => /^(?:vrrp_\w+|global_defs|virtual_server\w*)$/.test(words[0] ?? ''));
  const inside = end < 0 ? nodes : nodes.slice(0, end);
  const place = { line: first.line, column: first.column };
  const name = block[1] === 'virtual_server' ? '' : CUT_OFF;
  const around: PlacedNode = {
    ...place,
    keyword: block[1],
    words: [block[1], name],
    wordsAt: [place, place],
    block: inside,
  };
  // The first brace too many is the end of the block whose head is not shown.
  const closing = parsed.problems.find(({ message }) => message.endsWith('closes nothing'));
  return {
    document: { ...parsed.document, nodes: [around, ...nodes.slice(inside.length)] },
    problems: parsed.problems.filter((problem) => problem !== closing),
  };
}

/** Enough of it is shown to judge its servers: the lines between its head and them. */
export function showsServers({ name, lines }: HaproxyReadSection): boolean {
  if (name !== CUT_OFF) return true;
  const has = (pattern: RegExp): boolean => lines.some(({ keyword }) => pattern.test(keyword));
  return has(/^(?:mode|balance|option|cookie|(?:http|tcp)-check)$/) && !has(/^(?:use|default)_backend$/);
}

export function showsInstance({ words, block = [] }: PlacedNode): boolean {
  return words[1] !== CUT_OFF || ['interface', 'virtual_router_id'].every((key) => block.some((node) => node.words[0] === key)); // prettier-ignore
}

function shown(text: string): string {
  return `${text.slice(0, -MARK.length).replaceAll(DOTS, '')}\n`;
}

function missingHead(text: string): string | undefined {
  if (/^[ \t]*(?:global|defaults)\b/m.test(text)) return undefined;
  const above = text.slice(0, HEAD.exec(text)?.index);
  // A misspelt head is a fault of the file.
  if (/^[ \t]*(?:front|back|list)[\w-]*[ \t]/im.test(above)) return undefined;
  if (OF_GLOBAL.test(above) && !OF_PROXY.test(above)) return 'global';
  return OF_PROXY.test(above) || OF_HAPROXY.test(above) ? 'listen' : undefined;
}

function raisedSection(section: HaproxyReadSection): HaproxyReadSection {
  return {
    ...raised(section),
    arguments: section.arguments.map(raised),
    lines: section.lines.map((line) => ({ ...raised(line), words: line.words.map(raised) })),
  };
}

function raised<T extends { readonly line: number }>(place: T): T {
  return { ...place, line: Math.max(1, place.line - 1) };
}
