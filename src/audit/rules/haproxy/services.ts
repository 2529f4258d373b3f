// HB: what stands behind the proxy needs something else than the lines give it: another protocol, a cookie of its own,
// a way back. Manual: https://docs.haproxy.org/3.0/configuration.html
import { linesOf } from '../../../formats/haproxy-cfg-read.ts';
import { CUT_OFF, showsServers } from '../../balancer-fragments.ts';
import type { Rule } from '../../rule.ts';
import { firstOfEach, inForce, isShort, mention, portOf } from '../../views/haproxy-conditions.ts';
import { faults, statements, texts, wordFaults } from '../../views/haproxy-statements.ts';
import type { Fault, Statement } from '../../views/haproxy-statements.ts';
import { isWritten } from '../../views/proxies.ts';

const MANUAL = 'HAProxy configuration manual';
const BY_UDP: Readonly<Record<string, string>> = { 53: 'DNS', 69: 'TFTP', 123: 'NTP', 161: 'SNMP', 162: 'SNMP', 514: 'syslog', 1812: 'RADIUS', 1813: 'RADIUS', 8125: 'StatsD', 51_820: 'WireGuard' }; // prettier-ignore
const SPEAKS_FIRST: Readonly<Record<string, string>> = { 21: 'FTP', 25: 'SMTP', 110: 'POP3', 143: 'IMAP', 587: 'SMTP', 3306: 'MySQL', 5900: 'VNC' }; // prettier-ignore
const OF_APPLICATIONS = /^(?:JSESSIONID|PHPSESSID|ASP\.NET_SessionId|sessionid|connect\.sid)$/;
const logsToConsole = mention(/^[ \t]*log\s+(?:stdout|stderr|fd@[12])\s/m);
const resolves = mention(/\bresolvers\s/);

