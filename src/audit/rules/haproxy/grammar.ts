// HB: how many words a line of HAProxy takes, and which. From its parsers; each case was given to `haproxy -c` 3.0.11.
// Manual: https://docs.haproxy.org/3.0/configuration.html
import { linesOf } from '../../../formats/haproxy-cfg-read.ts';
import { remembered } from '../../../lib/remembered.ts';
import type { Estate } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { sectionsOf, statements, texts, wordFaults } from '../../views/haproxy-statements.ts';
import type { Fault, Statement, Wording } from '../../views/haproxy-statements.ts';
import { isRemark, refusals, walk, wordRefusals } from '../../views/haproxy-words.ts';

const SEEN = 'seen with HAProxy 3.0.11';
const REFUSED = 'HAProxy refuses the file: after the next restart nothing behind it answers.';

/** How a line is written. Its words are counted: `[…]` may be absent, and `…` stands for any number. */
const USAGE: ReadonlyMap<string, string> = new Map([
  'user NAME', 'group NAME', 'chroot DIRECTORY', 'pidfile FILE', 'setenv NAME VALUE', 'ca-base DIRECTORY', 'crt-base DIRECTORY', 'lua-load FILE …',
  'ssl-default-bind-ciphers A:B:C', 'ssl-default-bind-ciphersuites A:B:C', 'ssl-default-server-ciphers A:B:C', 'ssl-default-server-ciphersuites A:B:C',
  'tune.ssl.default-dh-param BITS', 'mode MODE', 'retries NUMBER', 'fullconn NUMBER', 'errorfile CODE FILE', 'errorloc CODE URL', 'errorloc302 CODE URL',
  'errorloc303 CODE URL', 'monitor-uri PATH', 'unique-id-header NAME …', 'bind ADDRESS:PORT …', 'default_backend NAME …', 'use_backend NAME …',
  'use-server NAME if CONDITION …', 'cookie NAME …', 'server-template PREFIX NUMBER ADDRESS:PORT …', 'rate-limit sessions NUMBER …', 'monitor fail if CONDITION …',
  'stats socket PATH …', 'stats uri PATH …', 'stats timeout TIME …', 'stats realm TEXT …', 'option httplog [clf]',
  'option pgsql-check user NAME', 'balance url_param NAME …', 'tcp-request inspect-delay TIME …', 'stick on EXPRESSION …', 'stick match EXPRESSION …',
  ...'dontlognull dontlog-normal http-server-close http-keep-alive httpclose abortonclose allbackups log-health-checks tcpka clitcpka srvtcpka contstats logasap'.split(' ').map((name) => `option ${name}`),
].map((usage) => [/^(?:stats|option|balance|tcp-request|stick) \S+|^\S+/.exec(usage)?.[0] ?? '', usage])); // prettier-ignore

/** The second word of a line. */
const SECOND: ReadonlyMap<string, string> = new Map([
  ['stats', 'enable uri realm auth refresh admin scope http-request hide-version show-version show-legends show-modules show-node show-desc'],
  ['global stats', 'socket timeout maxconn bind-process calculate-max-counters'],
  ['compression', 'algo type offload direction algo-req algo-res type-req type-res minsize-req minsize-res'],
  ['stick', 'on match store store-request store-response'],
  ['tcp-request', 'connection session content inspect-delay'],
  ['tcp-response', 'content inspect-delay'],
]); // prettier-ignore

/** The words from a place on, with `:N` where N values follow. */
const OPTIONS: ReadonlyMap<string, readonly [from: number, words: string]> = new Map([
  ['cookie', [2, 'insert prefix rewrite indirect nocache postonly preserve httponly secure dynamic domain:1 maxidle:1 maxlife:1 attr:1']],
  ['stick-table', [1, 'type:1 len:1 size:1 expire:1 store:1 peers:1 nopurge srvkey:1 write-to:1 brates-factor:1 recv-only']],
  ['option forwardfor', [2, 'except:1 header:1 if-none']],
  ['compression algo', [2, 'gzip deflate raw-deflate identity']],
  ['retry-on', [1, 'none conn-failure empty-response junk-response response-timeout 0rtt-rejected all-retryable-errors 401 403 404 408 421 425 429 500 501 502 503 504']],
  ['http-check send', [2, 'meth:1 uri:1 uri-lf:1 ver:1 hdr:2 body:1 body-lf:1 comment:1']],
  ['http-check connect', [2, 'default port:1 addr:1 send-proxy via-socks4 ssl sni:1 alpn:1 linger proto:1 comment:1']],
  ['tcp-check connect', [2, 'default port:1 addr:1 send-proxy via-socks4 ssl sni:1 alpn:1 linger proto:1 comment:1']],
]); // prettier-ignore

