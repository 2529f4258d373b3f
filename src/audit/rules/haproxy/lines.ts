// HA: what a proxy section lacks or says twice, and lines for which HAProxy does not start.
// Manual: https://docs.haproxy.org/3.0/configuration.html
import type { HaproxyLine, HaproxyPlacedWord } from '../../../formats/haproxy-cfg-read.ts';
import { expands, linesOf } from '../../../formats/haproxy-cfg-read.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import type { Estate } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule, RuleResult } from '../../rule.ts';
import { targetsIn } from '../../views/listeners.ts';
import {
  effective,
  has,
  modeOf,
  parameter,
  proxies,
  sectionsWith,
  serverProxies,
  serversOf,
} from '../../views/proxies.ts';
import type { Proxy } from '../../views/proxies.ts';
import { grouped } from '../../../lib/grouped.ts';
import { isBlank } from '../../views/stand-ins.ts';

const MANUAL = 'HAProxy configuration manual';
/** What HAProxy warns of when it is missing, for each kind of section. */
const TIMEOUTS: Readonly<Record<string, readonly string[]>> = {
  frontend: ['client'],
  backend: ['connect', 'server'],
  listen: ['client', 'connect', 'server'],
};
/** Any of them gives a TLS listener its certificate. */
const CERTIFICATES = ['crt', 'crt-list', 'default-crt', 'generate-certificates', 'strict-sni'];

/** Words of global that are never a value. */
const OWN_LINE = /^(?:tune\.[\w.-]+|ssl-default-(?:bind|server)-[\w-]+|ssl-dh-param-file|nbthread|nbproc|pidfile)$/;

const OLD_TIMEOUTS: Readonly<Record<string, string>> = {
  connect: 'contimeout',
  client: 'clitimeout',
  server: 'srvtimeout',
};

