// MQ: what the schemas of RabbitMQ and of its plug-ins check beyond the kind of a value, and what fails only later.
// Sources: rabbit.schema and those of management, prometheus, mqtt, stomp, stream and ldap; cuttlefish_generator.erl
import type { Option } from '../../../formats/document.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import { firstMatching } from '../../../lib/patterns.ts';
import type { Estate, HostFacts } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { lastLines, settings, told } from '../../views/rabbit-settings.ts';
import { isBlank } from '../../views/stand-ins.ts';

const SEEN = 'RabbitMQ: rabbit.schema and the schemas of its plug-ins; seen with the parser of RabbitMQ 4.0.5';
const ADDRESS = /^(?:\d+(?:\.\d+){0,3}|[\da-f.]*:[\da-f.]*:[\da-f:.]*(?:%\w+)?)$/i;

interface Check {
  readonly keys: RegExp;
  readonly fits: (value: string) => boolean;
  readonly wanted: string;
}

/** Values of the wrong kind in the broker's own settings are for MQ36. */
const REFUSED: readonly Check[] = [
  within(/^(?:consumer_timeout|net_ticktime|message_store_shutdown_timeout|raft\.(?:wal_\w+|snapshot_chunk_size)|cluster_formation\.(?:target_cluster_size_hint|\w+_retry_(?:limit|timeout|interval)))$/, 1, Infinity),
  within(/^raft\.segment_max_entries$/, 1, 65_535),
  within(/(?:ssl_options|\.ssl|\.ssl_opts|\.tls)\.depth$/, 0, 255),
  { keys: /^vm_memory_high_watermark_paging_ratio$/, fits: (value) => !(Number(value) >= 1), wanted: 'a fraction below 1' },
  { keys: /^(?:(?:management|prometheus)\.(?:tcp|ssl|listener)\.ip|log\.syslog\.ip|distribution\.listener\.interface)$/, fits: (value) => ADDRESS.test(value), wanted: 'an address, without name, interface or port' },
  { keys: /^(?:mqtt|stomp|stream)\.listeners\.(?:tcp|ssl)\./, fits: (value) => /^\d+$/.test(value) || ADDRESS.test(value.replace(/:\d+$/, '')), wanted: 'PORT or ADDRESS:PORT, and no name of a host' },
  { keys: /^(?:mqtt|stomp|stream)\.listeners\.(?:tcp|ssl)$/, fits: (value) => value === 'none', wanted: 'only none (a port needs a name behind the key, such as .default)' },
  { keys: /^listeners\.(?:tcp|ssl)\./, fits: (value) => !value.startsWith('['), wanted: 'an IPv6 address without brackets, as :::5672' },
  { keys: /^(?:channel_max|heartbeat|consumer_timeout|max_message_size|net_ticktime|mnesia_table_loading_retry_\w+)$/, fits: (value) => value !== 'infinity', wanted: 'a whole number' },
  { keys: /^(?:management\.(?:disable_stats|disable_basic_auth|enable_queue_totals|oauth_enabled|(?:tcp|ssl)\.compress)|management_agent\.disable_metrics_collector|prometheus\.return_per_object_metrics|(?:mqtt|stomp)\.(?:allow_anonymous|proxy_protocol|ssl_cert_login|implicit_connect)|auth_ldap\.use_(?:ssl|starttls))$/, fits: (value) => /^(?:true|false)$/.test(value), wanted: 'true or false' },
  { keys: /^(?:(?:management|prometheus)\.(?:login_session_timeout|http\.max_body_size|cors\.max_age|(?:tcp|ssl)\.\w+_timeout)|mqtt\.prefetch|stream\.advertised_port|auth_ldap\.port)$/, fits: (value) => /^\d+$/.test(value), wanted: 'a whole number without a unit' },
  { keys: /^management\.rates_mode$/, fits: (value) => /^(?:basic|detailed|none)$/.test(value), wanted: 'basic, detailed or none' },
]; // prettier-ignore

const UNUSABLE: readonly Check[] = [
  { keys: /^(?:(?:mqtt\.|stomp\.|stream\.)?listeners\.(?:tcp|ssl)\.|(?:management|prometheus)\.(?:tcp|ssl|listener)\.port$)/, fits: (value) => !(Number(/(?:^|:)(\d+)$/.exec(value)?.[1]) > 65_535), wanted: 'a port up to 65535' },
  { keys: /^cluster_formation\.classic_config\.nodes\./, fits: (value) => !/^[\w-]+@[\w.-]+:\d+$/.test(value), wanted: 'the name of a node without a port' },
  { keys: /^auth_(?:backends|mechanisms)\./, fits: (value) => !/\w, ?\w/.test(value), wanted: 'one name, and the next in a line with the next number' },
  { keys: /^password_hashing_module$/, fits: (value) => !/^(?:sha-?\d+|md5|bcrypt)$/i.test(value), wanted: 'a module, such as rabbit_password_hashing_sha256' },
  { keys: /^log\.file\.rotation\.date$/, fits: (value) => !/^[a-z]/i.test(value), wanted: '$D0 for each day, $W0 for each week' },
]; // prettier-ignore

