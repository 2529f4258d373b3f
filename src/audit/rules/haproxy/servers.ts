// HA: the servers behind a proxy. Which of them get requests, how a dead one is noticed, what becomes of its sessions.
// Manual: https://docs.haproxy.org/3.0/configuration.html
import type { HaproxyLine } from '../../../formats/haproxy-cfg-read.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import type { Estate } from '../../estate.ts';
import { lineOf } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { isOnMirror } from '../../views/mirrors.ts';
import { effective, has, isApi, isGalera, isMemcached, isOn, isRabbit, milliseconds, modeOf, parameter, serverProxies, serversOf, timeout } from '../../views/proxies.ts'; // prettier-ignore
import type { Proxy, Server } from '../../views/proxies.ts';
import { grouped } from '../../../lib/grouped.ts';

const MANUAL = 'HAProxy configuration manual';
/** Slower than this, users notice the dead server before HAProxy does. */
const SLOW_DETECTION_MS = 10_000;

const rules: readonly Rule[] = [
  {
    id: 'HA02', letter: 'C', effect: 'data', source: `${MANUAL}: "mysql-check does not check database consistency"; Galera: only a Synced member is safe`,
    title: 'Database servers are checked for little more than an open port',
    explanation: 'If they are members of Galera: one that is cut off from the others, or busy copying its data to one, still accepts connections. Users get errors or stale data.',
    remediation: 'Write `option httpchk` in the section and `check port 9200` for each server, and let clustercheck answer on port 9200 of every member: it says 200 only while the member is synced (wsrep_local_state 4, wsrep_ready ON).',
    missesLines: true,
    evaluate: (estate) => galera(estate, (proxy) => {
      if (isOnMirror(estate, proxy.file) && estate.hostOf(proxy.file).mycnf('wsrep_cluster_address') === undefined) return [];
      // Replicas are no members, and phpMyAdmin is no database.
      if (/slave|replica|admin/i.test(proxy.name) && !/galera/i.test(proxy.name)) return [];
      // `http-check` without `option httpchk` is passed over, with a warning.
      const deep = isOn(proxy, 'httpchk') || isOn(proxy, 'external-check') || (isOn(proxy, 'tcp-check') && effective(proxy, 'tcp-check', 'expect').length > 0);
      // Two servers are mostly a primary and its replica.
      const isPair = serversOf(proxy).length < 3 && !/galera|pxc|cluster/i.test(proxy.name) && !serversOf(proxy).some((server) => parameter(server, 'port') !== undefined);
      // Who asks the port of clustercheck may have `option httpchk` in defaults that are not shown.
      const isCut = !proxy.whole && proxy.defaults === undefined && !isOn(proxy, 'mysql-check') && serversOf(proxy).some((server) => parameter(server, 'port') !== undefined);
      return serversOf(proxy).filter((server) => has(server, 'check') && !deep && !has(server, 'agent-check')).map((server) => hit(proxy.file, server.line, { message: `${server.name} counts as healthy as long as ${isOn(proxy, 'mysql-check') ? 'it greets the check' : 'its port is open'}`, ...(isPair || isCut ? { isUnsure: true } : {}) }));
    }),
  },
  {
    id: 'HA03', letter: 'H', effect: 'errors', source: 'Galera documentation: certification conflicts; Jepsen, MariaDB Galera Cluster 12.1.2 (2026); seen with HAProxy 3.0: with `stick on dst` 30 connections at once reached all three servers',
    title: 'Several Galera members take writes',
    explanation: 'Transactions on two members conflict: services see deadlocks (1213) and updates can be lost. `stick on dst` alone does not prevent it: connections that come together, as after a start or a failover, are spread before its table has an entry.',
    remediation: 'Write `backup` at the end of all servers but one.',
    evaluate: (estate) => galera(estate, (proxy) => {
      const balance = effective(proxy, 'balance').at(-1)?.texts[1];
      const [, ...others] = serversOf(proxy).filter((server) => !has(server, 'backup'));
      if (balance === 'first' || /read|slave|ro$/i.test(proxy.name)) return [];
      return others.map((server) => {
        const before = lineOf(proxy.file, server.line.line);
        const patch = before.includes('#') ? {} : { patch: { file: proxy.file.path, line: server.line.line, before, after: `${before.trimEnd()} backup` } };
        return hit(proxy.file, server.line, { message: `${server.name} takes writes beside the first server`, write: `${before.trim()} backup`, ...patch });
      });
    }),
  },
  {
    id: 'HA04', letter: 'C', effect: 'outage', source: `${MANUAL}: on-marked-down shutdown-sessions`,
    title: 'Sessions stay on a server that was marked down',
    explanation: 'Open connections stay on the dead or demoted server until `timeout server`: their clients can stand still for minutes.',
    remediation: 'Write `on-marked-down shutdown-sessions` for every server of this backend, or, because HAProxy up to 3.0.11 freezes sessions that are just connecting when it does that, `tcp-ut 1500ms` with `option srvtcpka`.',
    missesLines: true,
    evaluate: (estate) => serverProxies(estate).filter((proxy) => modeOf(proxy) === 'tcp' && serversOf(proxy).length > 1 && (isGalera(proxy) || (!isMemcached(proxy) && serversOf(proxy).some((server) => has(server, 'backup'))))).flatMap((proxy) =>
      serversOf(proxy).filter((server) => mayGoDown(server) && parameter(server, 'on-marked-down') !== 'shutdown-sessions' && parameter(server, 'tcp-ut') === undefined).map((server) => {
        const before = lineOf(proxy.file, server.line.line);
        const patch = before.includes('#') ? {} : { patch: { file: proxy.file.path, line: server.line.line, before, after: `${before.trimEnd()} on-marked-down shutdown-sessions` } };
        return hit(proxy.file, server.line, { message: `${server.name} keeps its sessions when it is marked down`, write: `${before.trim()} on-marked-down shutdown-sessions`, ...patch, ...(isGalera(proxy) ? {} : { isUnsure: true }) });
      })),
  },
  {
    id: 'HA05', letter: 'C', effect: 'data',
    title: 'Proxies disagree on which server writes',
    explanation: 'Two proxies send writes to two members at once: deadlocks and lost updates in normal operation.',
    remediation: 'Give all proxies the same server without `backup`, or share the choice in a stick table over `peers`.',
    evaluate: (estate) => [...byName(serverProxies(estate).filter(isGalera)).values()].flatMap((group) => {
      const writer = (proxy: Proxy) => serversOf(proxy).find((server) => !has(server, 'backup'));
      const [first] = group;
      if (first === undefined || serversOf(first).every((server) => !has(server, 'backup'))) return [];
      const wanted = writer(first);
      return group.filter((proxy) => !stuck(proxy)).flatMap((proxy) => {
        const own = writer(proxy);
        return own === undefined || wanted === undefined || own.address === wanted.address ? [] : [hit(proxy.file, own.line, `${own.name} (${own.address}) writes here, ${wanted.address} in ${first.file.path}`)];
      });
    }),
  },
  {
    id: 'HA07', letter: 'L', effect: 'errors', source: `${MANUAL}: timeout client ("it is highly recommended ... equal to the server timeout" in TCP mode)`,
    title: 'Client and server time-outs differ in TCP mode',
    explanation: 'One half of a session ends before the other; such sessions are hard to understand.',
    remediation: 'Write the same value for `timeout client` and `timeout server`.',
    evaluate: (estate) => serverProxies(estate, 'timeout').filter((proxy) => proxy.section.keyword === 'listen' && modeOf(proxy) === 'tcp').flatMap((proxy) => {
      const [client, server] = [timeout(proxy, 'client'), timeout(proxy, 'server')];
      const line = effective(proxy, 'timeout', 'client').at(-1);
      return line === undefined || client === undefined || server === undefined || client === server ? [] : [hit(proxy.file, line, `${proxy.name}: timeout client is ${client} ms, timeout server ${server} ms`)];
    }),
  },
  {
    id: 'HA08', letter: 'M', effect: 'slow', source: `${MANUAL}: inter, fall`,
    title: 'A dead server is noticed late',
    explanation: 'Until fall x inter has passed, a part of the requests fails or hangs.',
    remediation: 'Write for example `inter 2s fastinter 500ms fall 2 rise 2`.',
    evaluate: (estate) => flatMapped(serverProxies(estate, 'inter', 'fastinter', 'fall'), (proxy) => {
      // With `observe` failed requests count as checks.
      const slow = serversOf(proxy).find((server) => has(server, 'check') && !has(server, 'observe') && detection(server) > SLOW_DETECTION_MS);
      return slow === undefined ? [] : [hit(proxy.file, slow.line, `${proxy.name}: a dead server is noticed after up to ${detection(slow) / 1000} s`)];
    }),
  },
  {
    id: 'HA09', letter: 'M', effect: 'slow', source: `${MANUAL}: timeout check`,
    title: 'A check may take longer than the checks are apart',
    explanation: 'A server that hangs is noticed much later than one that is off.',
    remediation: 'Write a `timeout check` below `inter`.',
    evaluate: (estate) => slowChecks(estate),
  },
  {
    id: 'HA10', letter: 'M', effect: 'slow', source: 'OpenStack HA guide: control plane, stateful services (clients list all brokers)',
    title: 'RabbitMQ behind HAProxy',
    explanation: 'Clients notice a dead broker late, and all reconnect to one.',
    remediation: 'List all brokers in transport_url and remove the proxy.',
    evaluate: (estate) => serverProxies(estate).filter(isRabbit).map((proxy) => hit(proxy.file, proxy.section, `${proxy.name} balances AMQP`)),
  },
  {
    id: 'HA15', letter: 'M', effect: 'errors',
    title: 'memcached behind a balancer',
    explanation: 'Tokens are cached on one server and looked for on another.',
    remediation: 'List all servers in memcache_servers and remove the proxy.',
    evaluate: (estate) => serverProxies(estate).filter(isMemcached).map((proxy) => hit(proxy.file, proxy.section, `${proxy.name} balances memcached`)),
  },
  {
    id: 'HA16', letter: 'H', effect: 'outage', source: 'comparison of the hosts',
    title: 'Proxies have different servers',
    explanation: 'After the address moved, a service has fewer servers, or none.',
    remediation: 'Write the same servers on all proxies.',
    evaluate: (estate) => estate.of('haproxy').length < 2 ? [] : [...byName(serverProxies(estate)).values()].flatMap((group) => {
      const [first, ...others] = group;
      const list = (proxy: Proxy): string => serversOf(proxy).map(({ address, port }) => `${address}:${port ?? ''}`).toSorted().join(' ');
      return first === undefined ? [] : others.filter((proxy) => proxy.file !== first.file && list(proxy) !== list(first)).map((proxy) => hit(proxy.file, proxy.section, `the servers of ${proxy.name} are not those of ${first.file.path}`));
    }),
  },
  {
    id: 'HA17', letter: 'H', effect: 'outage', source: 'arithmetic: one server is no redundancy',
    title: 'A backend has a single server',
    explanation: 'The service stops with this one host.',
    remediation: 'Add the other hosts as servers; those of a database with `backup`, so that one takes the writes.',
    evaluate: (estate) => serverProxies(estate).flatMap((proxy) => {
      const servers = serversOf(proxy);
      const [only] = servers;
      return only === undefined || servers.length > 1 || effective(proxy, 'server-template').length > 0 || /^(?:0\.0\.0\.0$|\*$|127\.|localhost|::1|\/|unix@|abns@)/.test(only.address) ? [] : [hit(proxy.file, only.line, `${proxy.name} has one server`)];
    }),
  },
  {
    id: 'HA18', letter: 'C', effect: 'outage', source: `${MANUAL}: check`,
    title: 'Servers without a check',
    explanation: 'A dead server keeps getting its share of the requests: they fail for as long as it is down.',
    remediation: 'Write `check inter 2s fall 2 rise 2` for every server.',
    missesLines: true,
    evaluate: (estate) => flatMapped(serverProxies(estate), (proxy) => !hasChoice(proxy) ? [] : serversOf(proxy).filter((server) => !has(server, 'check') && !has(server, 'track') && !server.address.startsWith('udp')).map((server) => hit(proxy.file, server.line, { message: `${server.name} is never checked`, ...(isLastResort(server) ? { isUnsure: true } : {}) }))),
  },
  {
    id: 'HA19', letter: 'M', effect: 'outage', source: 'OpenStack performance-docs: freezes last 92 to 150 s with TCP checks; oslo.middleware healthcheck',
    title: 'An API is checked by its port only',
    explanation: 'A hung service accepts connections: requests to it hang until they time out.',
    remediation: 'Write `option httpchk GET /healthcheck` and `http-check expect status 200`.',
    evaluate: (estate) => serverProxies(estate).filter(isApi).flatMap((proxy) => {
      const first = serversOf(proxy).find((server) => has(server, 'check'));
      const deep = isOn(proxy, 'httpchk');
      return first === undefined || deep ? [] : [hit(proxy.file, first.line, `${proxy.name} is an API checked without httpchk`)];
    }),
  },
  {
    id: 'HA22', letter: 'H', effect: 'errors', source: `${MANUAL}: on-marked-up shutdown-backup-sessions, and its warning`,
    title: 'After the writer returned, old sessions stay on the backup',
    explanation: 'New connections use the first writer, pooled ones the backup: two writers, deadlocks and lost updates.',
    remediation: 'Let the choice stick (`stick-table ... nopurge` and `stick on dst`), or write `on-marked-up shutdown-backup-sessions`.',
    evaluate: (estate) => galera(estate, (proxy) => {
      const main = serversOf(proxy).find((server) => !has(server, 'backup'));
      const backups = serversOf(proxy).some((server) => has(server, 'backup'));
      return main === undefined || !backups || stuck(proxy) || parameter(main, 'on-marked-up') !== undefined ? [] : [hit(proxy.file, main.line, `${main.name} takes over again while sessions stay on the backup`)];
    }),
  },
]; // prettier-ignore

