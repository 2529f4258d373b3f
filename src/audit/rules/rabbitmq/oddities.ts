// MQ: settings that RabbitMQ takes, or that only a plugin knows, and that hardly do what their writer meant.
// Sources: the schemas of RabbitMQ and its plugins, scripts/rabbitmq-env, the manuals: Logging, Heartbeats, TLS Support
import { erlangText, erlangValue } from '../../../formats/erlang-terms-read.ts';
import type { ErlangTerm } from '../../../formats/erlang-terms-read.ts';
import { isWithinEdits } from '../../../lib/nearest.ts';
import type { Estate, HostFacts } from '../../estate.ts';
import { iniOption } from '../../estate.ts';
import { OTHER_SETTINGS } from '../../releases/tables.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { pairs, settings, sound, told } from '../../views/rabbit-settings.ts';
import { isBlank } from '../../views/stand-ins.ts';

const OF_PLUGIN = /^(?:(?:web_)?(?:mqtt|stomp)|auth_(?:ldap|http|cache)|cluster_formation\.(?:k8s|consul|etcd|aws))\./;
const ODD: readonly (readonly [RegExp, (value: string) => boolean, string])[] = [
  [/^heartbeat$/, (value) => /^[1-4]$/.test(value), 'below 5 seconds a busy client is taken for dead'],
  [/^frame_max$/, (value) => Number(value) > 0 && Number(value) < 4096, 'AMQP needs frames of at least 4096 bytes'],
  [/^max_message_size$/, (value) => Number(value) > 536_870_912, 'the most is 536870912'],
  [/^vm_memory_high_watermark\.relative$/, (value) => Number(value) > 0 && Number(value) < 0.02, 'the broker may need more than this share when it is idle'],
  [/^default_queue_type$/, (value) => !/^(?:quorum|classic|stream|rabbit_\w+)$/.test(value), 'the types are classic, quorum and stream'],
  [/^default_user_tags\.(?:admin|Administrator)$/, () => true, 'the tag is called administrator'],
]; // prettier-ignore

