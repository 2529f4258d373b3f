// HB: lines that work only together with another one, and lines that undo each other.
// Manual: https://docs.haproxy.org/3.0/configuration.html#4.2
import { linesOf } from '../../../formats/haproxy-cfg-read.ts';
import { CUT_OFF } from '../../balancer-fragments.ts';
import type { Rule } from '../../rule.ts';
import { firstOfEach, inForce, isShort, mention } from '../../views/haproxy-conditions.ts';
import { faults, namedServers, sectionsOf, statements, texts, worded } from '../../views/haproxy-statements.ts';
import type { Fault, Statement, Wording } from '../../views/haproxy-statements.ts';
import { milliseconds } from '../../views/proxies.ts';

const MANUAL = 'HAProxy configuration manual';
const SINGLE = /^(?:host|x-forwarded-(?:proto|host|port)|x-real-ip|authorization)$/i;
const HOSTED = /\.(?:cloudfront\.net|herokuapp\.com|azurewebsites\.net|(?:s3|execute-api)[\w.-]*\.amazonaws\.com|appspot\.com|run\.app|github\.io|netlify\.app|vercel\.app):\d+$/; // prettier-ignore

/** A line, what must stand in the file with it, and how that is written. */
const HALVES: readonly (readonly [RegExp, (statement: Statement) => boolean, string])[] = [
  [/^compression type /, mention(/compression\s+(?:algo|offload)/), 'compression algo gzip'],
  [/^http-request cache-use /, mention(/cache-store/), 'http-response cache-store NAME'],
  [/^http-response cache-store /, mention(/cache-use/), 'http-request cache-use NAME'],
  [/^unique-id-header /, mention(/unique-id-format/), 'unique-id-format %[uuid()]'],
  [/^load-server-state-from-file global/, mention(/^[ \t]*server-state-file\s/m), 'server-state-file FILE'],
  [/^server .* agent-check\b/, mention(/agent-port/), 'agent-port PORT'],
  [/^server(?:-template \S+)? \S+ _\w+\._tcp\./, mention(/\bresolvers\s/), 'resolvers NAME'],
  // Beside backups, or for a database, it is meant to choose one server.
  [/^balance first/, mention(/server\b.*(?:\smaxconn\s|\sbackup\b|:3306\b)/), 'maxconn on each server'],
  [/^http-check disable-on-404/, mention(/option\s+httpchk/), 'option httpchk'],
];
const setsHost = mention(/(?:set|replace)-header\s+host\s|http-send-name-header\s+host|reqi?rep\s.*host/i);
const asksCertificate = mention(/\bverify\s+(?:optional|required)|crt-list/);
const readsCertificate = mention(/^(?![ \t]*(?:error-)?log-format).*\bssl_c_[a-z]/m);
const asksWhetherUsed = mention(/ssl_c_used|ssl_fc_has_crt|ssl_c_s_dn|ssl_c_sha1/);
const coversOwn = mention(/http-after-response/);