/** Rules of their own tell of a first word that these do not take, and of commas. */
const FIRST_IS_TOLD = /^(?:option forwardfor|http-check send)$/;
const NOT_NEGATED =
  /^(?:httplog|tcplog|httpslog|forwardfor|originalto|httpchk|tcpka|tcp-check|mysql-check|ssl-hello-chk)$/;
const COOKIE_MODE = /^(?:insert|prefix|rewrite)$/;
const SMALL: ReadonlyMap<string, string> = new Map([
  ['resolvers', 'nameserver parse-resolv-conf hold timeout resolve_retries accepted_payload_size resolution_pool_size'],
  ['userlist', 'user group'],
]);

const rules: readonly Rule[] = [
  {
    id: 'HB81', letter: 'C', effect: 'outage', source: `HAProxy cfgparse-listen.c, cfgparse-global.c: "expects", "cannot handle unexpected argument"; ${SEEN}`, versions: 'HAProxy >= 1.6',
    title: 'A line has a word too few or too many',
    explanation: REFUSED,
    remediation: 'Write the line in the form that is named; a value with spaces stands in quotes.',
    evaluate: (estate) => estate.below('haproxy', '1.6') === true ? [] : wordRefusals(estate, [...keywordsOf(USAGE)], countFault),
  },
  {
    id: 'HB82', letter: 'C', effect: 'outage', source: `HAProxy cfgparse-listen.c, stick_table.c, tcpcheck.c, proxy.c of 1.6 to 3.4: "only supports", "negation/default is not supported"; ${SEEN}`,
    title: 'A word that its line does not take',
    explanation: REFUSED,
    remediation: 'Write one of the words that are named; `haproxy -c -f FILE` tests the file.',
    evaluate: (estate) => [...wordRefusals(estate, [...new Set([...keywordsOf(SECOND), ...keywordsOf(OPTIONS)])], wordFault), ...refusals(statements(estate, 'stick-table'), secondTable), ...estate.of('haproxy').flatMap(negations)],
  },
  {
    id: 'HB86', letter: 'C', effect: 'outage', source: `HAProxy resolvers.c, cfgparse.c, cache.c; ${SEEN}`,
    title: 'A line of resolvers, userlist or cache that HAProxy cannot read',
    explanation: REFUSED,
    remediation: 'Write the line in the form that is named. A section goes on to the next head, however it is indented.',
    evaluate: smallSections,
  },
  {
    id: 'HB87', letter: 'H', effect: 'errors', source: `HAProxy cfgparse-listen.c, cfgparse-global.c, acl.c; ${SEEN}`,
    title: 'A line that HAProxy takes, in another sense than it seems to have',
    explanation: '`haproxy -c` passes the file, and HAProxy does something else than is meant.',
    remediation: 'Write the line in the form that is named.',
    evaluate: (estate) => [...wordFaults(estate, ['cookie', 'acl', 'use_backend', 'http-request', 'http-response', 'redirect', 'retries', 'monitor-uri', 'tcp-request'], misread), ...estate.of('haproxy').flatMap(secondValues)],
  },
]; // prettier-ignore

export default rules;

function keywordsOf(table: ReadonlyMap<string, unknown>): ReadonlySet<string> {
  return new Set([...table.keys()].map((name) => name.split(' ', 1).join('')));
}

