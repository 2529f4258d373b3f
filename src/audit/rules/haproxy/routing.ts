// HB: rules that send, refuse or rewrite other requests than their writer thought.
// Manual: https://docs.haproxy.org/3.0/configuration.html#7
import { linesOf } from '../../../formats/haproxy-cfg-read.ts';
import { lineOf } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { alternatives, comparisons, firstOfEach, mention, methodOf, ownComparisons, valuesOf } from '../../views/haproxy-conditions.ts'; // prettier-ignore
import { faults, sectionsOf, statements, texts, wordFaults } from '../../views/haproxy-statements.ts';
import type { Fault, Statement, Wording } from '../../views/haproxy-statements.ts';

const MANUAL = 'HAProxy configuration manual';
const FRIENDS = /^(?!.*(?:not|no_|non|un|dis|den|black|block)).*(?:allow|white_?list|trusted)/i;
/** Each rule is compared with those above it: a generated file may have thousands. */
const MOST_RULES = 100;

const rules: readonly Rule[] = [
  {
    id: 'HB62', letter: 'H', effect: 'errors', source: `${MANUAL}: use_backend (the first rule that matches)`,
    title: 'A shorter prefix above takes the requests of a longer one',
    explanation: 'The first use_backend that matches wins, not the closest: the second backend gets nothing.',
    remediation: 'Put the rule with the longer path first.',
    evaluate: (estate) => firstOfEach(statements(estate, 'use_backend')).filter(mention(/path|url/)).flatMap(shadowed),
  },
  {
    id: 'HB63', letter: 'L', effect: 'errors', source: `${MANUAL}: use_backend, path_end`,
    title: 'Styles, scripts and images of all sites go to one backend',
    explanation: 'The rule asks for the ending alone, as in the sample file of some packages. Pages of the other backends come without their styles: 404 or 503.',
    remediation: 'Remove the rule unless that backend has the files of all; or add the host or path to its condition.',
    evaluate: (estate) => faults(firstOfEach(statements(estate, 'use_backend')), (statement) => {
      const { section, words } = statement;
      const others = linesOf(section, 'use_backend').length + linesOf(section, 'default_backend').length > 1;
      return others && soleComparisons(statement, words).some((each) => each[0]?.startsWith('path') === true && methodOf(each) === 'end' && each.includes('.css')) ? [0, `every .css goes to ${words[1] ?? ''}`] : undefined;
    }),
  },
  {
    id: 'HB64', letter: 'L', effect: 'errors', source: `${MANUAL}: path, path_beg, path_end`,
    title: 'A backend is chosen for one path, and not for what lies below it',
    explanation: '`path` compares the whole path, and `path_end` its end. The page itself comes; its files and links go to the default backend.',
    remediation: 'For all below it write `path_beg`.',
    evaluate: (estate) => faults(statements(estate, 'use_backend').filter(mention(/\bpath/)), (statement) => {
      const [only, ...more] = soleComparisons(statement, statement.words);
      if (only === undefined || more.length > 0 || !/^path(?:_end)?$/.test(only[0] ?? '') || !/^(?:str|end)$/.test(methodOf(only))) return undefined;
      const [value = '', ...others] = valuesOf(only);
      return others.length === 0 && /^\/(?!health|metrics|stat|ping|ready)[\w-]+\/?$/.test(value) ? [0, `${value.replace(/\/$/, '')}/x does not match`] : undefined;
    }),
  },
  {
    id: 'HB65', letter: 'H', effect: 'exposure', source: `${MANUAL}: http-request deny, http-request auth`,
    title: 'A refusal is the wrong way round',
    explanation: 'Those who should come in are refused, and all others pass.',
    remediation: 'Write `!` before the name, or `unless` for `if`.',
    evaluate: (estate) => faults(statements(estate, 'http-request', 'tcp-request').filter(mention(/\bsrc\b|http_auth/)), ({ section, words }) => {
      const action = words[words[0] === 'tcp-request' ? 2 : 1] ?? '';
      if (!/^(?:deny|reject|auth)$/.test(action)) return undefined;
      const terms = alternatives(words).flat().filter((term) => !term.startsWith('!'));
      const asks = (term: string, fetch: RegExp): boolean => comparisons(section, term).some(([first = '']) => fetch.test(first));
      const wrong = terms.find((term) => (action !== 'auth' && FRIENDS.test(term) && asks(term, /^src$/)) || (action === 'auth' && terms.length === alternatives(words).flat().length && asks(term, /^http_auth\(/)));
      return wrong === undefined ? undefined : [0, `it acts on those for whom \`${wrong}\` holds`];
    }),
  },
  {
    id: 'HB66', letter: 'H', effect: 'errors', source: `${MANUAL}: http-request set-path, set-query, replace-path; reqrep (1.8)`,
    title: 'A rewrite that does not give what it seems to',
    explanation: 'The service gets another path than meant, or the old one: 404.',
    remediation: 'Set the query with `http-request set-query`. Put round brackets around what \\1 stands for: `http-request replace-path ^/api/(.*) /\\1`.',
    evaluate: (estate) => wordFaults(estate, ['http-request', 'reqrep', 'reqirep'], rewriteFault),
  },
  {
    id: 'HB67', letter: 'H', effect: 'outage', source: `${MANUAL}: matching IPv4 and IPv6 addresses; acl.c: "is not a valid IPv4 or IPv6 address"`,
    title: 'Addresses with commas or as a range',
    explanation: 'HAProxy takes neither, and refuses the file.',
    remediation: 'Put spaces between addresses, and write networks as 10.0.0.0/28.',
    evaluate: (estate) => wordFaults(estate, ['acl'], ({ words }) => {
      const index = /^(?:src|dst)$/.test(words[2] ?? '') ? words.findIndex((word) => /^\d+\.\d+\.\d+\.\d+(?:\/\d+)?(?:,|-\d)/.test(word)) : -1;
      return index < 0 ? undefined : [index, `\`${words[index] ?? ''}\` is not one address or network`];
    }),
  },
  {
    id: 'HB68', letter: 'H', effect: 'errors', source: `${MANUAL}: quoting and escaping`,
    title: 'A # in a value begins a comment',
    explanation: 'The rest of the line is lost, with its condition: the rule acts on every request, with half of its value.',
    remediation: 'Put the value into double quotes, or write `\\#`.',
    evaluate: (estate) => faults(statements(estate, 'http-request', 'redirect', 'acl').filter(({ file }) => file.view(hasGluedComment)), ({ file, line, words }) => {
      const last = line.words.at(-1);
      const cut = last !== undefined && last.text.includes('/') && lineOf(file, line.line).startsWith(`${last.text}#`, last.column - 1);
      return cut ? [words.length - 1, `the line ends with ${last.text}`] : undefined;
    }),
  },
  {
    id: 'HB69', letter: 'H', effect: 'errors', source: `${MANUAL}: dst_port`,
    title: 'An ACL asks for a port that the section does not listen on',
    explanation: 'dst_port is the port of the bind line, not that of a server or of a NAT on another host: the ACL never matches, unless the firewall of this host redirects that port here.',
    remediation: 'Write the port of the bind line, or bind this one too.',
    evaluate: (estate) => faults(statements(estate, 'acl', 'use_backend').filter(mention(/dst_port/)), ({ section, words }) => {
      const asked = ownComparisons(words).find(([fetch, ...values]) => fetch === 'dst_port' && values.every((value) => /^\d+$/.test(value)))?.slice(1) ?? [];
      const binds = asked.length === 0 ? [] : linesOf(section, 'bind').map((line) => texts(line).join(' '));
      if (binds.length === 0 || linesOf(section, 'tcp-request', 'connection').some((each) => each.texts[2] === 'expect-proxy') || binds.some((bind) => /accept-proxy|transparent|\d-\d|\$/.test(bind))) return undefined;
      return asked.some((port) => binds.some((bind) => `${bind} `.replaceAll(',', ' ').includes(`:${port} `))) ? undefined : [0, `no bind line has port ${asked.join(' or ')}`];
    }),
  },
  {
    id: 'HB70', letter: 'M', effect: 'errors', source: `${MANUAL}: req.hdr, req.fhdr`,
    title: 'A header is cut at its commas',
    explanation: '`hdr` takes each comma for the start of another value, and gives the last one.',
    remediation: 'Write `req.fhdr(NAME)`.',
    evaluate: (estate) => wordFaults(estate, ['http-request'], ({ words }) => {
      const name = words.map((word) => /(?:^|%\[)(?:req\.)?hdr\((user-agent|date|accept|accept-language)\)/i.exec(word)?.[1]).find((each) => each !== undefined);
      return name === undefined || words.includes('{') ? undefined : [0, `only the last part of ${name} is taken`];
    }),
  },
  {
    id: 'HB71', letter: 'H', effect: 'errors', source: `${MANUAL}: mode, req.ssl_sni`,
    title: 'Host or path are asked in mode tcp',
    explanation: 'Of TLS that passes through HAProxy sees no header and no path: requests go to the default backend.',
    remediation: 'End TLS here (`mode http`, `bind … ssl crt FILE`). Or ask `req.ssl_sni`, after `tcp-request inspect-delay 5s` and `tcp-request content accept if { req.ssl_hello_type 1 }`.',
    // With defaults in the file this is HA65.
    evaluate: (estate) => faults(firstOfEach(statements(estate, 'use_backend').filter(({ file }) => sectionsOf(file, 'defaults').length + sectionsOf(file, 'global').length === 0)), ({ section, words }) => {
      if (linesOf(section, 'mode', 'tcp').length === 0 || linesOf(section, 'bind').some((line) => texts(line).includes('ssl') || !texts(line)[1]?.endsWith('443'))) return undefined;
      const fetch = alternatives(words).flat().flatMap((term) => comparisons(section, term)).find(([first = '']) => /^(?:req\.)?(?:hdr|path|url)/.test(first))?.[0];
      return fetch === undefined ? undefined : [0, `${fetch} is of HTTP`];
    }),
  },
]; // prettier-ignore

export default rules;

/** Those of a condition that has one term, which is not negated. */
function soleComparisons({ section }: Statement, words: readonly string[]): readonly (readonly string[])[] {
  const [term = '!', ...more] = alternatives(words).flat();
  return more.length > 0 || term.startsWith('!') ? [] : comparisons(section, term);
}

function shadowed(statement: Statement): readonly Hit[] {
  const all = linesOf(statement.section, 'use_backend').slice(0, MOST_RULES).filter(({ conditional }) => !conditional).map((line) => {
    const asked = soleComparisons(statement, texts(line));
    return { line, name: line.texts[1] ?? '', prefixes: asked.flatMap(prefixesOf), plain: asked.every((each) => each[0]?.startsWith('path') === true && methodOf(each) === 'beg') };
  }); // prettier-ignore
  return all.flatMap(({ line, name, prefixes, plain }, index) => {
    // Between two of path_beg this is HA85.
    const above = prefixes.length === 0 ? undefined : all.slice(0, index).find((each) => each.name !== name && !each.name.includes('%[') && !(plain && each.plain) && prefixes.every((long) => each.prefixes.some((short) => short !== '' && long.startsWith(short)))); // prettier-ignore
    return above === undefined ? [] : [hit(statement.file, line, `all that is meant for ${name} goes to ${above.name}, on line ${above.line.line}`)]; // prettier-ignore
  });
}

/** '' for a value that is no plain prefix. */
function prefixesOf(comparison: readonly string[]): readonly string[] {
  if (!/^(?:path|url)(?:_beg|_reg)?$/.test(comparison[0] ?? '') || comparison.includes('-f')) return [''];
  const method = methodOf(comparison);
  return valuesOf(comparison).map((value) => (method === 'beg' ? value : method === 'reg' ? (/^\^(\/[\w/-]*)(?:\.\*)?$/.exec(value)?.[1] ?? '') : '')); // prettier-ignore
}

function rewriteFault({ words }: Wording): Fault | undefined {
  const [keyword, second = '', third = ''] = words;
  if (keyword !== 'http-request') return second.startsWith('^/') ? [1, 'the line of a request begins with its method, not with the path'] : undefined; // prettier-ignore
  if (second === 'set-path') return /^[^%]*\?/.test(third) ? [2, 'the query of the client is put behind this one'] : undefined; // prettier-ignore
  if (!/^replace-(?:path|uri|header|value)$/.test(second)) return undefined;
  const at = /header|value/.test(second) ? 3 : 2;
  if (words[at + 1] === undefined) return [1, `${second} takes a pattern and what comes in its place`];
  return /\\[1-9]/.test(words[at + 1] ?? '') && !(words[at] ?? '').includes('(') ? [at + 1, 'the pattern has no group, so this part is empty'] : undefined; // prettier-ignore
}

function hasGluedComment({ text }: Statement['file']): boolean {
  return /\S#/.test(text);
}
