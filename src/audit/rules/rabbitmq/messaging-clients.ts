// MQ: why services do not get to their brokers, or lose them. What transport_url says against what the brokers say.
// Manuals: rabbitmq.com/docs (access-control, networking), oslo.messaging options and release notes
import type { Option } from '../../../formats/document.ts';
import { erlangText, erlangValue } from '../../../formats/erlang-terms-read.ts';
import { grouped } from '../../../lib/grouped.ts';
import type { AuditFile, HostFacts } from '../../estate.ts';
import { iniOption } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule, RuleResult } from '../../rule.ts';
import { isLoopback } from '../../views/names.ts';
import { formationNodes, isRabbitHost, transports } from '../../views/rabbit.ts';
import type { Transport } from '../../views/rabbit.ts';

const SECTION = 'oslo_messaging_rabbit';
const YES = /^(?:true|1|yes|on)$/i;
const ANSWER_SECONDS = 60;
/** Services that read what others tell of their work. */
const READERS = /(?:ceilometer|designate|aodh|panko|vitrage|watcher|cloudkitty|searchlight|freezer|monasca|telemetry)/;

const rules: readonly Rule[] = [
  {
    id: 'MQ23', letter: 'H', effect: 'outage', source: 'https://www.rabbitmq.com/docs/access-control: guest may connect from localhost only (loopback_users)',
    title: 'A service logs in to other hosts as guest',
    explanation: 'RabbitMQ refuses this user over the network: the service gets ACCESS_REFUSED and does nothing.',
    remediation: 'Create a user (`rabbitmqctl add_user openstack PASSWORD`, `rabbitmqctl set_permissions openstack ".*" ".*" ".*"`) and write it into transport_url.',
    evaluate: (estate) => transports(estate).filter((each) => /[/,]guest:/.test(each.value) && isRemote(each)).flatMap((each): readonly RuleResult[] => {
      const brokers = estate.hosts.filter(isRabbitHost);
      if (brokers.length === 0) return [{ missing: 'rabbitmq.conf: whether guest may log in from other hosts' }];
      return brokers.some(letsGuestIn) ? [] : [hit(each.file, each, 'the user is guest')];
    }),
  },
  {
    id: 'MQ24', letter: 'H', effect: 'outage', source: 'oslo.messaging: ssl (false by default); RabbitMQ: 5672 without TLS, 5671 with it',
    title: 'A service and its brokers disagree on TLS',
    explanation: 'One side waits for a handshake that the other does not know: the connection is closed, and the service does nothing.',
    remediation: 'With port 5671 write `ssl = true` and `ssl_ca_file` in [oslo_messaging_rabbit]; with 5672 neither.',
    needsSection: true,
    evaluate: (estate) => transports(estate).flatMap((each) => {
      const ssl = iniOption(each.file.document, SECTION, 'ssl') ?? iniOption(each.file.document, SECTION, 'rabbit_use_ssl');
      const on = YES.test(ssl?.value ?? '');
      const other = on ? ':5672' : ':5671';
      const moved = estate.of('rabbitmq').some(({ document }) => document.options.some(({ key, value }) => key.startsWith(on ? 'listeners.ssl.' : 'listeners.tcp.') && value.endsWith(other.slice(1))));
      return moved || each.brokers.length === 0 || !each.brokers.every((broker) => broker.endsWith(other)) ? [] : [hit(each.file, ssl ?? each, `port ${other.slice(1)} ${on ? 'with' : 'without'} ssl = true`)];
    }),
  },
  {
    id: 'MQ25', letter: 'C', effect: 'outage', source: 'oslo.messaging impl_rabbit.py: "rabbit_quorum_queue and rabbit_ha_queues both enabled"',
    title: 'Queues are to be of two kinds at once',
    explanation: 'The service stops with "Configuration Error" as soon as it declares its first queue.',
    remediation: 'Remove rabbit_ha_queues.',
    evaluate: (estate) => transports(estate).flatMap(({ file }) => {
      const mirrored = iniOption(file.document, SECTION, 'rabbit_ha_queues');
      const quorum = ['rabbit_quorum_queue', 'rabbit_transient_quorum_queue'].find((key) => YES.test(iniOption(file.document, SECTION, key)?.value ?? ''));
      return mirrored !== undefined && YES.test(mirrored.value) && quorum !== undefined ? [hit(file, mirrored, `rabbit_ha_queues beside ${quorum}`)] : [];
    }),
  },
  {
    id: 'MQ26', letter: 'M', effect: 'errors', source: 'https://bugs.launchpad.net/oslo.messaging/+bug/1934937; release notes: "may break such service"', versions: 'OpenStack Wallaby to 2025',
    title: 'Heartbeats in a thread of their own, where services use eventlet',
    explanation: 'nova-compute, schedulers and agents hang or lose their brokers again and again; only APIs under a web server gain by it.',
    remediation: 'Remove heartbeat_in_pthread, or write it into a file that only the API reads.',
    evaluate: (estate) => transports(estate).filter(({ file }) => !/-api\b|keystone|placement/.test(file.name)).flatMap(({ file }) => {
      const option = iniOption(file.document, SECTION, 'heartbeat_in_pthread');
      return option !== undefined && YES.test(option.value) ? [hit(file, option, 'heartbeat_in_pthread is true')] : [];
    }),
  },
  {
    id: 'MQ27', letter: 'H', effect: 'errors', source: 'RabbitMQ: a queue is declared again only with the same properties; oslo.messaging: amqp_durable_queues; comparison of the hosts',
    title: 'Hosts declare the queues of a service differently',
    explanation: 'Whoever comes second gets "PRECONDITION_FAILED - inequivalent arg \'durable\'" and does not work.',
    destructive: 'queues and exchanges must be deleted, with their messages, while the services are stopped',
    remediation: 'Write the same amqp_durable_queues on all hosts, stop the service everywhere, delete its queues and exchanges (messages in them are lost), and start it.',
    evaluate: (estate) => [...grouped(transports(estate), ({ file }) => file.name).values()].flatMap((same) => {
      const [first, ...others] = same.filter(({ file }) => !YES.test(iniOption(file.document, SECTION, 'rabbit_quorum_queue')?.value ?? ''));
      return others.filter((each) => isDurable(each.file) !== isDurable(first?.file)).map((each) => hit(each.file, durable(each.file) ?? each, `amqp_durable_queues is ${String(isDurable(each.file))} here and ${String(isDurable(first?.file))} in ${first?.file.path ?? ''}`));
    }),
  },
  {
    id: 'MQ31', letter: 'M', effect: 'outage', source: 'comparison of the services: all others list the same brokers',
    title: 'A service knows other brokers than the rest',
    explanation: 'The list was forgotten when a broker was replaced: when the brokers that it still knows fail, this service stands still.',
    remediation: 'Write the same brokers into every transport_url.',
    evaluate: (estate) => {
      const all = transports(estate).map((each) => ({ each, list: each.brokers.map((broker) => broker.replace(/:5672$/, '')).toSorted().join() }));
      const [usual, ...others] = [...grouped(all, ({ list }) => list).values()].toSorted((a, b) => b.length - a.length);
      const most = usual?.length ?? 0;
      // One list that nearly all have; clouds with several clusters of brokers have several.
      return most < 3 || others.flat().length * 3 > most ? [] : others.flat().map(({ each }) => hit(each.file, each, `${each.brokers.join(', ')}; the others have ${usual?.[0]?.each.brokers.join(', ') ?? ''}`));
    },
  },
  {
    id: 'MQ28', letter: 'H', effect: 'outage', source: 'https://www.rabbitmq.com/docs/networking: listeners, NODE_IP_ADDRESS',
    title: 'A broker listens to its own host only',
    explanation: 'Services of other hosts do not reach it: when the other brokers fail, nothing is left, although this one runs.',
    remediation: 'Write `listeners.tcp.default = 5672`, or the address of the host, and remove NODE_IP_ADDRESS.',
    evaluate: (estate) => {
      const others = estate.hosts.filter(isRabbitHost).length > 1 || transports(estate).some(isRemote);
      return estate.hosts.filter((host) => isRabbitHost(host) && (others || formationNodes(host).length > 1)).flatMap(localListeners);
    },
  },
  {
    id: 'MQ29', letter: 'M', effect: 'slow', source: 'oslo.messaging: kombu_missing_consumer_retry_timeout (60 s) "should not be longer than rpc_response_timeout"',
    title: 'Answers are kept for callers that gave up',
    explanation: 'After a broker failed, workers wait for callers that are gone, and new requests wait for the workers.',
    remediation: 'Write a kombu_missing_consumer_retry_timeout below rpc_response_timeout.',
    evaluate: (estate) => transports(estate).flatMap(({ file }) => {
      const answer = iniOption(file.document, 'DEFAULT', 'rpc_response_timeout');
      const missing = iniOption(file.document, SECTION, 'kombu_missing_consumer_retry_timeout') ?? iniOption(file.document, SECTION, 'kombu_reconnect_timeout');
      const [waits, calls] = [Number(missing?.value ?? ANSWER_SECONDS), Number(answer?.value ?? ANSWER_SECONDS)];
      const place = missing ?? answer;
      return place !== undefined && waits > calls ? [hit(file, place, `waits ${waits} s for callers that stay ${calls} s`)] : [];
    }),
  },
  {
    id: 'MQ30', letter: 'L', effect: 'outage', source: 'https://github.com/projectcalico/felix/issues/512 and https://github.com/rcbops/rpc-maas/pull/287: queues without a reader stop the broker one day',
    title: 'Notifications that perhaps nobody reads',
    explanation: 'Each change in the cloud adds a message to notifications.info. Without Ceilometer or another reader the queue grows until the broker has no memory or disk left and stops all services.',
    destructive: 'deletes queued messages',
    remediation: 'Ask `rabbitmqctl list_queues name messages consumers`. Without a consumer write `driver = noop` in [oslo_messaging_notifications] and purge the queue.',
    evaluate: (estate) => estate.of('oslo').some(({ name }) => READERS.test(name)) ? [] : transports(estate).flatMap(({ file }) => {
      const driver = iniOption(file.document, 'oslo_messaging_notifications', 'driver') ?? iniOption(file.document, 'DEFAULT', 'notification_driver');
      return /^messaging(?:v2)?$/.test(driver?.value ?? '') && driver !== undefined ? [hit(file, driver, `the driver is ${driver.value}, and no reader is among these files`)] : [];
    }),
  },
]; // prettier-ignore