const rules: readonly Rule[] = [
  {
    id: 'MQ75', letter: 'H', effect: 'outage', source: 'The schemas of the plugins of RabbitMQ, 3.9 to 4.3',
    title: 'A setting of a plugin of RabbitMQ is misspelt',
    explanation: 'The broker refuses its configuration: it does not start after the next restart.',
    remediation: 'Write the name as the plugin has it.',
    evaluate: (estate) => estate.hosts.flatMap((host) => settings(host, OF_PLUGIN).flatMap((each) => {
      const parts = each.key.split('.');
      const known = OTHER_SETTINGS.map((name) => name.split('.').map((part, index) => (part === '*' ? (parts[index] ?? '1') : part)).join('.'));
      const meant = known.includes(each.key) || /ssl/.test(each.key) ? undefined : known.find((name) => Math.abs(name.length - each.key.length) <= 2 && isWithinEdits(name, each.key, 2));
      return meant === undefined ? [] : [hit(each.file, each, `no release has ${each.key}; ${meant} is written nearly so`)];
    })),
  },
  {
    id: 'MQ76', letter: 'H', effect: 'outage', source: 'The manual of RabbitMQ: Troubleshooting TLS (files in PEM, readable for its user)',
    title: 'A file that the broker will hardly be able to read',
    explanation: 'It runs as the user rabbitmq in a directory of its own, and reads certificates as PEM. It does not start, or every handshake fails.',
    remediation: 'Put the file, as PEM, below /etc/rabbitmq, readable for rabbitmq, and write its whole path.',
    evaluate: (estate) => [
      ...estate.hosts.flatMap((host) => told(settings(host, /(?:cert|key)file$|load_definitions$|^definitions\.local\.path$/).flatMap((each) => pathFaults(each.value).map((why) => [each, `${each.key} ${why}`] as const)))),
      ...sound(estate).flatMap((file) => pairs(erlangValue(file.document.terms[0], 'rabbit', 'ssl_options')).filter(({ name, value }) => name.endsWith('file') && value.kind === 'string').flatMap(({ name, value }) => pathFaults(erlangText(value) ?? '').map((why) => hit(file, value, `${name} ${why}`)))),
    ],
  },
  {
    id: 'MQ77', letter: 'L', effect: 'upkeep', source: 'The manual of RabbitMQ: Logging (each output has its level; rotation by date and by size are mutually exclusive)',
    title: 'A setting for the log of RabbitMQ has no effect',
    explanation: 'The lines that were wanted are not written, or the log is not rotated as was meant.',
    remediation: 'Set the level of the output that is on (`log.console.level`), and rotate by date or by size.',
    evaluate: (estate) => estate.hosts.flatMap((host) => {
      const find = (key: RegExp, value = /^/) => settings(host, key).find((each) => value.test(each.value));
      return told([
        [find(/^log\.file$/, /^false$/) && find(/^log\.file\.level$/), 'log.file is false, so this level is of nothing'],
        [find(/^log\.file\.rotation\.date$/, /\$/) && find(/^log\.file\.rotation\.size$/, /^[1-9]/), 'rotation by date is set too'],
      ]);
    }),
  },
  {
    id: 'MQ78', letter: 'H', effect: 'errors', source: 'RabbitMQ rabbit.schema; the manuals: Heartbeats, Free Disk Space Alarms',
    title: 'A value with which clients of RabbitMQ cannot work',
    explanation: 'Clients are refused, cut off or blocked, or the broker does not start.',
    remediation: 'Remove the line to have the default, or write a value within the bounds that are named.',
    evaluate: (estate) => [...estate.hosts.flatMap(oddValues), ...termFaults(estate, ['rabbit', 'disk_free_limit'], (term) => 'items' in term && erlangText(term.items[0]) === 'mem_relative' && Number(erlangText(term.items[1])) >= 10 ? 'mem_relative is a multiple of the memory, not a percentage' : undefined)],
  },
  {
    id: 'MQ79', letter: 'H', effect: 'errors', source: 'RabbitMQ rabbit_mgmt_app.erl: listener has port, ssl and ssl_opts',
    title: 'The listener of the web page is wrongly written in Erlang terms',
    explanation: 'The plugin does not start, or has no certificate: the web page does not answer.',
    remediation: 'Write `{listener, [{port, 15671}, {ssl, true}, {ssl_opts, [{certfile, "…"}, {keyfile, "…"}]}]}`.',
    evaluate: (estate) => [
      ...termFaults(estate, ['rabbitmq_management', 'listener', 'port'], ({ kind }) => (kind === 'number' ? undefined : 'port takes a number without quotes')),
      ...termFaults(estate, ['rabbitmq_management', 'listener', 'ssl_options'], () => 'here the options are called ssl_opts'),
      ...termFaults(estate, ['rabbitmq_management', 'listener', 'certfile'], () => 'certfile belongs inside ssl_opts'),
    ],
  },
  {
    id: 'MQ80', letter: 'M', effect: 'errors', source: 'RabbitMQ scripts/rabbitmq-env; rabbit_env.erl: NODENAME is NAME@HOST',
    title: 'A variable of RabbitMQ means something else than it seems',
    explanation: 'SERVER_ERL_ARGS replaces the limits that Erlang is started with. A NODENAME without @ is the part in front of the host.',
    remediation: 'Write SERVER_ADDITIONAL_ERL_ARGS, and `NODENAME=rabbit@HOST`. Under another name the node starts with an empty database.',
    evaluate: (estate) => estate.of('env').filter(({ name }) => /rabbitmq-env/.test(name)).flatMap((file) => file.document.options.flatMap((option) => {
      const name = option.key.replace(/^RABBITMQ_/, '');
      if (name === 'SERVER_ERL_ARGS' && !isBlank(option.value) && !/\+P ?\d/.test(option.value)) return [hit(file, option, `${option.key} replaces all default flags`)];
      return name === 'NODENAME' && /^[\w-]+\.[\w.-]+$/.test(option.value) ? [hit(file, option, `${option.value} is a host, and rabbit@ is missing`)] : [];
    })),
  },
  {
    id: 'MQ81', letter: 'L', effect: 'data', source: 'RabbitMQ rabbit_mnesia.erl: cannot_create_standalone_ram_node',
    title: 'A broker keeps its database in memory only',
    explanation: 'It cannot start first or alone. When all are so, users and queues are gone after a power loss.',
    remediation: 'Write disc. A node that exists is changed with `rabbitmqctl change_cluster_node_type disc`, between stop_app and start_app.',
    evaluate: (estate) => [
      ...estate.hosts.flatMap((host) => told([[settings(host, /^cluster_formation\.node_type$/).find(({ value }) => value === 'ram'), 'this is a RAM node']])),
      ...sound(estate).flatMap((file) => {
        const nodes = erlangValue(file.document.terms[0], 'rabbit', 'cluster_nodes');
        const type = nodes?.kind === 'tuple' ? nodes.items[1] : undefined;
        return type !== undefined && erlangText(type) === 'ram' ? [hit(file, type, 'this is a RAM node')] : [];
      }),
    ],
  },
  {
    id: 'MQ82', letter: 'L', effect: 'errors', source: 'The manual of RabbitMQ: TLS Support, Enabling Peer Verification',
    title: 'Every client of the broker needs a certificate of its own',
    explanation: 'That may be meant. A client that has only the CA fails in the handshake.',
    remediation: 'Give the clients a certificate of this CA (ssl_cert_file and ssl_key_file in [oslo_messaging_rabbit]), or write `ssl_options.fail_if_no_peer_cert = false`.',
    evaluate: (estate) => estate.of('oslo').some(({ document }) => iniOption(document, 'oslo_messaging_rabbit', 'ssl_cert_file') !== undefined) ? [] : [
      ...estate.hosts.filter((host) => !settings(host, /^auth_mechanisms\./).some(({ value }) => value === 'EXTERNAL')).flatMap((host) => told([[settings(host, /^ssl_options\.fail_if_no_peer_cert$/).find(({ value }) => value === 'true'), 'fail_if_no_peer_cert is true']])),
      ...termFaults(estate, ['rabbit', 'ssl_options', 'fail_if_no_peer_cert'], (term) => (erlangText(term) === 'true' ? 'fail_if_no_peer_cert is true' : undefined)),
    ],
  },
  {
    id: 'MQ83', letter: 'M', effect: 'outage', source: 'RabbitMQ 3.13 rabbit_peer_discovery_k8s.erl: the name is prefix, address and suffix', versions: 'RabbitMQ < 4.1',
    title: 'Peer discovery in Kubernetes makes names that the nodes do not keep',
    explanation: 'Each pod stays alone, or comes back under another name without its data.',
    remediation: 'Write `cluster_formation.k8s.address_type = hostname` and a hostname_suffix that begins with a dot, with long node names of the same form. A node whose name changes starts empty.',
    evaluate: (estate) => estate.hosts.flatMap((host) => told([
      [settings(host, /^cluster_formation\.k8s\.address_type$/).find(({ value }) => value === 'ip'), 'the address of a pod changes at each restart'],
      [settings(host, /^cluster_formation\.k8s\.hostname_suffix$/).find(({ value }) => /^\w/.test(value)), 'the suffix is joined to the name of the pod without a dot'],
    ])),
  },
]; // prettier-ignore

