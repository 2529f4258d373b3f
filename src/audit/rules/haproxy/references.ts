// HA: what a proxy refers to and does not find (backends, names, certificates, its own peer), and what newer releases
// no longer take.
// Manual: https://docs.haproxy.org/3.0/configuration.html
import type { HaproxyLine, HaproxyReadSection } from '../../../formats/haproxy-cfg-read.ts';
import { expands, linesOf } from '../../../formats/haproxy-cfg-read.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import type { AuditFile, Estate } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule, RuleResult } from '../../rule.ts';
import { isShortened } from '../../views/gaps.ts';
import { addressesFor, ownName, shortName } from '../../views/names.ts';
import {
  effective,
  has,
  isOn,
  parameter,
  proxies,
  proxiesOnPorts,
  sectionsWith,
  serverProxies,
  serversOf,
} from '../../views/proxies.ts';
import type { Server } from '../../views/proxies.ts';
import { hasGlobal, sectionsOf } from '../../views/haproxy-statements.ts';
import { serversAt } from '../../views/servers.ts';

const MANUAL = 'HAProxy configuration manual';
const HEADERS = 'http-request set-header, replace-header, del-header or replace-path';
const RESPONSES = 'http-response set-header, del-header or replace-header';
const DENY = 'http-request deny';

/** Keyword, the release that refuses it, what to write. HAProxy's parser says so when it meets one. */
const GONE: Readonly<Record<string, readonly [since: string, instead: string]>> = {
  appsession: ['1.6', 'stick-table and stick'],
  'option forceclose': ['2.0', 'option httpclose'],
  'option http-tunnel': ['2.1', ''],
  block: ['2.1', DENY],
  redispatch: ['2.1', 'option redispatch'],
  clitimeout: ['2.1', 'timeout client'],
  contimeout: ['2.1', 'timeout connect'],
  srvtimeout: ['2.1', 'timeout server'],
  ...Object.fromEntries(['reqadd', 'reqdel', 'reqidel', 'reqrep', 'reqirep'].map((word) => [word, ['2.1', HEADERS]])),
  ...Object.fromEntries(['rspadd', 'rspdel', 'rspidel', 'rsprep', 'rspirep'].map((word) => [word, ['2.1', RESPONSES]])),
  ...Object.fromEntries(['reqdeny', 'reqideny', 'reqallow', 'reqiallow'].map((word) => [word, ['2.1', DENY]])),
  'option http-use-htx': ['2.4', ''],
  nbproc: ['2.5', 'nbthread'],
  'bind-process': ['2.5', ''],
  grace: ['2.5', ''],
};
/** APIs whose list of versions comes with status 300. */
const MANY_VERSIONS = [5000, 8004, 8776, 9292];