const rules: readonly Rule[] = [
  {
    id: 'HA24', letter: 'H', effect: 'outage', source: `${MANUAL}: timeout client, connect, server; HAProxy warns "missing timeouts"`,
    title: 'A time-out is missing',
    explanation: 'Whoever hangs, client or server, keeps its connection for ever: one day there are none left, and the proxy answers nobody.',
    remediation: 'Write `timeout connect 5s`, `timeout client 1m` and `timeout server 1m` in defaults.',
    evaluate: (estate) => flatMapped(proxies(estate, Object.keys(TIMEOUTS)), (proxy): readonly RuleResult[] => {
      const missing = (TIMEOUTS[proxy.section.keyword] ?? []).filter((name) => effective(proxy, 'timeout', name).length === 0 && effective(proxy, OLD_TIMEOUTS[name] ?? '').length === 0);
      if (missing.length === 0) return [];
      if (isFragment(proxy)) return [{ missing: 'the defaults section of HAProxy (haproxy.cfg): whether there are time-outs' }];
      return [hit(proxy.file, proxy.section, { message: `${proxy.name} has no timeout ${missing.join(', ')}`, write: missing.map((name) => `timeout ${name} ${name === 'connect' ? '5s' : '1m'}`).join('\n') })];
    }),
  },
  {
    id: 'HA57', letter: 'C', effect: 'outage', source: `${MANUAL}: one keyword a line; https://github.com/ceph/ceph-ansible/issues/4869`,
    title: 'Two lines became one',
    explanation: 'HAProxy takes the second keyword for a word of the first one, and does not start.',
    remediation: 'Begin a new line before it.',
    evaluate: (estate) => estate.of('haproxy').flatMap((file) => file.document.sections.filter(({ keyword }) => keyword === 'global').flatMap(({ lines }) => lines.filter(({ keyword }) => /\w/.test(keyword)).flatMap(({ words }) => words.slice(1).filter(({ text }) => OWN_LINE.test(text)).map((word) => hit(file, word, `${word.text} stands behind ${words[0]?.text ?? ''}`))))),
  },
  {
    id: 'HA25', letter: 'H', effect: 'outage', source: `${MANUAL}: server; arithmetic: one server is no redundancy`,
    title: 'One server under two names',
    explanation: 'The proxy counts more servers than there are: when this one fails, the other name fails with it.',
    remediation: 'Write the address of the other host.',
    evaluate: (estate) => serverProxies(estate).filter(({ servers }) => new Set(servers.map(({ address }) => address)).size < servers.length).flatMap((proxy) => {
      const names = new Map<string, string>();
      return serversOf(proxy).flatMap((server) => {
        const target = `${server.address}:${server.port ?? ''}`;
        // From several sources one server takes more connections than there are ports; by `sni` one address has several.
        const way = `${target} ${parameter(server, 'source') ?? ''} ${parameter(server, 'sni') ?? ''}`;
        const known = names.get(way);
        if (known === undefined) names.set(way, server.name);
        return known === undefined || isBlank(server.address) || server.address === 'HOST' ? [] : [hit(proxy.file, server.line, `${server.name} is ${known} (${target}) again`)];
      });
    }),
  },
  {
    id: 'HA26', letter: 'M', effect: 'slow', source: `${MANUAL}: backup, option allbackups`,
    title: 'Every server is a backup',
    explanation: 'HAProxy uses backups one at a time: a single server carries all requests while the others idle.',
    remediation: 'Remove `backup` from the servers that should work, or write `option allbackups`. Not in front of Galera: only one member may take writes.',
    evaluate: (estate) => serverProxies(estate, 'backup').flatMap((proxy) => {
      const servers = serversOf(proxy);
      const [first] = servers;
      // In front of a database one at a time is what is wanted.
      const idle = servers.length > 1 && modeOf(proxy) === 'http' && servers.every((server) => has(server, 'backup'));
      return first === undefined || !idle || effective(proxy, 'option', 'allbackups').length > 0 ? [] : [hit(proxy.file, first.line, `all ${servers.length} servers of ${proxy.name} are backups`)];
    }),
  },
  {
    id: 'HA46', letter: 'C', effect: 'outage', source: `${MANUAL}: disabled (the server is in maintenance from the start)`,
    title: 'Every server is switched off',
    explanation: '`disabled` does not switch off the check but the server: every request gets 503.',
    remediation: 'Remove `disabled`; a server without `check` is not checked.',
    evaluate: (estate) => serverProxies(estate, 'disabled').flatMap((proxy) => {
      const servers = serversOf(proxy);
      const [first] = servers;
      return first === undefined || !servers.every((server) => has(server, 'disabled')) ? [] : [hit(proxy.file, first.line, `all servers of ${proxy.name} are disabled`)];
    }),
  },
  {
    id: 'HA27', letter: 'C', effect: 'outage', source: `${MANUAL}: bind, crt`,
    title: 'A bind line without a port or a certificate',
    explanation: 'HAProxy refuses the file: after the next restart nothing behind it answers.',
    remediation: 'Write `bind ADDRESS:PORT`, and with `ssl` also `crt /etc/haproxy/site.pem`.',
    evaluate: (estate) => proxies(estate, ['frontend', 'listen']).flatMap(bindFaults),
  },
  {
    id: 'HA28', letter: 'C', effect: 'outage', source: 'HAProxy cfgparse-listen.c: "has the same name as"; a frontend and a backend may share a name up to 3.2',
    title: 'Two proxies of one name',
    explanation: 'HAProxy refuses the file: after the next restart nothing behind it answers.',
    remediation: 'Give one of them another name.',
    evaluate: (estate) => sameNames(proxies(estate, Object.keys(SIDES))),
  },
  {
    id: 'HA29', letter: 'C', effect: 'outage', source: 'HAProxy cfgparse-listen.c: "please use the bind keyword for listening addresses" (since 1.7)',
    title: 'A section with an address in its first line, or without a name',
    explanation: 'HAProxy 1.5 still takes an address there. Later releases refuse the file: after an upgrade or the next restart nothing behind it answers.',
    remediation: 'Write the name only, and the address in a `bind` line below it.',
    judgesName: true,
    evaluate: (estate) => proxies(estate, Object.keys(SIDES)).flatMap(({ file, section }) => {
      const [extra] = section.arguments;
      if (section.name === undefined) return [hit(file, section, `this ${section.keyword} has no name`)];
      if (extra === undefined || extra.text === 'from' || extra.expands) return [];
      const wasTaken = section.keyword !== 'backend' && /^[^/]*:\d/.test(extra.text);
      // CentOS 7 has 1.5, and most guides that write so are for it.
      const doubt = wasTaken && estate.below('haproxy', '1.6') !== false ? { isUnsure: true as const } : {};
      return [hit(file, extra, { ...doubt, message: `${extra.text} does not belong here${wasTaken ? ' in releases after 1.5' : ''}`, ...(section.keyword === 'backend' ? {} : { write: `${section.keyword} ${section.name}\n  bind ${extra.text.replace(/^\w+:\/\//, '')}` }) })];
    }),
  },
  {
    id: 'HA58', letter: 'M', effect: 'upkeep', source: 'HAProxy: "ignored for ... as it requires HTTP mode" (src/http_ext.c and the check of each proxy)',
    title: 'A line for HTTP in a proxy of mode tcp',
    explanation: 'HAProxy warns and ignores the line: no header is set, nothing is redirected or denied, and servers see the proxy as their client.',
    remediation: 'Write `mode http` in frontend and backend if they carry HTTP that HAProxy can read; else remove the line.',
    evaluate: ignoredLines,
  },
]; // prettier-ignore

