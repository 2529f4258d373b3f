// HA: the way of a request from the listener to a server. Where it breaks off, turns in a circle, or where one side
// speaks another protocol than the other.
// Manual: https://docs.haproxy.org/3.0/configuration.html
import { linesOf } from '../../../formats/haproxy-cfg-read.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import { grouped } from '../../../lib/grouped.ts';
import type { Estate } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import {
  faults,
  hasGlobal,
  hasSection,
  sectionsOf,
  standsAlone,
  statements,
  texts,
  worded,
} from '../../views/haproxy-statements.ts';
import type { Fault, Statement } from '../../views/haproxy-statements.ts';
import { bindLines, bindsOfProxy, boundOn, boundPorts } from '../../views/listeners.ts';
import {
  effective,
  entrances,
  has,
  isWritten,
  modeOf,
  parameter,
  proxies,
  proxiesOnPorts,
  serverProxies,
  serversOf,
} from '../../views/proxies.ts';
import type { Proxy, Server } from '../../views/proxies.ts';
import { firstFault } from '../../views/servers.ts';

const MANUAL = 'HAProxy configuration manual';
const REFUSED = 'HAProxy refuses the file: after the next restart nothing behind it answers.';
/** Each gives a request somewhere to go, or an answer. */
const ANSWERS = ['default_backend', 'use_backend', 'server', 'server-template', 'dispatch', 'redirect', 'http-request', 'tcp-request', 'stats', 'monitor-uri', 'errorfile', 'errorloc', 'http-error', 'disabled', 'transparent']; // prettier-ignore
const LOOPBACK = /^(?:127\.0\.0\.1|localhost|0\.0\.0\.0)$/;
const HTTPS = 443;
const HTTP = 80;

