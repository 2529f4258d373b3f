// FM and TY: lines that no program reads, and slips of the pen that programs read as something else.
// What a reader could not make sense of is a finding too; the rest of the file is still audited.
import { deepStatementsOf } from '../../../formats/brace-conf-read.ts';
import { sectionsAt } from '../../../formats/corosync-conf-read.ts';
import type { Option, Place } from '../../../formats/document.ts';
import type { PlacedNode } from '../../../formats/keepalived-conf-read.ts';
import { mariadbName } from '../../../formats/overrides.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import type { AuditFile, Estate } from '../../estate.ts';
import { lineOf } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { isGap } from '../../views/gaps.ts';
import { strangers } from '../../views/strangers.ts';
import type { Kind } from '../../views/strangers.ts';
import { holdsSecret } from '../../views/secrets.ts';
import { valueLines } from '../../views/value-lines.ts';
import type { ValueLine } from '../../views/value-lines.ts';
import { sectionsWith } from '../../views/proxies.ts';
import type { Proxy } from '../../views/proxies.ts';
import { isCommand } from '../../views/commands.ts';

/** Kinds whose program passes over a line it does not understand; Debian ships such lines itself. */
const LENIENT = new Set(['memcached', 'pacemaker', 'globals', 'packstack', 'env', 'hosts', 'libvirt']);

