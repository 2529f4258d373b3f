// HB: the values of actions, the names in expressions, and what they refer to. Each case was given to `haproxy -c` 3.0.11.
// Manual: https://docs.haproxy.org/3.0/configuration.html#4.3
import { linesOf } from '../../../formats/haproxy-cfg-read.ts';
import { editDistance, nearestAmong } from '../../../lib/nearest.ts';
import { remembered } from '../../../lib/remembered.ts';
import type { Estate } from '../../estate.ts';
import {
  CONVERTERS,
  FETCHES,
  FETCH_FAMILIES,
  MATCHES,
  OF_ANSWERS,
  OF_REQUESTS,
  TCP_ACTIONS,
} from '../../releases/tables.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { ownComparisons } from '../../views/haproxy-conditions.ts';
import { sectionsOf, standsAlone, worded } from '../../views/haproxy-statements.ts';
import type { Fault, Statement, Wording } from '../../views/haproxy-statements.ts';
import { refusals, walk, wordRefusals } from '../../views/haproxy-words.ts';

const SEEN = 'seen with HAProxy 3.0.11';
const REFUSED = 'HAProxy refuses the file: after the next restart nothing behind it answers.';
const HTTP_RULES = ['http-request', 'http-response', 'http-after-response'];
const RULES = [...HTTP_RULES, 'tcp-request', 'tcp-response', 'redirect'];
const WITH_EXPRESSIONS = [...RULES, 'acl', 'use_backend', 'use-server', 'monitor', 'stick', 'log-format', 'unique-id-format']; // prettier-ignore

const REPLY = 'content-type:1 string:1 file:1 lf-string:1 lf-file:1 errorfile:1 errorfiles:1 default-errorfiles hdr:2';
/** Actions whose values have names. */
const NAMED: ReadonlyMap<string, string> = new Map([
  ['redirect', 'location:1 prefix:1 scheme:1 code:1 drop-query append-slash set-cookie:1 clear-cookie:1 set-cookie-fmt:1 ignore-empty keep-query'],
  ['return', `status:1 ${REPLY}`],
  ['deny', `deny_status:1 status:1 ${REPLY}`],
  ['tarpit', `deny_status:1 status:1 ${REPLY}`],
  ['auth', 'realm:1'],
]); // prettier-ignore
/** Actions with so many values and no more. */
const COUNTED: ReadonlyMap<string, string> = new Map([
  ['allow', ''],
  ['set-path', 'PATH'],
  ['set-uri', 'URI'],
  ['set-method', 'METHOD'],
  ['set-src', 'EXPRESSION'],
  ['set-var', 'EXPRESSION'],
]);
const SHORT = 3;
const METHODS = /^(?:found|bool|int|ip|bin|len|str|beg|sub|dir|dom|end|reg|regm)$/;
/** The first argument is a proxy of the file. */
const OF_PROXY =
  /^(?:nbsrv|connslots|be_conn|be_sess_rate|avg_queue|queue|srv_is_up|srv_conn)\(([\w.-]+)(\/[\w.-]+)?\)/;

/** Of expressions, which are mostly the same few. */
interface Judges {
  readonly isToldOf: (expression: string) => boolean;
  readonly nameFault: (expression: string) => string | undefined;
}

