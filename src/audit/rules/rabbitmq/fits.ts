// MQ: settings that RabbitMQ takes one by one, and that do not fit each other, their unit, or the clients of OpenStack.
// Sources: rabbit.schema, rabbit_definitions.erl, rabbit_password.erl; oslo.messaging: transport.py, impl_rabbit.py
import { erlangText, erlangValue } from '../../../formats/erlang-terms-read.ts';
import { jsonItems, jsonMember, jsonText } from '../../../formats/json-read.ts';
import type { JsonNode } from '../../../formats/json-read.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import { iniOption } from '../../estate.ts';
import type { AuditFile, HostFacts } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { settings, told } from '../../views/rabbit-settings.ts';
import { formationNodes, isRabbitHost, rabbitSetting, transports } from '../../views/rabbit.ts';
import { isStandIn } from '../../views/stand-ins.ts';

/** By key: the numbers that betray another unit, and what they come to. */
const UNITS: readonly (readonly [string, (value: number) => boolean, string])[] = [
  ['consumer_timeout', (value) => value > 0 && value < 60_000, 'is in milliseconds: channels are closed after less than a minute of work'],
  ['handshake_timeout', (value) => value < 1000, 'is in milliseconds: clients have less than a second to connect'],
  ['ssl_handshake_timeout', (value) => value < 1000, 'is in milliseconds: clients have less than a second for TLS'],
  ['collect_statistics_interval', (value) => value < 500, 'is in milliseconds: the broker is busy with its statistics'],
  ['heartbeat', (value) => value >= 10_000, 'is in seconds, not milliseconds'],
  ['disk_free_limit.relative', (value) => value >= 10, 'is a multiple of the memory, not a share of the disk: the disk alarm may never end'],
]; // prettier-ignore
const OTHER_PORTS: Readonly<Record<string, string>> = {
  '15672': 'the web page',
  '15671': 'the web page',
  '25672': 'the link between brokers',
  '4369': 'epmd',
};