function countFault({ words, section }: Wording): Fault | undefined {
  const usage = USAGE.get(words[0] ?? '') ?? USAGE.get(`${words[0] ?? ''} ${words[1] ?? ''}`);
  // `user` and `group` below global: HA53 tells of the place.
  if (usage === undefined || (/^(?:user|group) /.test(usage) && section.keyword !== 'global')) return undefined;
  const { least, most, form } = wordsOfUsage(usage);
  if (words.length < least) return [0, `a word is missing: write ${form}`];
  return words.length > most ? [most, `\`${words[most] ?? ''}\` is a word too many: write ${form}`] : undefined;
}

const wordsOfUsage = remembered((usage: string) => {
  const parts = usage.split(' ');
  return {
    least: parts.filter((part) => !/^[[…]/.test(part)).length,
    most: parts.includes('…') ? Infinity : parts.length,
    form: `\`${usage.replace(' …', '')}\``,
  };
});

function wordFault({ words, section }: Wording): Fault | undefined {
  const { 0: keyword = '', 1: second = '' } = words;
  const isGlobal = section.keyword === 'global';
  const seconds = SECOND.get(isGlobal ? `global ${keyword}` : keyword)?.split(' ');
  if (seconds?.includes(second) === false) return secondFault(words, { seconds, isGlobal });
  const name = OPTIONS.has(keyword) ? keyword : `${keyword} ${second}`;
  const [from, known] = OPTIONS.get(name) ?? [];
  if (from === undefined || known === undefined || isGlobal) return undefined;
  const fault = walk(words, { from, known, name });
  if (fault === undefined) return keyword === 'cookie' ? cookieFault(words) : tableFault(words);
  const isTold =
    (fault[0] === from && FIRST_IS_TOLD.test(name) && !known.includes(`${words[from] ?? ''}:`)) ||
    (name === 'retry-on' && second.includes(','));
  return isTold ? undefined : fault;
}

function secondFault(
  [keyword = '', second = '']: readonly string[],
  { seconds, isGlobal }: { readonly seconds: readonly string[]; readonly isGlobal: boolean },
): Fault | undefined {
  if (keyword === 'stats' && SECOND.get(isGlobal ? 'stats' : 'global stats')?.split(' ').includes(second) === true)
    // HA60 tells of `stats enable`.
    return second === 'enable' ? undefined : [1, `stats ${second} belongs into ${isGlobal ? 'listen or frontend' : 'global'}`]; // prettier-ignore
  return [second === '' ? 0 : 1, `${keyword} goes on with one of ${seconds.slice(0, 9).join(', ')}${second === '' ? '' : `, not with \`${second}\``}`]; // prettier-ignore
}

function cookieFault(words: readonly string[]): Fault | undefined {
  const options = words.slice(2);
  const [first, second] = new Set(options.filter((word) => COOKIE_MODE.test(word)));
  const other = first === 'rewrite' && options.includes('indirect') ? (second ?? 'indirect') : second;
  return other === undefined ? undefined : [words.lastIndexOf(other), `${first ?? ''} and ${other} exclude each other`];
}

function tableFault(words: readonly string[]): Fault | undefined {
  if (words[0] !== 'stick-table') return undefined;
  for (const [index, value] of words.entries()) {
    const key = words[index - 1];
    if (key === 'type' && !/^(?:ip|ipv6|integer|string|binary)$/.test(value)) return [index, 'type takes ip, ipv6, integer, string or binary'];
    if (key === 'size' && !/^\d+[kmg]?$/i.test(value)) return [index, 'size counts entries: a number, with k or m behind it'];
    const rate = key === 'store' ? value.split(',').find((name) => name.endsWith('_rate')) : undefined;
    if (rate !== undefined) return [index, `${rate} needs its period, as ${rate}(10s)`];
  } // prettier-ignore
  return undefined;
}

function secondTable({ section, line }: Statement): Fault | undefined {
  const [first] = linesOf(section, 'stick-table');
  if (first === undefined || first === line || first.conditional || line.conditional) return undefined;
  return [0, `a section has one stick-table, here on line ${first.line}: put this one into a backend of its own`];
}

function negations(file: Statement['file']): readonly Hit[] {
  if (!/^[ \t]*no[ \t]/m.test(file.text)) return [];
  return file.document.sections.flatMap(({ lines }) => lines).filter(({ modifier }) => modifier === 'no').flatMap((line) => {
    const [, keyword, second = ''] = texts(line);
    if (keyword === 'log' && second !== '') return [hit(file, line, '`no log` stands alone')];
    return keyword === 'option' && NOT_NEGATED.test(second) ? [hit(file, line, `option ${second} cannot be switched off with \`no\`: take it out of defaults, or begin another defaults section`)] : [];
  }); // prettier-ignore
}