const rules: readonly Rule[] = [
  {
    id: 'HB83', letter: 'C', effect: 'outage', source: `HAProxy http_act.c, http_rules.c, tcp_rules.c, vars.c of 1.6 to 3.4; ${SEEN}`,
    title: 'An action with values that it does not take, or in the wrong kind of rule',
    explanation: REFUSED,
    remediation: 'Write the action in the form that is named, then `if` and the condition; a value with spaces stands in quotes.',
    evaluate: (estate) => wordRefusals(estate, RULES, actionFault),
  },
  {
    id: 'HB84', letter: 'C', effect: 'outage', source: `HAProxy sample.c, acl.c: "unknown fetch method", "unknown converter", "unknown matching method"; their tables from 1.5 to 3.4; ${SEEN}`,
    title: 'A name or flag that no expression of HAProxy has',
    explanation: REFUSED,
    remediation: 'Correct the word; section 7.3 of the manual lists all fetches and converters. Those of Lua begin with `lua.`.',
    evaluate: (estate) => {
      const guess = { fetch: nearestAmong([...FETCHES]), converter: nearestAmong([...CONVERTERS]) };
      const judges = { isToldOf: remembered(isToldOf), nameFault: remembered((text: string) => nameFault(text, guess)) };
      return wordRefusals(estate, WITH_EXPRESSIONS, ({ words }) => expressionFault(words, judges));
    },
  },
  {
    id: 'HB85', letter: 'C', effect: 'outage', source: `HAProxy: "unable to find table", "unable to find backend", "unable to find required proxy ... for tracking"; ${SEEN}`,
    title: 'A counter, condition or server refers to a section that is not there',
    explanation: REFUSED,
    remediation: 'Correct the name, or add the section. A counter needs `stick-table type ip size 100k expire 30s store http_req_rate(10s)`.',
    missesLines: true,
    evaluate: (estate) => refusals(worded(estate, [...RULES, 'acl', 'use_backend', 'monitor', 'server'], ({ file, words }) => namesProxy(words) && standsAlone(estate, file)), lostSection),
  },
  {
    id: 'HB88', letter: 'H', effect: 'upkeep', source: 'HAProxy 3.1 and 3.3, cfgparse-listen.c: "has the same name as"', versions: 'HAProxy >= 3.1',
    title: 'A frontend and a backend share a name',
    explanation: 'HAProxy warns since 3.1 and refuses the file since 3.3.',
    remediation: 'Give one of them another name, also in `default_backend` and `use_backend`.',
    evaluate: sharedNames,
  },
]; // prettier-ignore

export default rules;

type Guess = Readonly<Record<'fetch' | 'converter', (word: string) => string | undefined>>;

