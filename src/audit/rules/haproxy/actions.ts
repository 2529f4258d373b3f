// HA: rules for requests and answers that HAProxy takes and that do something else than meant, or nothing.
// Manual: https://docs.haproxy.org/3.0/configuration.html
import { linesOf } from '../../../formats/haproxy-cfg-read.ts';
import type { HaproxyLine, HaproxyReadSection } from '../../../formats/haproxy-cfg-read.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { mention } from '../../views/haproxy-conditions.ts';
import { faults, standsAlone, statements, texts } from '../../views/haproxy-statements.ts';
import type { Fault, Statement } from '../../views/haproxy-statements.ts';
import { bindLines } from '../../views/listeners.ts';
import { effective, proxies } from '../../views/proxies.ts';
import type { Proxy } from '../../views/proxies.ts';

const MANUAL = 'HAProxy configuration manual';
const TRIED = 'tried with HAProxy 3.0';
const OF_REQUEST = /^(?:path|url|base|query|req\.hdr)(?:_[a-z]{3})?(?:[(,]|$)|^var\(req\./;
const OF_ANSWER = /^(?:status$|res\.hdr)/;
const FINAL = /^(?:allow|deny|redirect|return|reject|tarpit|silent-drop)$/;
const OF_NGINX: Readonly<Record<string, string>> = { remote_addr: '%[src]', host: '%[req.hdr(host)]', http_host: '%[req.hdr(host)]', request_uri: '%[pathq]', scheme: '%[ssl_fc,iif(https,http)]', server_port: '%[dst_port]', proxy_add_x_forwarded_for: 'option forwardfor' }; // prettier-ignore
const ONE_VALUE = /^(?:src|(?:req\.)?hdr\(host\))$/i;

const rules: readonly Rule[] = [
  {
    id: 'HA95', letter: 'H', effect: 'errors', source: `HAProxy: "will never match because it only involves keywords that are incompatible", "further entries are NOOP"; ${TRIED}`,
    title: 'A rule that never acts',
    explanation: 'HAProxy starts, at most with a warning, and the header, redirect or refusal is missing.',
    remediation: 'Keep what the answer needs of the request: `http-request set-var(txn.path) path`, then ask `{ var(txn.path) -m beg /PATH }`. Write a rule without a condition last.',
    evaluate: (estate) => [...faults(statements(estate, 'http-request', 'http-response', 'use_backend'), untimely), ...proxies(estate, ['frontend', 'listen', 'backend'], 'http-request').flatMap(behindTheEnd)],
  },
  {
    id: 'HA96', letter: 'H', effect: 'errors', source: `${MANUAL}: redirect, ssl_fc`,
    title: 'A redirect that meets its own target, or has none',
    explanation: 'Clients are sent in a circle ("too many redirects"), or to a port where nobody listens.',
    remediation: 'Redirect only what is not there yet: `if { path / }`. Where TLS ends in front of HAProxy ask `hdr(x-forwarded-proto)`, not `ssl_fc`.',
    evaluate: (estate) => [
      ...faults(statements(estate, 'redirect', 'http-request'), circle),
      ...proxies(estate, ['frontend', 'listen'], 'redirect').filter(({ file }) => standsAlone(estate, file) && !file.view(hasTls)).flatMap(({ file, section }) => section.lines.filter((line) => /\bredirect scheme https\b.*(?:! ?|unless )\{ ssl_fc /.test(texts(line).join(' '))).map((line) => hit(file, line, 'no bind line has `ssl` or port 443: ssl_fc is never true'))),
    ],
  },
  {
    id: 'HA97', letter: 'H', effect: 'errors', source: `${MANUAL}: replace-path, set-header, custom log format; ${TRIED}`,
    title: 'A header or path is written as for nginx or Apache',
    explanation: 'HAProxy sends these characters as they stand: the service gets a wrong path, name or address.',
    remediation: 'Write `\\1` for a group, `%[src]` and the like for values, and no colon behind the name of a header.',
    evaluate: (estate) => proxies(estate, ['frontend', 'listen', 'backend'], 'http-request', 'http-response', 'redirect').filter(mention(/\$|-header\s+\S+:/)).flatMap(({ file, section }) => ['http-request', 'http-response', 'redirect'].flatMap((keyword) => linesOf(section, keyword)).flatMap((line) => {
      const message = foreign(line);
      return message === undefined ? [] : [hit(file, line, message)];
    })),
  },
  {
    id: 'HB01', letter: 'H', effect: 'errors', source: `${MANUAL}: http-request allow, using ACLs to form conditions`,
    title: 'A list of who may come in lets all in, or nobody',
    explanation: 'What no rule refuses is allowed. And of two different addresses or names one always is not the client’s.',
    remediation: 'Write `http-request deny unless A or B`, or `deny if !A !B`.',
    evaluate: (estate) => [...proxies(estate, ['frontend', 'listen', 'backend'], 'allow').flatMap(idleAllow), ...faults(statements(estate, 'http-request', 'tcp-request'), alwaysRefused)],
  },
  {
    id: 'HB10', letter: 'H', effect: 'errors', source: `${MANUAL}: ssl_fc, http-request set-header`,
    title: 'X-Forwarded-Proto says the wrong scheme',
    explanation: 'Services make their links and redirects of it: clients are sent to http on a TLS port, or in a circle.',
    remediation: 'Write `http-request set-header X-Forwarded-Proto https if { ssl_fc }`.',
    evaluate: (estate) => proxies(estate, ['frontend', 'listen'], 'set-header', 'add-header').flatMap(wrongScheme),
  },
  {
    id: 'HB15', letter: 'H', effect: 'errors', source: `${MANUAL}: stats uri (a prefix), monitor-uri`,
    title: 'HAProxy answers in place of the service',
    explanation: 'Users get the page of statistics, its question for a password, or "Service ready".',
    remediation: 'Take a path that the service does not have, such as /haproxy-stats, or a `listen` section with a port of its own.',
    evaluate: (estate) => proxies(estate, ['frontend', 'listen', 'backend'], 'stats', 'monitor-uri').filter(({ section }) => ['server', 'default_backend', 'use_backend'].some((keyword) => linesOf(section, keyword).length > 0)).flatMap((proxy) =>
      [...effective(proxy, 'stats', 'uri').slice(-1), ...effective(proxy, 'monitor-uri', '/')].filter(({ keyword }) => keyword !== 'stats' || (effective(proxy, 'stats', 'uri').at(-1)?.texts[2] === '/' && !/stat/i.test(proxy.name))).slice(0, 1).map((line) => hit(proxy.file, proxy.section, `\`${texts(line).join(' ')}\` on line ${line.line} takes requests of ${proxy.name}`))),
  },
]; // prettier-ignore

export default rules;

function conditionOf(words: readonly string[]): readonly string[] {
  const start = words.findIndex((word, index) => index > 1 && (word === 'if' || word === 'unless'));
  return start < 0 ? [] : words.slice(start);
}

function aclWords(section: HaproxyReadSection, name: string): readonly (readonly string[])[] {
  return linesOf(section, 'acl', name).map((line) => texts(line).slice(2));
}

function untimely({ words, section }: Statement): Fault | undefined {
  const late = words[0] === 'http-response';
  const gone = late ? OF_REQUEST : OF_ANSWER;
  const condition = conditionOf(words);
  const asked = condition.find((word, index) => {
    if (condition[index - 1]?.endsWith('{') === true) return gone.test(word);
    if (index === 0) return false;
    const lines = linesOf(section, 'acl', word.startsWith('!') ? word.slice(1) : word);
    return lines.length > 0 && lines.every((line) => gone.test(line.texts[2] ?? ''));
  });
  if (asked === undefined) return undefined;
  return [0, `${asked} asks ${late ? 'the request, which is gone when the answer comes' : 'the answer, which is not there yet'}`]; // prettier-ignore
}

function behindTheEnd({ file, section }: Proxy): readonly Hit[] {
  const lines = linesOf(section, 'http-request').filter(({ conditional }) => !conditional);
  if (lines.length < 2) return [];
  const index = lines.findIndex((line) => FINAL.test(line.texts[1] ?? '') && conditionOf(texts(line)).length === 0 && !texts(line).includes('ignore-empty')); // prettier-ignore
  const [end, next] = index < 0 ? [] : lines.slice(index);
  return next === undefined ? [] : [hit(file, next, `the rule on line ${end?.line ?? 0} has no condition and ends all`)]; // prettier-ignore
}

function circle({ words, section }: Statement): Fault | undefined {
  const at = words.slice(0, 2).indexOf('redirect');
  const [kind = '', target = ''] = at < 0 ? [] : words.slice(at + 1);
  if (kind === 'scheme' && target === 'https' && conditionOf(words).join(' ') === 'if { ssl_fc }') return [0, 'it redirects those who speak https already: `!` is missing']; // prettier-ignore
  if (!/^(?:location|prefix)$/.test(kind) || !/^\/[\w.-]/.test(target)) return undefined;
  const [word, first = '', ...rest] = conditionOf(words);
  if (word === undefined) {
    const excused = linesOf(section, 'http-request', 'allow').length > 0 || section.keyword === 'backend';
    return excused ? undefined : [0, `it has no condition: ${target} is redirected too`];
  }
  const inline = first === '{' && rest.indexOf('}') === rest.length - 1;
  const tests = inline ? [rest.slice(0, -1)] : aclWords(section, rest.length === 0 ? first : '');
  const meets = tests.some(([fetch, ...values]) => fetch === 'path_beg' && !values.includes('-m') && values.some((value) => target.startsWith(value))); // prettier-ignore
  return word === 'if' && meets ? [0, `${target} fits the condition too`] : undefined;
}

function hasTls({ text }: Proxy['file']): boolean {
  return /^[ \t]*(?:bind|listen|frontend)\s[^\n]*(?:\sssl\b|443|[${])/m.test(text);
}

function foreign(line: HaproxyLine): string | undefined {
  const words = line.words.filter(({ expands }) => !expands).map(({ text }) => text);
  const [, action = '', name = ''] = words;
  if (/^(?:set|add|del)-header$/.test(action) && name.endsWith(':')) return `the colon becomes a part of ${name}`;
  const values = words.slice(2, words.length - conditionOf(words).length);
  const last = values.at(-1) ?? '';
  if (action.startsWith('replace-') && /\$[1-9]/.test(last)) return 'a group is `\\1`, not `$1`';
  const variable = values.flatMap((value) => [...value.matchAll(/\$([a-z_]+)/g)].map((match) => match[1] ?? '')).find((each) => Object.hasOwn(OF_NGINX, each)); // prettier-ignore
  return variable === undefined ? undefined : `$${variable} is of nginx: write \`${OF_NGINX[variable] ?? ''}\``;
}

function idleAllow({ file, section }: Proxy): readonly Hit[] {
  const last = linesOf(section, 'http-request').at(-1);
  const others = ['redirect', 'block', 'reqdeny'].some((keyword) => linesOf(section, keyword).length > 0);
  const only = linesOf(section, 'http-request').every((each) => !/^(?:deny|reject|auth|tarpit)$/.test(each.texts[1] ?? '')); // prettier-ignore
  if (last?.texts[1] !== 'allow' || last.words.length === 2 || others || !only) return [];
  return [hit(file, last, 'no `http-request deny` follows: all others are allowed too')];
}

function alwaysRefused({ words, section }: Statement): Fault | undefined {
  const [word, one = '', or = '', other = '', ...rest] = conditionOf(words);
  if (word !== 'if' || rest.length > 0 || !/^(?:or|\|\|)$/i.test(or) || !one.startsWith('!') || !other.startsWith('!')) return undefined; // prettier-ignore
  const [first = [], second = []] = [one, other].map((name) => aclWords(section, name.slice(1)));
  const fetches = new Set([...first, ...second].map(([fetch]) => fetch));
  const same = first.length > 0 && second.length > 0 && fetches.size === 1 && ONE_VALUE.test([...fetches][0] ?? '');
  return same ? [0, `\`${one} ${or} ${other}\` holds for all who are not in both lists`] : undefined;
}

function wrongScheme(proxy: Proxy): readonly Hit[] {
  const binds = bindLines(proxy).map(texts);
  const said = linesOf(proxy.section, 'http-request').filter((each) => /^(?:set|add)-header$/.test(each.texts[1] ?? '') && /^x-forwarded-proto$/i.test(each.texts[2] ?? '')); // prettier-ignore
  const [line] = said;
  if (line === undefined || said.length > 1 || line.texts.length > 4 || line.texts[3] !== 'http') return [];
  return binds.some((words) => words.includes('ssl')) ? [hit(proxy.file, line, `${proxy.name} ends TLS and says http`)] : []; // prettier-ignore
}
