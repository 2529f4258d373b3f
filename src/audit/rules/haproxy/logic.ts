// HB: conditions and redirects that HAProxy reads without complaint, and that say something else than their writer meant.
// Manual: https://docs.haproxy.org/3.0/configuration.html#7.2
import { linesOf } from '../../../formats/haproxy-cfg-read.ts';
import { CUT_OFF } from '../../balancer-fragments.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { alternatives, comparisons, firstOfEach, mention, methodOf, ownComparisons, valuesOf } from '../../views/haproxy-conditions.ts'; // prettier-ignore
import { faults, statements, texts, wordFaults } from '../../views/haproxy-statements.ts';
import type { Fault, Statement } from '../../views/haproxy-statements.ts';

const MANUAL = 'HAProxy configuration manual';
const RULES = ['use_backend', 'use-server', 'redirect', 'http-request'];
const OF_HOST = /^(?:req\.)?hdr(?:_[a-z]{3})?\(host\)$/i;
const OF_PATH = /^(?:path|url)(?:_[a-z]{3})?$/;
const FINAL = /^(?:allow|deny|redirect|return|reject|tarpit)$/;
/** Each rule is compared with those above it: a generated file may have thousands. */
const MOST_RULES = 100;
const endsTls = mention(/^[ \t]*bind\b.*\sssl\s/m);
const rewrites = mention(/(?:set|replace)-(?:path|uri)|reqi?rep/);

