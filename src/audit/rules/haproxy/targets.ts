// HA: servers that get what they cannot serve, by what is known of their ports; checks and limits that nobody meets.
// Manual: https://docs.haproxy.org/3.0/configuration.html
import { linesOf } from '../../../formats/haproxy-cfg-read.ts';
import type { Estate } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { faults, statements, texts } from '../../views/haproxy-statements.ts';
import { bindLines, bindsOfProxy, boundPorts } from '../../views/listeners.ts';
import { effective, entrances, has, isApi, isGalera, isRabbit, milliseconds, modeOf, serverProxies } from '../../views/proxies.ts'; // prettier-ignore
import type { Proxy, Server } from '../../views/proxies.ts';
import { firstFault } from '../../views/servers.ts';

const MANUAL = 'HAProxy configuration manual';
const TRIED = 'tried with HAProxy 3.0';
const APIS: Readonly<Record<number, string>> = { 5000: 'Keystone', 8774: 'the API of Nova', 8775: 'the metadata of Nova', 8776: 'Cinder', 8778: 'Placement', 9292: 'Glance', 9696: 'Neutron', 8004: 'Heat' }; // prettier-ignore
/** By the port of clients: other ports of the same program. */
const NEIGHBOURS: Readonly<Record<number, Readonly<Record<number, string>>>> = {
  3306: { 9200: 'clustercheck', 4567: 'the replication of Galera', 4444: 'state transfers' },
  5672: { 15_672: 'the web pages of RabbitMQ', 25_672: 'the cluster of RabbitMQ', 4369: 'epmd' },
  2379: { 2380: 'the peers of etcd' },
};
const JUDGED_PORTS: ReadonlySet<number> = new Set([APIS, ...Object.values(NEIGHBOURS)].flatMap(Object.keys).map(Number)); // prettier-ignore
const NO_HTTP: Readonly<Record<number, string>> = { 22: 'SSH', 25: 'SMTP', 389: 'LDAP', 636: 'LDAP', 2049: 'NFS', 3260: 'iSCSI', 3389: 'RDP', 5432: 'PostgreSQL', 6379: 'Redis', 6641: 'OVSDB', 6642: 'OVSDB', 11_211: 'memcached' }; // prettier-ignore
/** The number in the first example of the manual. */
const FEW = 256;
const LONG_SESSION_MS = 300_000;