export default rules;

const HTTP_ONLY = /^(?:option (?:forwardfor|forwarded|originalto)|http-(?:request|response|after-response)|redirect|cookie|balance (?:uri|url_param)|monitor-uri|stats (?:enable|uri))(?= |$)/; // prettier-ignore
const HTTP_WORDS = 'forwardfor forwarded originalto http-request http-response http-after-response redirect cookie uri url_param monitor-uri stats'.split(' '); // prettier-ignore

/** A line of defaults is in order as long as one proxy has a use for it. */
function ignoredLines(estate: Estate): readonly Hit[] {
  if (sectionsWith(estate, ...HTTP_WORDS).length === 0) return [];
  const all = proxies(estate, Object.keys(SIDES));
  if (!all.some(isTcp)) return [];
  const http = new Set(all.filter((proxy) => !isTcp(proxy)));
  const tcpBackends = new Set(serverProxies(estate).filter((proxy) => !http.has(proxy)).map(nameOnHost));
  for (const proxy of all) if (mayUpgrade(proxy, tcpBackends)) http.add(proxy);
  const told = new Set([...http].map(({ defaults }) => defaults));
  return all.filter((proxy) => !http.has(proxy)).flatMap(({ file, section, defaults, whole, name }) => {
    const inherited = whole && !told.has(defaults) ? (defaults?.lines ?? []) : [];
    told.add(defaults);
    return [...inherited, ...section.lines].flatMap((line) => {
      const [what] = HTTP_ONLY.exec(line.words.slice(0, 2).map(({ text }) => text).join(' ')) ?? [];
      return what === undefined || line.modifier !== undefined ? [] : [hit(file, line, `${what} does nothing: ${name} has mode tcp`)];
    });
  });
} // prettier-ignore

/** Without a line of its mode, only where no defaults elsewhere can give one. */
function isTcp(proxy: Proxy): boolean {
  const mode = effective(proxy, 'mode').at(-1)?.texts[1];
  return mode === undefined ? proxy.whole && (proxy.defaults?.arguments.length ?? 0) === 0 : mode === 'tcp';
}

function nameOnHost({ file, name }: Pick<Proxy, 'file' | 'name'>): string {
  return `${file.host ?? ''}\0${name}`;
}