const rules: readonly Rule[] = [
  {
    id: 'HB26', letter: 'H', effect: 'errors', source: `${MANUAL}: use_backend, use-server, redirect, http-request (the first rule that matches)`,
    title: 'A rule above asks for less, and always comes first',
    explanation: 'Rules are tried from the top, and the first that matches wins, not the closest: the more specific one below never acts.',
    remediation: 'Put the rule with more conditions first.',
    evaluate: (estate) => RULES.flatMap((keyword) => firstOfEach(statements(estate, keyword)).flatMap(overtaken)),
  },
  {
    id: 'HB27', letter: 'L', effect: 'errors', source: `${MANUAL}: ACL basics (lines of one name are joined by or)`,
    title: 'Two acl lines of one name mean "or"',
    explanation: 'The ACL holds when either line does: it takes every request for this host, and every one for this path.',
    remediation: 'If both must hold, give each line a name of its own, and write both names in the rule: `if is_host is_path`.',
    evaluate: (estate) => faults(statements(estate, 'acl'), ({ section, line, words }) => {
      const first = linesOf(section, 'acl', words[1] ?? '')[0];
      if (first === line) return undefined;
      const [one = '', other = ''] = [first?.texts[2], words[2]];
      const mixed = ((OF_HOST.test(one) && OF_PATH.test(other)) || (OF_PATH.test(one) && OF_HOST.test(other)));
      return mixed ? [1, `${words[1] ?? ''} is ${one} or ${other}, not both`] : undefined;
    }),
  },
  {
    id: 'HB28', letter: 'L', effect: 'errors', source: `${MANUAL}: using ACLs to form conditions`,
    title: 'A term holds for one side of "or" only',
    explanation: 'A space means "and", and binds closer than `or`: `a or b c` is a, or else both b and c.',
    remediation: 'If the term is meant for all, repeat it: `if a c or b c`.',
    evaluate: (estate) => wordFaults(estate, RULES, ({ words }) => {
      if (!words.some((word) => /^(?:or|\|\|)$/i.test(word))) return undefined;
      const all = alternatives(words);
      const [long, ...more] = all.filter((terms) => terms.length > 1);
      const single = all.find((terms) => terms.length === 1);
      return long === undefined || single === undefined || more.length > 0 ? undefined : [0, `\`${single.join('')}\` is enough by itself; only \`${long.join(' ')}\` go together`];
    }),
  },
  {
    id: 'HB29', letter: 'H', effect: 'outage', source: '`haproxy -c` 3.0: "no such ACL : \'(a\'"',
    title: 'Round brackets in a condition',
    explanation: 'Conditions have none: HAProxy takes the bracket for a part of a name, and refuses the file.',
    remediation: 'Multiply it out: `(a or b) c` is `a c or b c`. Or write two acl lines of one name, which means "or".',
    evaluate: (estate) => faults(statements(estate, ...RULES).filter(mention(/\s!?\(/)), ({ words }) => {
      const term = alternatives(words).flat().find((each) => /^!?\(/.test(each));
      return term === undefined ? undefined : [0, `\`${term}\` is no name of an acl`];
    }),
  },
  {
    id: 'HB30', letter: 'M', effect: 'errors', source: `${MANUAL}: redirect (before use_backend)`,
    title: 'The challenge for a certificate is redirected',
    explanation: 'Redirects act before use_backend. The request of the CA goes on to https, and fails where that has no such rule or no certificate yet.',
    remediation: 'Leave it out of the redirect: `if !{ ssl_fc } !{ path_beg /.well-known/acme-challenge/ }`.',
    evaluate: (estate) => faults(firstOfEach(redirects(statements(estate, 'redirect', 'http-request')).filter(({ words }) => /scheme https(?: code \d+)?(?: if ! ?\{ ssl_fc \}| unless \{ ssl_fc \})?$/.test(words.join(' ')))), ({ section }) => {
      const choice = linesOf(section, 'use_backend').find((line) => alternatives(texts(line)).flat().some((term) => !term.startsWith('!') && comparisons(section, term).flat().some((word) => word.includes('acme-challenge'))));
      // The CA follows the redirect, and the same rule then takes its request.
      const comesBack = linesOf(section, 'bind').some((line) => texts(line).includes('ssl'));
      return choice === undefined || comesBack ? undefined : [0, `it also takes what line ${choice.line} is meant for`];
    }),
  },
  {
    id: 'HB31', letter: 'H', effect: 'outage', source: `${MANUAL}: redirect, matching strings (dom, end, sub)`,
    title: 'A redirect to a name that its own condition matches',
    explanation: 'If that name leads to this frontend too, clients are redirected again and again: "too many redirects".',
    remediation: 'Compare the whole old name: `hdr(host) -i example.org`. For a step from http to https add `!{ ssl_fc }`.',
    evaluate: (estate) => faults(redirects(statements(estate, 'redirect', 'http-request')), circle),
  },
  {
    id: 'HB32', letter: 'M', effect: 'errors', source: `${MANUAL}: redirect; tried with HAProxy 3.0`,
    title: 'A redirect loses the path, or doubles its slash',
    explanation: '`location` is the whole new address, whatever was asked for. `prefix` is put before the old path, which has its own slash.',
    remediation: 'To keep the path write `redirect prefix https://NAME`, without a slash at the end, or `redirect scheme https`.',
    evaluate: (estate) => faults(redirects(statements(estate, 'redirect', 'http-request')), ({ words }) => {
      const at = words[0] === 'redirect' ? 2 : 3;
      const target = words[at] ?? '';
      if (words[at - 1] === 'prefix') return /.\/$/.test(target) ? [at, `/x becomes ${target}/x`] : undefined;
      return words[at - 1] === 'location' && /^https:\/\/[\w.:-]+\/?$/.test(target) && /(?:if ! ?|unless )\{ ssl_fc \}$/.test(words.join(' ')) ? [at, `every path becomes ${target}`] : undefined;
    }),
  },
  {
    id: 'HB33', letter: 'H', effect: 'errors', source: `${MANUAL}: path, method, matching strings and regular expressions`,
    title: 'A value that this kind of comparison does not find',
    explanation: 'HAProxy takes the line, and the ACL matches nothing, or far more than is meant.',
    remediation: 'Write `path_beg /api/` for all below a path, `path_end .jpg` for a kind of file, `hdr_end(host) -i .example.org` for all names of a domain, and `url_param(NAME)` for the query.',
    evaluate: (estate) => wordFaults(estate, ['acl', ...RULES], ({ words }) => firstOf(ownComparisons(words), valueFault)),
  },
  {
    id: 'HB34', letter: 'M', effect: 'errors', source: `${MANUAL}: url, replace-uri; tried with HAProxy 3.0`,
    title: 'With HTTP/2 the URL does not begin with the path',
    explanation: 'Since 2.1 the URL of a request by HTTP/2 is https://NAME/PATH. The rule works with curl over http and fails with browsers over https.',
    remediation: 'Write `path_beg` for `url_beg`, `path_reg` for `url_reg`, and `replace-path` for `replace-uri`.',
    evaluate: (estate) => faults(statements(estate, 'acl', ...RULES).filter(mention(/\burl|replace-uri/)), (statement) => {
      const { words, section } = statement;
      const asked = words[1] === 'replace-uri' && words[2]?.startsWith('^/') === true ? 'replace-uri' : ownComparisons(words).find((each) => /^url(?:_beg|_reg)?$/.test(each[0] ?? '') && valuesOf(each).some((value) => (methodOf(each) === 'reg' ? value.startsWith('^/') : /^(?:beg|str)$/.test(methodOf(each)) && value.startsWith('/'))))?.[0];
      return asked !== undefined && (section.name === CUT_OFF || endsTls(statement)) ? [0, `${asked} expects a slash first`] : undefined;
    }),
  },
  {
    id: 'HB35', letter: 'L', effect: 'upkeep', source: `${MANUAL}: use_backend, http-request replace-path`,
    title: 'The path that chooses a backend is passed on with the request',
    explanation: 'Unlike proxy_pass of nginx, use_backend does not cut the prefix off. A service that lives at / answers 404.',
    remediation: 'If so, strip it in the backend: `http-request replace-path ^/PREFIX/?(.*) /\\1`. Or tell the service its base path.',
    evaluate: (estate) => faults(firstOfEach(statements(estate, 'use_backend').filter(mention(/\bpath/)).filter((statement) => !rewrites(statement) && prefixOf(statement) !== undefined)), (statement) => [0, `${statement.words[1] ?? ''} gets ${prefixOf(statement) ?? ''}/… as it came`]),
  },
  {
    id: 'HB36', letter: 'H', effect: 'errors', source: `${MANUAL}: variables (scope req); \`haproxy -c\` 3.0: "may not be reliably used here"`,
    title: 'A rule for the answer reads what only the request had',
    explanation: 'The request is gone by then. A variable of scope req is empty; for a header or path newer releases refuse the file.',
    remediation: 'Keep it: `http-request set-var(txn.NAME) req.hdr(NAME)`, then write `%[var(txn.NAME)]`.',
    evaluate: (estate) => wordFaults(estate, ['http-response', 'http-after-response'], ({ words }) => {
      const index = words.findIndex((word) => /\bvar\(req\.|%\[(?:req\.f?hdr\(|req\.cook\(|(?:path|url|query)[\],])/.test(word));
      return index < 0 ? undefined : [index, `${words[index] ?? ''} is of the request`];
    }),
  },
  {
    id: 'HB37', letter: 'M', effect: 'errors', source: `${MANUAL}: ssl_fc_sni (no substitute for the Host header)`,
    title: 'HTTP is routed by the name in the TLS handshake',
    explanation: 'A browser uses one HTTP/2 connection for all names of a certificate. Requests for the second name then reach the backend of the first.',
    remediation: 'Where TLS ends in mode http ask `hdr(host) -i NAME`.',
    evaluate: (estate) => faults(firstOfEach(statements(estate, 'use_backend').filter(mention(/ssl_fc_sni/)).filter(({ section, words }) => alternatives(words).flat().some((term) => comparisons(section, term).some(([fetch]) => fetch?.startsWith('ssl_fc_sni') === true)))), ({ section }) =>
      linesOf(section, 'mode', 'tcp').length === 0 && linesOf(section, 'bind').some((line) => texts(line).some((word) => /^h2\b/.test(word))) ? [0, 'ssl_fc_sni is of the connection, not of the request'] : undefined),
  },
]; // prettier-ignore

export default rules;

function overtaken({ file, section, line: { keyword } }: Statement): readonly Hit[] {
  if (linesOf(section, keyword).length < 2) return [];
  const all = linesOf(section, keyword).slice(0, MOST_RULES).map((line) => ({ line, words: texts(line) })).filter(({ line, words }) => !line.conditional && (keyword !== 'http-request' || FINAL.test(words[1] ?? ''))).map(({ line, words }) => ({ line, deed: words.slice(1, words.indexOf('if')).join(' '), ways: alternatives(words) })); // prettier-ignore
  // A use_backend that asks for names and paths alone is HA85.
  const isTold = ([terms = [], ...more]: readonly (readonly string[])[]): boolean => keyword === 'use_backend' && more.length === 0 && terms.every((term) => !term.startsWith('!') && comparisons(section, term).some(([fetch = '']) => OF_HOST.test(fetch) || /^path|ssl_(?:fc_)?sni/.test(fetch))); // prettier-ignore
  return all.flatMap(({ line, deed, ways }, index) => {
    const above = ways.length === 0 ? undefined : all.slice(0, index).find((each) =>
      each.deed !== deed && !each.deed.includes('%[') && ways.every((narrow) => each.ways.some((wide) => wide.length > 0 && wide.every((term) => narrow.includes(term))))); // prettier-ignore
    // Chance decides anew in each rule, and use-server passes over a server that is down.
    if (above === undefined || above.ways.flat().some((term) => comparisons(section, term).some(([fetch]) => fetch?.startsWith('rand') === true))) return []; // prettier-ignore
    if (keyword === 'use-server' && above.ways.join() === ways.join()) return [];
    return isTold(above.ways) && !/(?:^|,)!/.test(ways.join()) ? [] : [hit(file, line, `all that it asks for has matched line ${above.line.line} before`)]; // prettier-ignore
  });
}

function redirects(all: readonly Statement[]): readonly Statement[] {
  return all.filter(({ words }) => words[0] === 'redirect' || words[1] === 'redirect');
}

function circle({ section, words }: Statement): Fault | undefined {
  const at = words[0] === 'redirect' ? 2 : 3;
  const [, scheme, name] = /^(https?):\/\/([\w.-]+)(?:\/|$)/.exec(words[at] ?? '') ?? [];
  const [[term = '!', ...others] = [], ...more] = alternatives(words);
  if (name === undefined || term.startsWith('!') || others.length + more.length > 0) return undefined;
  const binds = linesOf(section, 'bind').map(texts);
  if (binds.length > 0 && !binds.some((bind) => bind.includes('ssl') === (scheme === 'https'))) return undefined;
  const fits = comparisons(section, term).find((each) => OF_HOST.test(each[0] ?? '') && valuesOf(each).some((value) => (binds.length > 0 || value !== name) && matches(methodOf(each), value, name))); // prettier-ignore
  return fits === undefined ? undefined : [at, `${name} also matches \`${fits.join(' ')}\``];
}

function matches(method: string, value: string, name: string): boolean {
  if (method === 'beg') return name.startsWith(value);
  if (method === 'end') return name.endsWith(value);
  if (method === 'sub') return name.includes(value);
  return method === 'dom' ? `.${name}.`.includes(`.${value}.`) : name === value;
}

function firstOf<T>(all: readonly T[], judge: (each: T) => string | undefined): Fault | undefined {
  const message = all.map(judge).find((each) => each !== undefined);
  return message === undefined ? undefined : [0, message];
}

function valueFault(comparison: readonly string[]): string | undefined {
  const fetch = comparison[0] ?? '';
  // Each of these faults has one of these signs.
  if (!comparison.some((word) => /^\.|[*?[]/.test(word))) return undefined;
  const method = methodOf(comparison);
  const say = (pattern: RegExp, text: string): string | undefined => {
    const value = valuesOf(comparison).find((each) => pattern.test(each));
    return value === undefined ? undefined : `\`${value}\`: ${text}`;
  };
  if (OF_HOST.test(fetch)) return /^(?:beg|str)$/.test(method) ? say(/^\.\w/, 'no host name begins with a dot') : undefined; // prettier-ignore
  if (!/^path(?:_[a-z]{3})?$/.test(fetch)) return undefined;
  if (method !== 'reg') return say(/^\/.*\*[^*]|\[0-9\]|\(\.\*\)./, 'only path_reg knows patterns');
  return say(/\\\?\w+=/, 'a path ends before the `?`') ?? say(/^\/[\w/-]+\/\*$/, 'this is any number of slashes, anywhere in the path; any text is `.*`'); // prettier-ignore
}

/** The one path of one step that leads to the backend: /grafana. */
function prefixOf({ section, words }: Statement): string | undefined {
  const asked = alternatives(words).flat().filter((term) => !term.startsWith('!')).flatMap((term) => comparisons(section, term)); // prettier-ignore
  const [value, ...more] = asked.filter((each) => each[0]?.startsWith('path') === true && methodOf(each) === 'beg').flatMap(valuesOf); // prettier-ignore
  return more.length > 0 ? undefined : /^(\/(?!static|images?\b|v\d)[\w-]+)\/?$/.exec(value ?? '')?.[1];
}