const rules: readonly Rule[] = [
  {
    id: 'HA68', letter: 'C', effect: 'outage', source: 'HAProxy proxy.c: "tries to use incompatible"',
    title: 'A frontend of mode http sends to a backend of mode tcp',
    explanation: REFUSED,
    remediation: 'Write the same `mode` into both: tcp for databases and TLS that passes through, http for the APIs.',
    missesLines: true,
    evaluate: (estate) => proxies(estate, ['backend']).filter((proxy) => isKnown(proxy) && modeOf(proxy) === 'tcp').flatMap((proxy) => entrances(estate, proxy).filter((entrance) => entrance.process === proxy.process && modeOf(entrance) === 'http').map((entrance) => hit(proxy.file, linesOf(proxy.section, 'mode').at(-1) ?? proxy.section, `${proxy.name} has mode tcp, ${entrance.name} has mode http`))),
  },
  {
    id: 'HA69', letter: 'C', effect: 'outage', source: 'HAProxy: "unable to find required resolvers", "sync peers", "userlist", "stick-table", "global.external-check"',
    title: 'A line needs a section or a table that is not there',
    explanation: REFUSED,
    remediation: 'Add what is named, or write its name as it stands in its own line.',
    missesLines: true,
    evaluate: (estate) => faults(worded(estate, ['server', 'default-server', 'stick-table', 'stick', 'option', 'acl', 'http-request'], ({ file, words }) => standsAlone(estate, file) && words.some((word) => /^(?:resolvers|stick|external-check|http_auth)/.test(word))), lostReference),
  },
  {
    id: 'HA70', letter: 'H', effect: 'outage', source: `${MANUAL}: bind, default_backend; "has no 'bind' directive"`,
    title: 'A proxy that nobody reaches, or that leads nowhere',
    explanation: 'HAProxy starts, and clients are refused or get 503 although the servers are well.',
    remediation: 'Give each frontend a `bind` and a `default_backend`, and each backend its `server` lines.',
    evaluate: deadEnds,
  },
  {
    id: 'HA71', letter: 'C', effect: 'outage', source: `${MANUAL}: bind, server; comparison of their addresses`,
    title: 'A server is the proxy itself',
    explanation: 'HAProxy connects to its own port until no connections are left; if the service has this port, one of the two does not start.',
    remediation: 'Write the addresses of the hosts as servers, and let the proxy listen on the floating address or another port.',
    evaluate: (estate) => serverProxies(estate).filter(({ file, servers }) => servers.some(({ address, port = 0 }) => boundPorts(estate).has(port) && (LOOPBACK.test(address) || boundOn(estate, file.host).has(address)))).flatMap((proxy) => {
      const binds = entrances(estate, proxy).filter((entrance) => entrance.process === proxy.process && linesOf(entrance.section, 'use_backend').length === 0).flatMap((entrance) => bindsOfProxy(estate, entrance));
      return serversOf(proxy).flatMap((server) => {
        const own = binds.find(({ address, port }) => port === server.port && (address === '' ? LOOPBACK.test(server.address) : address === server.address && /^[\d.]+$/.test(address)));
        return own === undefined || has(server, 'namespace') ? [] : [hit(proxy.file, server.line, `${server.name} is where ${own.proxy.name} listens, on line ${own.line.line}`)];
      });
    }),
  },
  {
    id: 'HA72', letter: 'H', effect: 'outage', source: `${MANUAL}: ssl of bind and of server, mode`,
    title: 'TLS on one side of a connection only',
    explanation: 'One side sends what the other cannot read: clients get 400, 502 or "wrong version number".',
    remediation: 'To end TLS write `bind ... ssl crt FILE`, and `ssl verify required ca-file CA` on servers that speak it. To pass it through write `mode tcp` and `ssl` nowhere.',
    evaluate: (estate) => [...proxies(estate, ['frontend', 'listen']).flatMap(plainListeners), ...proxiesOnPorts(estate, [HTTP, HTTPS]).filter(isKnown).flatMap((proxy) => firstFault(proxy, (server) => tlsFault(estate, server)))],
  },
  {
    id: 'HA73', letter: 'M', effect: 'errors', source: `${MANUAL}: cookie, of the proxy and of the server`,
    title: 'A cookie that does not keep users on their server',
    explanation: 'Requests of one user reach several servers: whoever has logged in on one is logged out on the next.',
    remediation: 'Write `cookie SERVERID insert indirect nocache` in the backend, and `cookie NAME` with a value of its own on each server.',
    evaluate: (estate) => serverProxies(estate, 'cookie').filter((proxy) => serversOf(proxy).length > 1 && modeOf(proxy) === 'http').flatMap(looseCookies),
  },
  {
    id: 'HA74', letter: 'M', effect: 'upkeep', source: `${MANUAL}: log; "log format ignored for frontend ... since it has no log address"`,
    title: 'A form of the log and nowhere to send it',
    explanation: 'No request is logged: after a failure nothing says who was served and who was not.',
    remediation: 'Write `log /dev/log local0` in global and `log global` in defaults.',
    evaluate: (estate) => [...grouped(proxies(estate, ['frontend', 'listen'], 'httplog', 'tcplog'), ({ file }) => file)].filter(([file]) => standsAlone(estate, file)).flatMap(([, own]) => own.find((proxy) => isKnown(proxy) && isUnlogged(proxy)) ?? []).map((proxy) => hit(proxy.file, proxy.section, effective(proxy, 'log').length === 0 ? `${proxy.name} has no \`log\` line` : `${proxy.name} has \`log global\`, and global has no \`log\``)),
  },
  {
    id: 'HA80', letter: 'M', effect: 'errors', source: `${MANUAL}: resolvers of a server; https://github.com/haproxy/haproxy/issues/791`,
    title: 'Name servers that no server uses',
    explanation: 'HAProxy looks names up once at its start: when an address changes, it keeps sending to the old one.',
    remediation: 'Write `resolvers NAME` on the server lines, or in default-server.',
    evaluate: (estate) => estate.of('haproxy').filter((file) => standsAlone(estate, file)).flatMap((file) => {
      const section = file.document.sections.find(({ keyword, name }) => keyword === 'resolvers' && name !== 'default');
      if (section === undefined || /^[ \t]*(?:default-)?server\b.*\sresolvers\s|do-resolve/m.test(file.text)) return [];
      const named = serverProxies(estate).filter((proxy) => proxy.file === file).flatMap(serversOf).find(({ address }) => /^(?!localhost$)[a-z][\w.-]*$/i.test(address));
      return named === undefined ? [] : [hit(file, named.line, { message: `${named.address} is not looked up again`, write: `default-server resolvers ${section.name ?? ''}` })];
    }),
  },
]; // prettier-ignore

export default rules;

/** Its mode is written, or nothing unseen can give it one. */
function isKnown(proxy: Proxy): boolean {
  if (effective(proxy, 'mode').some(({ conditional, words }) => conditional || words[1]?.expands === true))
    return false;
  return effective(proxy, 'mode').length > 0 || (proxy.defaults !== undefined && proxy.defaults.arguments.length === 0);
}

function lostReference({ file, section, words }: Statement): Fault | undefined {
  const lacks = (keyword: string, name: string | undefined): boolean => !hasSection(file, keyword, name);
  const [keyword = '', second] = words;
  if (keyword === 'option') {
    return second !== 'external-check' || hasGlobal(file, second)
      ? undefined
      : [1, 'global has no line `external-check`'];
  }
  if (keyword === 'stick')
    return words.includes('table') || linesOf(section, 'stick-table').length > 0 ? undefined : [0, 'this section has no stick-table']; // prettier-ignore
  if (keyword === 'acl' || keyword === 'http-request') {
    const lists = words.map((word) => /^http_auth(?:_group)?\((.+)\)$/.exec(word)?.[1]);
    const index = lists.findIndex((name) => name !== undefined && lacks('userlist', name));
    return index < 0 ? undefined : [index, `there is no userlist ${lists[index] ?? ''}`];
  }
  const kind = keyword === 'stick-table' ? 'peers' : 'resolvers';
  const index = words.indexOf(kind, keyword === 'server' ? 3 : 1) + 1;
  // HAProxy makes resolvers of this name itself.
  if (index === 0 || words[index] === 'default' || !lacks(kind, words[index])) return undefined;
  return [index, `there is no section \`${kind} ${words[index] ?? ''}\``];
}

