// HA: health checks that HAProxy passes over, and those that a healthy server cannot pass.
// Manual: https://docs.haproxy.org/3.0/configuration.html
import { linesOf } from '../../../formats/haproxy-cfg-read.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { texts } from '../../views/haproxy-statements.ts';
import {
  checkOf,
  effective,
  has,
  isKindOfCheck,
  isOn,
  parameter,
  serverProxies,
  serversOf,
} from '../../views/proxies.ts';
import type { Proxy, Server } from '../../views/proxies.ts';

const MANUAL = 'HAProxy configuration manual';
/** The option that the steps of a check need. */
const STEPS_NEED = [['http-check', 'httpchk'], ['tcp-check', 'tcp-check']] as const; // prettier-ignore
/** A proxy has one kind of check: the last that is written. */
const NO_HTTP: Readonly<Record<number, string>> = { 3306: 'MySQL', 5432: 'PostgreSQL', 5672: 'AMQP', 6379: 'Redis', 11_211: 'memcached' }; // prettier-ignore
/** Ports that Apache or nginx serve. */
const WEB_SERVERS = [80, 443, 5000, 8080, 8443, 8778, 35_357];
const CLUSTERCHECK = 9200;
const NOVNC = 6080;
const HTTPS = 443;

const rules: readonly Rule[] = [
  {
    id: 'HA75', letter: 'C', effect: 'outage', source: `${MANUAL}: option httpchk, check-ssl, check-send-proxy; RFC 9112 section 3.2; https://github.com/rcbops/opencenter/issues/443`,
    title: 'A check that a healthy server does not pass',
    explanation: 'All servers count as down while they work: users get 503, or their connection is closed.',
    remediation: 'Let the check speak what its port speaks: `check port 9200` for clustercheck, `check-ssl` for TLS (a line without `ca-file` or `verify` needs `verify none` with it), `http-check send ... hdr Host NAME` for HTTP/1.1.',
    evaluate: (estate) => serverProxies(estate, 'option').flatMap(unfitCheck),
  },
  {
    id: 'HA76', letter: 'H', effect: 'errors', source: `HAProxy tcpcheck.c: "uses http-check rules without 'option httpchk', so the rules are ignored"`,
    title: 'Lines of a check that do not count',
    explanation: 'Servers are judged by another check than the one that is written: a broken one keeps its requests, or a sound one is taken out.',
    remediation: 'Write one kind of check in a section: `option httpchk` for `http-check` lines, `option tcp-check` for `tcp-check` lines.',
    evaluate: (estate) => serverProxies(estate, 'option', 'http-check', 'tcp-check').flatMap(ignoredChecks),
  },
  {
    id: 'HA77', letter: 'C', effect: 'outage', source: 'https://github.com/haproxy/haproxy/issues/1212: "missing connect rule"; seen with HAProxy 3.0.11',
    title: 'A check expects its answer before it asks',
    explanation: 'Below `option httpchk` HAProxy refuses the file: after the next restart nothing behind it answers.',
    remediation: 'Write `http-check send` above `http-check expect`.',
    evaluate: (estate) => serverProxies(estate, 'http-check').flatMap(lateSends),
  },
  {
    id: 'HA78', letter: 'H', effect: 'outage', source: `${MANUAL}: option mysql-check ("it can generate lockout"); https://github.com/crowbar/crowbar-openstack/pull/1123`,
    title: 'A check that the database counts as a broken connection',
    explanation: 'After max_connect_errors of them in a row the database blocks the proxy: "Host is blocked because of many connection errors".',
    remediation: 'Write `option mysql-check user haproxy` with such a user without a password, or `option httpchk` with clustercheck.',
    evaluate: (estate) => serverProxies(estate, 'mysql-check').flatMap((proxy) => {
      const line = proxy.section.lines.filter(isKindOfCheck).at(-1);
      return line?.texts[1] === 'mysql-check' && line.texts.length === 2 ? [hit(proxy.file, line, 'mysql-check names no user')] : [];
    }),
  },
  {
    id: 'HA79', letter: 'H', effect: 'errors', source: `${MANUAL}: default-server (for the servers that follow it)`,
    title: 'default-server stands below the servers',
    explanation: 'They get nothing of it: no check, no TLS, no other port, whatever the line says.',
    remediation: 'Move `default-server` above the first `server` line.',
    evaluate: (estate) => serverProxies(estate, 'default-server').flatMap(({ file, section }) => {
      const last = section.lines.findLast(({ keyword }) => keyword === 'server' || keyword === 'server-template');
      return linesOf(section, 'default-server').filter(({ line }) => last !== undefined && line > last.line).map((line) => hit(file, line, 'no server follows this line'));
    }),
  },
]; // prettier-ignore

export default rules;