const rules: readonly Rule[] = [
  {
    id: 'HB49', letter: 'M', effect: 'errors', source: `${MANUAL}: mode, bind; \`haproxy -c\` 3.0: "dgram-type address not acceptable"`,
    title: 'A protocol that does not fit through one TCP port',
    explanation: 'HAProxy passes on TCP, not UDP. And FTP opens a second connection to another port for each listing and file.',
    remediation: 'For UDP take IPVS (virtual_server of Keepalived) or nginx; for syslog a section `log-forward`. For FTP also bind the passive ports, and let the server announce the address of the proxy.',
    evaluate: (estate) => faults(statements(estate, 'bind'), (statement) => {
      if (statement.section.keyword === 'log-forward') return undefined;
      const port = portOf(statement.words[1]);
      if (/^udp[46]?@/.test(statement.words[1] ?? '')) return [1, 'a proxy cannot listen on UDP'];
      if (port === '21') return bindsRange(statement) ? undefined : [1, 'no range of passive ports is bound for FTP'];
      return BY_UDP[port] === undefined ? undefined : [1, `${BY_UDP[port]} is mostly UDP, and this port takes TCP only`];
    }),
  },
  {
    id: 'HB50', letter: 'L', effect: 'errors', source: `${MANUAL}: option ssl-hello-chk (a hello of SSLv3); tried with HAProxy 3.0`,
    title: 'The check greets with SSLv3',
    explanation: 'A server that hangs up on that version counts as down while it works: "Layer6 invalid response". Others log a failed handshake for each check.',
    remediation: 'Remove the option, and write `check check-ssl verify none` on the server lines.',
    evaluate: (estate) => wordFaults(estate, ['option'], ({ words }) => (words[1] === 'ssl-hello-chk' ? [1, 'ssl-hello-chk speaks SSLv3 only'] : undefined)),
  },
  {
    id: 'HB51', letter: 'H', effect: 'errors', source: `${MANUAL}: cookie (insert, prefix, secure)`,
    title: 'The cookie of the proxy takes the place of the login, or does not come back',
    explanation: 'With `insert` HAProxy overwrites a cookie of that name. One that is `secure` is not sent over plain HTTP. Users are logged out again and again.',
    remediation: 'Write `cookie SERVERID insert indirect nocache`, or `cookie JSESSIONID prefix nocache`; `secure` only where clients use https.',
    evaluate: (estate) => faults(statements(estate, 'cookie'), ({ section, words }) => {
      if (words.includes('insert') && !words.includes('preserve') && OF_APPLICATIONS.test(words[1] ?? '')) return [1, `${words[1] ?? ''} is the session of the application`];
      const binds = linesOf(section, 'bind');
      return words.includes('secure') && binds.length > 0 && binds.every((line) => line.texts.length === 2 && portOf(line.texts[1]) === '80') ? [words.indexOf('secure'), 'this section has plain HTTP only'] : undefined;
    }),
  },
  {
    id: 'HB52', letter: 'L', effect: 'upkeep', source: `${MANUAL}: errorfile, http-response return`,
    title: 'An error page that may not be shown',
    explanation: 'errorfile is for errors that HAProxy makes itself; a 404 of a server is passed on as it is. And the file is a whole answer, with status line and headers, not only HTML.',
    remediation: 'For errors of servers: `http-response return status 404 default-errorfiles if { status 404 }`. Begin the file with `HTTP/1.0 503 Service Unavailable`, headers and an empty line.',
    evaluate: (estate) => faults(statements(estate, 'errorfile'), (statement) => {
      const [, code, path = ''] = statement.words;
      if (/\.html?$/.test(path)) return [2, `by its name ${path} has no status line`];
      return code === '404' && !makesErrors(statement) ? [1, 'it does not replace the 404 of a server'] : undefined;
    }),
  },
  {
    id: 'HB53', letter: 'L', effect: 'outage', source: `${MANUAL}: source (usesrc)`,
    title: 'Servers see the address of the client, and answer past the proxy',
    explanation: 'With usesrc the answers must come back through this host and be handed to HAProxy. Otherwise the checks pass and every connection times out.',
    remediation: 'Make this host the gateway of the servers, mark the answers (`iptables -t mangle -A PREROUTING -p tcp -m socket -j MARK --set-mark 1`), and add `ip rule add fwmark 1 lookup 100` and `ip route add local 0.0.0.0/0 dev lo table 100`. Simpler: `option forwardfor` or `send-proxy`.',
    evaluate: (estate) => faults(firstOfEach(statements(estate, 'source', 'server').filter(({ words }) => words.includes('usesrc'))), ({ words }) => [words.indexOf('usesrc'), 'it needs routes and rules outside of this file']),
  },
  {
    id: 'HB54', letter: 'M', effect: 'errors', source: `${MANUAL}: tcp-request inspect-delay, tcp-request content`,
    title: 'The proxy waits for a client that waits for the server',
    explanation: 'In this protocol the server speaks first. Each connection stands still for the whole inspect-delay, and has no TLS name to be routed by.',
    remediation: 'Remove the rules that look at the content, and give each service a port of its own.',
    evaluate: (estate) => faults(statements(estate, 'tcp-request'), ({ section, words }) => {
      if (words[1] !== 'content' || !words.some((word) => /^req[._]ssl_/.test(word))) return undefined;
      const binds = linesOf(section, 'bind').map((line) => SPEAKS_FIRST[portOf(line.texts[1])]);
      const kind = binds.find((each) => each !== undefined);
      return kind === undefined ? undefined : [1, `a client of ${kind} does not begin with TLS`];
    }),
  },
  {
    id: 'HB55', letter: 'H', effect: 'errors', source: `${MANUAL}: proto and alpn of a server`,
    title: 'gRPC is passed on as HTTP/1.1',
    explanation: 'In mode http HAProxy speaks HTTP/1.1 to a server unless it is told otherwise. A server of gRPC takes HTTP/2 only: 502.',
    remediation: 'Add `proto h2` to the server line, or `alpn h2` with `ssl`.',
    evaluate: (estate) => faults(statements(estate, 'server'), (statement) => {
      if (statement.words[2]?.endsWith(':50051') !== true && !/grpc(?![_-]?(?:web|gateway|gw))/i.test(statement.section.name ?? '')) return undefined;
      const all = [...statement.words, ...inForce(statement, 'default-server').flatMap(texts)];
      return inForce(statement, 'mode').at(-1)?.texts[1] !== 'http' || all.includes('proto') || all.includes('alpn') ? undefined : [0, `${statement.words[1] ?? ''} has neither \`proto h2\` nor \`alpn h2\``];
    }),
  },
  {
    id: 'HB56', letter: 'L', effect: 'upkeep', source: `${MANUAL}: balance source, stick on, backup, option allbackups`,
    title: 'Why one server may get everything',
    explanation: 'By the source address all clients behind one NAT or proxy count as one, and so does a test from one host. Of several backups only the first is used.',
    remediation: 'For HTTP write `balance roundrobin` with `cookie SERVERID insert indirect nocache`. For backups: `option allbackups`.',
    evaluate: (estate) => faults(statements(estate, 'balance'), (statement) => {
      const { section, words } = statement;
      if (!(words[1] === 'source' ? isShort(statement) : isWritten(estate, 'backup')) || inForce(statement, 'mode').at(-1)?.texts[1] !== 'http') return undefined;
      if (words[1] === 'source') return linesOf(section, 'server').length > 1 ? [1, 'each address stays on one server'] : undefined;
      return linesOf(section, 'server').filter((line) => texts(line).includes('backup')).length > 1 && inForce(statement, 'option', 'allbackups').length === 0 ? [0, 'it does not balance between the backups'] : undefined;
    }),
  },
  {
    id: 'HB57', letter: 'L', effect: 'outage', source: `${MANUAL}: log (stdout), server, resolvers`,
    title: 'Addresses of servers, seen from a container',
    explanation: 'HAProxy logs to its console, as in a container. There 127.0.0.1 is the container itself, and the address of another container changes when that is made anew.',
    remediation: 'Write the name of the other container and its inner port, with `resolvers docker init-addr last,libc,none` and a section `resolvers docker` that has `nameserver dns 127.0.0.11:53`.',
    evaluate: (estate) => faults(statements(estate, 'log').some(logsToConsole) ? firstOfEach(statements(estate, 'server')) : [], (statement) => {
      const target = statement.words[2] ?? '';
      if (!logsToConsole(statement)) return undefined;
      if (/^(?:127\.0\.0\.1|localhost|0\.0\.0\.0):/.test(target)) return [2, `${target} is HAProxy’s own container, unless it has the network of the host`];
      return /^[a-z][\w-]*:\d+$/.test(target) && !resolves(statement) ? [2, `${target} is looked up at the start only`] : undefined;
    }),
  },
  {
    id: 'HB58', letter: 'H', effect: 'errors', source: `${MANUAL}: time format, timeout http-request, timeout check, tcp-request inspect-delay`,
    title: 'A wait of a few milliseconds',
    explanation: 'A number without a unit is milliseconds. Clients get 408, sound servers count as down, or the backend is chosen too early.',
    remediation: 'Write the unit: `10s`.',
    evaluate: (estate) => wordFaults(estate, ['timeout', 'tcp-request'], ({ words: [, name = '', value = ''] }) =>
      /^(?:http-request|check|inspect-delay)$/.test(name) && /^[1-9]\d?$/.test(value) ? [2, `${name} is ${value} ms`] : undefined),
  },
  {
    id: 'HB59', letter: 'L', effect: 'errors', source: `${MANUAL}: maxconn of a server, timeout queue`,
    title: 'A server takes only a few connections',
    explanation: 'Further ones wait in a queue, and get 503 after `timeout queue` or `timeout connect`. Each WebSocket and each session in mode tcp holds one. The examples of the manual have 32.',
    remediation: 'Raise `maxconn` on the server lines to what the service bears, or remove it.',
    evaluate: (estate) => faults(firstOfEach(statements(estate, 'server', 'default-server').filter(isShort).filter(({ words }) => words.includes('maxconn') && /^(?:[1-9]|[12]\d|3[0-2])$/.test(words[words.indexOf('maxconn') + 1] ?? ''))), ({ words }) => [words.indexOf('maxconn'), `at most ${words[words.indexOf('maxconn') + 1] ?? ''} at a time`]),
  },
  {
    id: 'HB60', letter: 'H', effect: 'errors', source: `${MANUAL}: server, check, ssl`,
    title: 'A server line, shown alone, that does not do what it seems to',
    explanation: 'Unless default-server or the section adds what is missing, the server is not checked, or gets what it cannot read.',
    remediation: 'Write `server NAME ADDRESS:PORT check`. In mode http a port with TLS needs `ssl verify required ca-file CA`; a path is set with `http-request set-path`.',
    evaluate: (estate) => faults(statements(estate, 'server').filter(({ section }) => section.name === CUT_OFF), lonelyFault),
  },
  {
    id: 'HB61', letter: 'L', effect: 'errors', source: `${MANUAL}: matching IPv4 and IPv6 addresses, src`,
    title: 'A name in a list of addresses',
    explanation: 'HAProxy looks it up once, at its start, and keeps one address. It does not ask which name a client has.',
    remediation: 'Write addresses or networks. For the name that the client asked for: `hdr(host) -i NAME`.',
    evaluate: (estate) => wordFaults(estate, ['acl'], ({ words }) => {
      const index = /^(?:src|dst)$/.test(words[2] ?? '') ? words.findIndex((word, at) => at > 2 && words[at - 1] !== '-f' && /^[a-z][\w.-]*\.[a-z]{2,}$/.test(word)) : -1;
      return index < 0 ? undefined : [index, `${words[index] ?? ''} is looked up once`];
    }),
  },
]; // prettier-ignore

