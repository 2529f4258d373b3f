// MQ: values of rabbitmq.conf that the broker refuses or reads otherwise than they were meant, and its TLS settings.
// Sources: rabbit.schema and those of the plug-ins; cuttlefish_datatypes.erl; rabbit_resource_monitor_misc.erl
import type { Option } from '../../../formats/document.ts';
import { erlangText, erlangValue } from '../../../formats/erlang-terms-read.ts';
import { jsonItems, jsonMember, jsonText } from '../../../formats/json-read.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import { nearestAmong } from '../../../lib/nearest.ts';
import { firstMatching } from '../../../lib/patterns.ts';
import { lineOf } from '../../estate.ts';
import type { AuditFile, Estate, HostFacts } from '../../estate.ts';
import { PLUGIN_SETTINGS } from '../../releases/tables.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { coreOptions } from '../../views/rabbit-keys.ts';
import { kindsOfSetting } from '../../views/rabbit-kinds.ts';
import { lastLines } from '../../views/rabbit-settings.ts';
import { rabbitSetting } from '../../views/rabbit.ts';
import type { RabbitSetting } from '../../views/rabbit.ts';
import { isBlank } from '../../views/stand-ins.ts';
import { isBeyondLimits } from './limits.ts';

/** By key: the values that fit, and what to call them. */
const FORMS: readonly (readonly [RegExp, RegExp, string])[] = [
  [/^(?:vm_memory_high_watermark|disk_free_limit)\.relative$|_paging_ratio$/, /^\d+[.,]\d+(?:e[+-]?\d+)?$/i, 'a number with a point, such as 0.6 or 2.0'],
  [/^(?:vm_memory_high_watermark|disk_free_limit)\.absolute$/, /^\d+(?:[KMGTP](?:[Bbi]|[iI]B)?|[kmgtp](?:i?b)?|ki?B?)?$/, 'a whole number with its unit and no space, such as 1500MB'],
  [/^(?:(?:initial_)?frame_max|mirroring_sync_batch_size|queue_index_embed_msgs_below)$/, /^\d+(?:[KMG]B|[kmg]b)?$/, 'a whole number, or one with KB or MB'],
  [/^listeners\.(?:tcp|ssl)\./, /^(?:\d+|\d+\.[\d.]+:\d+|[\da-f.[\]]*:[\da-f:.[\]%\w]*:\d+|(?:local|unix):.+)$/i, 'PORT or ADDRESS:PORT, and no name of a host'],
  [/^cluster_formation\.classic_config\.nodes\.|^cluster_partition_handling\.pause_if_all_down\.nodes\./, /^[\w-]+@[\w.:-]+$/, 'one node, as rabbit@HOST'],
  [/^cluster_formation\.peer_discovery_backend$/, /^(?:classic_config|classic|config|dns|aws|consul|etcd|kubernetes|k8s|rabbit(?:mq)?_peer_discovery_(?!classic$)\w+)$/, 'classic_config, dns or the module of a plug-in'],
  [/^listeners\.(?:tcp|ssl)$/, /^none$/, 'only none (a port needs a name behind the key, such as .default)'],
  [/^loopback_users$/, /^none$/, 'only none (one user is `loopback_users.guest = false`)'],
  [/^log\.(?:file|console|syslog|exchange|default)\.level$/, /^[=!<]*(?:debug|info|notice|warning|error|critical|alert|emergency|none)$/, 'debug, info, warning, error, critical or none'],
  [/\.versions\.\w+$/, /^(?:tlsv1(?:\.[123])?|sslv3)$/, 'one version, such as tlsv1.2'],
  [/^(?:ssl_options|management\.ssl|prometheus\.ssl)\.verify$/, /^verify_(?:peer|none)$/, 'verify_peer or verify_none'],
  [/^(?:ssl_options|management\.ssl|prometheus\.ssl)\.fail_if_no_peer_cert$|^management\.listener\.ssl$/, /^(?:true|false)$/, 'true or false'],
  [/file$|load_definitions$|^definitions\.local\.path$/, /^[^"]/, 'a path without double quotes'],
]; // prettier-ignore
const KINDS: Readonly<Record<string, readonly [form: string, name: string]>> = {
  int: [String.raw`[+-]?\d+`, 'a whole number'],
  natural: [String.raw`\+?\d+`, 'a whole number from 0'],
  positive: [String.raw`\+?0*[1-9]\d*`, 'a whole number from 1'],
  bool: ['true|false', 'true or false'],
};

const rules: readonly Rule[] = [
  {
    id: 'MQ36', letter: 'C', effect: 'outage', source: 'RabbitMQ rabbit.schema; cuttlefish: "cannot be converted to a(n)"; https://github.com/rabbitmq/rabbitmq-server/issues/3096',
    title: 'A value that RabbitMQ refuses',
    explanation: 'The broker does not start after the next restart, or does without the value.',
    remediation: 'Write the value in the form that is named, without double quotes, commas or semicolons.',
    evaluate: refusedValues,
  },
  {
    id: 'MQ37', letter: 'H', effect: 'errors', source: 'https://www.rabbitmq.com/docs/configure: comments and quotes; rabbit.schema: loopback_users; https://github.com/docker-library/rabbitmq/issues/294',
    title: 'A value that RabbitMQ reads otherwise than it was meant',
    explanation: 'The broker starts, with another password or limit than the one that seems to stand there: log-ins fail, or all publishers are blocked.',
    remediation: 'Put a value with # into single quotes (before RabbitMQ 3.13 no value can have a #), use no double quotes, and give sizes their unit. An account that exists keeps its password until `rabbitmqctl change_password`.',
    evaluate: (estate) => estate.of('rabbitmq').flatMap((file) => flatMapped(file.document.options, (option) => {
      const why = misread(file, option) ?? keptQuotes(estate, file, option);
      return why === undefined ? [] : [hit(file, option, why)];
    })),
  },
  {
    id: 'MQ39', letter: 'H', effect: 'outage', source: 'https://github.com/erlang/otp/issues/4279; https://github.com/rabbitmq/rabbitmq-server/issues/10439; https://github.com/docker-library/rabbitmq/issues/532',
    title: 'The listeners and TLS settings of a broker do not fit together',
    explanation: 'The listener does not start, or every handshake fails.',
    remediation: 'Give TLS a port of its own, and set certfile, keyfile and cacertfile; fail_if_no_peer_cert goes with `ssl_options.verify = verify_peer`.',
    evaluate: (estate) => estate.hosts.flatMap(tlsFaults),
  },
  {
    id: 'MQ42', letter: 'L', effect: 'upkeep', source: 'RabbitMQ rabbit.erl: "Will not seed default virtual host and user"; https://github.com/rabbitmq/rabbitmq-website/issues/1608',
    title: 'default_user beside definitions that are loaded',
    explanation: 'A new broker that loads definitions makes neither the default user nor the default virtual host: log-ins with them fail.',
    remediation: 'Put the account, the virtual host and the permissions into the file of definitions.',
    evaluate: (estate) => estate.hosts.flatMap(unseeded),
  },
  {
    id: 'MQ44', letter: 'C', effect: 'outage', source: 'The schemas of RabbitMQ, rabbitmq_management and rabbitmq_prometheus, 3.8 to 4.3',
    title: 'A setting that TLS or a plug-in of RabbitMQ does not have',
    explanation: 'The broker refuses its configuration: it does not start after the next restart.',
    remediation: 'Look the setting up in the documentation of this release.',
    evaluate: unknownSettings,
  },
]; // prettier-ignore

export default rules;

function refusedValues(estate: Estate): readonly Hit[] {
  const entries = new Map(
    coreOptions(estate)
      .filter(({ entry }) => entry?.values !== undefined)
      .map(({ option, entry }) => [option, entry]),
  );
  const formOf = firstMatching(FORMS, (row) => row[0]);
  return estate.of('rabbitmq').flatMap((file) =>
    flatMapped(lastLines(file), (option) => {
      const { key, value } = option;
      const own = formOf(key);
      const [form, name] =
        own === undefined ? (formByKind(option, entries.get(option)?.values) ?? []) : [own[1], own[2]];
      // `*:5672` and `30 % a remark` only look like stand-ins.
      if (form === undefined || form.test(value) || (isBlank(value) && !/^\*:\d+$|^[\d.]+\s+%+ /.test(value)))
        return [];
      const message = `${key} takes ${name ?? ''}, not \`${value}\``;
      const outcome = milderOutcome(estate, option);
      return [
        hit(file, option, outcome === undefined ? message : { message: `${message}: ${outcome}`, isUnsure: true }),
      ];
    }),
  );
}

/** Lists of words among the broker's own settings are for TY05. */
function formByKind(option: Option, listed = ''): readonly [RegExp, string] | undefined {
  const kinds = kindsOfSetting(option.key) ?? (Object.hasOwn(KINDS, listed) ? listed : undefined);
  if (kinds === undefined || isBeyondLimits(option)) return undefined;
  const forms = kinds.split('|').map((kind) => KINDS[kind] ?? [kind, kind]);
  return [new RegExp(`^(?:${forms.map(([form]) => form).join('|')})$`), forms.map(([, name]) => name).join(' or ')];
}

/** What happens where the broker starts all the same. */
function milderOutcome(estate: Estate, { key, value }: Option): string | undefined {
  if (/^log\.(?:\w+\.)?file$|^motd_file$/.test(key)) return 'the quotes become part of the name';
  if (!key.endsWith('.absolute')) return undefined;
  const isOld = estate.below('rabbitmq', '3.13');
  if (isOld === true || /^\d+(?:\.\d+)?[kmgtp]i?b?$/i.test(value)) return 'the broker starts without this limit';
  return isOld === undefined ? 'RabbitMQ 3.13 and later do not start, older ones start without this limit' : undefined;
}

function keptQuotes(estate: Estate, file: AuditFile, { key, line, valueAt }: Option): string | undefined {
  const isQuoted = file.view(hasQuotes) && /^'.+'/.test(lineOf(file, line).slice(valueAt.column - 1));
  return isQuoted && estate.below('rabbitmq', '3.13') === true
    ? `before RabbitMQ 3.13 the single quotes are part of ${key}`
    : undefined;
}

function hasQuotes({ text }: AuditFile): boolean {
  return text.includes("'");
}

/** Below this many bytes the broker is above its watermark as soon as it runs. */
const TINY = 1_000_000;

function misread(file: AuditFile, { key, value, line, valueAt }: Option): string | undefined {
  if (/^default_(?:user|pass|vhost)$|\.password$/.test(key)) {
    if (/^".*"$/.test(value)) return `the double quotes are part of ${key}`;
    const isCut = /^[^'\s#]+#/.test(lineOf(file, line).slice(valueAt.column - 1));
    return isCut ? `${key} ends at the #, which begins a comment` : undefined;
  }
  if (key.startsWith('loopback_users.') && !/^(?:true|false)$/.test(value) && !isBlank(value))
    return `\`${value}\` counts as false: this user may log in from everywhere`;
  if (key === 'vm_memory_high_watermark.absolute' && /^\d+$/.test(value) && Number(value) < TINY)
    return `${value} is in bytes: the memory alarm never ends`;
  if (key.startsWith('default_permissions.') && value === '*') return '`*` is no regular expression; all is `.*`';
  if (key === 'vm_memory_high_watermark.relative' && /^0\.0+$/.test(value)) return 'with 0 the memory alarm never ends';
  return undefined;
}

function tlsFaults(host: HostFacts): readonly Hit[] {
  const secure = listeners(host, 'ssl');
  const [first] = secure;
  // A part of a file may have the rest elsewhere.
  if (first === undefined || host.of('erlang').some(({ document }) => document.cut === 'part')) return [];
  const plain = listeners(host, 'tcp');
  const plainIsSet = plain.length > 0 || [...host.of('rabbitmq'), ...host.of('erlang'), ...host.of('env')].some(({ text }) => /^[^#%\n]*(?:listeners\.tcp|tcp_listeners|NODE_PORT)/m.test(text)); // prettier-ignore
  const taken = plainIsSet ? plain.map(({ value }) => value) : ['5672'];
  const [strict, verify] = [tlsOption(host, 'fail_if_no_peer_cert'), tlsOption(host, 'verify')];
  const has = (...names: readonly string[]) => names.some((name) => tlsOption(host, name) !== undefined);
  const verifies = verify?.value === 'verify_peer';
  const faults: readonly (readonly [RabbitSetting | undefined, string])[] = [
    [secure.find(({ value }) => taken.includes(value)), 'the listener without TLS has this port too'],
    [
      has('certfile', 'cert', 'certs_keys', 'sni_hosts') ? undefined : first,
      'a TLS listener, and no certfile in ssl_options',
    ],
    [strict?.value === 'true' && !verifies ? strict : undefined, 'fail_if_no_peer_cert without verify_peer'],
    [verifies && !has('cacertfile', 'cacerts', 'cacerts.1') ? verify : undefined, 'verify_peer without a cacertfile'],
  ];
  return faults.flatMap(([at, message]) => (at === undefined ? [] : [hit(at.file, at, message)]));
}

function listeners(host: HostFacts, kind: 'ssl' | 'tcp'): readonly RabbitSetting[] {
  const keys = kind === 'ssl' ? /^listeners\.ssl\./ : /^listeners\.tcp\./;
  const flat = host
    .of('rabbitmq')
    .flatMap((file) =>
      file.document.options
        .filter(({ key }) => keys.test(key))
        .map(({ value, line, column }) => ({ file, value, line, column })),
    );
  const terms = host.of('erlang').flatMap((file) => {
    const list = erlangValue(file.document.terms[0], 'rabbit', `${kind}_listeners`);
    return (list?.kind === 'list' ? list.items : []).map((term) => {
      const value = ('items' in term ? term.items : [term]).map((part) => erlangText(part)).join(':');
      return { file, value, line: term.line, column: term.column };
    });
  });
  return [...flat, ...terms];
}

function tlsOption(host: HostFacts, name: string): RabbitSetting | undefined {
  const terms = host.of('erlang').flatMap((file) => {
    const term = erlangValue(file.document.terms[0], 'rabbit', 'ssl_options', name);
    return term === undefined ? [] : [{ file, value: erlangText(term) ?? '', line: term.line, column: term.column }];
  });
  return terms.at(-1) ?? rabbitSetting(host, `ssl_options.${name}`);
}

function unseeded(host: HostFacts): readonly Hit[] {
  const user = rabbitSetting(host, 'default_user');
  const loads = ['load_definitions', 'management.load_definitions', 'definitions.local.path'].some((key) => rabbitSetting(host, key) !== undefined); // prettier-ignore
  const defined = host.of('definitions').flatMap(({ document }) => jsonItems(jsonMember(document.root, 'users')));
  if (user === undefined || !loads || defined.some((each) => jsonText(jsonMember(each, 'name')) === user.value))
    return [];
  return [hit(user.file, user, `${user.value} is not made from this line`)];
}

function unknownSettings(estate: Estate): readonly Hit[] {
  const near = nearestAmong(PLUGIN_SETTINGS);
  const isKnown = (key: string) => PLUGIN_SETTINGS.some((known) => known === key || (known.includes('*') && key.startsWith(known.split('*')[0] ?? ''))); // prettier-ignore
  return estate.of('rabbitmq').flatMap((file) =>
    file.document.options
      .filter(({ key }) => /^(?:management\.(?!oauth|uaa)|prometheus\.|ssl_options\.)/.test(key) && !isKnown(key))
      .map((option) => {
        const meant = near(option.key);
        return hit(
          file,
          option,
          `no release has ${option.key}${meant === undefined ? '' : `; ${meant} is written nearly so`}`,
        );
      }),
  );
}
