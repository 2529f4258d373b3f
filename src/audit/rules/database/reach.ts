// DB: a server that runs, and that its users cannot reach or soon outgrow; lines that do not do what they seem to.
// Sources: `mariadbd --verbose --help`, support-files/mariadb.service.in, mysys/my_default.c; tried on MariaDB 11.8
import { mariadbName } from '../../../formats/overrides.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import type { Estate, HostFacts, Placed } from '../../estate.ts';
import { lineOf } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { databaseOptions } from '../../views/database-options.ts';
import { isMariadb, isMember } from '../../views/galera.ts';

const TRIED = 'MariaDB 11.8, tried with such files';
const ON = /^(?:1|on|true|)$/i;
const MEGABYTE = 1024 * 1024;
/** The least that serves a cloud: the default of connections, HAProxy's usual idle time, the default packet of MySQL 5.7. */
const LEAST: readonly (readonly [string, number, string])[] = [
  ['max_connections', 152, '"Too many connections"'],
  ['wait_timeout', 600, '"MySQL server has gone away"'],
  ['max_allowed_packet', 4 * MEGABYTE, '"Got a packet bigger than" or "server has gone away"'],
];
const GONE_FROM_MYSQL = [
  ['8', ['log_warnings']],
  [
    '8.4',
    [
      'default_authentication_plugin',
      'expire_logs_days',
      'skip_host_cache',
      'master_info_repository',
      'relay_log_info_repository',
      'transaction_write_set_extraction',
      'binlog_transaction_dependency_tracking',
    ],
  ],
] as const;

