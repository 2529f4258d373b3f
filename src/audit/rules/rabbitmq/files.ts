// MQ: RabbitMQ has three formats of configuration, and what is right in one is wrong or unread in the others.
// Sources: rabbit_prelaunch_conf.erl, rabbit_env.erl, scripts/rabbitmq-env, the defaults in deps/rabbit/Makefile
import type { Option } from '../../../formats/document.ts';
import type { ErlangTerm } from '../../../formats/erlang-terms-read.ts';
import { isWithinEdits } from '../../../lib/nearest.ts';
import { lineOf, textLinesOf } from '../../estate.ts';
import type { AuditFile, HostFacts } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { pairs, sound } from '../../views/rabbit-settings.ts';

const OF_RABBIT = (
  'auth_backends auth_mechanisms channel_max cluster_formation cluster_nodes cluster_partition_handling collect_statistics ' +
  'collect_statistics_interval consumer_timeout default_consumer_prefetch default_pass default_permissions default_user ' +
  'default_user_tags default_users default_vhost disk_free_limit frame_max handshake_timeout heartbeat loopback_users ' +
  'max_message_size queue_leader_locator queue_master_locator ssl_listeners ssl_options tcp_listen_options tcp_listeners ' +
  'vm_memory_high_watermark'
).split(' ');
const OF_KERNEL = /^(?:net_ticktime|inet_dist_\w+|inet_default_\w+_options)$/;
const APPLICATIONS = ['rabbit', 'kernel', 'rabbitmq_management'];
const VARIABLES = (
  'ADVANCED_CONFIG_FILE CONFIG_FILE CONFIG_FILES CTL_ERL_ARGS DIST_PORT ENABLED_PLUGINS_FILE ERLANG_COOKIE LOG_BASE MNESIA_BASE ' +
  'MNESIA_DIR NODENAME NODE_IP_ADDRESS NODE_PORT SERVER_ADDITIONAL_ERL_ARGS SERVER_ERL_ARGS SERVER_START_ARGS USE_LONGNAME'
).split(' ');
/** The port between nodes is that of the clients plus 20000. */
const HIGHEST_PORT = 45_535;

type Form = readonly [(term: ErlangTerm) => boolean, string];
const is = (kind: ErlangTerm['kind']) => (term: ErlangTerm) => term.kind === kind;
const listOf = (fits: (term: ErlangTerm) => boolean) => (term: ErlangTerm) =>
  term.kind === 'list' && term.items.every(fits);
const NODES = listOf((term) => term.kind === 'atom' && term.text.includes('@'));
const LISTENERS: Form = [
  listOf((term) => term.kind === 'number' || term.kind === 'tuple'),
  'a list such as [5672] or [{"10.0.0.11", 5672}]',
];
const NUMBER: Form = [is('number'), 'a number without quotes'];
const LOCATOR: Form = [is('binary'), 'a binary such as <<"client-local">>'];
const FORMS: ReadonlyMap<string, Form> = new Map(Object.entries({
  tcp_listeners: LISTENERS,
  ssl_listeners: LISTENERS,
  loopback_users: [listOf(is('binary')), 'a list of binaries such as [<<"guest">>], or []'],
  cluster_nodes: [(term) => NODES(term.kind === 'tuple' ? (term.items[0] ?? term) : term), "nodes in single quotes: {['rabbit@a', 'rabbit@b'], disc}"],
  cluster_partition_handling: [(term) => term.kind === 'tuple' || (term.kind === 'atom' && /^(?:ignore|autoheal|pause_minority)$/.test(term.text)), 'ignore, autoheal or pause_minority, without quotes'],
  queue_master_locator: LOCATOR,
  queue_leader_locator: LOCATOR,
  auth_mechanisms: [listOf(is('atom')), "a list such as ['PLAIN', 'AMQPLAIN']"],
  ssl_options: [(term) => term.kind === 'list' && !pairs(term).some(({ name, value }) => name.endsWith('file') && value.kind === 'atom' && value.text.includes('/')), 'a list, with paths in double quotes'],
  default_user_tags: [listOf(is('atom')), 'a list such as [administrator]'],
  default_permissions: [listOf((term) => term.kind === 'binary' || term.kind === 'string'), 'a list of three binaries'],
  auth_backends: [listOf((term) => term.kind === 'tuple' || (term.kind === 'atom' && term.text.includes('_'))), 'a list of modules such as [rabbit_auth_backend_ldap, rabbit_auth_backend_internal]'],
  vm_memory_high_watermark: [(term) => term.kind === 'tuple' || (term.kind === 'number' && Number(term.text) <= 1), 'a fraction such as 0.6, or {absolute, "4GB"}'],
  consumer_timeout: [(term) => term.kind === 'number' || term.kind === 'atom', 'milliseconds without quotes'],
  heartbeat: NUMBER,
  frame_max: NUMBER,
  channel_max: NUMBER,
  net_ticktime: NUMBER,
} satisfies Record<string, Form>)); // prettier-ignore