const rules: readonly Rule[] = [
  {
    id: 'HB38', letter: 'M', effect: 'errors', source: `${MANUAL}: compression, cache, unique-id-header, agent-check, server-template, balance first; \`haproxy -c\` 3.0`,
    title: 'One of two settings that belong together',
    explanation: 'Unless the other one stands in a part that is not shown, the line does nothing, or HAProxy refuses it.',
    remediation: 'Add what is named.',
    evaluate: (estate) => faults(worded(estate, ['compression', 'http-request', 'http-response', 'unique-id-header', 'load-server-state-from-file', 'server', 'server-template', 'balance', 'http-check'], isHalf), (statement) => {
      const text = statement.words.join(' ');
      const half = HALVES.find(([pattern, isThere]) => pattern.test(text) && !isThere(statement));
      return half === undefined || estate.hostOf(statement.file).of('haproxy').length > 1 ? undefined : [0, `it needs \`${half[2]}\``];
    }),
  },
  {
    id: 'HB39', letter: 'M', effect: 'errors', source: `${MANUAL}: http-request add-header, option forwardfor`,
    title: 'A header is added beside the one that is there',
    explanation: 'add-header replaces nothing. The service gets two values, or the one that the client chose: 400, a wrong scheme or a wrong address.',
    remediation: 'Write `http-request set-header`. For X-Forwarded-For `option forwardfor` alone is enough.',
    evaluate: (estate) => faults(statements(estate, 'http-request'), (statement) => {
      const [, action = '', name = ''] = statement.words;
      if (/^(?:add|set)-header$/.test(action) && /^x-forwarded-for$/i.test(name)) return inForce(statement, 'option', 'forwardfor').at(-1)?.words.length === 2 ? [2, 'option forwardfor adds it once more'] : undefined;
      const removed = (): boolean => linesOf(statement.section, 'http-request', 'del-header').some((each) => each.texts[2]?.toLowerCase() === name.toLowerCase());
      // Deployers add these on purpose, where no other proxy stands in front.
      const meant = /^x-forwarded-p/i.test(name) && !isShort(statement);
      return action === 'add-header' && SINGLE.test(name) && !meant && !removed() ? [1, `a request that has ${name} then has two`] : undefined;
    }),
  },
  {
    id: 'HB40', letter: 'M', effect: 'errors', source: `${MANUAL}: sni, check-sni, http-request set-header`,
    title: 'A server that hosts many names is not told which is meant',
    explanation: 'HAProxy passes on the Host header of the client, and older releases send no name in TLS by themselves. Such a server answers 403 or 404, or ends the handshake: 503.',
    remediation: 'Write `http-request set-header Host NAME` in the backend, and `sni str(NAME) check-sni NAME` on the server line.',
    evaluate: (estate) => faults(namedServers(estate), (statement) => {
      const { words } = statement;
      if (!HOSTED.test(words[2] ?? '')) return undefined;
      const all = [...words, ...inForce(statement, 'default-server').flatMap(texts)];
      if (all.includes('ssl') && !all.includes('sni')) return [2, `${words[1] ?? ''} has \`ssl\` and no \`sni\``];
      return setsHost(statement) ? undefined : [2, `${words[1] ?? ''} gets the Host header of the client`];
    }),
  },
  {
    id: 'HB41', letter: 'H', effect: 'exposure', source: `${MANUAL}: verify of bind and of server, ssl_c_verify, ssl_c_used`,
    title: 'Certificates are not checked as it seems',
    explanation: 'Without `verify` on its bind line HAProxy asks no client for a certificate. ssl_c_verify is 0 also for a client that sent none. `verify none` on a server line switches verifyhost off.',
    remediation: 'Write `ca-file CA verify required`; with `verify optional` ask `{ ssl_c_used } { ssl_c_verify 0 }`.',
    evaluate: (estate) => faults(worded(estate, ['bind', 'server'], ({ words }) => words.includes('ssl')), certificateFault),
  },
  {
    id: 'HB42', letter: 'H', effect: 'errors', source: `${MANUAL}: bind, crt`,
    title: 'One address in two bind lines of a section',
    explanation: 'The kernel gives each connection to either line: clients get the wrong certificate, or none, at random.',
    remediation: 'Write one line with all certificates: `bind :443 ssl crt A.pem crt B.pem`. TLS and plain HTTP need a port each.',
    evaluate: (estate) => faults(statements(estate, 'bind'), ({ section, line, words }) => {
      const first = linesOf(section, 'bind', words[1] ?? '')[0];
      if (first === undefined || first === line || line.conditional || words.some((word) => /^(?:process|thread|interface|namespace|shards)$/.test(word))) return undefined;
      return texts(first).join(' ') === words.join(' ') ? undefined : [1, `${words[1] ?? ''} is bound on line ${first.line} too`];
    }),
  },
  {
    id: 'HB43', letter: 'M', effect: 'errors', source: `${MANUAL}: stick-table, track-sc0, time format`,
    title: 'A limit that forgets, or counts something else',
    explanation: 'Entries go after `expire`, whatever the period of their rate. Only the first track-sc0 of a request counts. Clients are limited too late or never.',
    remediation: 'Write times with a unit, and `expire` at least as long as the longest period. Take track-sc1 for a second counter.',
    evaluate: (estate) => faults(statements(estate, 'stick-table', 'http-request'), (statement) => (statement.words[0] === 'stick-table' ? tableFault(statement) : trackFault(statement))),
  },
  {
    id: 'HB44', letter: 'M', effect: 'upkeep', source: `${MANUAL}: option httplog, log-format; "overrides previous"`,
    title: 'A form of the log is replaced by a later line',
    explanation: '`option httplog` and `option tcplog` set the form too, and the last line counts: the fields of your log-format are not logged.',
    remediation: 'Remove that option, also from each frontend when log-format stands in defaults.',
    evaluate: (estate) => faults(statements(estate, 'option').filter(mention(/log-format/)), (statement) => {
      if (!/^(?:http|https|tcp)log$/.test(statement.words[1] ?? '')) return undefined;
      const own = inForce(statement, 'log-format').at(-1);
      // A proxy of mode tcp cannot use the form for HTTP of its defaults.
      const meant = statement.words[1] === 'tcplog' && own !== undefined && own.line < statement.section.line;
      return own === undefined || meant || own.line > statement.line.line ? undefined : [1, `it replaces log-format of line ${own.line}`];
    }),
  },
  {
    id: 'HB45', letter: 'L', effect: 'upkeep', source: `${MANUAL}: log, option dontlog-normal`,
    title: 'Why requests may be missing from the log',
    explanation: 'Requests are logged at level info. An address takes them by UDP, where syslog does not listen unless it is told to.',
    remediation: 'Write `log /dev/log local0`, without a level; with `chroot` syslog needs a socket dev/log inside it. For an address: `module(load="imudp")` and `input(type="imudp" port="514")` in rsyslog.',
    evaluate: (estate) => faults(firstOfEach(statements(estate, 'log').filter(isShort).filter(({ words }) => words[1] !== 'global')), ({ section, words }) => {
      if (linesOf(section, 'log').every((line) => texts(line).slice(3).some((word) => /^(?:emerg|alert|crit|err|warning|notice)$/.test(word)) && !texts(line).some((word) => /^(?:info|debug)$/.test(word)))) return [0, `level ${words.at(-1) ?? ''} leaves all requests out`];
      return /^(?:127\.0\.0\.1|localhost)(?::514)?$/.test(words[1] ?? '') ? [1, 'syslog must listen on UDP port 514'] : undefined;
    }),
  },
  {
    id: 'HB46', letter: 'H', effect: 'outage', source: `${MANUAL}: server (unix@), chroot`,
    title: 'The socket of a server lies outside of the chroot',
    explanation: 'HAProxy connects after it has changed its root, and looks for the path in there: the server counts as down.',
    remediation: 'Let the service make its socket inside the chroot and write the path from there; or take `abns@NAME` or a port of 127.0.0.1.',
    evaluate: (estate) => faults(namedServers(estate), ({ file, words }) => {
      const path = /^(?:unix@)?(\/(?:var|run|tmp)\/.*)/.exec(words[2] ?? '')?.[1];
      const root = path === undefined ? undefined : file.view(chrootOf);
      return root === undefined || root === '/' ? undefined : [2, `it is looked for as ${root}${path ?? ''}`];
    }),
  },
  {
    id: 'HB47', letter: 'L', effect: 'upkeep', source: `${MANUAL}: http-response, http-after-response`,
    title: 'HAProxy’s own answers lack a header',
    explanation: 'http-response acts on answers of servers only, not on redirects, refusals and error pages that HAProxy makes itself.',
    remediation: 'Write `http-after-response set-header …` (since 2.2).',
    evaluate: (estate) => faults(firstOfEach(statements(estate, 'http-response').filter(({ words }) => /^(?:strict-transport-security|access-control-allow-origin)$/i.test(words[2] ?? ''))), (statement) => {
      const own = [...linesOf(statement.section, 'redirect'), ...['redirect', 'return'].flatMap((action) => linesOf(statement.section, 'http-request', action))].find((line) => !texts(line).includes('scheme'));
      return own === undefined || coversOwn(statement) ? undefined : [2, `the answer of line ${own.line} does not get it`];
    }),
  },
  {
    id: 'HB48', letter: 'H', effect: 'outage', source: '`haproxy -c` 3.0: "referenced in a \'use-server\' rule", "always has precedence over the servers", "checks and tracking at the same time", "port range not permitted here"',
    title: 'A server that cannot be used as it is written',
    explanation: 'HAProxy refuses the file, or never sends anything to this server.',
    remediation: 'Name servers as their lines do. Write `track` or `check`, and servers or `default_backend`, not both. For a range of ports write the address alone: the port of the client is kept.',
    evaluate: (estate) => faults(statements(estate, 'use-server', 'default_backend', 'server'), serverFault),
  },
]; // prettier-ignore

