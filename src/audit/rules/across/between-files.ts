// HA, KA, MQ, OS: what is right by itself and wrong beside another file: ports that nobody serves, TLS on one side only,
// one account with two passwords, names that the other file does not have.
import { jsonItems, jsonMember, jsonText } from '../../../formats/json-read.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import { grouped } from '../../../lib/grouped.ts';
import { oddOnes } from '../../../lib/odd-ones.ts';
import { remembered } from '../../../lib/remembered.ts';
import { hasNoHeads } from '../../ini-fragments.ts';
import type { AuditFile, Estate, HostFacts } from '../../estate.ts';
import { iniOption } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { logIns } from '../../views/accounts.ts';
import { calls, floatingAddresses, isBoundAt, spokenAt } from '../../views/calls.ts';
import type { Call } from '../../views/calls.ts';
import { hostsByAddress } from '../../views/host-addresses.ts';
import { allBinds, bindsOfProxy, boundOn, overlaps, servicesOf } from '../../views/listeners.ts';
import type { Listener } from '../../views/listeners.ts';
import { isLoopback } from '../../views/names.ts';
import { entrances, isApi, serverProxies, serversOf } from '../../views/proxies.ts';
import { transports } from '../../views/rabbit.ts';
import { bare, entries, vrrpInstances } from '../../views/vrrp.ts';