const rules: readonly Rule[] = [
  {
    id: 'HA30', letter: 'H', effect: 'upkeep', source: 'HAProxy cfgparse-listen.c, cfgparse-global.c, proxy.c: "not supported anymore since HAProxy ..."',
    title: 'A line that newer releases of HAProxy refuse',
    explanation: 'After the next upgrade HAProxy does not start, and nothing behind it answers.',
    remediation: 'Write what has taken its place, or remove the line.',
    evaluate: (estate) => sectionsWith(estate, ...Object.keys(GONE).map((name) => name.replace('option ', ''))).flatMap(({ file, section }) => section.lines.flatMap((line) => {
      const name = line.keyword === 'option' ? `option ${line.words[line.modifier === undefined ? 1 : 2]?.text ?? ''}` : line.keyword;
      const [since, instead] = Object.hasOwn(GONE, name) ? (GONE[name] ?? []) : [];
      if (since === undefined || estate.below('haproxy', since) === true) return [];
      return [hit(file, line, `${name} is gone since HAProxy ${since}${instead === '' ? '' : `; there is \`${instead ?? ''}\``}`)];
    })),
  },
  {
    id: 'HA39', letter: 'C', effect: 'outage', source: 'HAProxy proxy.c: "unable to find required use_backend", "default_backend"',
    title: 'A backend that does not exist',
    explanation: 'Unless it stands in a part that is not shown, HAProxy refuses the file: after the next restart nothing behind it answers.',
    remediation: 'Write the name of a backend as it stands in its own line, or add the backend.',
    missesLines: true,
    evaluate: lostBackends,
  },
  {
    id: 'HA40', letter: 'H', effect: 'outage', source: 'HAProxy server.c: "another server named ... was already defined"',
    title: 'Two servers of one name',
    explanation: 'Newer releases of HAProxy refuse the file; old ones start and mix up the states of the two.',
    remediation: 'Give each server of a section a name of its own.',
    evaluate: (estate) => serverProxies(estate).flatMap((proxy) => {
      const known = new Map<string, Server>();
      return flatMapped(serversOf(proxy), (server) => {
        const other = known.get(server.name);
        if (other === undefined) known.set(server.name, server);
        return other === undefined || server.line.conditional ? [] : [hit(proxy.file, server.line, `${server.name} is also the server on line ${other.line.line}`)];
      });
    }),
  },
  {
    id: 'HA41', letter: 'H', effect: 'errors', source: `${MANUAL}: peers, localpeer; cfgparse.c: "Removing incomplete section 'peers ...' (no peer named ...)"`,
    title: 'The proxy does not find itself among its peers',
    explanation: 'HAProxy drops the section: the proxies do not tell each other which server they use, and after a failover clients land on another one, in front of a database on a second writer.',
    remediation: 'Name the peer as `hostname` says, or write `localpeer NAME` in global.',
    evaluate: (estate) => estate.of('haproxy').flatMap((file) => file.document.sections.filter(({ keyword }) => keyword === 'peers').flatMap((section) => strangers(estate, file, section))),
  },
  {
    id: 'HA42', letter: 'M', effect: 'outage', source: `${MANUAL}: init-addr (last,libc by default: an unknown name is an error at start)`,
    title: 'Servers by names that only DNS knows',
    explanation: 'HAProxy does not start while one name cannot be resolved: after a power cut DNS often comes later, and with it the whole cloud.',
    remediation: 'Write addresses, put the names into /etc/hosts, or write `default-server init-addr last,libc,none` with a `resolvers` section.',
    evaluate: (estate) => flatMapped(serversAt(estate, /^(?!localhost$)[a-z][\w.-]*$/i), (server): readonly RuleResult[] => {
      const { proxy } = server;
      if (expands(server.line, 2) || has(server, 'init-addr')) return [];
      const host = estate.hostOf(proxy.file);
      if (host.of('hosts').length === 0) return [{ missing: '/etc/hosts of the hosts with HAProxy: whether it starts without DNS' }];
      return addressesFor(host, server.address).length > 0 ? [] : [hit(proxy.file, server.line, `${server.address} is not in /etc/hosts`)];
    }),
  },
  {
    id: 'HA43', letter: 'C', effect: 'outage', source: 'HAProxy ssl_sock.c: "verify is enabled by default but no CA file specified"',
    title: 'A server with TLS and nothing to check it by',
    explanation: 'Unless `ssl-server-verify none` or a `default-server` line elsewhere settles it, HAProxy refuses the file: after the next restart nothing behind it answers.',
    remediation: 'Write `ssl ca-file /etc/ssl/certs/ca-certificates.crt` on the server line, or `verify none` in a network that you trust.',
    missesLines: true,
    evaluate: (estate) => serverProxies(estate, 'ssl', 'check-ssl').flatMap((proxy) => {
      const fault = serversOf(proxy).find((server) => (has(server, 'ssl') || has(server, 'check-ssl')) && !has(server, 'ca-file') && parameter(server, 'verify') !== 'none');
      return fault === undefined || proxy.file.view(trustsAll) ? [] : [hit(proxy.file, fault.line, { message: `${fault.name} has neither ca-file nor \`verify none\``, ...(proxy.file.view(showsGlobal) ? {} : { isUnsure: true }) })];
    }),
  },
  {
    id: 'HA44', letter: 'H', effect: 'exposure', source: `${MANUAL}: stats socket, level admin`,
    title: 'The admin socket listens on the network',
    explanation: 'It asks for no password: whoever reaches the port switches servers off or sends users elsewhere.',
    remediation: 'Write `stats socket /run/haproxy/admin.sock mode 660 level admin`.',
    evaluate: (estate) => estate.of('haproxy').flatMap((file) => file.document.sections.filter(({ keyword }) => keyword === 'global').flatMap((section) => linesOf(section, 'stats', 'socket').filter((each) => /^(?!(?:unix|abns)@)(?!.*(?:127\.0\.0\.1|localhost|\[::1\])).*:\d+$/.test(each.texts[2] ?? '')).map((line) => hit(file, line, `${line.texts[2] ?? ''} is open to the network`)))),
  },
  {
    id: 'HA45', letter: 'C', effect: 'outage', source: 'Keystone api/discovery.py, Cinder api/versions.py: / answers 300 Multiple Choices; HAProxy configuration manual: http-check expect',
    title: 'The check expects 200 where an API of OpenStack says 300',
    explanation: 'The list of versions at / comes with status 300: all servers count as down, and users get 503.',
    remediation: 'Write `option httpchk GET /healthcheck`, or `http-check expect rstatus ^[23]00`.',
    evaluate: (estate) => proxiesOnPorts(estate, MANY_VERSIONS).filter((proxy) => isOn(proxy, 'httpchk')).flatMap((proxy) => {
      const asked = effective(proxy, 'option', 'httpchk').at(-1)?.words.slice(2).find(({ text }) => text.startsWith('/'))?.text;
      const sent = effective(proxy, 'http-check', 'send').length > 0;
      const expected = effective(proxy, 'http-check', 'expect').at(-1);
      return sent || asked !== '/' || expected?.texts[2] !== 'status' || expected.texts[3] !== '200' ? [] : [hit(proxy.file, expected, /keystone|identity|cinder|volume|glance|image|heat|openstack/i.test(proxy.name) ? `${proxy.name} answers 300 at /` : `if ${proxy.name} is an API of OpenStack, as its port suggests, it answers 300 at /`)];
    }),
  },
]; // prettier-ignore