export default rules;

function certificateFault(statement: Statement): Fault | undefined {
  const { words } = statement;
  const verify = words.includes('verify') ? words[words.indexOf('verify') + 1] : undefined;
  if (words[0] === 'server') return verify === 'none' && words.includes('verifyhost') ? [words.indexOf('verifyhost'), 'verifyhost does nothing with `verify none`'] : undefined; // prettier-ignore
  if (verify === undefined) return readsCertificate(statement) && !asksCertificate(statement) ? [0, 'no `verify`: all ssl_c_ values are empty'] : undefined; // prettier-ignore
  const trusts = verify === 'optional' && statement.section.lines.some((line) => texts(line).includes('ssl_c_verify'));
  return trusts && !asksWhetherUsed(statement) ? [words.indexOf('verify'), 'a client without a certificate passes ssl_c_verify'] : undefined; // prettier-ignore
}

function tableFault({ words }: Statement): Fault | undefined {
  const at = words.indexOf('expire') + 1;
  const expire = at === 0 ? undefined : milliseconds(words[at]);
  const periods = [...words.join(' ').matchAll(/_rate\((\w+)\)/g)].map(([, period = '']) => period);
  const bare = periods.find((period) => /^\d{1,3}$/.test(period));
  if (bare !== undefined) return [0, `the period ${bare} is milliseconds`];
  if (expire === undefined || expire === 0) return undefined;
  if (/^\d{1,3}$/.test(words[at] ?? '')) return [at, `expire ${expire} is milliseconds`];
  const longer = periods.find((period) => (milliseconds(period) ?? 0) > expire);
  return longer === undefined ? undefined : [at, `entries go after ${words[at] ?? ''} of silence, and the rate is of ${longer}`]; // prettier-ignore
}