const rules: readonly Rule[] = [
  {
    id: 'HA54', letter: 'H', effect: 'outage', source: 'comparison of haproxy.cfg with the files of the services',
    title: 'A service asks the proxy at a port that it does not serve',
    explanation: 'The connection is refused: what this service needs from the other one fails.',
    remediation: 'Write the port of the `bind` line into the address, or add a frontend for it.',
    evaluate: (estate) => !serverProxies(estate).some(isApi) ? [] : calls(estate).filter((call) => /^https?$/.test(call.scheme) && isUnserved(estate, call)).map(({ file, option, host, port }) => hit(file, option, `${option.key} asks ${host}:${port}, where neither HAProxy nor a service listens`)),
  },
  {
    id: 'HA55', letter: 'H', effect: 'outage', source: 'comparison of haproxy.cfg with the files of the services; HAProxy configuration manual: bind, ssl',
    title: 'A service speaks TLS where the proxy does not, or the other way round',
    explanation: 'The first request ends with "wrong version number", "unknown protocol" or status 400.',
    remediation: 'Write http:// or https:// as the port of the proxy speaks it.',
    evaluate: (estate) => calls(estate).filter(({ scheme }) => /^https?$/.test(scheme)).flatMap(({ file, option, scheme, host, port }) => {
      const speech = floatingAddresses(estate).has(host) ? spokenAt(estate, host, port) : undefined;
      return speech === undefined || (speech === 'tls') === (scheme === 'https') ? [] : [hit(file, option, `${option.key} asks ${host}:${port} by ${scheme}, and HAProxy speaks ${speech === 'tls' ? 'TLS' : 'plain HTTP'} there`)];
    }),
  },
  {
    id: 'HA56', letter: 'H', effect: 'outage', source: 'comparison of haproxy.cfg with the files of the service',
    title: 'The proxy sends to a port or address where the service does not listen',
    explanation: 'The server counts as down: HAProxy answers 503, or one server less is left than is written.',
    remediation: 'Write the port and address of the service into the `server` line, or the other way round.',
    evaluate: (estate) => serverProxies(estate).length === 0 || hostsByAddress(estate).size === 0 ? [] : serverProxies(estate).flatMap((proxy) => {
      const hosts = hostsByAddress(estate);
      const known = serversOf(proxy).filter(({ address }) => hosts.has(address));
      if (known.length === 0) return [];
      const asked = new Set(entrances(estate, proxy).flatMap((entrance) => bindsOfProxy(estate, entrance).map(({ port }) => port)));
      return known.flatMap((server) => {
        const host = hosts.get(server.address);
        const services = host === undefined ? [] : servicesOf(host);
        const wanted = { address: server.address, port: server.port ?? 0 };
        const meant = services.find(({ usual }) => usual !== undefined && (usual === server.port || asked.has(usual)));
        return meant === undefined || services.some((each) => overlaps(each, wanted)) ? [] : [hit(proxy.file, server.line, `${server.name} is asked at ${server.address}:${server.port ?? ''}, and ${meant.name} listens on ${placeOf(meant)} (${meant.file.path})`)];
      });
    }),
  },
  {
    id: 'KA44', letter: 'H', effect: 'outage', source: 'comparison of keepalived.conf with haproxy.cfg of the same host',
    title: 'The proxy does not listen on the floating address',
    explanation: 'The address moves as it should, and nothing answers on it.',
    remediation: 'Write the address of keepalived.conf into the `bind` lines, or bind every address (`bind *:PORT`).',
    evaluate: (estate) => estate.of('haproxy').length === 0 ? [] : vrrpInstances(estate).flatMap(({ file, node }) => {
      const held = entries(node, 'virtual_ipaddress');
      const bound = boundOn(estate, file.host);
      const [first] = held;
      const isBound = bound.has('') || held.some(({ words }) => bound.has(bare(words[0] ?? '')));
      return first === undefined || bound.size === 0 || isBound || estate.view(withBoundAddress).has(file.host) ? [] : [hit(file, first, `HAProxy listens on ${[...bound].slice(0, 3).join(', ')}, not on ${bare(first.words[0] ?? '')}`)];
    }),
  },
  {
    id: 'MQ34', letter: 'H', effect: 'outage', source: 'comparison of definitions.json with transport_url; https://www.rabbitmq.com/docs/definitions',
    title: 'A service logs in to RabbitMQ with an account or virtual host that is not defined',
    explanation: 'The broker refuses the log-in (ACCESS_REFUSED), or the virtual host (NOT_ALLOWED): the service hears and says nothing.',
    remediation: 'Add the account with its permissions, or the virtual host, to the definitions, or correct transport_url.',
    evaluate: (estate) => transports(estate).flatMap((transport) => {
      const [, user = '', vhost = ''] = /^[^:]+:\/\/([^:@/]+):[^@]*@.*?(?:\/([^?]*))?(?:\?.*)?$/.exec(transport.value) ?? [];
      const missing = missingIn(estate, { users: user, vhosts: vhost === '' ? '/' : decoded(vhost) });
      return missing === undefined || user === '' ? [] : [hit(transport.file, transport, missing)];
    }),
  },
  {
    id: 'OS80', letter: 'H', effect: 'outage', source: 'comparison of the files; MariaDB manual: bind_address (Debian ships 127.0.0.1)',
    title: 'A service is asked at an address where it does not listen',
    explanation: 'The connection is refused, although both run: "Can\'t connect to MySQL server", "Connection refused".',
    remediation: 'Let the service listen on the address that the others use, or ask it where it listens.',
    evaluate: notListening,
  },
  {
    id: 'OS70', letter: 'H', effect: 'outage', source: 'comparison of the files: one account has one password',
    title: 'One account with two passwords',
    explanation: 'One of the services is refused (401, ACCESS_REFUSED, Access denied), and after some attempts perhaps the account is locked.',
    remediation: 'Write the password of the account into every file that logs in with it. `hastack doctor` tells from the logs who is refused.',
    // Never the password itself.
    evaluate: (estate) => oddOnes(logIns(estate), ({ where, user }) => `${where} ${user}`, ({ password }) => password).map(({ odd, usual }) => hit(odd.file, odd.option, `${odd.option.key} of ${odd.user} in ${odd.where} is not that in ${usual.file.path}:${usual.option.line}`)),
  },
  {
    id: 'OS71', letter: 'H', effect: 'outage', source: 'keystonemiddleware: auth_protocol (https by default); comparison of the files',
    title: 'One address is asked with and without TLS',
    explanation: 'A port speaks either: the service that uses the wrong one cannot check a token or reach the other service.',
    remediation: 'Write the same http:// or https:// in all files; with auth_host also `auth_protocol = http`.',
    evaluate: mixedSpeech,
  },
  {
    id: 'OS72', letter: 'M', effect: 'errors', source: 'keystoneauth: region_name selects the endpoints; comparison of the files',
    title: 'A service looks into another region than the rest',
    explanation: 'The catalogue has no endpoint there: "endpoint for ... not found", although the service runs.',
    remediation: 'Write the region that `openstack endpoint list` shows.',
    evaluate: (estate) => oddOnes(regions(estate), () => '', ({ option }) => option.value).map(({ odd, usual }) => hit(odd.file, odd.option, { message: `${odd.option.key} is ${odd.option.value}; in ${usual.file.path} it is ${usual.option.value}`, write: `${odd.option.key} = ${usual.option.value}` })),
  },
  {
    id: 'OS73', letter: 'H', effect: 'errors', source: 'Nova configuration reference: [vnc] server_listen and server_proxyclient_address (both 127.0.0.1 by default)',
    title: 'The console of an instance listens where the proxy does not ask',
    explanation: 'noVNC opens and says "Failed to connect to server".',
    remediation: 'On compute hosts write `server_listen = 0.0.0.0` (or the address of the host) and `server_proxyclient_address = $my_ip` in [vnc].',
    evaluate: (estate) => estate.oslo('nova').flatMap(consoles),
  },
]; // prettier-ignore

export default rules;

function isUnserved(estate: Estate, { host, port }: Call): boolean {
  const wanted = { address: host, port };
  if (!floatingAddresses(estate).has(host)) return false;
  // Else the file that serves it may just not be among those that were brought.
  if (!serverProxies(estate).some((proxy) => serversOf(proxy).some((server) => server.port === port))) return false;
  return ![...allBinds(estate), ...estate.hosts.flatMap(servicesOf)].some((each) => overlaps(each, wanted));
}

