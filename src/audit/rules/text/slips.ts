// Values and options that are complete as text and mean nothing to the program: a word where a number belongs, a server
// without an address, one half of a key pair. Manuals: oslo.config (types), HAProxy (server), Galera (socket.ssl_*)
import { optionIn, sectionsAt } from '../../../formats/corosync-conf-read.ts';
import { erlangText, erlangValue } from '../../../formats/erlang-terms-read.ts';
import { linesOf } from '../../../formats/haproxy-cfg-read.ts';
import type { PlacedNode } from '../../../formats/keepalived-conf-read.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import { lineOf } from '../../estate.ts';
import { GONE } from '../../releases/tables.ts';
import type { AuditFile, Estate, HostFacts } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { hasGaps } from '../../views/gaps.ts';
import { isMember, provider } from '../../views/galera.ts';
import { optionsNamed, osloOptions } from '../../views/oslo-options.ts';
import type { OsloOption } from '../../views/oslo-options.ts';
import { has, parameter, serverProxies, serversOf } from '../../views/proxies.ts';
import type { Proxy } from '../../views/proxies.ts';
import { isBlank } from '../../views/stand-ins.ts';

/** How each kind of option is written; what is put in place later is not judged. */
const WRITTEN: Readonly<Record<string, readonly [RegExp, string]>> = {
  int: [/^[+-]?\d+$/, 'a whole number'],
  port: [/^\d+$/, 'a number'],
  float: [/^-?(?:\d+\.?\d*|\.\d+)(?:e-?\d+)?$/i, 'a number'],
  bool: [/^(?:true|false|yes|no|on|off|1|0)$/i, 'true or false'],
};
/** Lines that a forum has joined into one, or the choices of a manual. */
const NO_VALUE = /^[^#;\n]* \w+ ?= ?\S|^\[.*\|/;
/** An assignment with one quote, at the beginning or the end of its value. */
const HALF_QUOTED = /^[^=:]*[=:]\s*(?:"[^"']*|'[^"']*|[^"'\s]+["'])\s*$/;
/** Letters of `true` and `false` in another order, or one too few. */
const NEARLY_BOOLEAN = /^(?:ture|treu|rtue|tru|ttrue|truee|flase|fasle|fales|fals|falsee|afalse)$/i;

const rules: readonly Rule[] = [
  {
    id: 'TY08', letter: 'C', effect: 'outage', source: 'oslo.config: types; ConfigFileValueError at the start of the service',
    title: 'A word where a number or true or false belongs',
    explanation: 'The service refuses the value: it does not start again, or fails when it comes to read it.',
    remediation: 'Write a whole number, or `true` or `false`.',
    evaluate: (estate) => flatMapped(osloOptions(estate), ({ file, option, entry }) => {
      const { key, value } = option;
      // The value of an option that its section does not have is never read.
      const doubt = entry === undefined ? { isUnsure: true as const } : {};
      if (NEARLY_BOOLEAN.test(value)) return [hit(file, option, { ...doubt, message: `${key} is \`${value}\``, write: `${key} = ${/^t|^rt/i.test(value) ? 'true' : 'false'}` })];
      const [pattern, words] = WRITTEN[entry?.values ?? ''] ?? [];
      return pattern === undefined || isBlank(value) || NO_VALUE.test(value) || pattern.test(value) ? [] : [hit(file, option, `${key} takes ${words ?? ''}, and is \`${value.replaceAll('\n', ' ')}\``)];
    }),
  },
  {
    id: 'TY09', letter: 'H', effect: 'errors', source: 'oslo.config: an option that nobody has registered is passed over',
    title: 'An option with two underscores in a row',
    explanation: 'No option is called so: the service passes over the line and keeps its default.',
    remediation: 'Write one underscore.',
    judgesName: true,
    evaluate: (estate) => osloOptions(estate).filter(({ option }) => /[a-z]__[a-z]/.test(option.key)).map(({ file, option }) => {
      const meant = option.key.replaceAll(/__+/g, '_');
      return hit(file, option, { message: `\`${option.key}\` is no option`, write: `${meant} = ${/secret|password/.test(meant) ? '…' : option.value}` });
    }),
  },
  {
    id: 'HA50', letter: 'C', effect: 'outage', source: "HAProxy server.c: \"'server' expects <name> and <addr>[:<port>] as arguments\"",
    title: 'A server without an address',
    explanation: 'HAProxy refuses the file: after the next restart nothing behind it answers.',
    remediation: 'Write `server NAME ADDRESS:PORT check`, or remove the line.',
    evaluate: (estate) => estate.of('haproxy').flatMap((file) => file.document.sections.flatMap((section) =>
      linesOf(section, 'server').filter(({ texts }) => (texts.length < 3 && section.keyword !== 'peers') || (texts[2] === 'check' && /^[\w.-]+:\d+$/.test(texts[1] ?? ''))).map((line) =>
        hit(file, line, line.texts.length < 3 ? `the server ${line.texts[1] ?? ''} has no address` : `${line.texts[1] ?? ''} is taken for the name of the server, and \`check\` for its address`)))),
  },
  {
    id: 'DB34', letter: 'C', effect: 'outage', source: 'Galera manual: socket.ssl_cert, socket.ssl_key, socket.ssl_ca; asio_tcp.cpp',
    title: 'One half of the encryption of Galera is missing',
    explanation: 'The library does not load without a key for its certificate, and of an option that stands there twice one counts: the member does not start.',
    remediation: 'Write socket.ssl_key, socket.ssl_cert and socket.ssl_ca, each once.',
    missesLines: true,
    evaluate: (estate) => estate.hosts.filter(isMember).flatMap(halfEncrypted),
  },
  {
    id: 'KA41', letter: 'C', effect: 'outage', source: 'keepalived.conf(5); vrrp_ipaddress.c: "VRRP parsed invalid IP"',
    title: 'A block of addresses is not closed',
    explanation: 'Keepalived takes what follows for addresses and skips it: routes, checks and tracked interfaces do not count.',
    remediation: 'Close the block with a brace before this line.',
    evaluate: (estate) => estate.of('keepalived').flatMap((file) => openLists(file, file.document.nodes)),
  },
  {
    id: 'KA42', letter: 'H', effect: 'outage', source: 'https://github.com/acassen/keepalived/issues/1446; keepalived.conf(5): include',
    title: 'An include with a relative path',
    explanation: 'By its manual Keepalived looks beside the including file. Release 1.3 was reported to find nothing so, and to run without what is in those files.',
    remediation: 'Write the whole path: it works in every release.',
    evaluate: (estate) => estate.of('keepalived').flatMap((file) => file.document.nodes.filter(({ words: [word, path = '/'] }) => /^include[a-z]?$/.test(word ?? '') && !/^[/$~]/.test(path)).map((node) => hit(file, node, { message: `the path ${node.words[1] ?? ''} is relative`, write: `include /etc/keepalived/${node.words[1] ?? ''}` }))),
  },
  {
    id: 'PC42', letter: 'M', effect: 'upkeep', source: 'corosync.conf(5): nodeid (required with knet); https://github.com/ClusterLabs/pcs/issues/100',
    title: 'Members without a number',
    explanation: 'Corosync makes the number from the address, which changes with it; pcs does not work with such a file, and knet does not start.',
    remediation: 'Write `nodeid: 1`, `nodeid: 2` and so on into each node.',
    evaluate: (estate) => estate.of('corosync').flatMap((file) => sectionsAt(file.document.nodes, 'nodelist.node').filter(({ nodes }) => (optionIn(nodes, 'nodeid')?.value ?? '0') === '0').slice(0, 1).map((node) => hit(file, node, optionIn(node.nodes, 'nodeid') === undefined ? 'a node has no nodeid' : 'nodeid 0 counts as none: they begin at 1'))),
  },
  {
    id: 'MQ32', letter: 'C', effect: 'outage', source: 'RabbitMQ manual: Logging; https://github.com/docker-library/rabbitmq/issues/378',
    title: 'Log settings of RabbitMQ in their old form',
    explanation: 'In 3.7 and 3.8 the handler takes a list of options: the broker crashes at its start. Later releases pass over these settings.',
    remediation: 'Write `{lager_console_backend, [{level, info}]}`; since 3.9 `log.console.level = info` in rabbitmq.conf.',
    evaluate: (estate) => estate.of('erlang').flatMap((file) => {
      const handlers = erlangValue(file.document.terms[0], 'lager', 'handlers');
      return (handlers !== undefined && 'items' in handlers ? handlers.items : []).flatMap((handler) => {
        const [name, options] = 'items' in handler ? handler.items : [];
        return options?.kind === 'atom' && /^lager_\w+_backend$/.test(erlangText(name) ?? '') ? [hit(file, handler, { message: `${erlangText(name) ?? ''} takes a list of options, not ${erlangText(options) ?? ''}`, ...(estate.below('rabbitmq', '3.9') === true && estate.below('rabbitmq', '3.7') === false ? {} : { isUnsure: true }) })] : [];
      });
    }),
  },
  {
    id: 'TY10', letter: 'H', effect: 'errors', source: 'oslo.config: quotes belong to a value unless they are around all of it',
    title: 'A quote that is not closed',
    explanation: 'The quote becomes part of the value, or the value is empty: the service goes on with something else than is meant.',
    remediation: 'Remove the quote: values need none.',
    evaluate: (estate) => osloOptions(estate).filter(({ file, option }) => /^$|^["']|["']$/.test(option.value) && HALF_QUOTED.test(lineOf(file, option.line))).map(({ file, option }) => hit(file, option, `${option.key} has one quote`)),
  },
  {
    id: 'OS66', letter: 'C', effect: 'outage', source: 'nova: virt/libvirt/driver.py, virt/libvirt/imagebackend.py',
    title: 'An option needs another one, which is missing',
    explanation: 'nova-compute does not start, or starts no instance.',
    remediation: 'Write the second option too, or take the first one away.',
    needsSection: true,
    evaluate: (estate) => estate.of('oslo').filter((file) => !hasGaps(file)).flatMap((file) => {
      const last = new Map(flatMapped(file.document.sections, ({ options }) => options).map((option) => [option.key, option]));
      return COMPANIONS.flatMap(([key, value, needed]) => {
        const option = last.get(key);
        if (option === undefined || !value.test(option.value)) return [];
        // nova-compute of Debian and Ubuntu reads nova.conf and nova-compute.conf.
        const beside = [file, estate.view(osloByPath).get(otherOfNova(file.path)) ?? file];
        return beside.some(({ document }) => document.sections.some((section) => section.options.some((each) => needed.test(each.key.replace(/^libvirt_/, '')) && each.value !== ''))) ? [] : [hit(file, option, `${key} = ${option.value} without ${needed.source.replaceAll(/[$^?]/g, '')}`)];
      });
    }),
  },
  {
    id: 'OS67', letter: 'M', effect: 'errors', source: 'https://github.com/crowbar/barclamp-nova/pull/475; https://github.com/crowbar/crowbar-openstack/pull/348',
    title: 'A service is looked for by a name that the catalogue does not have',
    explanation: 'The middle part has to be the name in `openstack service list`: with another one Nova finds no Cinder, or Cinder no Nova, and volumes are not attached.',
    remediation: 'Write the name that the catalogue shows: mostly nova, cinderv2 and cinderv3.',
    evaluate: (estate) => optionsNamed(estate, /catalog(?:_admin)?_info$/).flatMap(({ file, option }) => {
      const [type = '', name = '', end = ''] = option.value.split(':');
      const usual = USUAL_NAMES[type];
      return usual === undefined || name === '' || name === usual ? [] : [hit(file, option, { message: `${type} is mostly called ${usual}, not ${name}`, write: `${option.key} = ${type}:${usual}:${end}` })];
    }),
  },
  {
    id: 'DB35', letter: 'H', effect: 'outage', source: 'MariaDB and MySQL manuals: options that were removed or renamed, by release',
    title: 'An option that newer databases no longer have',
    explanation: 'MySQL and MariaDB before 10.6 do not start with it ("unknown variable"): an upgrade ends there. Later MariaDB passes over most of them, with a warning.',
    remediation: 'Remove the line, or write what took its place.',
    judgesName: true,
    evaluate: (estate) => estate.hosts.flatMap((host) => GONE.flatMap(([key, since, instead]) => host.mycnfAll(key).map(({ file, option }) => {
      const write = instead === '' ? undefined : `${instead} = ${option.value}`;
      const message = `${option.key} is gone since ${since}`;
      return hit(file, option, write === undefined ? message : { message, write: key === 'set_variable' ? option.value : write });
    }))),
  },
  {
    id: 'DB36', letter: 'H', effect: 'outage', source: 'https://github.com/mariadb-corporation/galera/issues/105; Galera manual: ist.recv_addr, ist.recv_bind',
    title: 'Others are told to send to an address that is none',
    explanation: 'ist.recv_addr is what a donor connects to: with 0.0.0.0 it connects to itself, and the member that comes back gets nothing.',
    remediation: 'Write the address of this member, or remove the option; what it listens on is ist.recv_bind.',
    evaluate: (estate) => estate.hosts.filter(isMember).flatMap((host) => provider(host).filter(({ key, text }) => key === 'ist.recv_addr' && /^(?:0\.0\.0\.0|\[?::\]?(?:$|:)|127\.)/.test(text)).map((option) => hit(option.file, option, `ist.recv_addr is ${option.text}`))),
  },
  {
    id: 'DB37', letter: 'C', effect: 'outage', source: 'Galera manual: wsrep_cluster_address, gcomm://',
    title: 'The address of the cluster is no address',
    explanation: 'Without gcomm:// the member does not find the others: it does not start, or runs alone.',
    remediation: 'Write `gcomm://` and the members with commas between them.',
    evaluate: (estate) => estate.hosts.flatMap((host) => {
      const address = host.mycnf('wsrep_cluster_address');
      return address === undefined || /^\w+:\/\/|^[$%{<]/.test(address.option.value) || !/gcomm|\d|\w,\s?\w/.test(address.option.value) ? [] : [hit(address.file, address.option, { message: `wsrep_cluster_address is ${address.option.value}`, write: `wsrep_cluster_address = gcomm://${address.option.value.replace(/^gcomm:?\/*/, '')}` })];
    }),
  },
  {
    id: 'OS68', letter: 'H', effect: 'instances', source: 'https://github.com/bigstack-oss/cubecos/issues/1497; Octavia configuration reference: controller_ip_port_list',
    title: 'Load balancers report to hosts where nobody listens',
    explanation: 'Octavia hears no heartbeat: a load balancer that dies is not replaced, and nothing says so.',
    remediation: 'Write the bind_ip and bind_port of every host that runs octavia-health-manager.',
    evaluate: (estate) => {
      const managers = inSection(estate, 'health_manager').filter(({ option }) => option.key === 'bind_ip' && !/^(?:0\.0\.0\.0|::)$/.test(option.value)).map(({ option }) => option.value);
      return inSection(estate, 'health_manager').filter(({ option }) => option.key === 'controller_ip_port_list').flatMap(({ file, option }) => {
        const missing = managers.find((address) => !option.value.includes(address));
        return missing === undefined ? [] : [hit(file, option, `controller_ip_port_list lacks ${missing}, where a health manager listens`)];
      });
    },
  },
  {
    id: 'OS69', letter: 'M', effect: 'instances', source: 'https://github.com/bigstack-oss/cubecos/issues/1323; Masakari configuration reference: host_failure',
    title: 'Masakari moves load balancers of Octavia too',
    explanation: 'An amphora comes back without its certificates and configuration. Octavia replaces it by itself when it is left alone.',
    remediation: 'Write `evacuate_all_instances = false` in [host_failure], and mark the instances that are to be moved with HA_Enabled.',
    evaluate: (estate) => inSection(estate, 'controller_worker').length === 0 ? [] : inSection(estate, 'host_failure').filter(({ option }) => option.key === 'evacuate_all_instances' && /^true$/i.test(option.value)).map(({ file, option }) => hit(file, option, { message: 'evacuate_all_instances is true, and Octavia runs here', write: 'evacuate_all_instances = false' })),
  },
  {
    id: 'HA51', letter: 'H', effect: 'errors', source: 'HAProxy configuration manual: port (server), option httpchk',
    title: 'The check knocks at another port than users',
    explanation: 'Without `option httpchk` it says only that this other port is open: servers count as down while they serve, or as up while they do not.',
    remediation: 'Remove `port` behind `check`, or ask something of that port that tells about the service: `option httpchk`.',
    evaluate: (estate) => serverProxies(estate, 'port').filter((proxy) => !asksMore(proxy)).flatMap((proxy) => serversOf(proxy).flatMap((server) => {
      const port = parameter(server, 'port');
      return has(server, 'check') && port !== undefined && server.port !== undefined && Number(port) !== server.port ? [hit(proxy.file, server.line, `${server.name} serves at port ${String(server.port)}, and the check asks port ${port}`)] : [];
    })),
  },
]; // prettier-ignore

export default rules;

/** Names of services as installation guides and deployers register them. */
const USUAL_NAMES: Readonly<Record<string, string>> = { compute: 'nova', volumev2: 'cinderv2', volumev3: 'cinderv3' };

/** What nova-compute wants beside an option with such a value. */
const COMPANIONS: readonly (readonly [string, RegExp, RegExp])[] = [
  ['cpu_mode', /^custom$/, /^cpu_models?$/],
  ['images_type', /^lvm$/, /^images_volume_group$/],
];

function osloByPath(estate: Estate): ReadonlyMap<string, AuditFile<'oslo'>> {
  return new Map(estate.of('oslo').map((file) => [file.path, file]));
}

function otherOfNova(path: string): string {
  return path.endsWith('nova.conf')
    ? path.replace(/\.conf$/, '-compute.conf')
    : path.replace(/-compute\.conf$/, '.conf');
}

/** Whether the check asks for more than an open port. */
function asksMore(proxy: Proxy): boolean {
  return [proxy.defaults, proxy.section].some((section) => section !== undefined && linesOf(section, 'option').some(({ words }) => /chk|check$/.test(words[1]?.text ?? ''))); // prettier-ignore
}

/** Blocks and statements inside of a list that holds addresses only. */
function openLists(file: AuditFile, nodes: readonly PlacedNode[]): readonly Hit[] {
  return flatMapped(nodes, ({ words, block }) => {
    if (block === undefined) return [];
    const name = words[0] ?? '';
    if (!/^(?:virtual_ipaddress(?:_excluded)?|unicast_peer)$/.test(name)) return openLists(file, block);
    const stranger = block.find((node) => node.block !== undefined && /^[a-z]+_[a-z_]+$/.test(node.words[0] ?? ''));
    return stranger === undefined ? [] : [hit(file, stranger, `${stranger.words[0] ?? ''} stands inside ${name}, which is not closed`)]; // prettier-ignore
  });
}

function inSection(estate: Estate, name: string): readonly OsloOption[] {
  return osloOptions(estate).filter(({ section }) => section === name);
}

function halfEncrypted(host: HostFacts): readonly Hit[] {
  const options = provider(host);
  const keys = options.map(({ key }) => key);
  const pair = ['socket.ssl_cert', 'socket.ssl_key'];
  const [missing, ...others] = pair.filter((key) => !keys.includes(key));
  const half = options.find(({ key }) => pair.includes(key));
  const isOff = options.some(({ key, text }) => key === 'socket.ssl' && /^(?:0|n|no|off|false)$/i.test(text));
  if (missing === undefined || others.length > 0 || half === undefined || isOff) return [];
  const twice = keys.find((key, index) => keys.indexOf(key) !== index);
  return [
    hit(half.file, half, `${missing} is missing${twice === undefined ? '' : `, and ${twice} stands there twice`}`),
  ];
}