function trackFault({ section, line, words: [, action = ''] }: Statement): Fault | undefined {
  if (!action.startsWith('track-sc')) return undefined;
  const [first] = linesOf(section, 'http-request', action);
  // A key that the request lacks is passed over; an address it always has.
  if (first === undefined || first === line || first.texts[2] !== 'src' || texts(first).some((word) => word === 'if' || word === 'unless')) return undefined; // prettier-ignore
  return [1, `line ${first.line} has taken ${action} already`];
}

function serverFault({ section, words }: Statement): Fault | undefined {
  const { 0: keyword, 1: name = '', 2: target = '' } = words;
  if (keyword === 'server') {
    if (/:\d+-\d+$/.test(target)) return [2, 'a server takes no range of ports'];
    return words.includes('track', 3) && words.includes('check', 3) ? [0, `${name} has both track and check`] : undefined; // prettier-ignore
  }
  if (section.name === CUT_OFF || linesOf(section, 'server').length === 0) return undefined;
  if (keyword === 'default_backend') return section.keyword === 'listen' ? [0, `all goes to ${name}, nothing to the servers of this section`] : undefined; // prettier-ignore
  const known = name.includes('%[') || linesOf(section, 'server', name).length + linesOf(section, 'server-template').length > 0; // prettier-ignore
  return known ? undefined : [1, `this section has no server ${name}`];
}

function chrootOf(file: Statement['file']): string | undefined {
  return sectionsOf(file, 'global').flatMap((section) => linesOf(section, 'chroot'))[0]?.texts[1];
}

function isHalf({ words }: Wording): boolean {
  if (words[0] === 'server' && !words.includes('agent-check') && words[2]?.startsWith('_') !== true) return false;
  const text = words.join(' ');
  return HALVES.some(([pattern]) => pattern.test(text));
}