/** A line, the first release that was seen to refuse it, and what to do. */
const WITHDRAWN = [
  [/^classic_queue\.default_version$/, /^1$/, '4.1', 'write 2'],
  [/^mqtt\.subscription_ttl$/, /^/, '3.13', 'write mqtt.max_session_expiry_interval_seconds'],
] as const;
/** Passwords that may be written as `encrypted:…`. */
const TAGGED =
  /^(?:default_pass|anonymous_login_pass)$|^(?:default_users|ssl_options|definitions|management|auth_http|auth_ldap\.\w+_bind|trust_store|web_mqtt|web_stomp)\.(?:.*\.)?password$/;

const rules: readonly Rule[] = [
  {
    id: 'MQ84', letter: 'C', effect: 'outage', source: SEEN,
    title: 'A value that the schema of RabbitMQ or of a plug-in refuses',
    explanation: 'The broker does not start after the next restart.',
    remediation: 'Write a value of the form that is named.',
    evaluate: (estate) => [...failing(REFUSED)(estate), ...withdrawn(estate)],
  },
  {
    id: 'MQ85', letter: 'H', effect: 'outage', source: SEEN,
    title: 'A value that RabbitMQ takes and cannot use',
    explanation: 'The file passes its check. Later the start breaks off, or the join or each log-in fails.',
    remediation: 'Write a value of the form that is named.',
    evaluate: failing(UNUSABLE),
  },
  {
    id: 'MQ86', letter: 'H', effect: 'outage', source: `${SEEN}: "substitution requires a config variable"`,
    title: 'A password in rabbitmq.conf has $( ) or a colon in it',
    explanation: 'What stands in $( ) is taken for the name of a variable, and in new releases what follows a colon for encrypted text. The broker does not start, or cannot use the password.',
    remediation: 'Choose a password without $( and colon, or set it with `rabbitmqctl change_password`.',
    evaluate: (estate) => estate.of('rabbitmq').flatMap((file) => file.document.options
      .filter(({ key, value }) => /^default_pass$|\.password$/.test(key) && /[^)]\$\([^()A-Z]{1,80}\)/.test(value))
      .map((option) => hit(file, option, `a part of ${option.key} is read as a variable`))).concat(takenForEncrypted(estate)),
  },
  {
    id: 'MQ87', letter: 'C', effect: 'outage', source: `${SEEN}: "Error running translation for rabbit.default_permissions"`,
    title: 'Only some of the settings that go together are set',
    explanation: 'The others have no default then: the broker does not start after the next restart.',
    remediation: 'Add what is named, or remove the line. Of default_permissions write .configure, .read and .write, or none.',
    missesLines: true,
    evaluate: (estate) => estate.hosts.flatMap((host) => {
      const set = settings(host, /^default_permissions\.(?:configure|read|write)$/);
      const missing = ['configure', 'read', 'write'].filter((right) => !set.some(({ key }) => key.endsWith(right)));
      return [...told([[missing.length === 0 ? undefined : set[0], `default_permissions lacks ${missing.join(' and ')}`]]), ...halfSet(host)];
    }),
  },
]; // prettier-ignore

export default rules;

/** MQ84 tells of it, so that MQ36 need not. */
export function isBeyondLimits({ key, value }: Option): boolean {
  return !isBlank(value) && REFUSED.some(({ keys, fits }) => keys.test(key) && !fits(value));
}

function withdrawn(estate: Estate): readonly Hit[] {
  return WITHDRAWN.flatMap(([keys, values, release, advice]) => {
    const isOlder = estate.below('rabbitmq', release);
    return estate.hosts
      .flatMap((host) => settings(host, keys))
      .filter(({ value }) => isOlder !== true && values.test(value))
      .map((each) => {
        const message = `RabbitMQ ${release} and later refuse \`${each.key} = ${each.value}\`: ${advice}`;
        return hit(each.file, each, isOlder === false ? message : { message, isUnsure: true });
      });
  });
}

/** `secret:rabbitmq/…` is what `audit --spec` has in the place of a password. */
function takenForEncrypted(estate: Estate): readonly Hit[] {
  if (estate.below('rabbitmq', '4.0') === true) return [];
  return estate.hosts
    .flatMap((host) => settings(host, TAGGED))
    .filter(({ value }) => /^(?!encrypted:|secret:rabbitmq\/)\w+:./.test(value))
    .map((each) => hit(each.file, each, `${each.key} has a colon: RabbitMQ 4.1 and 4.2 take the rest for encrypted`));
}

function halfSet(host: HostFacts): readonly Hit[] {
  const isLogging = settings(host, /^log\.syslog$/).some(({ value }) => value !== 'false');
  return told([
    [isLogging ? undefined : settings(host, /^log\.syslog\.(?:host|ip)$/)[0], 'this needs `log.syslog = true`'],
  ]);
}

function within(keys: RegExp, least: number, most: number): Check {
  const wanted = most === Infinity ? `${least} or more` : `${least} to ${most}`;
  return { keys, wanted, fits: (value) => !(Number(value) < least || Number(value) > most) };
}

function failing(checks: readonly Check[]): Rule['evaluate'] {
  const concerning = firstMatching(checks, ({ keys }) => keys);
  return (estate) =>
    estate.of('rabbitmq').flatMap((file) =>
      flatMapped(lastLines(file), (option) => {
        const { key, value } = option;
        const failed =
          concerning(key) && checks.find(({ keys, fits }) => keys.test(key) && !isBlank(value) && !fits(value));
        return failed === undefined ? [] : [hit(file, option, `${key} takes ${failed.wanted}, not \`${value}\``)];
      }),
    );
}