const rules: readonly Rule[] = [
  {
    id: 'MQ45', letter: 'H', effect: 'outage', source: 'RabbitMQ rabbit.schema: each listeners.tcp.NAME is a listener of its own; rabbit_env.erl: the port between nodes',
    title: 'Two listeners of a broker want one port',
    explanation: 'The second one fails with eaddrinuse, and the broker does not start. A port without an address means all addresses.',
    remediation: 'Keep one listener for each port: 5672 for clients, 15672 for the web page, 25672 between brokers.',
    evaluate: (estate) => flatMapped(estate.hosts, sharedPorts),
  },
  {
    id: 'MQ46', letter: 'H', effect: 'errors', source: 'RabbitMQ rabbit.schema: the units of these settings',
    title: 'A number of RabbitMQ is written in another unit',
    explanation: 'The broker starts, and cuts connections, or blocks all publishers.',
    remediation: 'Write time-outs in milliseconds (`consumer_timeout = 1800000`), the heartbeat in seconds, and free disk as `disk_free_limit.absolute = 2GB`.',
    evaluate: (estate) => estate.hosts.flatMap((host) => UNITS.flatMap(([key, isOdd, why]) => {
      const found = rabbitSetting(host, key);
      return found !== undefined && /^[\d.]+$/.test(found.value) && isOdd(Number(found.value)) ? [hit(found.file, found, `${key} = ${found.value} ${why}`)] : [];
    })),
  },
  {
    id: 'MQ47', letter: 'M', effect: 'outage', source: 'RabbitMQ rabbit.schema: a list replaces the default; oslo.messaging: rabbit_login_method is AMQPLAIN',
    title: 'A broker shuts out clients that log in the usual way',
    explanation: 'A list in rabbitmq.conf replaces the default. Services are refused although user and password are right.',
    remediation: 'Add PLAIN and AMQPLAIN to auth_mechanisms and `internal` to auth_backends. Use proxy_protocol only if every client comes through a proxy with `send-proxy`.',
    evaluate: (estate) => {
      const chosen = estate.of('oslo').some(({ document }) => iniOption(document, 'oslo_messaging_rabbit', 'rabbit_login_method') !== undefined);
      const proxied = estate.of('haproxy').some(({ text }) => text.includes('send-proxy'));
      return estate.hosts.flatMap((host) => shutOut(host, { chosen, proxied }));
    },
  },
  {
    id: 'MQ48', letter: 'M', effect: 'errors', source: 'RabbitMQ rabbit.schema and that of rabbitmq_management: their translations',
    title: 'A setting of RabbitMQ has no effect without another',
    explanation: 'The broker starts, and the port stays closed, the cluster does not form, or another limit holds.',
    remediation: 'Add the setting that is named, or remove the one that is not meant.',
    evaluate: (estate) => estate.hosts.flatMap(idle),
  },
  {
    id: 'MQ49', letter: 'H', effect: 'outage', source: 'RabbitMQ rabbit_definitions.erl, rabbit_password.erl; rabbitmqctl 4.0, run: invalid_regexp',
    title: 'Definitions that give an account no access',
    explanation: 'The import fails, or the account is made and is refused at each log-in.',
    remediation: 'Name each virtual host in `vhosts`, and give each account `permissions` with `.*`. Write a plain password as `password`, or hash it with `rabbitmqctl hash_password`.',
    evaluate: (estate) => estate.of('definitions').filter(({ problems }) => problems.length === 0).flatMap(deadAccounts),
  },
  {
    id: 'MQ50', letter: 'H', effect: 'outage', source: 'oslo.messaging 2025.1, run with each of these',
    title: 'transport_url or its TLS version is wrongly written',
    explanation: 'The service does not reach RabbitMQ, or only one of the brokers.',
    remediation: 'Write `transport_url = rabbit://USER:PASSWORD@HOST1:5672,USER:PASSWORD@HOST2:5672/`, and TLS versions as TLSv1_2.',
    evaluate: (estate) => estate.of('oslo').flatMap((file) => {
      const url = iniOption(file.document, 'DEFAULT', 'transport_url');
      const why = url === undefined ? undefined : urlFault(url.value);
      const version = iniOption(file.document, 'oslo_messaging_rabbit', 'ssl_version');
      return [
        ...(url === undefined || why === undefined ? [] : [hit(file, url, why)]),
        ...(version !== undefined && /^(?:tls)?v?1\.\d$/i.test(version.value) ? [hit(file, version, `ssl_version does not take ${version.value}`)] : []),
      ];
    }),
  },
  {
    id: 'MQ51', letter: 'L', effect: 'errors', source: 'RabbitMQ rabbit.schema: listeners; rabbit_env.erl: NODE_IP_ADDRESS',
    title: 'A single broker takes connections from its own host only',
    explanation: 'That is right for one host with everything on it. Other hosts and containers get "Connection refused".',
    remediation: 'For other hosts write `listeners.tcp.default = 5672`, and remove NODE_IP_ADDRESS and tcp_listeners.',
    // With other brokers or services in sight, MQ28 knows more.
    evaluate: (estate) => transports(estate).length > 0 || estate.hosts.filter(isRabbitHost).length > 1 ? [] : estate.hosts.filter((host) => formationNodes(host).length <= 1).flatMap(loopbackOnly),
  },
  {
    id: 'MQ52', letter: 'H', effect: 'errors', source: 'https://github.com/rabbitmq/rabbitmq-server/issues/2125: one policy for each queue; https://github.com/rabbitmq/chef-cookbook/issues/456',
    title: 'A policy that never applies',
    explanation: 'Policies do not add up: a queue has only the one with the highest priority. The mirroring or expiry of the other is missing.',
    remediation: 'Put all keys for the same queues into one policy, with a regular expression as its pattern.',
    evaluate: (estate) => estate.of('definitions').flatMap(idlePolicies),
  },
  {
    id: 'MQ53', letter: 'H', effect: 'outage', source: 'https://github.com/redhat-openstack/astapor/pull/331, as recorded; oslo.messaging before Stein: guest is the default',
    title: 'A service of an old release names a broker and no account',
    explanation: 'It logs in as guest with the password guest. RabbitMQ refuses that from other hosts since 3.3.',
    remediation: 'Set rabbit_userid and rabbit_password beside rabbit_host, or use transport_url.',
    evaluate: (estate) => estate.of('oslo').flatMap((file) => {
      const find = (key: string) => iniOption(file.document, 'oslo_messaging_rabbit', key) ?? iniOption(file.document, 'DEFAULT', key);
      const broker = find('rabbit_host') ?? find('rabbit_hosts');
      const isNamed = ['rabbit_userid', 'rabbit_password', 'transport_url'].some((key) => find(key) !== undefined);
      return broker === undefined || isNamed || /^(?:127\.|localhost|\$|$)/.test(broker.value) ? [] : [hit(file, broker, 'rabbit_userid and rabbit_password are missing here: the service logs in as guest')];
    }),
  },
]; // prettier-ignore

export default rules;