function actionFault({ words }: Wording): Fault | undefined {
  const [keyword = '', second = ''] = words;
  if (keyword.startsWith('tcp-')) return tcpFault(words);
  const action = keyword === 'redirect' ? keyword : second.replace(/\(.*/, '');
  const from = keyword === 'redirect' ? 1 : 2;
  if (keyword === 'http-request' ? OF_ANSWERS.has(action) : OF_REQUESTS.has(action))
    return [1, `${action} belongs to ${keyword === 'http-request' ? 'http-response' : 'http-request'}`];
  const known = NAMED.get(action);
  if (known === undefined) return valuesFault(words, action);
  const fault = walk(words, { from, known, name: action, takesCondition: true });
  if (fault === undefined) return action === 'redirect' ? undefined : bodyFault(words);
  // HA64 tells of the first word of a redirect.
  if (action === 'redirect' && fault[0] === from && !known.includes(`${words[from] ?? ''}:`)) return undefined;
  const code = words[fault[0]] ?? '';
  return /^\d{3}$/.test(code) ? [fault[0], `${code} lacks the word before it: write \`${action === 'redirect' ? 'code' : known.split(':', 1).join('')} ${code}\``] : fault; // prettier-ignore
}

function tcpFault([keyword = '', step = '', third = '']: readonly string[]): Fault | undefined {
  const action = third.replace(/\(.*/, '').replace(/^track-sc\d+$/, 'track-sc');
  if (!/^(?:connection|session|content)$/.test(step) || TCP_ACTIONS.has(action) || action.includes('.')) return undefined;
  const meant = new Map([['deny', 'reject'], ['allow', 'accept']]).get(action);
  return [2, meant === undefined ? `${keyword} ${step} goes on with an action such as accept or reject` : `${keyword} has \`${meant}\` in place of \`${action}\``];
} // prettier-ignore

function valuesFault(words: readonly string[], action: string): Fault | undefined {
  const start = words.findIndex((word) => word === 'if' || word === 'unless');
  const values = words.slice(2, start < 0 ? undefined : start);
  const [first = ''] = values;
  if (action === 'del-header') return values.length === 1 || values[1] === '-m' ? undefined : [1, 'del-header takes the name of a header, and no value'];
  if (action === 'capture') return /^(?:len|id)$/.test(values[1] ?? '') ? undefined : [1, 'write `capture EXPRESSION len 64`'];
  if (action === 'use-service') return /^(?:prometheus-exporter$|\w+\.)/.test(first) || !first.startsWith('prom') ? undefined : [2, 'the service is called prometheus-exporter'];
  if (action === 'set-var') {
    if (!/^set-var\((?:\w+|\w+\.[\w.]+)[,)]/.test(words[1] ?? '')) return [1, 'write `set-var(txn.NAME) EXPRESSION`; a name has letters, digits and `_`'];
    if (first.startsWith('%[')) return [2, 'set-var takes the expression without `%[ ]`; set-var-fmt takes a text with them'];
  }
  const usage = COUNTED.get(action);
  return usage === undefined || values.length === (usage === '' ? 0 : 1) ? undefined : [1, `${action} takes ${usage === '' ? 'no value' : `one ${usage.toLowerCase()}`}, then \`if\` and a condition`];
} // prettier-ignore

function bodyFault(words: readonly string[]): Fault | undefined {
  const index = words.findIndex((word, at) => /^(?:lf-)?string$/.test(word) && (words[at + 1] ?? '') !== '');
  const start = words.findIndex((word) => word === 'if' || word === 'unless');
  return index < 0 || (start > 0 && start < index) || words.includes('content-type') ? undefined : [index, 'a body needs its type: add `content-type text/plain`']; // prettier-ignore
}

function expressionFault(words: readonly string[], judges: Judges): Fault | undefined {
  const tests = words.includes('}') || words[0] === 'acl' ? ownComparisons(words) : [];
  for (const test of tests) {
    const first = test[0] ?? '';
    const message = judges.isToldOf(first) ? undefined : (judges.nameFault(first) ?? flagFault(first, test.slice(1)));
    if (message !== undefined) return [words.indexOf(first), message];
  }
  if (words[0] === 'acl' || !words.some((word) => word.includes('%') || word.startsWith('set-var('))) return undefined;
  for (const [index, word] of words.entries()) {
    if (index !== 2 && !word.includes('%')) continue;
    const bare = index === 2 && words[1]?.startsWith('set-var(') === true && !word.startsWith('%') ? [word] : [];
    const inner = [...word.matchAll(/(?<!%)%(?:\{[^{}]{0,20}\})?\[([^[\]]+)\]/g)].map(([, text = '']) => text);
    const message = [...bare, ...inner].map(judges.nameFault).find((each) => each !== undefined);
    if (message !== undefined) return [index, message];
  }
  return undefined;
}

/** HA63 tells of what is like no fetch at all. */
function isToldOf(expression: string): boolean {
  const [family = '', match] = expression.replace(/[(,].*/, '').split(/[._]/);
  if (/^(?:path|hdr|url|base)$/.test(family)) return match !== undefined && !MATCHES.has(match);
  return !FETCH_FAMILIES.has(family);
}

function nameFault(expression: string, guess: Guess): string | undefined {
  const [head = ''] = expression.split(/[(,]/, 1);
  if (/^[a-z][\w.]*$/i.test(head) && !FETCHES.has(head) && !head.startsWith('lua.')) {
    const near = guess.fetch(head);
    const isClose = near !== undefined && head.length > SHORT && editDistance(head, near) === 1;
    // Modules and forks have fetches of their own, with a dot.
    if (near !== undefined || !head.includes('.')) return `no release has the fetch \`${head}\`${isClose ? `; there is \`${near}\`` : ''}`;
  }
  if (expression.includes('(') && !expression.includes(')')) return `the bracket of ${head} is not closed; a space ends the word`;
  // Quotes and brackets inside of arguments are not followed.
  const names = expression.replaceAll(/\([^()"']*\)/g, '');
  const stranger = /^[\w.,-]+$/.test(names) ? names.split(',').slice(1).find((name) => /^\w+$/.test(name) && !CONVERTERS.has(name)) : undefined;
  if (stranger === undefined) return undefined;
  const near = guess.converter(stranger);
  return `no release has the converter \`${stranger}\`${near === undefined ? '' : `; there is \`${near}\``}`;
} // prettier-ignore

function flagFault(fetch: string, rest: readonly string[]): string | undefined {
  let index = 0;
  for (; /^-[a-zA-Z]/.test(rest[index] ?? ''); index++) {
    const flag = rest[index] ?? '';
    if (!/^-[ifmMnu]$/.test(flag)) return `\`${flag}\` is no flag of an ACL; there are -i, -f and -m`;
    const value = /^-[fmu]$/.test(flag) ? rest[++index] : '';
    if (value === undefined) return `${flag} has no value`;
    if (flag === '-m' && !METHODS.test(value)) return `-m takes str, beg, end, sub, dom, dir, reg, found, int, ip, len, bin or bool, not \`${value}\``; // prettier-ignore
  }
  const wide = /^(?:dst|src)$/.test(fetch) ? rest.find((value) => /^[\d.]+\/(?:3[3-9]|[4-9]\d|\d{3})$/.test(value)) : undefined; // prettier-ignore
  if (wide !== undefined) return `${wide} is no network: a prefix has at most 32 bits`;
  const port = /^(?:dst|src)_port$/.test(fetch) && index === 0 ? rest.find((value) => /^\d+,|^https?$/.test(value)) : undefined; // prettier-ignore
  return port === undefined ? undefined : `\`${port}\` is no number: write ports as digits, with spaces between them`;
}

/** By name, what the sections with servers or tables have. */
function offers(file: Statement['file']): { readonly pools: ReadonlySet<string>; readonly tables: ReadonlySet<string> } {
  const all = file.document.sections;
  return {
    pools: new Set(all.filter(({ keyword }) => keyword === 'backend' || keyword === 'listen').map(({ name = '' }) => name)),
    tables: new Set(all.filter((section) => linesOf(section, 'stick-table').length > 0).map(({ name = '' }) => name)),
  };
} // prettier-ignore

function lostSection({ file, section, words }: Statement): Fault | undefined {
  const { pools, tables } = file.view(offers);
  if (words[0] === 'server') {
    const index = words.indexOf('track', 3) + 1;
    const [pool = '', server] = index === 0 ? [] : (words[index] ?? '').split('/');
    return server === undefined || pools.has(pool) ? undefined : [index, `there is no backend ${pool}`];
  }
  const counter = words.findIndex((word) => /^track-sc\d+$/.test(word));
  if (counter > 0 && section.keyword !== 'defaults') {
    const isNamed = words[counter + 2] === 'table';
    const table = isNamed ? (words[counter + 3] ?? '') : (section.name ?? '');
    // PEERS/NAME is a table of a peers section.
    if (!tables.has(table) && !table.includes('/')) return [counter, isNamed ? `no section ${table} has a stick-table` : 'this section has no stick-table, and `table` names no other']; // prettier-ignore
  }
  const names = words.map((word) => {
    const [, name, server] = OF_PROXY.exec(word) ?? [];
    return word.startsWith('srv_') && server === undefined ? undefined : name;
  });
  const index = names.findIndex((name) => name !== undefined && !pools.has(name));
  return index < 0 ? undefined : [index, `there is no backend ${names[index] ?? ''}`];
}

function sharedNames(estate: Estate): readonly Hit[] {
  if (estate.below('haproxy', '3.1') !== false) return [];
  return estate.of('haproxy').flatMap((file) => {
    const fronts = new Set(sectionsOf(file, 'frontend').map(({ name }) => name));
    return sectionsOf(file, 'backend').filter(({ name }) => fronts.has(name)).map((section) => hit(file, section, `${section.name ?? ''} is also the name of a frontend`)); // prettier-ignore
  });
}

function namesProxy(words: readonly string[]): boolean {
  return words.some((word) => word.startsWith('track') || (words[0] !== 'server' && OF_PROXY.test(word)));
}