const rules: readonly Rule[] = [
  {
    id: 'HB07', letter: 'H', effect: 'errors', source: `${MANUAL}: server, port; comparison of the ports of bind and server lines`,
    title: 'A server has the port of something else',
    explanation: 'Requests reach another service or none: all fail, or the share of this server.',
    remediation: 'Write the port on which the service takes clients; that of a check stands behind `check port`.',
    evaluate: (estate) => serverProxies(estate).flatMap((proxy) => {
      const foreign = firstFault(proxy, (server) => foreignPort(estate, server));
      return foreign.length > 0 ? foreign : oddPort(proxy);
    }),
  },
  {
    id: 'HB08', letter: 'M', effect: 'errors', source: `${MANUAL}: server ("the same port the client connected to will be used")`,
    title: 'A server without a port',
    explanation: 'HAProxy does not take 80 for it, but the port to which the client connected. If the server has another: 503.',
    remediation: 'Write ADDRESS:PORT.',
    evaluate: (estate) => serverProxies(estate).filter((proxy) => modeOf(proxy) === 'http').flatMap((proxy) => firstFault(proxy, (server) => {
      if (server.port !== undefined || !/^\d[\d.]+$|^[a-z][\w-]*\.[\w.-]+$/.test(server.address) || server.address === '0.0.0.0' || (has(server, 'check') && !has(server, 'port'))) return undefined;
      const port = portsOf(estate, proxy).find((each) => each !== (has(server, 'ssl') ? 443 : 80) && APIS[each] === undefined);
      return port === undefined ? undefined : `has no port, and is asked at port ${port}`;
    })),
  },
  {
    id: 'HB09', letter: 'H', effect: 'outage', source: `${MANUAL}: option httpchk, http-check expect; ${TRIED}`,
    title: 'A check expects what cannot come',
    explanation: 'All servers count as down while they work: users get 503.',
    remediation: 'Write `option httpchk GET /PATH` and one `http-check expect status 200,300`.',
    evaluate: (estate) => serverProxies(estate, 'httpchk', 'tcp-check').flatMap(vainCheck),
  },
  {
    id: 'HB14', letter: 'M', effect: 'errors', source: `${MANUAL}: maxconn`,
    title: 'The process takes only a few connections',
    explanation: 'Each worker of a service keeps several open. Above the limit new clients wait in the kernel, unlogged, until they give up.',
    remediation: 'Write `maxconn 40000` in global.',
    evaluate: (estate) => {
      const serving = new Set(serverProxies(estate).filter((proxy) => isGalera(proxy) || isRabbit(proxy) || isApi(proxy)).map(({ file }) => file));
      return faults(statements(estate, 'maxconn'), ({ file, section, words: [, value = ''] }) => section.keyword === 'global' && Number(value) > 0 && Number(value) <= (serving.has(file) ? FEW : FEW / 4) ? [1, `all proxies together take ${value} connections`] : undefined);
    },
  },
  {
    id: 'HB16', letter: 'H', effect: 'outage', source: `${MANUAL}: mode`,
    title: 'Mode http for a port that speaks no HTTP',
    explanation: 'HAProxy waits for a request and answers 400: no client gets through.',
    remediation: 'Write `mode tcp` in this section and in its frontend.',
    evaluate: (estate) => serverProxies(estate).filter((proxy) => modeOf(proxy) === 'http').flatMap((proxy) => firstFault(proxy, ({ port = 0 }) => NO_HTTP[port] === undefined ? undefined : `speaks ${NO_HTTP[port]}, and ${proxy.name} has mode http`)),
  },
  {
    id: 'HB17', letter: 'M', effect: 'outage', source: `${MANUAL}: send-proxy ("must not be used if the server isn't aware of this protocol")`,
    title: 'The PROXY header goes to a service that does not expect it by itself',
    explanation: 'Unless it was told to, the service takes the header for a broken request: every connection fails, and every check.',
    remediation: 'Remove `send-proxy`, or switch it on there: `proxy_protocol_networks` of MariaDB, `proxy_protocol` of RabbitMQ, `RemoteIPProxyProtocol` of Apache.',
    evaluate: (estate) => serverProxies(estate).filter((proxy) => isGalera(proxy) || isRabbit(proxy) || isApi(proxy)).flatMap((proxy) =>
      firstFault(proxy, (server) => server.words.findLast((word) => /^(?:no-)?send-proxy/.test(word))?.startsWith('send') === true && !estate.view(expectsHeader) ? 'has send-proxy, and no file shows that it expects the header' : undefined)),
  },
  {
    id: 'HB18', letter: 'M', effect: 'errors', source: `${MANUAL}: timeout tunnel`,
    title: 'The proxy cuts WebSockets that are idle',
    explanation: 'Without `timeout tunnel` the time-outs of requests hold for them: the connection ends whenever nothing is sent for that long.',
    remediation: 'Write `timeout tunnel 1h` in defaults or in the backend.',
    evaluate: (estate) => serverProxies(estate).filter((proxy) => modeOf(proxy) === 'http' && effective(proxy, 'timeout', 'tunnel').length === 0 && /websock|(?:^|[_.-])wss?(?:$|[_.-])/i.test(proxy.name)).flatMap((proxy) => {
      const limit = milliseconds(effective(proxy, 'timeout', 'server').at(-1)?.texts[2]) ?? Infinity;
      return limit > 0 && limit < LONG_SESSION_MS ? [hit(proxy.file, proxy.section, { message: `${proxy.name} is cut after ${limit / 1000} s of silence`, write: 'timeout tunnel 1h' })] : [];
    }),
  },
]; // prettier-ignore

export default rules;

