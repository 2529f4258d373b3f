// HA: ACLs that HAProxy reads without complaint and that do not match what their writer meant.
// Manual: https://docs.haproxy.org/3.0/configuration.html#7.1
import { linesOf } from '../../../formats/haproxy-cfg-read.ts';
import type { HaproxyLine, HaproxyReadSection } from '../../../formats/haproxy-cfg-read.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import { remembered } from '../../../lib/remembered.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { mention } from '../../views/haproxy-conditions.ts';
import { texts, wordFaults } from '../../views/haproxy-statements.ts';
import { bindLines } from '../../views/listeners.ts';
import { proxies } from '../../views/proxies.ts';
import type { Proxy } from '../../views/proxies.ts';

const MANUAL = 'HAProxy configuration manual';
const ISSUES = 'https://github.com/haproxy/haproxy/issues';
const FETCH = /^(?:(?<path>path)|(?<sni>ssl_fc_sni|req[._]ssl_sni)|(?:req\.)?hdr)(?:_(?<method>beg|end|sub|dom|dir|reg))?(?<host>\(host\))?(?<converter>,.+)?$/i; // prettier-ignore
const TEXTUAL = /^(?:str|beg|end|sub|dom|dir)$/;
/** Each rule is compared with those above it: a generated file may have thousands. */
const MOST_RULES = 300;
const partsOfFetch = remembered((fetch: string) => FETCH.exec(fetch)?.groups);

/** One comparison, as it stands behind the name of an acl or between braces. */
interface Test {
  readonly subject: 'path' | 'host' | 'sni';
  readonly method: string;
  readonly values: readonly string[];
  readonly anyCase: boolean;
  readonly converted: boolean;
  /** More values are in a file, or come at run time. */
  readonly open: boolean;
}

const rules: readonly Rule[] = [
  {
    id: 'HA83', letter: 'H', effect: 'errors', source: `${MANUAL}: ACL basics, matching strings; acl.c; ${ISSUES}/852, /3060 and /698`,
    title: 'An ACL that does not compare what it seems to',
    explanation: 'HAProxy takes the line, and each word behind the flags as a value, letter for letter: requests go to the wrong backend, or get 503.',
    remediation: 'Write one comparison in each acl: flags first, then the values with spaces between them. Combine ACLs in the rule: `if A B`. For `*.example.org` write `hdr_end(host) -i .example.org`.',
    evaluate: (estate) => wordFaults(estate, ['acl', 'use_backend', 'use-server', 'redirect', 'http-request'], ({ words }) => {
      const message = words[0] === 'acl' ? misreading(words.slice(2)) : braced(words).map(misreading).find((each) => each !== undefined);
      return message === undefined ? undefined : [0, message];
    }),
  },
  {
    id: 'HA84', letter: 'M', effect: 'errors', source: 'RFC 9110 section 7.2; https://github.com/rancher/cattle/pull/734',
    title: 'A host name is compared without the port that clients send',
    explanation: 'On other ports than 80 and 443 the Host header is NAME:PORT. Unless something in front changes the port, the ACL never matches.',
    remediation: 'Add NAME:PORT as a value, or cut the port off: `hdr(host),field(1,:) -i NAME`.',
    evaluate: (estate) => proxies(estate, ['frontend', 'listen'], 'acl', '{', '!{').filter(mention(/host/i)).flatMap(portless),
  },
  {
    id: 'HA85', letter: 'H', effect: 'errors', source: `${MANUAL}: use_backend (the first rule that matches); https://github.com/vfarcic/docker-flow-proxy/issues/292`,
    title: 'A wider rule above takes the requests of a narrower one',
    explanation: 'The first use_backend that matches wins, not the closest: the second backend gets nothing.',
    remediation: 'Put the rule with the longer path or name first, or compare whole names with `hdr(host)`.',
    evaluate: (estate) => proxies(estate, ['frontend', 'listen'], 'use_backend').flatMap(shadowed),
  },
  {
    id: 'HA86', letter: 'H', effect: 'errors', source: `${ISSUES}/2926 and /2976`,
    title: 'A request is rewritten before the backend is chosen by it',
    explanation: 'An ACL is computed anew at each use, and http-request runs before use_backend. If the new value no longer fits, the request goes to the default backend.',
    remediation: 'Move the rewriting rule into the backend.',
    evaluate: (estate) => proxies(estate, ['frontend', 'listen'], 'use_backend').flatMap(rewritten),
  },
]; // prettier-ignore

export default rules;

