// HA: what stands behind a keyword and is refused, or read as something else. Each case was given to `haproxy -c` 2.6.
// Manual: https://docs.haproxy.org/3.0/configuration.html
import { expands } from '../../../formats/haproxy-cfg-read.ts';
import { isWithinEdits, nearest } from '../../../lib/nearest.ts';
import type { Estate } from '../../estate.ts';
import { OF_BIND, OF_SERVER } from '../../releases/tables.ts';
import type { Parameters } from '../../releases/tables.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { faults, wordFaults, worded } from '../../views/haproxy-statements.ts';
import type { Fault, Statement, Wording } from '../../views/haproxy-statements.ts';
import { effective, has, parameter, serverProxies, serversOf } from '../../views/proxies.ts';
import type { Server } from '../../views/proxies.ts';
import { holdsSecret } from '../../views/secrets.ts';

const MANUAL = 'HAProxy configuration manual';
const REFUSED = 'HAProxy refuses the file: after the next restart nothing behind it answers.';

type Form = readonly [pattern: RegExp, wanted: string];

const TIME: Form = [/^\d+(?:us|ms|[smhd])?$/, 'a whole number with us, ms, s, m, h or d right behind it'];
/** parse_time_err() reads the unit, and warns of what follows it. */
const SPELT_OUT = /^\d+(?:msecs?|sec(?:ond)?s?|mn|min(?:ute)?s?|h(?:ou)?rs?|days?|(?:ms|[smhd])[;,])$/;
const ONLY_WARNS = 'HAProxy reads it as it is meant, and at most warns that later releases will refuse it';
const ONLY_DIGITS = 'HAProxy reads the digits only: it is a count of checks, no time';
const NUMBER: Form = [/^\d+$/, 'digits only'];
const COUNT: Form = [/^0*[1-9]\d*$/, 'a number from 1'];
const TLS: Form = [/^(?:SSLv3|TLSv1\.[0-3])$/, 'TLSv1.2, TLSv1.3 or an older one written so'];
const oneOf = (text: string): Form => [new RegExp(`^(?:${text.replaceAll(', ', '|')})$`), text];

/** Values on the lines of servers and listeners. */
const VALUES: ReadonlyMap<string, Form> = new Map([
  ...['inter', 'fastinter', 'downinter', 'agent-inter', 'slowstart', 'tcp-ut'].map((name) => [name, TIME] as const),
  ...['rise', 'fall', 'port', 'agent-port'].map((name) => [name, COUNT] as const),
  ...['maxconn', 'minconn', 'maxqueue'].map((name) => [name, NUMBER] as const),
  ['weight', [/^(?:1?\d?\d|2[0-4]\d|25[0-6])$/, 'a number from 0 to 256']],
  ['verify', oneOf('none, optional, required')],
  ['on-marked-down', oneOf('shutdown-sessions')],
  ['on-marked-up', oneOf('shutdown-backup-sessions')],
  ['on-error', oneOf('fastinter, fail-check, sudden-death, mark-down')],
  ['resolve-prefer', oneOf('ipv4, ipv6')],
  ['proto', oneOf('h1, h2, fcgi, none, quic, qmux, spop')],
  [
    'init-addr',
    [
      /^(?:last|libc|none|[\d.]+|[\da-f]*:[\da-f:]*)?(?:,|$)/,
      'last, libc, none or an address, with commas between them',
    ],
  ],
  ['mode', [/^\d+$/, 'the rights of a socket, such as 660; `mode http` is a line of its own']],
  ['observe', oneOf('none, layer4, layer7')],
  ['level', oneOf('user, operator, admin')],
  ['sni', [/^(?![\w-]+(?:\.[\w-]+)+$)|^(?:req|ssl|lua)[._]/, 'an expression, for a name `str(NAME)`']],
  ['cookie', [/^(?!check$)/, 'a value of its own before `check`']],
  ['ssl-min-ver', TLS],
  ['ssl-max-ver', TLS],
]);