function sharedPorts(host: HostFacts): readonly Hit[] {
  const moved = host.of('env').some(({ text }) => /(?:NODE|DIST)_PORT/.test(text)) || settings(host, /^distribution\./).length > 0; // prettier-ignore
  const taken = new Map<string, string>(moved ? [] : [['25672', 'the link between brokers'], ['*:25672', 'the link between brokers']]); // prettier-ignore
  return flatMapped(
    settings(
      host,
      /^(?:(?:mqtt|stomp|stream)\.)?listeners\.tcp\.|^(?:management|prometheus|web_mqtt|web_stomp)\.(?:tcp|ssl|listener)\.port$/,
    ),
    (each) => {
      const { 1: written, 2: port } = /^(?:([\d.]+):)?(\d+)$/.exec(each.value) ?? [];
      if (port === undefined || port === '0') return [];
      const bound = each.key.endsWith('.port') ? rabbitSetting(host, each.key.replace(/port$/, 'ip'))?.value : written;
      const address = bound === undefined || bound === '0.0.0.0' ? '*' : bound;
      const other = address === '*' ? taken.get(port) : (taken.get(`*:${port}`) ?? taken.get(`${address}:${port}`));
      taken.set(port, each.key).set(`${address}:${port}`, each.key);
      // The old and the new name of the listener of the web page are one listener.
      const isSame = other?.startsWith('management.') === true && each.key.startsWith('management.');
      return other === undefined || isSame ? [] : [hit(each.file, each, `${other} has port ${port} too`)];
    },
  );
}

function shutOut(host: HostFacts, known: { readonly chosen: boolean; readonly proxied: boolean }): readonly Hit[] {
  const lacks = (keys: RegExp, wanted: RegExp) => {
    const list = settings(host, keys);
    return list.some(({ value }) => wanted.test(value) || isStandIn(value)) ? undefined : list[0];
  };
  return told([
    [known.chosen ? undefined : lacks(/^auth_mechanisms\./, /^AMQPLAIN$/), 'auth_mechanisms lacks AMQPLAIN, which the services of OpenStack use'],
    [lacks(/^auth_backends\./, /internal|cache/), 'auth_backends lacks internal: the accounts of rabbitmqctl cannot log in'],
    [settings(host, /^proxy_protocol$/).find(({ value }) => value === 'true' && !known.proxied), 'with proxy_protocol, clients that connect directly are refused'],
  ]); // prettier-ignore
}

function idle(host: HostFacts): readonly Hit[] {
  const first = (keys: RegExp) => settings(host, keys)[0];
  const without = (keys: RegExp, needed: RegExp) => (first(needed) === undefined && host.of('erlang').length === 0 ? first(keys) : undefined); // prettier-ignore
  const backend = first(/^cluster_formation\.peer_discovery_backend$/)?.value ?? 'classic_config';
  const certificate = first(/^ssl_options\.certfile$/);
  const isSwapped = /\.key$|[/_.-]key\.pem$/.test(certificate?.value ?? '') && /\.crt$|cert\w*\.pem$/.test(first(/^ssl_options\.keyfile$/)?.value ?? ''); // prettier-ignore
  return told([
    [without(/^ssl_options\.certfile$/, /listeners\.ssl|\.ssl\.port$|\.listener\.ssl$/), 'no port speaks TLS without `listeners.ssl.default = 5671`'],
    [without(/^management\.ssl\.port$/, /^management\.ssl\.certfile$/), 'the web page needs management.ssl.certfile and keyfile of its own'],
    [isSwapped ? certificate : undefined, 'certfile names the key, and keyfile the certificate'],
    [/dns|aws|consul|etcd|k8s|kubernetes/.test(backend) ? first(/^cluster_formation\.classic_config\./) : undefined, `this list is not read: peers are found by ${backend}`],
    [first(/^vm_memory_high_watermark\.absolute$/) && first(/^vm_memory_high_watermark\.relative$/), 'vm_memory_high_watermark.absolute is set too, and wins'],
  ]); // prettier-ignore
}

function deadAccounts(file: AuditFile<'definitions'>): readonly Hit[] {
  const list = (name: string) => jsonItems(jsonMember(file.document.root, name));
  const text = (node: JsonNode, key: string) => jsonText(jsonMember(node, key)) ?? '';
  const vhosts = new Set(list('vhosts').map((each) => text(each, 'name')));
  const allowed = new Set(list('permissions').map((each) => text(each, 'user')));
  // A file without these lists adds to what is there.
  const has = (name: string) => jsonMember(file.document.root, name) !== undefined;
  const permissions = list('permissions').flatMap((each) => {
    if (['configure', 'write', 'read'].some((key) => text(each, key) === '*')) return [hit(file, each, '`*` is no regular expression; all is `.*`')]; // prettier-ignore
    const vhost = text(each, 'vhost');
    return has('vhosts') && !vhosts.has(vhost) && !isStandIn(vhost) ? [hit(file, each, `the virtual host ${vhost} is not in vhosts`)] : []; // prettier-ignore
  });
  const users = list('users').flatMap((each) => {
    const [name, hash] = [text(each, 'name'), text(each, 'password_hash')];
    // Four bytes of salt and at least sixteen of hash, in base64.
    if (hash !== '' && !/^[\w+/]{27,}={0,2}$|redact|hash|xxx|\.\.\./i.test(hash) && !isStandIn(hash)) return [hit(file, each, `password_hash of ${name} is no hash`)]; // prettier-ignore
    const isTagged = text(each, 'tags') !== '' || jsonItems(jsonMember(each, 'tags')).length > 0;
    return has('permissions') && !allowed.has(name) && !isTagged ? [hit(file, each, `${name} has no permissions`)] : [];
  });
  return [...users, ...permissions];
}