function braced(words: readonly string[]): readonly (readonly string[])[] {
  if (!words.includes('}')) return [];
  return words.flatMap((word, index) => {
    const end = /^!?\{$/.test(word) ? words.indexOf('}', index) : -1;
    return end < 0 ? [] : [words.slice(index + 1, end)];
  });
}

function testOf(words: readonly string[]): Test | undefined {
  const found = partsOfFetch(words[0] ?? '');
  if (found === undefined) return undefined;
  const rest = words.slice(1);
  const subject = (['path', 'sni', 'host'] as const).find((name) => found[name] !== undefined);
  let start = 0;
  while (rest[start]?.startsWith('-') === true && rest[start - 1] !== '--') start += /^-[mfu]$/.test(rest[start] ?? '') ? 2 : 1; // prettier-ignore
  const flags = rest.slice(0, start);
  const values = rest.slice(start);
  const method = flags.includes('-m') ? flags[flags.lastIndexOf('-m') + 1] : found['method'];
  const open = flags.some((flag) => /^-[fu-]$/.test(flag)) || values.some((value) => value.includes('$'));
  const converted = found['converter'] !== undefined;
  return subject === undefined ? undefined : { subject, method: method ?? 'str', values, anyCase: flags.includes('-i'), converted, open }; // prettier-ignore
}

function misreading(words: readonly string[]): string | undefined {
  const fetch = words[0] ?? '';
  const test = testOf(words);
  const operator = test !== undefined || /^(?:method|hdr)/.test(fetch) ? words.find((word) => /^(?:AND|and|&&|\|\|)$/.test(word)) : undefined; // prettier-ignore
  if (operator !== undefined) return `\`${operator}\` and all behind it are further values of ${fetch}, not a second condition`; // prettier-ignore
  if (test === undefined || !TEXTUAL.test(test.method)) return undefined;
  if (test.converted)
    return test.method === 'str' || words.includes('-m') ? undefined : `with a converter ${fetch} compares the whole value: add \`-m ${test.method}\``; // prettier-ignore
  if (test.values.length === 0 && !test.open) return `${fetch} has no value and never matches`;
  return test.values.map((value) => valueFault(test, value)).find((each) => each !== undefined);
}

function valueFault({ subject, method }: Test, value: string): string | undefined {
  if (/^-[imf]$/.test(value)) return `\`${value}\` stands behind a value and is taken for one`;
  if (value.includes('$')) return undefined;
  if (subject === 'path' ? /^\^|\/\.?\*$|^\*\./.test(value) : /[*^]/.test(value))
    return `\`${value}\` is compared letter for letter: \`*\` and \`^\` mean nothing here`;
  if (subject !== 'path') return nameFault(subject, value);
  if (value.includes('?')) return `\`${value}\`: a path ends before the \`?\`; ask \`query\` for the rest`;
  return /^(?:str|beg)$/.test(method) && /^\w/.test(value) ? `\`${value}\`: a path begins with a slash` : undefined;
}

function nameFault(subject: Test['subject'], value: string): string | undefined {
  if (value.includes('/')) return `\`${value}\`: a host name has no scheme and no path`;
  if (value.includes(',')) return `\`${value}\`: values are parted by spaces, not by commas`;
  return subject === 'sni' && /:\d+$/.test(value) ? `\`${value}\`: the name in TLS has no port` : undefined;
}

function testsNamed(section: HaproxyReadSection, name: string): readonly (Test | undefined)[] {
  return linesOf(section, 'acl', name).map((line) => testOf(texts(line).slice(2)));
}

function isPlain(test: Test | undefined): test is Test {
  return test !== undefined && !test.open && !test.converted && test.values.length > 0;
}

function portless(proxy: Proxy): readonly Hit[] {
  const binds = bindLines(proxy).map(texts);
  const ports = binds.map((words) => words.includes('accept-proxy') ? undefined : /^(?!127\.|localhost)[^,]*:(\d+)$/.exec(words[1] ?? '')?.[1]); // prettier-ignore
  if (ports.length === 0 || ports.some((port) => port === undefined || port === '80' || port === '443')) return [];
  if (linesOf(proxy.section, 'http-request').some((line) => changes(texts(line)) === 'host')) return [];
  let first: Hit | undefined;
  for (const line of proxy.section.lines) {
    for (const words of line.keyword === 'acl' ? [texts(line).slice(2)] : braced(texts(line))) {
      const test = testOf(words);
      if (test?.subject !== 'host') continue;
      if (!isPlain(test) || !/^(?:str|end)$/.test(test.method) || test.values.some((value) => value.includes(':')))
        return [];
      first ??= hit(proxy.file, line, `clients of this port send ${test.values[0] ?? ''}:${ports[0] ?? ''}`);
    }
  }
  return first === undefined ? [] : [first];
}

/** The terms of a condition that all must hold, each with its alternatives; nothing for `or`, `unless` and `!`. */
function termsOf(section: HaproxyReadSection, line: HaproxyLine): readonly (readonly (Test | undefined)[])[] {
  const words = texts(line).slice(3);
  if (line.conditional || line.texts[2] !== 'if' || words.some((word) => /^(?:or$|\|\|$|!)/i.test(word))) return []; // prettier-ignore
  const names = words.filter((word, index) => word !== '}' && words.lastIndexOf('{', index) <= words.lastIndexOf('}', index)); // prettier-ignore
  return [...names.map((name) => testsNamed(section, name)), ...braced(words).map((each) => [testOf(each)])];
}

function shadowed({ file, section }: Proxy): readonly Hit[] {
  const choices = linesOf(section, 'use_backend').slice(0, MOST_RULES).map((line) => ({ line, name: line.texts[1] ?? '', terms: termsOf(section, line) })); // prettier-ignore
  const firsts = new Map(choices.toReversed().flatMap((each) => valuesIn(each.terms).map((value) => [value, each])));
  const fixed = choices.filter(({ name, terms }) => !name.includes('%[') && terms.length > 0);
  const loose = fixed.filter(({ terms }) => terms.some((tests) => tests.some((test) => test?.method !== 'str')));
  return choices.flatMap(({ line, name, terms }) => {
    // A rule that compares whole values takes nothing of one whose values are all new.
    const isNew = valuesIn(terms).every((value) => firsts.get(value)?.line === line);
    const above = (isNew ? loose : fixed).find((each) =>
      each.line.line < line.line && each.name !== name && each.terms.every((wide) => terms.some((narrow) => takesAll(wide, narrow)))); // prettier-ignore
    return above === undefined ? [] : [hit(file, line, `all that is meant for ${name} goes to ${above.name}, on line ${above.line.line}`)]; // prettier-ignore
  });
}

function valuesIn(terms: ReturnType<typeof termsOf>): readonly string[] {
  return flatMapped(terms, (tests) => flatMapped(tests, (test) => test?.values ?? [])).map((value) =>
    value.toLowerCase(),
  );
}

function takesAll(wide: readonly (Test | undefined)[], narrow: readonly (Test | undefined)[]): boolean {
  return narrow.length > 0 && narrow.every((test) => isPlain(test) && test.values.every((value) => wide.some((other) => isPlain(other) && covers(other, test, value)))); // prettier-ignore
}

function covers(wide: Test, narrow: Test, value: string): boolean {
  if (wide.subject !== narrow.subject || (narrow.anyCase && !wide.anyCase)) return false;
  if (narrow.method !== 'str' && narrow.method !== wide.method) return false;
  if (wide.method === 'str' && !wide.anyCase) return wide.values.includes(value);
  const fold = (text: string): string => (wide.anyCase ? text.toLowerCase() : text);
  const text = fold(value);
  return wide.values.map(fold).some((part) => {
    if (wide.method === 'beg') return text.startsWith(part);
    if (wide.method === 'end') return text.endsWith(part);
    if (wide.method === 'sub') return text.includes(part);
    return wide.method === 'dom' ? `.${text}.`.includes(`.${part}.`) : text === part;
  });
}

function changes([keyword, action = '', name = '']: readonly string[]): Test['subject'] | undefined {
  if (keyword !== 'http-request') return undefined;
  if (/^(?:set|replace)-(?:path|pathq|uri)$/.test(action)) return 'path';
  return /^(?:set|replace)-(?:header|value)$/.test(action) && name.toLowerCase() === 'host' ? 'host' : undefined;
}

function rewritten({ file, section }: Proxy): readonly Hit[] {
  return linesOf(section, 'http-request').flatMap((line) => {
    const words = texts(line);
    const subject = changes(words);
    const name = words.at(-1) ?? '';
    if (subject === undefined || words.at(-2) !== 'if') return [];
    const [test, ...more] = testsNamed(section, name);
    if (!isPlain(test) || more.length > 0 || test.subject !== subject || !/^(?:str|beg)$/.test(test.method)) return [];
    if (!leaves(test, words.slice(0, -2))) return [];
    const choice = linesOf(section, 'use_backend').find((each) => texts(each).slice(2).join(' ') === `if ${name}`);
    return choice === undefined ? [] : [hit(file, choice, `line ${line.line} has changed the ${subject}, and ${name} no longer holds`)]; // prettier-ignore
  });
}

/** The new value begins with other text than the ACL asks for, or the rule cuts that text off. */
function leaves({ values }: Test, words: readonly string[]): boolean {
  const result = words.at(-1) ?? '';
  const fixed = result.replace(/[\\%$].*/s, '');
  const cut = /regsub\(["']?\^([\w/-]+)/.exec(result)?.[1] ?? (words[1]?.startsWith('replace') === true ? /^\^?(\/[\w/-]+)/.exec(words.at(-2) ?? '')?.[1] : undefined); // prettier-ignore
  return values.every((value) => {
    if (value === '/' || result.includes(`,${value}`) || fixed.includes('://')) return false;
    if (fixed.length > 1) return !fixed.startsWith(value) && !value.startsWith(fixed);
    return cut?.startsWith(value.replace(/\/$/, '')) === true;
  });
}