/** The first value of a line, by the words before it. */
const FIRST: ReadonlyMap<string, Form> = new Map([
  ['balance', [/^(?:|roundrobin|static-rr|leastconn|first|source|uri|url_param|hash|log-hash|sticky|(?:random|hdr\(|rdp-cookie).*)$/, 'roundrobin, leastconn, source, first, static-rr, uri, random or another of the manual']],
  ['maxconn', NUMBER],
  ['nbthread', COUNT],
  ['daemon', [/^$/, 'nothing']],
  ['option mysql-check', [/^(?:user)?$/, '`user NAME`']],
  ['option forwardfor', [/^(?:except|header|if-none)?$/, 'except, header or if-none']],
  ['http-reuse', oneOf('never, safe, aggressive, always')],
  ['hash-type', oneOf('consistent, map-based, avalanche')],
  ['ssl-server-verify', oneOf('none, required')],
  ['retry-on', [/^[^,]+$/, 'words with spaces between them']],
  ['stats admin', [/^(?:if|unless)$/, 'a condition, such as `if TRUE`']],
  ['stats refresh', TIME],
  ['http-check expect', [/^(?:!.*|r?status|r?string|string-lf|f?hdr|min-recv|comment|(?:ok|error|tout)-status|on-(?:success|error)|status-code)$/, 'status, rstatus, string or rstring before the value']],
  ['http-check send', [/^(?:meth|uri|uri-lf|ver|hdr|body|body-lf|comment)?$/, '`meth GET uri /PATH`']],
]); // prettier-ignore

/** Words that a line has at most. */
const LONGEST: ReadonlyMap<string, number> = new Map([
  ['timeout', 3],
  ['log-format', 2],
  ['option httpchk', 6],
  ['option mysql-check', 5],
]);
const FACILITY = /^(?:kern|user|mail|daemon|auth2?|syslog|lpr|news|uucp|cron2?|ftp|ntp|audit|alert|local[0-7])$/;
const LEVEL = oneOf('emerg, alert, crit, err, warning, notice, info, debug');
const LINES = ['balance', 'maxconn', 'http-reuse', 'hash-type', 'ssl-server-verify', 'retry-on', 'nbthread', 'daemon', 'option', 'stats', 'http-check', 'timeout', 'log-format', 'log', 'stick-table', 'ssl-default-bind-options', 'ssl-default-server-options']; // prettier-ignore
const WITH_PARAMETERS = ['server', 'default-server', 'bind'];
const SHORTEST_GUESS = 4;
const LONGEST_DAYS = 24;
const LAST_PORT = 65_535;

const rules: readonly Rule[] = [
  {
    id: 'HA59', letter: 'C', effect: 'outage', source: 'HAProxy server.c, listener.c: "unknown keyword"; their tables of keywords from 1.6 to 3.4',
    title: 'A word that a server or bind line does not take',
    explanation: REFUSED,
    remediation: 'Write `server NAME ADDRESS:PORT check inter 2s` and `bind ADDRESS:PORT ssl crt FILE`: a space before each value, none before a port or unit.',
    evaluate: (estate) => faults(estate.view(withWrongParameters), (statement) => parametersOf(statement).stranger),
  },
  {
    id: 'HA60', letter: 'C', effect: 'outage', source: `${MANUAL}: time format, and each keyword`,
    title: 'A value that HAProxy does not read as it is meant',
    explanation: 'HAProxy refuses the file, or takes a part of the value only: after the next restart nothing answers, or not as it is written.',
    remediation: 'Write the value in the form that is named; `haproxy -c -f FILE` tests the file.',
    evaluate: (estate) => [...faults(estate.view(withWrongParameters), (statement) => parametersOf(statement).value), ...wordFaults(estate, LINES, lineFault)].map(weighed),
  },
  {
    id: 'HA61', letter: 'C', effect: 'outage', source: 'HAProxy tools.c: "invalid port", "invalid address"; check.c: "has neither service port nor check port"',
    title: 'An address or port that HAProxy cannot use',
    explanation: REFUSED,
    remediation: 'Write ADDRESS:PORT, without http://, a path or a prefix length.',
    evaluate: (estate) => [
      ...wordFaults(estate, ['server', 'bind'], addressFault),
      ...serverProxies(estate).flatMap((proxy) => serversOf(proxy).filter(isCheckedNowhere)).map((server) => hit(server.proxy.file, server.line, `${server.name} has \`check\` and no port to check`)),
    ],
  },
  {
    id: 'HA62', letter: 'H', effect: 'outage', source: 'HAProxy tcpcheck.c: "hiding headers or body at the end of the version string is unsupported"', versions: 'HAProxy >= 2.2',
    title: 'Headers behind the version in option httpchk',
    explanation: 'HAProxy warns since 2.2 and refuses the file since 2.7: after the upgrade nothing behind it answers.',
    remediation: 'Write `option httpchk` and `http-check send meth GET uri /PATH ver HTTP/1.1 hdr Host NAME`.',
    evaluate: (estate) => estate.below('haproxy', '2.2') === true ? [] : wordFaults(estate, ['option'], ({ words }) => words[1] === 'httpchk' && (words[4] ?? '').includes('\r\n') ? [4, 'a header is hidden behind \\r\\n'] : undefined),
  },
]; // prettier-ignore

export default rules;

/** The admin socket takes the words of a bind line. */
function withWrongParameters(estate: Estate): readonly Statement[] {
  let sound: readonly string[] = [];
  return worded(estate, [...WITH_PARAMETERS, 'stats'], (wording) => {
    const { words, section } = wording;
    // Most servers have the parameters of the one before.
    const isServer = words[0] === 'server' && words[2]?.includes(':') === true;
    if (isServer && words.length === sound.length && words.every((word, at) => at < 3 || word === sound[at]))
      return false;
    if (words[0] === 'stats' && (words[1] !== 'socket' || section.keyword !== 'global')) return false;
    const { stranger, value } = parametersOf(wording);
    const isWrong = (stranger ?? value) !== undefined;
    if (isServer && !isWrong) sound = words;
    return isWrong;
  });
}

function weighed(found: Hit): Hit {
  return found.message.endsWith(ONLY_WARNS) || found.message.endsWith(ONLY_DIGITS)
    ? { ...found, isUnsure: true }
    : found;
}

/** Reading ends at the first word that is no parameter: what follows it may be its value. */
function parametersOf({ words }: Wording): { readonly stranger?: Fault; readonly value?: Fault } {
  const keyword = words[0] ?? '';
  const known = keyword === 'bind' || keyword === 'stats' ? OF_BIND : OF_SERVER;
  const start = keyword === 'stats' ? 3 : ['default-server', 'bind', 'server'].indexOf(keyword) + 1;
  // `server ADDRESS check inter 2s` lacks its name, which HA50 says.
  if (keyword === 'server' && (known.flags.has(words[2] ?? '') || known.valued.has(words[2] ?? ''))) return {};
  for (let index = start; index < words.length; index++) {
    const word = words[index] ?? '';
    const name = !known.valued.has(word) && word.includes('(') ? word.slice(0, word.indexOf('(')) : word;
    if (known.flags.has(name)) continue;
    // Named templates of servers, after 3.4.
    if (keyword !== 'bind' && (name === 'from' || name === 'name')) return {};
    // A remark of whoever pasted the line, or the rest of a hidden address.
    if (!known.valued.has(name) && /^(?:<[-=]|←|\()|^\w+\]/.test(words[index] ?? '')) return {};
    if (!known.valued.has(name)) return { stranger: [index, strangerText(name, known, keyword)] };
    const value = words[++index];
    // HA27 tells of a missing certificate; a TLV may be empty.
    if (value === undefined)
      return name === 'crt' || name === 'set-proxy-v2-tlv-fmt'
        ? {}
        : { stranger: [index - 1, `\`${name}\` has no value`] };
    const fault = misfit(name, value, VALUES.get(name));
    if (fault !== undefined) return { value: [index, fault] };
  }
  return {};
}

function strangerText(word: string, known: Parameters, keyword: string): string {
  if (keyword === 'stats') return `\`${word}\` is no word of \`stats socket PATH mode 660 level admin\``;
  const head = `\`${word}\` is no word of a ${keyword} line`;
  const other = known === OF_BIND ? OF_SERVER : OF_BIND;
  if (other.flags.has(word) || other.valued.has(word)) return `${head}, but of a ${known === OF_BIND ? 'server' : 'bind'} line`; // prettier-ignore
  if (/^\d+$/.test(word)) return `${head}; a port follows its address behind a colon`;
  if (/:\d+$/.test(word)) return `${head}; each address needs a line of its own`;
  if (word.startsWith('/')) return `${head}; certificate and key stand in one file behind \`crt\``;
  if (word.length < SHORTEST_GUESS) return head;
  const near = nearest(
    word,
    [...known.flags, ...known.valued].filter((name) => isWithinEdits(word, name, 2)),
  );
  return near === undefined ? head : `${head}; there is \`${near}\``;
}

function misfit(name: string, value: string, form: Form | undefined): string | undefined {
  if (form === undefined || form[0].test(value)) return undefined;
  if (value.endsWith('\\')) return `a backslash ends the value of ${name}: HAProxy continues no line on the next one`;
  if (form === TIME && SPELT_OUT.test(value)) return `${name} has \`${value}\`: ${ONLY_WARNS}`;
  if (/^(?:rise|fall)$/.test(name) && /^[1-9]\d*m?s$/.test(value)) return `${name} has \`${value}\`: ${ONLY_DIGITS}`;
  if (holdsSecret(name)) return `${name} takes ${form[1]}`;
  return `${name} has ${value === '' ? 'no value' : `\`${value}\``}; it takes ${form[1]}`;
}

function lineFault({ words, section }: Wording): Fault | undefined {
  const { 0: keyword = '', 1: second = '' } = words;
  const name = FIRST.has(keyword) || LONGEST.has(keyword) ? keyword : `${keyword} ${second}`;
  const index = name === keyword ? 1 : 2;
  const wrong = misfit(name, words[index] ?? '', FIRST.get(name));
  if (wrong !== undefined) return [index, wrong];
  const most = LONGEST.get(name) ?? Infinity;
  if (words.length > most)
    return [most, `\`${words[most] ?? ''}\` is a word too many for ${name}: a space ends a value`];
  if (keyword === 'timeout') return timeFault(words);
  if (keyword === 'log') return logFault(words, section.keyword);
  if (name === 'stats socket' && /^[\w./-]+\.sock(?:et)?$/.test(words[2] ?? '') && words[2]?.startsWith('/') === false)
    return [2, 'the path of a socket begins with /'];
  if (keyword === 'stick-table') return words.includes('size') ? undefined : [0, 'stick-table has no `size`'];
  if (name === 'stats enable' && section.keyword === 'global') return [0, 'the page of statistics belongs into listen or frontend']; // prettier-ignore
  if (name === 'http-check expect' && words[2] === 'status')
    return /^[\d,-]+$/.test(words[3] ?? '') && !/^\d/.test(words[4] ?? '') ? undefined : [3, 'status takes numbers without spaces, such as 200,301 or 200-399']; // prettier-ignore
  return keyword.startsWith('ssl-default') ? versionFault(words) : undefined;
}