/** A frontend of mode tcp reads HTTP once it switches, or sends to a backend that does. */
function mayUpgrade({ file, section }: Proxy, tcpBackends: ReadonlySet<string>): boolean {
  return section.lines.some(({ words }) => {
    const [keyword, name = '', action] = words.map(({ text }) => text);
    if (keyword === 'tcp-request') return action === 'switch-mode';
    return (keyword === 'default_backend' || keyword === 'use_backend') && !tcpBackends.has(nameOnHost({ file, name }));
  });
}

/** What a section is to HAProxy: two of one side may not share a name. */
const SIDES: Readonly<Record<string, readonly string[]>> = {
  frontend: ['front'],
  backend: ['back'],
  listen: ['front', 'back'],
};

function sameNames(all: readonly Proxy[]): readonly Hit[] {
  const byName = grouped(all, ({ name }) => name);
  const known = new Map<string, Proxy>();
  return all.filter(({ name }) => byName.get(name)?.length !== 1).flatMap((proxy) => {
    const { file, section, name } = proxy;
    // Only one branch of a condition counts.
    if (section.conditional || name === '') return [];
    const keys = (SIDES[section.keyword] ?? []).map((side) => `${proxy.process}\0${side}\0${name}`);
    const other = keys.map((key) => known.get(key)).find((each) => each !== undefined);
    for (const key of keys) if (!known.has(key)) known.set(key, proxy);
    const where = other?.file === file ? `line ${other.section.line}` : (other?.file.path ?? '');
    if (other === undefined) return [];
    const message = `${name} is also the name of the ${other.section.keyword} in ${where}`;
    // Up to 3.0 a listen section is not compared with the backends above it.
    const mayStart = section.keyword === 'listen' && other.section.keyword === 'backend';
    return [hit(file, section, mayStart ? { message: `${message}; releases up to 3.0 start all the same`, isUnsure: true } : message)];
  }); // prettier-ignore
}

/** A file without global and defaults, as Kolla and web pages have them: what it inherits stands elsewhere. */
function isFragment({ defaults, whole }: Proxy): boolean {
  return defaults === undefined && !whole;
}

function bindFaults({ file, section }: Proxy): readonly Hit[] {
  return flatMapped(linesOf(section, 'bind'), (line) => {
    const target = line.texts[1];
    if (target === undefined || line.texts.some((_, index) => expands(line, index))) return [];
    // `<Virtual IP>:80` of a guide: TY07 says what is wrong.
    // An address takes `${PORT}` without quotes too.
    if (target.startsWith('<') || /\$|^\[[^\]]*$|:(?:[xX*]+|PORT|port|<\w+>)$/.test(target)) return [];
    if (targetsIn(target).some((address) => !hasPort(address)))
      return [hit(file, line.words[1] ?? line, `${target} names no port`)];
    const fault = certificateFault(line);
    // It names the certificates for all listeners of its section.
    if (fault?.text === 'ssl' && linesOf(section, 'ssl-f-use').length > 0) return [];
    return fault === undefined ? [] : [hit(file, fault, 'no certificate is named for this listener')];
  });
}

/** `10.0.0.1:80`, `:80-90`, `[::]:80`; sockets and descriptors need none. */
function hasPort(address: string): boolean {
  return /:(?:\d+(?:-\d+)?)$/.test(address) || /^(?:\/|unix@|abnsz?@|fd@|sockpair@|rhttp@|rev@)/.test(address);
}

/** The word to point at. */
function certificateFault(line: HaproxyLine): HaproxyPlacedWord | undefined {
  const ssl = line.texts.indexOf('ssl', 2);
  if (line.texts.indexOf('crt', 2) === line.texts.length - 1) return line.words.at(-1);
  return ssl < 0 || CERTIFICATES.some((word) => line.texts.includes(word, 2)) ? undefined : line.words[ssl];
}