const rules: readonly Rule[] = [
  {
    id: 'DB52', letter: 'L', effect: 'errors', source: '`mariadbd --verbose --help`: bind-address, skip-networking',
    title: 'The database takes no connections from other hosts',
    explanation: 'Services on other hosts or in containers, and those that use this host’s own name, get "Can\'t connect", whatever their accounts allow.',
    remediation: 'If others are to reach it: write the address of the host, or 0.0.0.0, in bind-address, remove skip-networking, and restart. 0.0.0.0 needs a firewall, and collides with a HAProxy on port 3306 of this host.',
    // Beside a cluster, the file of the package on another host is no database that anybody asks.
    evaluate: (estate) => (estate.hosts.some(isMember) ? estate.hosts.filter(isMember) : estate.hosts).flatMap((host) => {
      const [bind, off] = [host.mycnf('bind_address'), host.mycnf('skip_networking')];
      if (off !== undefined && ON.test(off.option.value)) return [at(off, 'skip-networking closes port 3306')];
      return bind === undefined || isMember(host) || !/^(?:127\.0\.[01]\.1|localhost|::1)$/.test(bind.option.value) ? [] : [at(bind, `bind-address is ${bind.option.value}: only this host can connect`)];
    }),
  },
  {
    id: 'DB53', letter: 'L', effect: 'errors', source: '`mariadbd --verbose --help`; oslo.db: max_pool_size, connection_recycle_time (3600 s)',
    title: 'A limit of the database that is low for a cloud',
    explanation: 'Each worker of each service keeps connections, and leaves them idle for up to an hour; dumps have large statements.',
    remediation: 'Write max_connections = 4096, a wait_timeout above the 3600 s of connection_recycle_time, and max_allowed_packet = 64M.',
    evaluate: (estate) => LEAST.flatMap(([key, least, error]) => counting(estate, key).filter(({ option }) => amount(option.value) < least).map((found) => at(found, `${key} is ${found.option.value}: this leads to ${error}`))),
  },
  {
    id: 'DB54', letter: 'H', effect: 'outage', source: 'MariaDB support-files/mariadb.service.in: ProtectHome=true',
    title: 'Files of the database in a home directory',
    explanation: 'The unit of MariaDB hides /home and /root. The server ends with "Can\'t create test file" or "Permission denied", whoever owns the directory.',
    remediation: 'Stop the server and move it to /srv or /var/lib, or write `ProtectHome=false` in a drop-in of mariadb.service.',
    evaluate: (estate) => estate.hosts.filter((host) => !host.of('unit').some(({ text }) => /^ProtectHome=(?:false|no|off)/m.test(text)))
      .flatMap((host) => ['datadir', 'tmpdir', 'log_bin', 'innodb_data_home_dir', 'innodb_log_group_home_dir'].flatMap((key) => host.mycnf(key) ?? []).filter(({ option }) => /^\/(?:home|root)\//.test(option.value)).slice(0, 1))
      .map((found) => at(found, `${found.option.key} is ${found.option.value}, which ProtectHome of the unit hides`)),
  },
  {
    id: 'DB55', letter: 'H', effect: 'outage', source: `${TRIED}; MariaDB manual: innodb_data_file_path`,
    title: 'InnoDB is given no room',
    explanation: 'A system tablespace that may not grow ends in "The table is full" on an empty disk. A size without M or G counts bytes, and the server may refuse to start with it.',
    remediation: 'End innodb_data_file_path with `:autoextend` and no `:max:`, and keep the names and sizes of the files that exist; write sizes with their unit.',
    evaluate: (estate) => [
      ...counting(estate, 'innodb_data_file_path').filter(({ option }) => /:max:\d+[MG]?$|:\d+[MG]$/i.test(option.value)).map((found) => at(found, `the system tablespace cannot grow beyond ${found.option.value.split(':').at(-1) ?? ''}`)),
      ...['innodb_buffer_pool_size', 'innodb_log_file_size'].flatMap((key) => counting(estate, key)).filter(({ option }) => /^[1-9]\d{0,5}$/.test(option.value)).map((found) => at(found, `${found.option.key} is ${found.option.value} bytes`)),
    ],
  },
  {
    id: 'DB56', letter: 'H', effect: 'errors', source: 'MariaDB mysys/my_default.c: remove_end_comment',
    title: 'A # cuts a password short',
    explanation: 'In my.cnf a # begins a comment in the middle of a word too. The client or the donor sends half of the password and gets "Access denied".',
    remediation: 'Put the value in double quotes.',
    evaluate: (estate) => estate.of('mycnf').flatMap((file) => flatMapped(file.document.sections, ({ options }) => options)
      .filter(({ key, line }) => /^(?:password|wsrep_sst_auth)$/.test(mariadbName(key)) && /^[^=#]+=\s*[^\s"'#]+#\S/.test(lineOf(file, line)))
      .map((option) => hit(file, option, `${option.key} has a # and no quotes`))),
  },
  {
    id: 'DB57', letter: 'H', effect: 'outage', source: `${TRIED}: "unknown variable", "ambiguous option"`,
    title: 'An option that only looks like one of the server',
    explanation: 'The server takes it for the beginning of another name, or does not know it, and does not start.',
    remediation: 'Move password and host under [client]. The old `log` is now general_log and general_log_file.',
    evaluate: (estate) => databaseOptions(estate).filter(({ option }) => /^(?:password|host|log)$/.test(option.key))
      .map(({ file, option }) => hit(file, option, option.key === 'log' ? '`log` is gone since MySQL 5.6 and MariaDB 10.0' : `\`${option.key}\` is an option of the clients`)),
  },
  {
    id: 'DB58', letter: 'L', effect: 'upkeep', source: '`mysqld --verbose --help` and `--validate-config` of MySQL 8.0 and 8.4',
    title: 'A setting with which MySQL 8 does not start',
    explanation: 'MySQL 8 and Percona 8 have no query cache and no mode NO_AUTO_CREATE_USER: an upgrade, or an image with the tag latest, ends there. MariaDB takes both. MySQL 8.4 drops more options that 8.0 still takes.',
    remediation: 'On MySQL 8 remove the query_cache lines, and that mode from sql_mode. Remove the other options too. In their place MySQL 8.4 has log_error_verbosity, binlog_expire_logs_seconds, `host_cache_size = 0` and `mysql_native_password = ON`. `mysqld --validate-config` tries the files.',
    evaluate: (estate) => estate.hosts.filter((host) => !mayBeMariadb(estate, host)).flatMap((host) => [
      ...['query_cache_size', 'query_cache_type', 'query_cache_limit'].flatMap((key) => host.mycnf(key) ?? []).slice(0, 1).map((found) => at(found, `${found.option.key} was removed in MySQL 8`)),
      ...[host.mycnf('sql_mode') ?? []].flat().filter(({ option }) => /NO_AUTO_CREATE_USER/i.test(option.value)).map((found) => at(found, 'NO_AUTO_CREATE_USER was removed in MySQL 8')),
      ...GONE_FROM_MYSQL.flatMap(([release, keys]) => keys.flatMap((key) => host.mycnf(key) ?? []).filter(({ option }) => !/^loose/i.test(option.key)).map((found) => at(found, `${found.option.key} was removed in MySQL ${release}`))),
    ]),
  },
  {
    id: 'DB59', letter: 'M', effect: 'upkeep', source: '`mariadbd --verbose --help`: "The following groups are read"',
    title: 'Options in the group of one release',
    explanation: 'Only that release reads the group. Lines that are added at the end of the packaged file land there, and stop counting at the next upgrade.',
    remediation: 'Move them under [mysqld], unless they are meant for that release alone.',
    evaluate: (estate) => estate.of('mycnf').flatMap((file) => file.document.sections.filter(({ name }) => /^(?:mysqld|mariadbd?)-\d+\.\d+$/.test(name))
      .flatMap(({ name, options }) => options.slice(0, 1).map((option) => hit(file, option, `${option.key} stands in [${name}]`)))),
  },
  {
    id: 'DB66', letter: 'H', effect: 'errors', source: TRIED,
    title: 'Two options on one line of my.cnf',
    explanation: 'Everything behind the first equals sign is one value: the second option is lost, and the first is refused or misread.',
    remediation: 'Write each option on a line of its own.',
    evaluate: (estate) => databaseOptions(estate).filter(({ option }) => !/^(?:init.(?:connect|slave)|wsrep.(?:provider.options|sst.auth|notify.cmd))$/.test(option.key) && /^[\w./-]+ +[a-z]+[_-][\w-]+ ?=/.test(option.value))
      .map(({ file, option }) => hit(file, option, `another option stands behind ${option.key}`)),
  },
  {
    id: 'DB67', letter: 'L', effect: 'outage', source: `${TRIED}: "Illegal or unknown default time zone", "Error while setting value"`,
    title: 'A value with which only some servers start',
    explanation: 'The name of a time zone, UTC too, needs the time zone tables, which a new server lacks. On current MariaDB wsrep_debug is no switch.',
    remediation: "Write `default_time_zone = '+00:00'` and `wsrep_debug = 1` or `0`.",
    evaluate: (estate) => [
      ...counting(estate, 'default_time_zone').filter(({ option }) => /^(?:UTC|GMT|[A-Z][a-z]+\/\w+)$/.test(option.value)).map((found) => at(found, `without time zone tables the server does not start with ${found.option.value}`)),
      ...counting(estate, 'wsrep_debug').filter(({ option }) => /^(?:on|off|true|false)$/i.test(option.value)).map((found) => at(found, `current MariaDB refuses wsrep_debug = ${found.option.value}`)),
    ],
  },
]; // prettier-ignore

export default rules;

function at({ file, option }: Placed, message: string): Hit {
  return hit(file, option, message);
}

function counting(estate: Estate, key: string): readonly Placed[] {
  return estate.hosts.flatMap((host) => host.mycnf(key) ?? []);
}

/** `16M` in bytes; NaN for what is no number. */
function amount(text: string): number {
  const [, digits, unit = ''] = /^(\d+)([KMG])?$/i.exec(text) ?? [];
  return Number(digits) * 1024 ** ['', 'K', 'M', 'G'].indexOf(unit.toUpperCase());
}

function mayBeMariadb(estate: Estate, host: HostFacts): boolean {
  const named = host.of('mycnf').some(({ text }) => /maria/i.test(text));
  return named || isMariadb(host) || estate.installed('mariadb-server', host.name) === true;
}