function timeFault([, name = '', value = '']: readonly string[]): Fault | undefined {
  const wrong = misfit(`timeout ${name}`, value, TIME);
  if (wrong !== undefined) return [2, wrong];
  return value.endsWith('d') && Number.parseInt(value, 10) > LONGEST_DAYS
    ? [2, `timeout ${name} is ${value}; the longest is ${LONGEST_DAYS}d`]
    : undefined;
}

function logFault(words: readonly string[], section: string): Fault | undefined {
  if (words[1] === 'global') return section === 'global' ? [1, '`log global` belongs into defaults or a proxy'] : undefined; // prettier-ignore
  const form = words.indexOf('format', 2) + 1;
  if (form > 0 && !/^(?:local|rfc3164|rfc5424|priority|short|timed|iso|raw)$/.test(words[form] ?? '')) return [form, 'format takes raw, short, iso, rfc3164 or rfc5424; JSON is made with log-format']; // prettier-ignore
  const facility = words.findIndex((word, index) => index > 1 && FACILITY.test(word));
  if (facility < 0) return [0, 'log takes an address and a facility, such as `log /dev/log local0`'];
  const wrong = misfit('the level', words[facility + 1] ?? 'info', LEVEL);
  return wrong === undefined ? undefined : [facility + 1, wrong];
}