/** Each `http-check` line is judged when it is read, and only if the check is one by HTTP by then. */
function lateSends(proxy: Proxy): readonly Hit[] {
  const [own] = linesOf(proxy.section, 'option').filter((each) => each.texts[1] === 'httpchk');
  const from = own?.line ?? (isOn(proxy, 'httpchk') ? 0 : Infinity);
  return linesOf(proxy.section, 'http-check').flatMap((line, index, all) => {
    if (line.texts[1] !== 'send' || all[index - 1]?.texts[1] !== 'expect') return [];
    const unsure = {
      message: 'send stands below expect; no `option httpchk` is seen above it',
      isUnsure: true,
    } as const;
    return [hit(proxy.file, line, from < line.line ? 'send stands below expect' : unsure)];
  });
}

function unfitCheck(proxy: Proxy): readonly Hit[] {
  const line = checkOf(proxy);
  const checked = serversOf(proxy).filter((server) => has(server, 'check'));
  // `connect` says port and protocol anew.
  if (line === undefined || checked.length === 0 || effective(proxy, 'http-check', 'connect').length > 0) return [];
  const words = texts(line);
  // Scripts on a port of their own, as clustercheck, answer whatever is asked.
  const strict = checked.every((server) => !has(server, 'port') && WEB_SERVERS.includes(server.port ?? 0));
  const request = words[1] === 'httpchk' && strict ? requestFault(proxy, words.slice(2)) : undefined;
  if (request !== undefined) return [hit(proxy.file, linesOf(proxy.section, 'option').includes(line) ? line : proxy.section, request)]; // prettier-ignore
  const server = checked.find((each) => portFault(each, words) !== undefined);
  return server === undefined
    ? []
    : [hit(proxy.file, server.line, `${server.name}: ${portFault(server, words) ?? ''}`)];
}

function requestFault(proxy: Proxy, [method = '', path, version, host]: readonly string[]): string | undefined {
  // Whoever expects a status may expect that of the refusal.
  if (effective(proxy, 'http-check', 'expect').some((line) => /[4-5]\d\d|!|\[/.test(texts(line).join(' ')))) return undefined; // prettier-ignore
  const sent = effective(proxy, 'http-check', 'send').flatMap(texts);
  if (host === undefined && (version === 'HTTP/1.1' || sent.includes('HTTP/1.1')) && !sent.some((word) => /^host$/i.test(word)) && !(version ?? '').includes('\n'))
    return 'HTTP/1.1 without a Host header gets 400 from Apache and nginx'; // prettier-ignore
  if (sent.length > 0) return undefined;
  if (path === undefined) return /^(?:GET|HEAD)$/.test(method) ? `a single word is the path: this asks \`OPTIONS ${method}\`` : undefined; // prettier-ignore
  if (/^(?:get|head|options)$/.test(method)) return `\`${method}\` is no method: they have capitals`;
  return /^[a-z][\w/.-]*$/.test(path) && path !== 'uri' ? `the path ${path} does not begin with /` : undefined;
}

function portFault(server: Server, { 1: kind, 2: method, 3: path }: readonly string[]): string | undefined {
  const written = parameter(server, 'port');
  const port = written === undefined ? server.port : Number(written);
  if (port === undefined || has(server, 'addr')) return undefined;
  if (kind === 'mysql-check') return port === CLUSTERCHECK && written !== undefined ? 'mysql-check speaks MySQL to clustercheck, which wants `option httpchk`' : undefined; // prettier-ignore
  if (kind !== 'httpchk') return undefined;
  if (NO_HTTP[port] !== undefined) return `httpchk speaks HTTP to port ${port}, which speaks ${NO_HTTP[port]}`;
  const own = written !== undefined && port === server.port;
  if (!has(server, 'check-ssl') && (has(server, 'ssl') ? own : port === HTTPS))
    return `the check sends plain HTTP to TLS${own ? ': with `port` it does not inherit `ssl`' : ''}; it needs \`check-ssl\``; // prettier-ignore
  if (own && server.words.some((word) => word.startsWith('send-proxy')) && !has(server, 'check-send-proxy'))
    return 'with `port` the check does not inherit `send-proxy`; it needs `check-send-proxy`';
  const options = (path === undefined || method === 'OPTIONS') && effective(server.proxy, 'http-check').length === 0;
  return port === NOVNC && options ? 'noVNC answers OPTIONS with 501; ask `GET /vnc_lite.html`' : undefined;
}

function ignoredChecks(proxy: Proxy): readonly Hit[] {
  const { file, section, defaults } = proxy;
  const own = linesOf(section, 'option').filter((line) => isKindOfCheck(line) && !line.conditional);
  const kind = checkOf(proxy)?.texts[1];
  const replaced = own.filter((each) => each.texts[1] !== kind);
  if (replaced.length > 0) return replaced.map((line) => hit(file, line, `only the last kind of check counts: option ${kind ?? ''}`)); // prettier-ignore
  if (kind === undefined && (defaults === undefined ? !proxy.whole : defaults.arguments.length > 0)) return [];
  return flatMapped(STEPS_NEED, ({ 0: keyword, 1: option }) => {
    const line = linesOf(section, keyword).find((each) => /^(?:connect|send|expect)/.test(each.texts[1] ?? ''));
    return line === undefined || kind === option ? [] : [hit(file, line, `${keyword} does nothing without \`option ${option}\``)]; // prettier-ignore
  });
}