export default rules;

function isRemote({ brokers }: Transport): boolean {
  return brokers.some((broker) => !isLoopback(broker.replace(/:\d+$/, '').replaceAll(/[[\]]/g, '')));
}

function letsGuestIn(host: HostFacts): boolean {
  const flat = host.of('rabbitmq').some(({ document }) => document.options.some(({ key, value }) => (key === 'loopback_users' && value === 'none') || (key === 'loopback_users.guest' && value === 'false'))); // prettier-ignore
  const classic = host.of('erlang').some(({ document }) => {
    const term = erlangValue(document.terms[0], 'rabbit', 'loopback_users');
    return term?.kind === 'list' && !term.items.some((item) => erlangText(item) === 'guest');
  });
  return flat || classic;
}

function durable(file: AuditFile<'oslo'>): Option | undefined {
  return (
    iniOption(file.document, SECTION, 'amqp_durable_queues') ??
    iniOption(file.document, 'DEFAULT', 'amqp_durable_queues')
  );
}

function isDurable(file: AuditFile<'oslo'> | undefined): boolean {
  return file !== undefined && YES.test(durable(file)?.value ?? '');
}

function localListeners(host: HostFacts): readonly Hit[] {
  const settings = host.of('rabbitmq').flatMap((file) => {
    const own = file.document.options.filter(({ key }) => /^listeners\.(?:tcp|ssl)\./.test(key));
    return own.every(({ value }) => /^(?:127\.|localhost:|\[?::1\]?:)/.test(value)) ? own.slice(0, 1).map((option) => hit(file, option, `listens on ${option.value}`)) : []; // prettier-ignore
  });
  const variables = host.of('env').filter(({ name }) => /rabbitmq/.test(name)).flatMap((file) =>
    file.document.options
      .filter(({ key, value }) => key.replace(/^RABBITMQ_/, '') === 'NODE_IP_ADDRESS' && isLoopback(value))
      .map((option) => hit(file, option, `listens on ${option.value}`)),
  ); // prettier-ignore
  return [...settings, ...variables];
}