export default rules;

const bindsRange = mention(/^[ \t]*bind\s+\S*:\d+-\d+/m);
const makesErrors = mention(/status\s+404/);

function lonelyFault(statement: Statement): Fault | undefined {
  const { words, section } = statement;
  if (showsServers(section) || inForce(statement, 'default-server').length > 0) return undefined;
  const [, name = '', target = ''] = words;
  if (/^https?:\/\/|^[\w.-]+(?::\d+)?\/./.test(target)) return [2, 'a server is an address and a port, not a URL'];
  const idle = words.findIndex((word, index) => index > 2 && /^(?:inter|rise|fall|port|check-ssl)$/.test(word));
  if (idle > 0 && !words.includes('check')) return [idle, `${words[idle] ?? ''} does nothing without \`check\``];
  const lost = words.includes('port') ? words.find((word) => /^send-proxy(?:-v2)?$/.test(word)) : undefined;
  if (lost !== undefined && !words.includes('check-send-proxy') && words[words.indexOf('port') + 1] === portOf(target)) return [0, `with \`port\` the check of ${name} needs \`check-send-proxy\``]; // prettier-ignore
  const http = ['http-request', 'cookie', 'reqrep'].some((keyword) => linesOf(section, keyword).length > 0);
  return http && portOf(target) === '443' && !words.includes('ssl') ? [2, `${name} gets plain HTTP at port 443`] : undefined; // prettier-ignore
}