/** Lines without effect that stand in every memcached.conf of Debian. */
const SHIPPED = /^(?:-d|logfile \/var\/log\/memcached\.log)\s*$/;
const ADDRESS = /^(?:(?:1?\d?\d|2[0-4]\d|25[0-5])\.){3}(?:1?\d?\d|2[0-4]\d|25[0-5])(?:$|[/:])/;
const OF_ADDRESSES = /addr|(?:^|[_. -])v?ips?(?:$|[_. -])|host|ur[li]|server|listen|bind|connection|gateway|endpoint|initial.cluster$/i; // prettier-ignore
/** By OS89. */
const JUDGED_ELSEWHERE = /^(?:my_ip|local_ip|ovn_encap_ip|server_listen|server_proxyclient_address|nova_metadata_(?:host|ip)|target_ip_address|bind_ip)$|version|pass|secret/; // prettier-ignore
/** Four numbers or more, or three that begin as an address of a private network does. No part of a name or a path. */
const DOTTED = /(?<=^|[\s,=:"'[]|\/\/)(?:\d{1,4}(?:\.{1,2}\d{1,7}){3,7}|(?:10|172|192|127|0)\.\d{1,6}\.\d{1,6})(?=$|[\s,:/"'\]])/g; // prettier-ignore

const rules: readonly Rule[] = [
  {
    id: 'FM01', letter: 'M', effect: 'upkeep', source: 'the manual of the format',
    title: 'A line that the program does not read',
    explanation: 'The program refuses the file, or does without the line: it will not start after the next restart, or does not do what is written.',
    remediation: 'Mend the line.',
    evaluate: (estate) => estate.files.filter(({ kind }) => !LENIENT.has(kind)).flatMap(problemHits),
  },
  {
    id: 'FM02', letter: 'L', effect: 'upkeep', source: 'the manual of the format',
    title: 'A line without effect',
    explanation: 'The program passes over it; whoever reads the file expects it to count.',
    remediation: 'Remove or mend the line.',
    evaluate: (estate) => estate.files.filter(({ kind }) => LENIENT.has(kind)).flatMap((file) => problemHits(file).filter(({ at }) => file.kind !== 'memcached' || !SHIPPED.test(lineOf(file, at.line ?? 1)))),
  },
  {
    id: 'TY01', letter: 'H', effect: 'outage', source: 'RFC 791: four numbers from 0 to 255',
    title: 'An address that is none',
    explanation: 'Programs look it up as a name, or take another address: what it stands for is not reached.',
    remediation: 'Write four numbers from 0 to 255.',
    evaluate: (estate) => estate.files.flatMap((file) => addressWords(file).filter(({ text }) => isNearlyAddress(text)).map((word) => hit(file, word, `${word.text} is no address${word.text.split('.').length === 7 ? ': two are run together, without a separator' : ''}`))),
  },
  {
    id: 'TY02', letter: 'H', effect: 'outage', source: 'the manuals of keepalived and HAProxy',
    title: 'A space or hyphen inside a keyword',
    explanation: 'The program does not know the word: it stops, or does without the setting.',
    remediation: 'Write the keyword in one piece.',
    evaluate: (estate) => meantOtherwise(estate, 'split'),
  },
  {
    id: 'TY03', letter: 'M', effect: 'upkeep', source: 'the manual of the format: the last value counts',
    title: 'One setting several times with different values',
    explanation: 'The last one counts; whoever changes another one wonders.',
    remediation: 'Keep one of them.',
    evaluate: (estate) => [
      ...[...estate.of('mycnf'), ...estate.of('sysctl'), ...estate.of('rabbitmq'), ...estate.of('ceph')].flatMap((file) => repeated(file, optionGroups(file))),
      ...estate.of('keepalived').flatMap((file) => blocks(file.document.nodes).flatMap((block) => repeatedWords(file, block))),
    ],
  },
  {
    id: 'TY04', letter: 'H', effect: 'outage', source: 'the manuals of keepalived and HAProxy',
    title: 'A misspelt keyword',
    explanation: 'The program does not know the word: it stops, or does without the setting.',
    remediation: 'Write the keyword as the manual has it.',
    evaluate: (estate) => [...meantOtherwise(estate, 'misspelt'), ...sectionsWith(estate, '{', '}', '{}', '}}').flatMap(braces)],
  },
]; // prettier-ignore

export default rules;

function problemHits(file: AuditFile): readonly Hit[] {
  // What rabbitmqctl prints, and a manifest of Kubernetes, only hold lines of the format.
  if (file.isCopy && /^(?:Status of node |Cluster status of node |apiVersion: )|\{running_applications,/m.test(file.text)) return []; // prettier-ignore
  const own = file.problems.filter(({ line }) => !file.isCopy || !(isGap(lineOf(file, line)) || isCommand(file, line)));
  return own.map((problem) => hit(file, problem, problem.message));
}

interface Word extends Place {
  readonly text: string;
}

/** Words that should be addresses. */
function addressWords(file: AuditFile): readonly Word[] {
  switch (file.kind) {
    case 'haproxy':
      return haproxyAddresses(file as AuditFile<'haproxy'>);
    case 'keepalived':
      return flatMapped(blocks((file as AuditFile<'keepalived'>).document.nodes), ({ keyword: name, block = [] }) => {
        const isList = /^(?:unicast_peer|virtual_ipaddress(?:_excluded)?)$/.test(name);
        return flatMapped(block, (node) => {
          const at = node.keyword === 'unicast_src_ip' ? 1 : 0;
          return (isList || at > 0) && isNearlyAddress(node.words[at] ?? '') ? [wordOf(node, at)] : [];
        });
      });
    case 'corosync':
      return ['nodelist.node', 'totem.interface'].flatMap((path) =>
        sectionsAt((file as AuditFile<'corosync'>).document.nodes, path)
          .flatMap(({ nodes }) => nodes)
          .flatMap((node) =>
            node.kind === 'option' && /^(?:ring\d+_addr|bindnetaddr)$/.test(node.key)
              ? [{ text: node.value, ...node.valueAt }]
              : [],
          ),
      );
    case 'drbd':
      return deepStatementsOf((file as AuditFile<'drbd'>).document.statements, 'address').flatMap(({ words }) => {
        return words.slice(1).filter(({ text }) => text !== 'ipv4');
      });
    case 'mycnf': {
      const all = flatMapped((file as AuditFile<'mycnf'>).document.sections, ({ options }) => options);
      const own = all.filter(({ key }) => /^(?:wsrep_(?:node|cluster)_address|bind_address)$/.test(mariadbName(key)));
      return flatMapped(own, ({ value, valueAt }) => membersIn(value).map((text) => wordAt(text, valueAt)));
    }
    case 'pacemaker': {
      const all = flatMapped((file as AuditFile<'pacemaker'>).document.resources, ({ attributes }) => attributes);
      const own = all.filter(({ key }) => /^(?:ip|ipaddr|host_list)$/.test(key));
      return flatMapped(own, ({ value, valueAt }) =>
        (value.includes(' ') ? value.split(' ') : [value]).filter(isNearlyAddress).map((text) => wordAt(text, valueAt)),
      );
    }
    case 'memcached':
      return (file as AuditFile<'memcached'>).document.options
        .filter(({ key }) => /^-*(?:l|listen)$/.test(key))
        .flatMap(({ value, valueAt }) => membersIn(value).map((text) => wordAt(text, valueAt)));
    default:
      return flatMapped(valueLines(file, /\d\.+\d/), addressesIn);
  }
}

function addressesIn({ key, value, line, column }: ValueLine): readonly Word[] {
  if (!OF_ADDRESSES.test(key) || JUDGED_ELSEWHERE.test(key)) return [];
  // What stands before an @ is an account.
  const hosts = value.replaceAll(/(?<=\/\/|,)[^@,]{0,200}@/g, '');
  return (hosts.match(DOTTED) ?? []).map((text) => ({ text, line, column }));
}

/** `gcomm://10.0.0.1,10.0.0.2?pc.wait_prim=no` is two; a plain address is itself. */
function membersIn(value: string): readonly string[] {
  return value.replace(/^gcomm:\/\//, '').replace(/\?.*$/, '').split(',').map((member) => member.trim()); // prettier-ignore
}

function wordOf({ words, wordsAt }: PlacedNode, index: number): Word {
  return wordAt(words[index] ?? '', wordsAt[index] ?? { line: 1, column: 1 });
}

function wordAt(text: string, { line, column }: Place): Word {
  return { text, line, column };
}

/** Digits and dots that were meant as an IPv4 address: too few or too many dots, a number above 255. */
function isNearlyAddress(word: string): boolean {
  if (!/^\d/.test(word) || ADDRESS.test(word)) return false;
  const text = (word.split('/')[0] ?? '').replace(/:\d+$/, '');
  if (!/^\d[\d.]*$/.test(text) || !text.includes('.')) return false;
  const parts = text.split('.');
  return parts.length !== 4 || parts.some((part) => part === '' || Number(part) > 255);
}

function meantOtherwise(estate: Estate, wanted: Kind): readonly Hit[] {
  return strangers(estate)
    .filter(({ kind }) => kind === wanted)
    .map(({ file, place, word, meant }) => hit(file, place, { message: `\`${word}\` is no keyword`, write: meant }));
}

function braces({ file, section }: Proxy): readonly Hit[] {
  return section.lines
    .filter(({ keyword }) => /^[{}]+$/.test(keyword))
    .map((line) => hit(file, line, `HAProxy has no blocks: \`${line.keyword}\` is no keyword`));
}

/** Every block at any depth. */
function blocks(nodes: readonly PlacedNode[], found: PlacedNode[] = []): readonly PlacedNode[] {
  for (const node of nodes) {
    if (node.block === undefined) continue;
    found.push(node);
    blocks(node.block, found);
  }
  return found;
}

function optionGroups(file: AuditFile): readonly (readonly Option[])[] {
  const { document } = file;
  if ('sections' in document) {
    return document.sections.map((section) => ('options' in section ? section.options : []));
  }
  return 'options' in document ? [document.options] : [];
}

function repeated(file: AuditFile, groups: readonly (readonly Option[])[]): readonly Hit[] {
  return flatMapped(groups, (options) => {
    const first = new Map<string, Option>();
    return flatMapped(options, (option) => {
      const key = file.kind === 'mycnf' ? mariadbName(option.key) : option.key;
      const known = first.get(key);
      // Loose prefixes and plug-ins may come several times by design.
      if (
        known === undefined ||
        /^(?:loose|plugin|replicate|binlog_(?:do|ignore)|character|ignore_db_dir|performance_schema_instrument)/.test(
          key,
        )
      ) {
        first.set(key, option);
        return [];
      }
      const isSame =
        known.value === option.value ||
        (file.kind === 'mycnf' && [known, option].every(({ value }) => /^(?:1|on|true)?$/i.test(value)));
      return isSame
        ? []
        : [hit(file, option, `${option.key} was ${holdsSecret(key) ? 'another' : known.value} in line ${known.line}`)];
    });
  });
}

const ONCE = new Set([
  'state',
  'priority',
  'virtual_router_id',
  'advert_int',
  'interface',
  'interval',
  'fall',
  'rise',
  'weight',
]);

function repeatedWords(file: AuditFile, { block = [] }: PlacedNode): readonly Hit[] {
  if (block.length < 2) return [];
  const first = new Map<string, PlacedNode>();
  return flatMapped(block, (node) => {
    const key = node.keyword;
    if (!ONCE.has(key)) return [];
    const known = first.get(key);
    if (known === undefined) first.set(key, node);
    if (known === undefined || node.condition !== undefined || known.words[1] === (node.words[1] ?? '')) return [];
    return [hit(file, node, `${key} was ${known.words[1] ?? ''} in line ${known.line}`)];
  });
}

function haproxyAddresses({ document }: AuditFile<'haproxy'>): readonly Word[] {
  const found: Word[] = [];
  for (const { lines } of document.sections) {
    for (const line of lines) {
      const at = line.keyword === 'server' ? 2 : line.keyword === 'bind' ? 1 : 0;
      const word = at > 0 && isNearlyAddress(line.texts[at] ?? '') ? line.words[at] : undefined;
      if (word !== undefined) found.push(word);
    }
  }
  return found;
}
