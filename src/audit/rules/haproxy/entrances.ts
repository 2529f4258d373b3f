// HA: who comes in, and where. Ports that several want, the statistics page, the user of the process, TLS that ends at
// the proxy.
// Manual: https://docs.haproxy.org/3.0/configuration.html
import { linesOf } from '../../../formats/haproxy-cfg-read.ts';
import type { HaproxyLine } from '../../../formats/haproxy-cfg-read.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import { remembered, rememberedFor } from '../../../lib/remembered.ts';
import type { AuditFile } from '../../estate.ts';
import { iniOption, sectionPlace, unitName } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { allBinds, overlaps, servicesOf } from '../../views/listeners.ts';
import { entrances, has, isApi, modeOf, proxies, sectionsWith, serverProxies, serversOf } from '../../views/proxies.ts';
import type { Proxy } from '../../views/proxies.ts';
import { socketsOf } from '../../views/sockets.ts';
import type { Socket } from '../../views/sockets.ts';

const MANUAL = 'HAProxy configuration manual';
/** Of guides, packages and first tries. */
const KNOWN_PASSWORDS = /^(?:admin|password|passwd|pass|openstack|haproxy|stats|secret|root|test|user|changeme|1234(?:56)?)$/i; // prettier-ignore
/** By the port of their API. */
const SERVICES: Readonly<Record<number, string>> = { 8774: 'nova', 8776: 'cinder', 9292: 'glance', 9696: 'neutron' };
/** They share a port on purpose: each takes a part of the threads, or another interface. */
const SHARED = ['thread', 'process', 'interface', 'namespace', 'shards'];

const rules: readonly Rule[] = [
  {
    id: 'HA31', letter: 'H', effect: 'errors', source: 'https://github.com/haproxy/haproxy/issues/629 and /868',
    title: 'Two proxies listen on one address and port',
    explanation: 'HAProxy starts without a word, and the kernel gives each connection to either of them: requests reach the wrong service at random.',
    remediation: 'Give one of them another port, or let one frontend choose by `use_backend`.',
    evaluate: (estate) => samePorts(flatMapped(proxies(estate, ['frontend', 'listen']).filter(isAlwaysOn), socketsOf)),
  },
  {
    id: 'HA32', letter: 'C', effect: 'outage', source: 'https://docs.openstack.org/ha-guide/storage-ha-image.html and control-plane-stateless.html: services listen on the address of their host; bind(2): EADDRINUSE',
    title: 'The proxy and a service of its host want the same port',
    explanation: 'A service that listens on every address takes the port of the floating one too: whichever starts second does not start, after a restart or when the address comes.',
    remediation: 'Let the service listen on the address of its host only.',
    evaluate: (estate) => estate.hosts.flatMap((host) => {
      const services = host.of('haproxy').length === 0 ? [] : servicesOf(host);
      const binds = services.length === 0 ? [] : allBinds(estate).filter(({ proxy }) => proxy.file.host === host.name);
      return services.flatMap((service) => {
        const bind = binds.find((each) => overlaps(each, service));
        return bind === undefined ? [] : [hit(service.file, service.place, `${service.name} listens on ${service.address === '' ? 'every address' : service.address}, port ${service.port}, as ${bind.proxy.name} in ${bind.proxy.file.path} line ${bind.line.line} does`)];
      });
    }),
  },
  {
    id: 'HA33', letter: 'H', effect: 'exposure', source: `${MANUAL}: stats enable, stats auth, stats admin`,
    title: 'The statistics page is open to everybody',
    explanation: 'It names all servers and their addresses; with `stats admin` whoever opens it can also switch servers off.',
    remediation: 'Write `stats auth USER:PASSWORD` with a password of your own, or bind the page to 127.0.0.1.',
    evaluate: (estate) => sectionsWith(estate, 'stats').flatMap(({ file, section }) => {
      const page = linesOf(section, 'stats').filter((each) => !/^(?:socket|timeout|maxconn|bind-process)$/.test(each.texts[1] ?? ''));
      const [first] = page;
      const local = linesOf(section, 'bind').length > 0 && linesOf(section, 'bind').every((each) => /^(?:127\.|localhost:|\[?::1\]?:|\/|unix@|abns@)/.test(each.texts[1] ?? ''));
      const asked = [...page, ...linesOf(section, 'http-request')].some(({ words }) => words.some(({ text }) => /^(?:auth|deny|http-request|scope)$/.test(text)) && words[1]?.text !== 'auth');
      if (section.keyword === 'global' || first === undefined || local || asked) return [];
      return pageFaults(file, page, first);
    }),
  },
  {
    id: 'HA34', letter: 'M', effect: 'exposure', source: 'HAProxy management guide, section 13 (security considerations); user, chroot',
    title: 'HAProxy runs as root',
    explanation: 'Whoever finds a hole in the proxy, which everybody can reach, has the whole controller.',
    remediation: 'Write `user haproxy` and `group haproxy` in global: HAProxy opens its ports before it changes the user.',
    evaluate: (estate) => estate.of('haproxy').flatMap((file) => file.document.sections.filter(({ keyword, lines }) => keyword === 'global' && lines.length > 0).flatMap((section) => {
      const user = [...linesOf(section, 'user'), ...linesOf(section, 'uid')].at(-1);
      const byUnit = estate.hostOf(file).of('unit').some((unit) => /haproxy/.test(unitName(unit)) && iniOption(unit.document, 'Service', 'User') !== undefined);
      return byUnit || (user !== undefined && !/^(?:root|0)$/.test(user.texts[1] ?? '')) ? [] : [hit(file, user ?? section, 'no other user is named')];
    })),
  },
  {
    id: 'HA35', letter: 'H', effect: 'errors', source: 'oslo.middleware: HTTPProxyToWSGI reads X-Forwarded-Proto; Kolla Ansible sets it where TLS ends',
    title: 'Services are not told that clients speak TLS',
    explanation: 'Links in their answers start with http://: clients that follow them reach a port that speaks TLS only, and fail.',
    remediation: 'Write `http-request set-header X-Forwarded-Proto https if { ssl_fc }` in the frontend, and `enable_proxy_headers_parsing = true` in [oslo_middleware] of the services.',
    evaluate: (estate) => serverProxies(estate).filter((proxy) => isApi(proxy) && modeOf(proxy) === 'http' && !serversOf(proxy).some((server) => has(server, 'ssl'))).flatMap((proxy) => entrances(estate, proxy).flatMap((entrance) => {
      const tls = linesOf(entrance.section, 'bind').find((each) => each.texts.includes('ssl'));
      return tls === undefined || [proxy, entrance].some(tellsOfTls) ? [] : [hit(entrance.file, tls, { message: `${entrance.name} ends TLS and sends no X-Forwarded-Proto`, write: 'http-request set-header X-Forwarded-Proto https if { ssl_fc }' })];
    })),
  },
  {
    id: 'HA47', letter: 'M', effect: 'errors', source: 'oslo.middleware: enable_proxy_headers_parsing (false by default)',
    title: 'A service does not listen to what the proxy says of TLS',
    explanation: 'HAProxy tells it that clients speak TLS, and links in its answers start with http:// all the same: clients that follow them fail.',
    remediation: 'Write `enable_proxy_headers_parsing = true` in [oslo_middleware].',
    evaluate: (estate) => {
      if (estate.of('oslo').length === 0) return [];
      const told = new Set(serverProxies(estate).filter((proxy) => isApi(proxy) && entrances(estate, proxy).some((entrance) => endsTls(entrance) && [proxy, entrance].some(tellsOfTls))).flatMap((proxy) => serversOf(proxy).flatMap(({ port }) => SERVICES[port ?? 0] ?? [])));
      return [...told].flatMap((service) => estate.oslo(service)).filter(({ document }) => iniOption(document, 'database', 'connection') !== undefined).flatMap((file) => {
        const option = iniOption(file.document, 'oslo_middleware', 'enable_proxy_headers_parsing');
        return /^(?:true|1|yes|on)$/i.test(option?.value ?? '') ? [] : [hit(file, option ?? sectionPlace(file.document, 'oslo_middleware'), { message: 'enable_proxy_headers_parsing is not true', write: '[oslo_middleware]\nenable_proxy_headers_parsing = true' })];
      });
    },
  },
]; // prettier-ignore

