// HA: ACLs, conditions and the rules that have them. What HAProxy refuses, and what it takes and never acts on.
// Manual: https://docs.haproxy.org/3.0/configuration.html#7
import { expands, linesOf } from '../../../formats/haproxy-cfg-read.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import { rememberedFor } from '../../../lib/remembered.ts';
import type { Estate } from '../../estate.ts';
import { ACTIONS, BUILT_IN, FETCH_FAMILIES, MATCHES } from '../../releases/tables.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { isShortened } from '../../views/gaps.ts';
import { faults, statements, texts, wordFaults } from '../../views/haproxy-statements.ts';
import type { Fault, Statement } from '../../views/haproxy-statements.ts';
import { bindLines } from '../../views/listeners.ts';
import { effective, modeOf, proxies } from '../../views/proxies.ts';
import type { Proxy } from '../../views/proxies.ts';

const MANUAL = 'HAProxy configuration manual';
const REFUSED = 'HAProxy refuses the file: after the next restart nothing behind it answers.';
const HTTP_RULES = ['http-request', 'http-response', 'http-after-response'];
const CONDITIONAL = [...HTTP_RULES, 'use_backend', 'use-server', 'redirect', 'tcp-request', 'monitor', 'stick'];
const OPERATORS: Readonly<Record<string, string>> = { and: 'a space', AND: 'a space', '&&': 'a space', not: '`!`' };
const REDIRECTS = /^(?:location|prefix|scheme|code|drop-query|append-slash|set-cookie(?:-fmt)?|clear-cookie|ignore-empty|keep-query)$/; // prettier-ignore
const ONCE = /^(?:(?:req\.)?hdr\(host\)|dst_port|ssl_fc_sni|req[._]ssl_sni)$/i;
const RAW_HELLO = /^(?:%\[)?req[._]ssl_(?:sni|hello_type)\b/;
const OF_HTTP = /^(?:req\.)?(?:hdr|path|url|base)(?:_[a-z]{3})?(?:\(|$)/;

const rules: readonly Rule[] = [
  {
    id: 'HA63', letter: 'C', effect: 'outage', source: `${MANUAL}: using ACLs to form conditions; acl.c: "no such ACL"`,
    title: 'A condition that HAProxy cannot read',
    explanation: REFUSED,
    remediation: 'Write the `acl` line above the rule, in the same section, and spaces around braces: `if is_api !{ ssl_fc }`.',
    missesLines: true,
    evaluate: (estate) => [...faults(statements(estate, ...CONDITIONAL), conditionFault), ...wordFaults(estate, ['acl'], ({ words }) => fetchFault(words, 2))],
  },
  {
    id: 'HA64', letter: 'C', effect: 'outage', source: `${MANUAL}: http-request, redirect, use_backend, default_backend; each was given to \`haproxy -c\` 2.6`,
    title: 'A rule that HAProxy cannot read',
    explanation: REFUSED,
    remediation: 'Write the action, its values (in quotes if they have spaces), then `if` and the condition; in a frontend, backend or listen.',
    evaluate: (estate) => faults(statements(estate, ...HTTP_RULES, 'acl', 'redirect', 'use_backend', 'default_backend'), ruleFault),
  },
  {
    id: 'HA65', letter: 'H', effect: 'outage', source: `${MANUAL}: req.ssl_sni, ssl_fc_sni, tcp-request inspect-delay; https://github.com/haproxy/haproxy/issues/1044`,
    title: 'A condition on what this frontend cannot see',
    explanation: 'It never matches, or only now and then: requests go to the default backend, or get 503.',
    remediation: 'Where TLS ends (`bind ... ssl`) ask `ssl_fc_sni` or `hdr(host)`. Where it passes through ask `req.ssl_sni`, after `tcp-request inspect-delay 5s` and `tcp-request content accept if { req.ssl_hello_type 1 }`.',
    evaluate: (estate) => proxies(estate, ['frontend', 'listen'], 'use_backend').flatMap(blindConditions),
  },
  {
    id: 'HA66', letter: 'H', effect: 'errors', source: `${MANUAL}: use_backend (the first rule that matches), default_backend`,
    title: 'A choice of the backend that is never reached',
    explanation: 'Another line always wins: requests reach the wrong service.',
    remediation: 'Give each `use_backend` a condition, and write one `default_backend`; services on several ports need a frontend each.',
    evaluate: (estate) => proxies(estate, ['frontend', 'listen'], 'use_backend', 'default_backend').flatMap(unreached),
  },
  {
    id: 'HA67', letter: 'C', effect: 'outage', source: `${MANUAL}: redirect scheme, ssl_fc`,
    title: 'A redirect to https that also meets https',
    explanation: 'Clients are sent to where they are, again and again: "too many redirects".',
    remediation: 'Write `http-request redirect scheme https unless { ssl_fc }`.',
    evaluate: endlessRedirects,
  },
  {
    id: 'HA81', letter: 'H', effect: 'errors', source: `${MANUAL}: using ACLs to form conditions (a space means and)`,
    title: 'A condition asks for two values at once',
    explanation: 'A request has one name and one port: the rule never matches.',
    remediation: 'Write `or` between the two ACLs.',
    evaluate: (estate) => faults(statements(estate, ...CONDITIONAL), contradiction),
  },
  {
    id: 'HA82', letter: 'M', effect: 'upkeep', source: `HAProxy: "a 'redirect' rule placed after a 'use_backend' rule will still be processed before"`,
    title: 'A redirect or refusal below use_backend comes first all the same',
    explanation: 'Requests that were meant for the backend above it are redirected or refused too.',
    remediation: 'Move the rule above `use_backend`, and leave those requests out in its condition: `if ... !NAME`.',
    evaluate: (estate) => faults(statements(estate, 'redirect', 'http-request'), ({ section, line, words }) => {
      const above = words[0] === 'redirect' || /^(?:redirect|deny|auth)$/.test(words[1] ?? '') ? linesOf(section, 'use_backend').find((each) => each.line < line.line) : undefined;
      return above === undefined ? undefined : [0, `it acts before use_backend on line ${above.line}`];
    }),
  },
]; // prettier-ignore

export default rules;

function conditionStart(words: readonly string[]): number {
  return words.findIndex((word, index) => index > 1 && (word === 'if' || word === 'unless'));
}

function conditionFault(statement: Statement): Fault | undefined {
  const { words } = statement;
  const start = conditionStart(words);
  for (let index = start + 1; start > 0 && index < words.length; index++) {
    const word = (words[index] ?? '').replace(/^!+/, '');
    if (word === '{') {
      const end = words.indexOf('}', index);
      const fault: Fault | undefined = end < 0 ? [index, 'no `}` stands alone behind this `{`'] : fetchFault(words, index + 1); // prettier-ignore
      if (fault !== undefined) return fault;
      index = end;
    } else if (!/^(?:|or|\|\|)$/i.test(word) && !BUILT_IN.test(word)) {
      const message = nameFault(statement, word);
      if (message !== undefined) return [index, message];
    }
  }
  return undefined;
}

function nameFault({ file, section, line }: Statement, name: string): string | undefined {
  const own = linesOf(section, 'acl', name)[0] ?? aclOfAnyName(section);
  if (own !== undefined) return own.line < line.line ? undefined : `acl ${name} stands below, on line ${own.line}`;
  if (Object.hasOwn(OPERATORS, name)) return `\`${name}\` is no operator: write ${OPERATORS[name] ?? ''}`;
  if (/[{}]/.test(name)) return `\`${name}\`: a brace needs a space on both sides`;
  if (isShortened(file)) return undefined;
  const other = file.view(aclSections).get(name);
  return `there is no acl ${name} in this section${other === undefined ? '' : `, only in ${other.keyword} ${other.name ?? ''}`}`;
}

function fetchFault(words: readonly string[], index: number): Fault | undefined {
  const {
    0: name = '',
    1: family = '',
    2: match,
  } = /^([^._(,]*)(?:[._]([^._(,]*))?[^(,]*/.exec(words[index] ?? '') ?? [];
  const known = /^(?:path|hdr|url|base)$/.test(family) ? match === undefined || MATCHES.has(match) : FETCH_FAMILIES.has(family); // prettier-ignore
  return known ? undefined : [index, `\`${name}\` is nothing that HAProxy can ask; there are hdr(host), path_beg, src and more`]; // prettier-ignore
}

function ruleFault({ words, section }: Statement): Fault | undefined {
  const [keyword = '', second = '', third] = words;
  if (third?.startsWith('//') === true && keyword.endsWith('_backend')) return [2, 'a comment begins with #, not with //']; // prettier-ignore
  if (keyword === 'default_backend') return third === undefined ? undefined : [2, 'default_backend takes no condition; use_backend does']; // prettier-ignore
  if (keyword === 'use_backend') return third === undefined || conditionStart(words) === 2 ? undefined : [2, `\`if\` is missing before ${third}`]; // prettier-ignore
  if (keyword === 'redirect') return redirectFault(words, 1);
  if (section.keyword === 'defaults' && section.name === undefined) return [0, `${keyword} is not allowed in defaults without a name`]; // prettier-ignore
  return keyword === 'acl' || second.includes('.') ? undefined : actionFault(words);
}

function redirectFault(words: readonly string[], index: number): Fault | undefined {
  return REDIRECTS.test(words[index] ?? '') ? undefined : [index, 'redirect takes location, prefix or scheme first'];
}

function actionFault(words: readonly string[]): Fault | undefined {
  const action = (words[1] ?? '').replace(/\(.*/, '').replace(/^track-sc\d+$/, 'track-sc');
  if (!ACTIONS.has(action)) return [1, `\`${action}\` is no action of ${words[0] ?? ''}`];
  if (action === 'redirect') return redirectFault(words, 2);
  if (action !== 'set-header' && action !== 'add-header') return undefined;
  if (words.length < 4) return [1, `${action} takes a name and a value, with a space between them`];
  return words.length === 4 || /^(?:if|unless)$/.test(words[4] ?? '')
    ? undefined
    : [4, `\`${words[4] ?? ''}\` is a word too many for ${action}`];
}

function blindConditions(proxy: Proxy): readonly Hit[] {
  const binds = bindLines(proxy).map(texts);
  if (binds.length === 0 || linesOf(proxy.section, 'use_backend').length === 0) return [];
  const ending = binds.filter((words) => words.includes('ssl')).length;
  const passes = ending === 0 && modeOf(proxy) === 'tcp' && binds.every((words) => (words[1] ?? '').endsWith(':443'));
  const proxied = binds.some((words) => words.includes('accept-proxy'));
  const lacking = ['inspect-delay', 'content'].find((word) => effective(proxy, 'tcp-request', word).length === 0);
  const why = (text: string): string | undefined => {
    if (RAW_HELLO.test(text) && ending === binds.length) return 'TLS ends here, and the hello of the client is gone';
    if (RAW_HELLO.test(text)) return lacking === undefined ? undefined : `without \`tcp-request ${lacking}\` HAProxy does not wait for the hello`; // prettier-ignore
    if (text.startsWith('ssl_fc_sni')) return ending === 0 && !proxied ? 'no bind line has `ssl`' : undefined;
    return passes && OF_HTTP.test(text) && (proxy.whole || proxy.defaults !== undefined) ? 'TLS passes through, and HTTP is encrypted' : undefined; // prettier-ignore
  };
  const suspects = proxy.section.lines.filter((line) =>
    line.texts.some((text) => (passes || text.includes('ssl')) && why(text) !== undefined),
  );
  const asked = flatMapped(suspects, ({ keyword, words }) =>
    keyword === 'acl'
      ? words.slice(2, 3)
      : words.filter(
          ({ text }, index) =>
            words[index - 1]?.text.endsWith('{') === true || (keyword === 'use_backend' && RAW_HELLO.test(text)),
        ),
  );
  const word = asked.find(({ text }) => why(text) !== undefined);
  return word === undefined ? [] : [hit(proxy.file, word, `${word.text} in ${proxy.name}: ${why(word.text) ?? ''}`)];
}

function unreached({ file, section }: Proxy): readonly Hit[] {
  if (linesOf(section, 'use_backend').length < 2 && linesOf(section, 'default_backend').length < 2) return [];
  const choices = linesOf(section, 'use_backend').filter(({ conditional }) => !conditional);
  // A name that is computed may be of no backend, and the search goes on.
  const always = choices.find((each) => each.texts.length === 2 && !(each.texts[1] ?? '').includes('%['));
  const later = always === undefined ? [] : choices.filter(({ line }) => line > always.line).slice(0, 1);
  const defaults = linesOf(section, 'default_backend').filter(({ conditional, words }) => !conditional && words.length === 2); // prettier-ignore
  const last = defaults.at(-1);
  const lost = defaults.filter((each) => each.texts[1] !== last?.texts[1]);
  return [
    ...later.map((line) => hit(file, line, `use_backend on line ${always?.line ?? 0} has no condition and takes all`)),
    ...lost.map((line) => hit(file, line, `only the last default_backend counts, on line ${last?.line ?? 0}`)),
  ];
}

function endlessRedirects(estate: Estate): readonly Hit[] {
  return proxies(estate, ['frontend', 'listen'], 'redirect').flatMap((proxy) => {
    const redirect = [...linesOf(proxy.section, 'redirect'), ...linesOf(proxy.section, 'http-request', 'redirect')].find((line) => {
      const words = texts(line);
      return words[words.indexOf('scheme') + 1] === 'https' && conditionStart(words) < 0;
    }); // prettier-ignore
    if (redirect === undefined || !bindLines(proxy).some((line) => texts(line).includes('ssl'))) return [];
    return [hit(proxy.file, redirect, `${proxy.name} ends TLS itself, and the redirect has no condition`)];
  });
}

/** Of ACLs that have one line and compare the whole of something that a request has once. */
function contradiction({ words, section }: Statement): Fault | undefined {
  const start = conditionStart(words);
  const terms = start < 0 ? [] : words.slice(start + 1);
  if (terms.length < 2 || terms.some((term) => /^(?:or|\|\||!?\{|!)$/i.test(term))) return undefined;
  const exact = terms.flatMap((term) => {
    const [line, ...more] = linesOf(section, 'acl', term);
    const [fetch = '', ...rest] = line === undefined || more.length > 0 ? [] : texts(line).slice(2);
    const values = rest.filter((word) => word !== '-i').map((word) => word.toLowerCase());
    const plain = values.every((value) => /^\w[\w.-]*$/.test(value) && !/^(?:eq|[gl][et])$/.test(value));
    return ONCE.test(fetch) && plain ? [{ term, fetch: fetch.toLowerCase(), values }] : [];
  });
  const [first, ...others] = exact;
  const other = others.find(({ fetch, values }) => fetch === first?.fetch && !values.some((value) => first.values.includes(value))); // prettier-ignore
  return other === undefined ? undefined : [start, `${first?.term ?? ''} and ${other.term} never hold together`];
}

/** Its name comes from the environment. */
const aclOfAnyName = rememberedFor((section: Statement['section']) =>
  linesOf(section, 'acl').find((line) => expands(line, 1)),
);

/** The first section that has an acl of each name. */
function aclSections({ document }: Statement['file']): ReadonlyMap<string | undefined, Statement['section']> {
  return new Map(
    flatMapped(document.sections.toReversed(), (section) =>
      linesOf(section, 'acl').map((line) => [line.texts[1], section]),
    ),
  );
}