const rules: readonly Rule[] = [
  {
    id: 'MQ38', letter: 'H', effect: 'errors', source: 'RabbitMQ rabbit_prelaunch_conf.erl: one list of {Application, [{Key, Value}]}, whose names nothing checks',
    title: 'A setting in Erlang terms stands where RabbitMQ does not look',
    explanation: 'A wrong name or block is passed over without a word, and the default holds. With a wrong shape the broker does not start.',
    remediation: 'Write one list: `[{rabbit, [{KEY, VALUE}]}, {kernel, [{net_ticktime, 60}]}].`',
    evaluate: (estate) => sound(estate).flatMap(misplaced),
  },
  {
    id: 'MQ43', letter: 'H', effect: 'outage', source: 'RabbitMQ deps/rabbit/Makefile: the defaults; https://github.com/crowbar/crowbar-openstack/pull/1537',
    title: 'A setting in Erlang terms has a value of the wrong type',
    explanation: 'For Erlang "a", <<"a">> and \'a\' are three things: the broker crashes at its start, or does without the setting.',
    remediation: 'Write the value in the form that is named.',
    evaluate: (estate) => sound(estate).flatMap((file) => pairs(file.document.terms[0]).filter(({ name }) => name === 'rabbit' || name === 'kernel').flatMap(({ value }) => pairs(value)).flatMap(({ name, term, value }) => {
      const form = FORMS.get(name);
      return form === undefined || form[0](value) ? [] : [hit(file, term, `${name} takes ${form[1]}`)];
    })),
  },
  {
    id: 'MQ40', letter: 'H', effect: 'outage', source: 'RabbitMQ rabbit_prelaunch_conf.erl: the ending decides the format; "Both old (.config) and new (.conf) format config files exist"',
    title: 'A file of RabbitMQ is not read, or is in the format of another',
    explanation: 'Beside rabbitmq.config nothing in rabbitmq.conf counts. With the wrong format in a file the broker does not start.',
    remediation: 'Keep `key = value` in rabbitmq.conf, Erlang terms in advanced.config, and variables in rabbitmq-env.conf. Move what rabbitmq.config has into these before you remove it.',
    evaluate: (estate) => estate.hosts.flatMap((host) => [...shadowed(host), ...mixedUp(host)]),
  },
  {
    id: 'MQ41', letter: 'H', effect: 'outage', source: 'RabbitMQ scripts/rabbitmq-env, rabbit_env.erl; https://github.com/rabbitmq/rabbitmq-server/issues/1628',
    title: 'A line of rabbitmq-env.conf that does not do what it says',
    explanation: 'A shell reads the file. The broker does not start, or starts under another name, port or directory than was meant.',
    remediation: 'Write `NAME=value` without spaces around the sign, a value with spaces in quotes, and `USE_LONGNAME=true` for a node name with dots. With another name or directory than before, the broker starts with an empty database.',
    evaluate: (estate) => estate.of('env').filter(({ name }) => /rabbitmq-env/.test(name)).flatMap((file) => file.document.options.flatMap((option) => {
      const why = shellFault(file, option) ?? variableFault(file, option);
      return why === undefined ? [] : [hit(file, option, why)];
    })),
  },
]; // prettier-ignore