function expectsHeader(estate: Estate): boolean {
  return estate.hosts.some(({ files }) => files.some(({ text }) => /^[^#\n]{0,80}proxy[_-]?protocol/im.test(text)));
}

function portsOf(estate: Estate, proxy: Proxy): readonly number[] {
  const ports: number[] = [];
  for (const entrance of entrances(estate, proxy)) for (const { port } of bindsOfProxy(estate, entrance)) ports.push(port); // prettier-ignore
  return ports;
}

function foreignPort(estate: Estate, { proxy, port = 0, words }: Server): string | undefined {
  if (!JUDGED_PORTS.has(port) && !(port === 80 && boundPorts(estate).has(443))) return undefined;
  const ports = portsOf(estate, proxy);
  const front = ports[0] ?? 0;
  if (front === port || ports.some((each) => each !== front)) return undefined;
  const fronts = entrances(estate, proxy);
  // A frontend that chooses may well send to other services.
  if (fronts.some(({ section }) => linesOf(section, 'use_backend').length > 0)) return undefined;
  const other = NEIGHBOURS[front]?.[port] ?? (APIS[front] === undefined || port === 5000 || front === 5000 ? undefined : APIS[port]); // prettier-ignore
  if (other !== undefined) return `gets the clients of port ${front} at port ${port}, which is for ${other}`;
  const passes = front === 443 && port === 80 && proxy.whole && modeOf(proxy) === 'tcp' && !words.includes('ssl');
  return passes && !fronts.flatMap(bindLines).some((line) => texts(line).includes('ssl')) ? 'gets the TLS of port 443 at port 80' : undefined; // prettier-ignore
}

/** Each on a host of its own, and all but one on the same port. */
function oddPort({ file, servers }: Proxy): readonly Hit[] {
  if (servers.every(({ port }) => port === servers[0]?.port)) return [];
  const active = servers.filter((server) => server.port !== undefined && !has(server, 'backup'));
  if (active.length < 3 || new Set(active.map(({ address }) => address)).size < active.length) return [];
  const usual = active[0]?.port === active[1]?.port ? active[0]?.port : active[2]?.port;
  const [odd, ...more] = active.filter(({ port }) => port !== usual);
  return odd === undefined || more.length > 0 ? [] : [hit(file, odd.line, `${odd.name} has port ${odd.port ?? 0}, all others ${usual ?? 0}`)]; // prettier-ignore
}

function vainCheck(proxy: Proxy): readonly Hit[] {
  const { file, section } = proxy;
  const option = linesOf(section, 'option', 'httpchk')[0];
  const unended = linesOf(section, 'tcp-check', 'send').filter(({ words }, _, all) => all.length === 1 && /^(?:PING|info replication)$/i.test(words[2]?.text ?? '')); // prettier-ignore
  if (option === undefined) return unended.map((line) => hit(file, line, 'without \\r\\n the server waits for the end of the line')); // prettier-ignore
  const { 2: method = '', 3: path = '' } = option.texts;
  if (method.startsWith('/') && /^(?:GET|HEAD|OPTIONS)$/.test(path)) return [hit(file, option, 'the method stands before the path')]; // prettier-ignore
  const steps = linesOf(section, 'http-check');
  if (steps.length === 0) return [];
  const sent = linesOf(section, 'http-check', 'send').map(texts);
  if (sent.length > 1 || linesOf(section, 'http-check', 'connect').length > 1) return [];
  const body = steps.find((line) => /^http-check expect r?string /.test(texts(line).join(' ')));
  if (body !== undefined && (sent[0]?.includes('meth') === true ? sent[0].includes('HEAD') : method === 'HEAD'))
    return [hit(file, body, 'the answer to HEAD has no body')];
  const [first, second] = linesOf(section, 'http-check', 'expect').filter((each) => each.texts[2] === 'status' && /^\d+$/.test(each.texts[3] ?? '')); // prettier-ignore
  return second === undefined || first?.texts[3] === second.texts[3] ? [] : [hit(file, second, 'both `expect status` lines must hold, and an answer has one status')]; // prettier-ignore
}