function deadEnds(estate: Estate): readonly Hit[] {
  const all = proxies(estate, ['frontend', 'listen', 'backend']).filter(({ file }) => standsAlone(estate, file));
  const named = new Set(statements(estate, 'default_backend', 'use_backend').map(({ words }) => words[1]));
  const answers = ANSWERS.filter((keyword) => isWritten(estate, keyword));
  const computed = [...named].some((name) => name?.includes('%[') === true);
  return all.flatMap((proxy) => {
    const { file, section, name } = proxy;
    const leads = answers.some((keyword) => (keyword === 'errorfile' ? linesOf(section, keyword) : effective(proxy, keyword)).length > 0); // prettier-ignore
    if (section.keyword === 'backend') return leads || !named.has(name) ? [] : [hit(file, section, `${name} has no server`)]; // prettier-ignore
    // An address in the first line is HA29.
    if (
      section.arguments.length > 0 ||
      linesOf(section, 'mode', 'health').length > 0 ||
      linesOf(section, 'disabled').length > 0
    )
      return [];
    if (linesOf(section, 'bind').length > 0)
      return leads ? [] : [hit(file, section, `${name} has no ${section.keyword === 'listen' ? 'server' : 'default_backend'}`)]; // prettier-ignore
    return section.keyword === 'listen' && (computed || named.has(name)) ? [] : [hit(file, section, `${name} has no bind`)]; // prettier-ignore
  });
}

function plainListeners(proxy: Proxy): readonly Hit[] {
  return flatMapped(bindLines(proxy), (line) => {
    const target = line.texts[1] ?? '';
    const rest = line.texts.slice(2);
    if (rest.includes('ssl'))
      return /^[^,]*:80$/.test(target) ? [hit(proxy.file, line, `${target} wants TLS, and clients send plain HTTP to port 80`)] : []; // prettier-ignore
    if (rest.includes('crt')) return [hit(proxy.file, line, `${target} has a certificate and not the word \`ssl\``)];
    // Behind another proxy TLS may have ended already.
    const plain = target.endsWith(':443') && !target.startsWith('quic') && modeOf(proxy) === 'http' && !rest.includes('accept-proxy'); // prettier-ignore
    return plain ? [hit(proxy.file, line, `${target} has no \`ssl crt\`, and mode http cannot read TLS`)] : [];
  });
}

function tlsFault(estate: Estate, server: Server): string | undefined {
  const { proxy, port } = server;
  const tls = has(server, 'ssl') && !has(server, 'no-ssl');
  if (port === HTTP) return tls ? 'gets TLS at port 80' : undefined;
  if (port !== HTTPS) return undefined;
  if (modeOf(proxy) === 'http') return tls ? undefined : 'gets plain HTTP at port 443: it has no `ssl`';
  const binds = entrances(estate, proxy).flatMap(bindLines).map(texts);
  if (binds.length === 0) return undefined;
  if (!tls) return binds.every((words) => words.includes('ssl')) ? 'gets decrypted data at port 443: it has no `ssl`' : undefined; // prettier-ignore
  const passes = binds.every((words) => !words.includes('ssl') && !words.includes('accept-proxy') && (words[1] ?? '').endsWith(':443')); // prettier-ignore
  return passes ? 'has `ssl`, and what clients send is TLS already: it is encrypted twice' : undefined;
}

function looseCookies(proxy: Proxy): readonly Hit[] {
  const line = linesOf(proxy.section, 'cookie').at(-1);
  if (line === undefined || texts(line).includes('dynamic')) return [];
  const servers = serversOf(proxy).filter((server) => !has(server, 'backup'));
  const values = servers.map((server) => parameter(server, 'cookie'));
  if (values.every((value) => value === undefined)) return [hit(proxy.file, line, `no server of ${proxy.name} has a cookie value`)]; // prettier-ignore
  const again = servers.find((_, index) => values[index] !== undefined && values.indexOf(values[index]) < index);
  return again === undefined
    ? []
    : [hit(proxy.file, again.line, `${again.name} has the cookie value of another server`)];
}

function isUnlogged(proxy: Proxy): boolean {
  const wanted = ['httplog', 'tcplog'].some((name) => effective(proxy, 'option', name).length > 0);
  const lines = [proxy.section, ...proxy.bases].flatMap((section) => linesOf(section, 'log'));
  const globals = sectionsOf(proxy.file, 'global');
  if (!wanted || globals.length === 0 || lines.some(({ modifier }) => modifier !== undefined)) return false;
  const central = hasGlobal(proxy.file, 'log');
  return lines.every((each) => each.texts[1] === 'global' && !central);
}