function idlePolicies(file: AuditFile<'definitions'>): readonly Hit[] {
  const seen = new Map<string, string>();
  return jsonItems(jsonMember(file.document.root, 'policies')).flatMap((policy) => {
    const text = (key: string) => jsonText(jsonMember(policy, key));
    const [name = '', pattern = ''] = [text('name'), text('pattern')];
    if (pattern.startsWith('*')) return [hit(file, policy, `the pattern of ${name} is no regular expression; all is \`.*\``)]; // prettier-ignore
    const scope = JSON.stringify([text('vhost'), text('apply-to') ?? 'all', /^\^?(?:\.\*)?$/.test(pattern) ? '' : pattern]); // prettier-ignore
    const other = seen.get(scope);
    seen.set(scope, name);
    return other === undefined ? [] : [hit(file, policy, `${name} and ${other} are for the same names: only one applies`)]; // prettier-ignore
  });
}

/** Never a part of the password. */
function urlFault(url: string): string | undefined {
  const [, scheme = '', rest = ''] = /^([\w+]+):\/\/(.*)$/.exec(url) ?? [];
  if (/^(?:rabbitmq|amqps|rabbits)$/.test(scheme)) return `there is no driver ${scheme}: the address begins with rabbit://`; // prettier-ignore
  if (scheme === 'amqp') return 'amqp:// is the driver for AMQP 1.0, which is gone; RabbitMQ takes rabbit://';
  if (scheme !== 'rabbit' || isStandIn(rest)) return undefined;
  if (/@[\w.-]+(?::\d+)?[; ] ?\w[^,@]*@/.test(rest)) return 'only a comma parts the brokers: all but the last are lost';
  if (/, ?rabbit:\/\//.test(rest)) return 'rabbit:// stands once, before the first broker';
  if (/@[\w.-]+(?::\d+)?\/[\w-]*,[^,@]*@/.test(rest)) return 'the first slash ends the list of brokers: the virtual host stands once, at the end'; // prettier-ignore
  if (/, [^,@]*@/.test(rest)) return 'a space behind a comma becomes part of the name of the user';
  const brokers = rest.split(',').map((each) => /^(?:([^:@/]+)(?::([^@/]*))?@)?[\w.-]+(?::(\d+))?(?:\/[^@]*)?$/.exec(each)); // prettier-ignore
  const port = brokers.map((each) => each?.[3] ?? '').find((each) => Object.hasOwn(OTHER_PORTS, each));
  if (port !== undefined) return `port ${port} is that of ${OTHER_PORTS[port] ?? ''}; clients use 5672`;
  const passwords = new Map(brokers.map((each) => [each?.[1], each?.[2]]));
  return brokers.some((each) => each?.[1] !== undefined && passwords.get(each[1]) !== each[2])
    ? 'one user has different passwords for the brokers, which share their accounts'
    : undefined;
}

function loopbackOnly(host: HostFacts): readonly Hit[] {
  const isLocal = (address = '') => /^(?:127\.|::1\b|localhost)/.test(address);
  const flat = settings(host, /^listeners\.(?:tcp|ssl)\./);
  const terms = host.of('erlang').flatMap((file) => {
    const list = erlangValue(file.document.terms[0], 'rabbit', 'tcp_listeners');
    const items = list?.kind === 'list' ? list.items : [];
    const local = items.every((each) => each.kind === 'tuple' && isLocal(erlangText(each.items[0])));
    return local ? items.slice(0, 1).map((each) => hit(file, each, 'listens on the loopback address only')) : [];
  });
  const variables = host.of('env').filter(({ name }) => /rabbitmq/.test(name)).flatMap((file) => file.document.options
    .filter(({ key, value }) => key.endsWith('NODE_IP_ADDRESS') && isLocal(value))
    .map((option) => hit(file, option, `listens on ${option.value} only`))); // prettier-ignore
  const [first] = flat.every(({ value }) => isLocal(value)) ? flat : [];
  return [...told([[first, `listens on ${first?.value ?? ''} only`]]), ...terms, ...variables];
}