export default rules;

function pathFaults(path: string): readonly string[] {
  if (isBlank(path) || /^["']|^none$|^\w:|\\/.test(path)) return [];
  if (path.startsWith('/root/')) return ['is in the home of root'];
  if (/\.(?:p12|pfx|der|jks)$/.test(path)) return ['is no PEM by its name'];
  return path.startsWith('/') ? [] : ['is no whole path'];
}

function oddValues(host: HostFacts): readonly Hit[] {
  const isOnly = host.of('erlang').length === 0 && settings(host, /listeners\.(?:ssl|tcp)\.|ssl_options/).length === 0;
  return told([
    ...ODD.flatMap(([key, isOdd, why]) => settings(host, key).filter(({ value }) => !isBlank(value) && isOdd(value)).map((each) => [each, `${each.key} = ${each.value}: ${why}`] as const)),
    [isOnly ? settings(host, /^listeners\.tcp$/).find(({ value }) => value === 'none') : undefined, 'no listener is left for clients here'],
  ]); // prettier-ignore
}

function termFaults(
  estate: Estate,
  path: readonly string[],
  judge: (term: ErlangTerm) => string | undefined,
): readonly Hit[] {
  return sound(estate).flatMap((file) => {
    const term = erlangValue(file.document.terms[0], ...path);
    const why = term === undefined ? undefined : judge(term);
    return term === undefined || why === undefined ? [] : [hit(file, term, why)];
  });
}