export default rules;

/** One that nothing watches is never marked down: that is HA18. */
function mayGoDown(server: Server): boolean {
  return ['check', 'track', 'agent-check'].some((word) => has(server, word));
}

/** Lines for one and the same address leave nothing to fail over to. Hidden addresses only look the same. */
function hasChoice({ servers }: Proxy): boolean {
  const first = servers[0];
  return servers.some(
    ({ address, port }, index) =>
      index > 0 && (address !== first?.address || port !== first.port || !/^[\d.]+$|^(?:unix@)?\//.test(address)),
  );
}

/** The last backup, such as a page of excuse, gets requests only when no other server is left. */
function isLastResort(server: Server): boolean {
  return has(server, 'backup') && server === server.proxy.servers.at(-1) && !isOn(server.proxy, 'allbackups');
}

function galera(estate: Estate, check: (proxy: Proxy) => readonly Hit[]): readonly Hit[] {
  return serverProxies(estate)
    .filter((proxy) => isGalera(proxy))
    .flatMap(check);
}

/** The choice of a server is kept in a table that all proxies share. */
function stuck(proxy: Proxy): boolean {
  return effective(proxy, 'stick').some((each) => each.texts[1] === 'on' && each.texts[2] === 'dst');
}

function detection(server: ReturnType<typeof serversOf>[number]): number {
  const first = milliseconds(parameter(server, 'inter')) ?? 2000;
  const inter = milliseconds(parameter(server, 'fastinter')) ?? first;
  return first + inter * (Number(parameter(server, 'fall') ?? 3) - 1);
}

function byName(all: readonly Proxy[]): ReadonlyMap<string, readonly Proxy[]> {
  return grouped(all, ({ name }) => name);
}

/** One finding for each `timeout check`: most stand in defaults, which all proxies inherit. */
function slowChecks(estate: Estate): readonly Hit[] {
  const byLine = new Map<HaproxyLine, { readonly proxy: Proxy; readonly name: string; others: number }>();
  for (const proxy of serverProxies(estate, 'timeout')) {
    const line = effective(proxy, 'timeout', 'check').at(-1);
    if (line === undefined) continue;
    const limit = timeout(proxy, 'check') ?? 0;
    const short = serversOf(proxy).find((server) => has(server, 'check') && limit > detection(server));
    if (short === undefined) continue;
    const known = byLine.get(line);
    if (known === undefined) byLine.set(line, { proxy, name: `${proxy.name}/${short.name}`, others: 0 });
    else known.others++;
  }
  return [...byLine].map(([line, { proxy, name, others }]) => {
    const more = others === 0 ? '' : ` and of ${others} more`;
    return hit(proxy.file, line, `timeout check is longer than fall x inter of ${name}${more}`);
  });
}