function versionFault(words: readonly string[]): Fault | undefined {
  const index = words.findIndex((word, at) => /^ssl-m(?:in|ax)-ver$/.test(words[at - 1] ?? '') && !TLS[0].test(word));
  if (index > 0) return [index, misfit(words[index - 1] ?? '', words[index] ?? '', TLS) ?? ''];
  const flag = words.findIndex((word) => /^(?:no|force)-(?:tlsv|sslv)/.test(word) && !OF_BIND.flags.has(word));
  return flag < 0 ? undefined : [flag, `\`${words[flag] ?? ''}\` is no option; write \`ssl-min-ver TLSv1.2\``];
}

function addressFault({ words }: Wording): Fault | undefined {
  const index = words[0] === 'bind' ? 1 : 2;
  const text = words[index] ?? '';
  if (!/\/|:(?:[6-9]|\d\d)\d{4}/.test(text)) return undefined;
  if (/^[a-z]+:\/\//.test(text)) return [index, `${text} is a URL`];
  if (/^[\d.]+\/\d+(?::|$)/.test(text)) return [index, `${text} has a prefix length`];
  if (/^[\w.-]+:\d+\//.test(text)) return [index, `${text} has a path`];
  const port = Number(/^[^:]*:(\d+)$/.exec(text)?.[1]);
  return port > LAST_PORT ? [index, `${port} is no port`] : undefined;
}

function isCheckedNowhere(server: Server): boolean {
  const { proxy, address, port, line } = server;
  if (port !== undefined || !has(server, 'check') || !/^[a-z\d][\w.-]*$/i.test(address)) return false;
  // Who hides an address hides its port with it.
  if (/(?:^|\.)[xX]+(?:\.|$)|^[A-Z][A-Z_\d]*$/.test(address)) return false;
  if (
    line.texts.some((_, index) => expands(line, index)) ||
    OF_SERVER.flags.has(address) ||
    OF_SERVER.valued.has(address)
  )
    return false;
  const connects = ['tcp-check', 'http-check'].some((keyword) => effective(proxy, keyword, 'connect').length > 0);
  const external = effective(proxy, 'option', 'external-check').length > 0;
  // A port behind a space is HA59.
  const apart = /^\d+$/.test(line.texts[3] ?? '');
  return !connects && !external && !apart && ['port', 'addr'].every((name) => parameter(server, name) === undefined);
}