export default rules;

function lostBackends(estate: Estate): readonly Hit[] {
  const senders = proxies(estate, ['frontend', 'listen', 'defaults'], 'use_backend', 'default_backend');
  if (senders.length === 0) return [];
  const known = new Map<string, Set<string>>();
  for (const proxy of proxies(estate, ['backend', 'listen'])) {
    const process = proxy.process;
    known.set(process, (known.get(process) ?? new Set()).add(proxy.name));
  }
  return senders.flatMap((proxy) => {
    const names = known.get(proxy.process);
    // A frontend alone is a part of a file; HAProxy also reads several files as one.
    if (names === undefined || estate.hostOf(proxy.file).of('haproxy').length > 1) return [];
    // Nor is a listen section that hands requests on, shown without any backend.
    if (!proxy.whole && proxy.defaults === undefined && sectionsOf(proxy.file, 'backend').length === 0) return [];
    const lines = [...linesOf(proxy.section, 'use_backend'), ...linesOf(proxy.section, 'default_backend')];
    if (!lines.some((line) => isLost(line, names)) || isShortened(proxy.file)) return [];
    // A part of a file, with just the backends that the question is about: none is left over that could be meant.
    if (!proxy.whole && proxy.defaults === undefined && names.size <= lines.length && [...names].every((name) => lines.some((each) => each.texts[1] === name))) return []; // prettier-ignore
    // A part that ends with the frontend: its backend may be what comes next.
    const doubt = !proxy.whole && proxy.file.isCopy && proxy.file.document.sections.at(-1) === proxy.section ? { isUnsure: true as const } : {}; // prettier-ignore
    return lines.filter((line) => isLost(line, names)).map((line) => hit(proxy.file, line, { message: `there is no backend ${line.texts[1] ?? ''}`, ...doubt })); // prettier-ignore
  });
}

function isLost(line: HaproxyLine, names: ReadonlySet<string>): boolean {
  const target = line.texts[1];
  return target !== undefined && !names.has(target) && !expands(line, 1) && !target.includes('%[');
}

function strangers(estate: Estate, file: AuditFile<'haproxy'>, section: HaproxyReadSection): readonly Hit[] {
  const host = estate.hostOf(file);
  const peers = ['peer', 'server'].flatMap((word) => linesOf(section, word).map((each) => each.texts[1] ?? ''));
  const named = hasGlobal(file, 'localpeer');
  // The directory that files came in may have any name; what the host itself says counts.
  const written = host.of('identity').some(({ name }) => name.endsWith('/hostname'));
  const own = ownName(host);
  if (!written || own === undefined || named || peers.length === 0) return [];
  return peers.some((peer) => peer === own || shortName(peer) === own) ? [] : [hit(file, section, `${own} is not among ${peers.join(', ')}`)]; // prettier-ignore
}

function showsGlobal({ document }: AuditFile<'haproxy'>): boolean {
  return document.sections.some(({ keyword }) => keyword === 'global');
}

function trustsAll({ document }: AuditFile<'haproxy'>): boolean {
  return document.sections.some((section) => linesOf(section, 'ssl-server-verify', 'none').length > 0);
}