export default rules;

function misplaced(file: AuditFile<'erlang'>): readonly Hit[] {
  const [first, second] = file.document.terms;
  // FM06 tells of a file with nothing in it.
  const isAllComments = !file.isCopy && file.name.endsWith('advanced.config') && file.text.includes('%');
  if (first === undefined)
    return isAllComments ? [hit(file, { line: 1, column: 1 }, 'only comments: the file needs at least `[].`')] : [];
  if (first.kind !== 'list') return [hit(file, first, 'the file must be one list, in [ and ]')];
  if (second !== undefined) return [hit(file, second, 'a second term: the file must be one list')];
  const shapeless = file.document.cut === undefined ? first.items.filter(isNoBlock) : [];
  return [
    ...shapeless.map((term) => hit(file, term, 'a block is written {Application, [Settings]}')),
    ...strays(file, first),
  ];
}

/** A string names a further file. */
function isNoBlock(term: ErlangTerm): boolean {
  return term.kind === 'tuple' ? term.items.length !== 2 : term.kind !== 'string';
}

function strays(file: AuditFile<'erlang'>, blocks: ErlangTerm): readonly Hit[] {
  return pairs(blocks).flatMap(({ name, term, value }) => {
    if (OF_RABBIT.includes(name) || OF_KERNEL.test(name) || value.kind !== 'list')
      return [hit(file, term, `${name} stands outside the list of an application`)];
    const meant = name === 'rabbitmq_server' ? 'rabbit' : nearly(name, APPLICATIONS);
    if (meant !== undefined) return [hit(file, term, `there is no application ${name}; it is called ${meant}`)];
    return pairs(value).flatMap((setting) => {
      const why = strayIn(name, setting.name);
      return why === undefined ? [] : [hit(file, setting.term, why)];
    });
  });
}

function strayIn(application: string, key: string): string | undefined {
  if (application === 'kernel' || (application === 'rabbitmq_management' && !/^default_|^ssl_options$/.test(key)))
    return OF_RABBIT.includes(key) ? `${key} belongs into the block of rabbit` : undefined;
  if (application !== 'rabbit') return undefined;
  if (/^(?:listener|rates_mode|sample_retention_policies|path_prefix|http_log_dir|cors_allow_origins)$/.test(key))
    return `${key} belongs into the block of rabbitmq_management`;
  if (OF_KERNEL.test(key)) return `${key} belongs into the block of kernel`;
  if (/^(?:(?:cacert|cert|key)file|verify|fail_if_no_peer_cert)$/.test(key)) return `${key} belongs into ssl_options`;
  if (key.includes('.')) return `${key} is a name of rabbitmq.conf`;
  const meant = nearly(key, OF_RABBIT);
  return meant === undefined ? undefined : `rabbit has no ${key}; ${meant} is written nearly so`;
}

function nearly(word: string, known: readonly string[]): string | undefined {
  return known.includes(word)
    ? undefined
    : known.find((each) => Math.abs(word.length - each.length) <= 2 && isWithinEdits(word, each, 2));
}

function shadowed(host: HostFacts): readonly Hit[] {
  // A variable may name one of the two.
  if (host.of('env').some(({ document }) => document.options.some(({ key, value }) => key.endsWith('CONFIG_FILE') && value.endsWith('.conf')))) return []; // prettier-ignore
  return host
    .of('rabbitmq')
    .filter(
      ({ path, document }) => document.options.length > 0 && host.of('erlang').some((old) => old.path === `${path}ig`),
    )
    .map((file) => hit(file, { line: 1, column: 1 }, 'the .config beside this file is read in its place'));
}