/** Only where the address is known to be the host's own: elsewhere a proxy may stand whose files were not brought. */
function notListening(estate: Estate): readonly Hit[] {
  const services = remembered((host: HostFacts) =>
    [...grouped(servicesOf(host), ({ address, port }) => `${address}:${port}`).values()].flatMap((same) =>
      same.slice(0, 1),
    ),
  );
  const found = calls(estate).flatMap(({ file, option, host: address, port }) => {
    const host = hostsByAddress(estate).get(address);
    const own = host === undefined ? [] : services(host).filter((service) => service.port === port);
    const [first] = own;
    if (first === undefined || isBoundAt(estate, address, port) || own.some((each) => overlaps(each, { address, port }))) return [];
    return [{ service: first, asked: `${option.key} in ${file.path} asks ${address}:${port}` }];
  }); // prettier-ignore
  const once = new Map(found.toReversed().map((each) => [`${each.service.file.path}:${each.service.port}`, each]));
  return [...once.values()].map(({ service, asked }) =>
    hit(service.file, service.place, `${service.name} listens on ${placeOf(service)}; ${asked}`),
  );
}

function placeOf({ address, port }: Listener): string {
  return address === '' ? `port ${port}` : `${address}:${port}`;
}

/** Hosts with several floating addresses, of which some are for other things: one that is bound is enough. */
function withBoundAddress(estate: Estate): ReadonlySet<string | undefined> {
  const bound = new Set(allBinds(estate).map(({ address }) => address));
  const held = vrrpInstances(estate).filter(({ node }) => entries(node, 'virtual_ipaddress').some(({ words }) => bound.has(bare(words[0] ?? '')))); // prettier-ignore
  return new Set(held.map(({ file }) => file.host));
}

function decoded(text: string): string {
  return text.replaceAll(/%2f/gi, '/');
}

/** What the definitions lack, when they have others of its kind. */
function missingIn(estate: Estate, wanted: { readonly users: string; readonly vhosts: string }): string | undefined {
  for (const [kind, name] of Object.entries(wanted)) {
    const names = estate
      .of('definitions')
      .flatMap(({ document }) => jsonItems(jsonMember(document.root, kind)).map((item) => jsonText(jsonMember(item, 'name'))));
    if (names.length > 0 && !names.includes(name)) return `the definitions have no ${kind === 'users' ? 'user' : 'virtual host'} ${name}`;
  } // prettier-ignore
  return undefined;
}

function mixedSpeech(estate: Estate): readonly Hit[] {
  const web = calls(estate).filter(({ scheme }) => /^https?$/.test(scheme));
  const mixed = oddOnes(web, ({ host, port }) => `${host}:${port}`, ({ scheme }) => scheme); // prettier-ignore
  const told = new Set(mixed.map(({ odd }) => odd));
  const implied = web.filter((call) => call.implied === true && !hasNoHeads(call.file) && !told.has(call) && spokenAt(estate, call.host, call.port) !== 'tls'); // prettier-ignore
  return [
    ...mixed.map(({ odd, usual }) => hit(odd.file, odd.option, `${odd.host}:${odd.port} is asked by ${odd.scheme}; in ${usual.file.path} by ${usual.scheme}`)),
    ...implied.map(({ file, option }) => hit(file, option, { message: 'auth_protocol is missing, and is https by default', write: 'auth_protocol = http' })),
  ]; // prettier-ignore
}

function regions(estate: Estate) {
  return estate.of('oslo').flatMap((file) =>
    flatMapped(file.document.sections, ({ options }) => options)
      .filter(({ key, value }) => /^(?:(?:os_|nova_|neutron_|admin_|glance_|cinder_)?region_name|auth_region)$/.test(key) && /^[\w-]+$/.test(value))
      .map((option) => ({ file, option })),
  ); // prettier-ignore
}

function consoles(file: AuditFile<'oslo'>): readonly Hit[] {
  const find = (key: string) => iniOption(file.document, 'vnc', key) ?? iniOption(file.document, 'vnc', `vnc${key}`) ?? iniOption(file.document, 'DEFAULT', `vnc${key}`); // prettier-ignore
  const [listen, asked] = [find('server_listen'), find('server_proxyclient_address')];
  const [listensAt, askedAt] = [listen?.value ?? '127.0.0.1', asked?.value ?? '127.0.0.1'];
  const place = asked ?? listen;
  const off = iniOption(file.document, 'vnc', 'enabled')?.value ?? iniOption(file.document, 'DEFAULT', 'vnc_enabled')?.value; // prettier-ignore
  if (place === undefined || isLoopback(listensAt) === isLoopback(askedAt) || /^false$/i.test(off ?? '')) return [];
  return [hit(file, place, `the console listens on ${listensAt}, and the proxy asks ${askedAt}`)];
}