export default rules;

function isAlwaysOn({ section }: Proxy): boolean {
  return !section.conditional && linesOf(section, 'disabled').length === 0;
}

/** One address beside every address is no fault: the kernel prefers the exact one. */
function samePorts(sockets: readonly Socket[]): readonly Hit[] {
  const earlierAt = remembered((_process: string) => remembered((_address: string) => new Map<number, Socket[]>()));
  const ranges = sockets.some(({ first, last }) => first !== last);
  return sockets.flatMap((socket) => {
    const { proxy, line, text, address, first, last } = socket;
    if (line.conditional || line.texts.some((word) => SHARED.includes(word))) return [];
    // Without ranges only those of one port need be compared.
    const key = ranges ? 0 : first;
    const earlier = earlierAt(proxy.process)(address);
    const same = earlier.get(key);
    if (same === undefined) {
      earlier.set(key, [socket]);
      return [];
    }
    const known = same.find(
      (other) => other.first <= last && first <= other.last && target(other.proxy) !== target(proxy),
    );
    same.push(socket);
    if (known === undefined) return [];
    const where = known.proxy.file === proxy.file ? `on line ${known.line.line}` : `in ${known.proxy.file.path}`;
    return [hit(proxy.file, line, `${known.proxy.name} ${where} listens on ${text} too${known.text === text ? '' : `, as ${known.text}`}`)]; // prettier-ignore
  });
}

/** Where connections go: two frontends for the same servers do no harm. */
function target({ section, name }: Proxy): string {
  return linesOf(section, 'default_backend').at(-1)?.texts[1] ?? name;
}

function pageFaults(file: AuditFile, page: readonly HaproxyLine[], first: HaproxyLine): readonly Hit[] {
  const logins = page.filter((each) => each.texts[1] === 'auth');
  const admin = page.some((each) => each.texts[1] === 'admin') ? ', and everybody may switch servers off' : '';
  if (logins.length === 0) return [hit(file, first, `no password${admin}`)];
  return logins.flatMap((login) => {
    const [user, password = ''] = (login.texts[2] ?? '').split(':');
    return password === user || KNOWN_PASSWORDS.test(password) ? [hit(file, login, `a password that everybody tries first${admin}`)] : []; // prettier-ignore
  });
}

function endsTls({ section }: Proxy): boolean {
  return linesOf(section, 'bind').some((each) => each.texts.includes('ssl'));
}

function tellsOfTls({ section, defaults }: Proxy): boolean {
  return section.lines.some(namesScheme) || (defaults !== undefined && tellsHeirs(defaults));
}

const tellsHeirs = rememberedFor(({ lines }: Proxy['section']) => lines.some(namesScheme));

function namesScheme({ keyword, texts }: HaproxyLine): boolean {
  return keyword !== 'server' && texts.some((text) => text.length >= 'forwarded'.length && /x-forwarded-proto|^forwarded$/i.test(text)); // prettier-ignore
}