function smallSections(estate: Estate): readonly Hit[] {
  const all = estate.of('haproxy').flatMap((file) => ['resolvers', 'userlist', 'cache'].flatMap((kind) => sectionsOf(file, kind)).flatMap((section) =>
    section.lines.filter(({ words }) => !words.some(({ expands }) => expands)).map((line) => ({ file, section, line, words: texts(line) })))); // prettier-ignore
  return refusals(all, smallFault);
}

function smallFault({ section, words, line }: Statement): Fault | undefined {
  const [keyword = '', second = '', third = ''] = words;
  const known = SMALL.get(section.keyword)?.split(' ');
  if (known?.includes(keyword) === false) {
    // What begins its line was written below the section.
    return line.column > 1 && /^[a-z][\w-]+$/.test(keyword) ? [0, `${section.keyword} takes ${known.slice(0, 6).join(', ')}, not \`${keyword}\``] : undefined; // prettier-ignore
  }
  if (keyword === 'hold' && !/^(?:valid|nx|other|refused|timeout|obsolete)$/.test(second)) return [0, 'write `hold valid 10s`: what is kept, then for how long']; // prettier-ignore
  if (keyword === 'timeout' && !/^(?:resolve|retry)$/.test(second)) return [0, 'resolvers have `timeout resolve` and `timeout retry`']; // prettier-ignore
  if (keyword === 'total-max-size' && !(/^\d+$/.test(second) && Number(second) < 4096)) return [0, 'total-max-size is a number of megabytes up to 4095, without a unit']; // prettier-ignore
  const isKind = /^(?:|password|insecure-password|groups)$/.test(third) || isRemark(third);
  return keyword === 'user' && !isKind ? [0, 'behind the name of a user comes `password`, `insecure-password` or `groups`'] : undefined; // prettier-ignore
}

function misread({ words }: Wording): Fault | undefined {
  const { 0: keyword = '', 1: second = '' } = words;
  const last = words.length - 1;
  if (keyword === 'cookie') return COOKIE_MODE.test(second) ? [1, `\`${second}\` is taken for the name of the cookie, and none is set: write \`cookie SERVERID ${second}\``] : undefined;
  if (keyword === 'retries') return /^[a-z]+$/.test(second) ? [1, `\`${second}\` counts as 0: write a number`] : undefined;
  if (keyword === 'monitor-uri') return /^\w[^:]*$/.test(second) ? [1, 'no request has this path: it begins with /'] : undefined;
  if (keyword === 'acl') return /^(?:req\.)?(?:hdr|cook|urlp|url_param)\w*$/.test(words[2] ?? '') && /^\([\w-]+\)$/.test(words[3] ?? '') ? [3, `\`${words[3] ?? ''}\` is taken for a value: write no space before the bracket`] : undefined;
  if (last > 1 && /^(?:if|unless)$/.test(words[last] ?? '')) return [last, `no condition follows \`${words[last] ?? ''}\`; HAProxy continues no line on the next one`];
  const early = second === 'connection' ? words.findIndex((word, index) => words[index - 1] === '{' && /^(?:req\.)?(?:hdr|path|url|method)/.test(word)) : -1;
  return early < 0 ? undefined : [early, 'no request has come at this step, and the condition never holds: write `http-request deny`'];
} // prettier-ignore

/** Of these the first line counts, unlike of all others. */
function secondValues(file: Statement['file']): readonly Hit[] {
  return sectionsOf(file, 'global').flatMap(({ lines }) => ['user', 'group', 'chroot', 'pidfile'].flatMap((keyword) => {
    const [first, ...later] = lines.filter((line) => line.keyword === keyword && !line.conditional);
    return later.filter((each) => each.texts[1] !== first?.texts[1]).map((line) => hit(file, line, `the first ${keyword} counts, on line ${first?.line ?? 0}`));
  })); // prettier-ignore
}