function mixedUp(host: HostFacts): readonly Hit[] {
  const environments = host.of('env').filter(({ name }) => /rabbitmq-env/.test(name));
  const flat = /^\s*[a-z]\w*(?:\.\w+)*\s*=[^>]/;
  return [
    ...host.of('rabbitmq').flatMap((file) => firstLine(file, /^\s*\[?\s*\{\s*(?:rabbit\w*|kernel)\s*,/, 'Erlang terms belong into advanced.config')),
    ...host.of('rabbitmq').flatMap((file) => firstLine(file, /^\s*(?:RABBITMQ_\w+|NODENAME|NODE_\w+|USE_LONGNAME)\s*=/, 'variables belong into rabbitmq-env.conf')),
    ...host.of('erlang').filter(({ problems }) => problems.length > 0).flatMap((file) => firstLine(file, flat, '`key = value` belongs into rabbitmq.conf')),
    ...environments.flatMap((file) => firstLine(file, /^\s*(?:[a-z]\w*(?:\.\w+)+|loopback_users|default_(?:user|pass)|heartbeat|consumer_timeout)\s*=/, 'this setting belongs into rabbitmq.conf')),
  ]; // prettier-ignore
}

function firstLine(file: AuditFile, pattern: RegExp, message: string): readonly Hit[] {
  const index = file.view(textLinesOf).findIndex((line) => pattern.test(line));
  return index < 0 ? [] : [hit(file, { line: index + 1, column: 1 }, message)];
}

function shellFault(file: AuditFile<'env'>, { key, line }: Option): string | undefined {
  const text = lineOf(file, line);
  if (key !== key.toUpperCase() || /[`(]|\{[{%]|<%/.test(text)) return undefined;
  if (/^\s*(?:export\s+)?\w+(?:\s+=|=\s+[^\s#])/.test(text))
    return `with a space beside the =, the shell does not set ${key}`;
  return /^\s*\w+=[-+][^\s"'\\;]*\s+[^\s#;]/.test(text)
    ? `without quotes the shell takes the rest of ${key} for a command`
    : undefined;
}

function variableFault(file: AuditFile<'env'>, { key, value }: Option): string | undefined {
  const other = (name: string) => file.view(variablesOf).get(name);
  const name = short(key);
  const meant = nearly(name, VARIABLES);
  // A variable of one's own is used further down.
  if (meant !== undefined && !file.view(usedIn).has(key)) return `RabbitMQ reads ${meant}, not ${key}`;
  if (/[$`{<]/.test(value)) return undefined;
  const word = value.split(/\s/)[0] ?? '';
  if (name === 'NODENAME' && /@.*\./.test(word) && !/^(?:true|yes|1|\$)/i.test(other('USE_LONGNAME') ?? ''))
    return `${word} is a long name, and USE_LONGNAME is not true`;
  if (/^(?:NODE|DIST)_PORT$/.test(name) && !/^\d*$/.test(word)) return `${key} takes a number, not \`${word}\``;
  if (name === 'NODE_PORT' && Number(word) > HIGHEST_PORT && other('DIST_PORT') === undefined)
    return `the port between nodes would be ${word} + 20000; set DIST_PORT`;
  return name === 'NODE_IP_ADDRESS' && /^[\d.]+[:,/]/.test(word)
    ? `${key} takes one address, without a port`
    : undefined;
}

function short(name: string): string {
  return name.replace(/^RABBITMQ_/, '');
}

function variablesOf({ document }: AuditFile<'env'>): ReadonlyMap<string, string> {
  return new Map(document.options.map(({ key, value }) => [short(key), value]));
}

function usedIn({ text }: AuditFile<'env'>): ReadonlySet<string | undefined> {
  return new Set([...text.matchAll(/\$\{?(\w+)/g)].map(([, name]) => name));
}
