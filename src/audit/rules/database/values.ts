// DB: lines of my.cnf whose name is right, and whose value or place is not. Each form was tried on MariaDB 10.11.
// Sources: mysys/my_getopt.c, mysys/my_default.c, `mariadbd --verbose --help`
import type { Option, Section } from '../../../formats/document.ts';
import { mariadbName } from '../../../formats/overrides.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import { editDistance, isWithinEdits } from '../../../lib/nearest.ts';
import type { HostFacts } from '../../estate.ts';
import { CHARACTER_SETS, CHOICES, SQL_MODES, SWITCHES, WHOLE_NUMBERS } from '../../releases/tables.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { databaseOptions } from '../../views/database-options.ts';
import { isBlank, isStandIn } from '../../views/stand-ins.ts';

const TRIED = 'MariaDB 10.11, tried with such files';
/** No client has these. */
const SERVER_ONLY =
  /^(?:wsrep_(?!urls)|innodb_|query_cache_|binlog_format$|max_connections$|max_connect_errors$|default_storage_engine$|(?:character_set|collation)_server$|skip_name_resolve$|sql_mode$|(?:wait|interactive)_timeout$|log_bin$|expire_logs_days$|table_open_cache$|thread_cache_size$|lower_case_table_names$)/;
const NOT_THE_SERVER =
  /^(?:client|client-mariadb|mariadb-client|mysql|mysqldump|mysqladmin|mysql_upgrade|(?:my)?isamchk|mysqlhotcopy|mysqld[_-]safe|wsrep|default|mysql[_-]server|embedded|sst|mariabackup)$/;

const rules: readonly Rule[] = [
  {
    id: 'DB42', letter: 'C', effect: 'outage', source: `${TRIED}: "Unknown suffix", "Error while setting value"`,
    title: 'A value that the database server refuses',
    explanation: 'The server does not start after the next restart.',
    remediation: 'Write whole numbers with K, M or G, and words as the manual has them. A comment behind a value begins with #, and no line ends with a semicolon.',
    evaluate: (estate) => flatMapped(databaseOptions(estate), ({ file, option }) => {
      const why = refusal(option);
      if (why === undefined) return [];
      return [hit(file, option, mayPass(option) ? { message: why, isUnsure: true } : why)];
    }),
  },
  {
    id: 'DB43', letter: 'H', effect: 'errors', source: `${TRIED}: "boolean value 'yes' wasn't recognized. Set to OFF."`,
    title: 'A switch that is meant to be on and counts as off',
    explanation: 'The server knows ON, TRUE and 1. It takes every other word for OFF, and starts with a warning.',
    remediation: 'Write `ON`, and nothing behind it. With wsrep_on, dump the server first: it ran alone, and on joining it loses what only it has.',
    evaluate: (estate) => databaseOptions(estate)
      .filter(({ option }) => SWITCHES.has(mariadbName(option.key)) && /^(?:y|yes|enabled?)$|^(?:on|true|1|yes)\s*[;,]/i.test(option.value))
      .map(({ file, option }) => hit(file, option, { message: `\`${option.value}\` switches ${option.key} off`, write: `${option.key} = ON` })),
  },
  {
    id: 'DB44', letter: 'C', effect: 'outage', source: `${TRIED}: "COLLATION ... is not valid for CHARACTER SET", "Unknown collation"`,
    title: 'Character set and collation do not exist or do not fit',
    explanation: 'The server does not start. Often one of the two comes from the file of the package and the other from a file of one’s own.',
    remediation: 'Set both in the file that is read last, such as `character-set-server = utf8mb4` and `collation-server = utf8mb4_general_ci`.',
    evaluate: (estate) => estate.hosts.flatMap(characterSets),
  },
  {
    id: 'DB45', letter: 'H', effect: 'errors', source: '`mariadbd --verbose --help`: "The following groups are read"; https://mariadb.com/kb/en/systemd/: the group of mysqld_safe is not read',
    title: 'Options of the database server in a group that it does not read',
    explanation: 'The server keeps its defaults, and the client programs that read the group end with "unknown variable". Under systemd nobody reads [mysqld_safe].',
    remediation: 'Move the lines under [mysqld]. They count from the next start on: check first that a datadir among them is where the data are.',
    evaluate: (estate) => estate.of('mycnf').flatMap((file) => file.document.sections.filter(isUnread).flatMap(({ name, options }) => {
      const strays = options.filter((option) => isStray(name, option));
      const more = strays.length > 1 ? ` and ${strays.length - 1} more` : '';
      return strays.slice(0, 1).map((option) => hit(file, option, `the server does not read [${name}], where ${option.key}${more} stands`));
    })),
  },
  {
    id: 'DB46', letter: 'H', effect: 'errors', source: 'MariaDB mysys/my_default.c: !includedir takes files that end in .cnf',
    title: 'A file of options that the database server passes over',
    explanation: 'From an included directory only files that end in .cnf are read: nothing in this one counts.',
    remediation: 'Rename the file so that it ends in .cnf.',
    evaluate: (estate) => estate.of('mycnf')
      .filter(({ name }) => /(?:mysql\/[\w.-]*conf\.d|my\.cnf\.d)\/[^/.]+(?:\.(?:conf|cfg|ini|config))?$/.test(name))
      .map((file) => hit(file, { line: 1, column: 1 }, 'the name does not end in .cnf')),
  },
  {
    id: 'DB50', letter: 'M', effect: 'upkeep', source: 'MariaDB: [client] and [mysqld] each have their own socket',
    title: 'Server and clients name different sockets',
    explanation: 'Checks, backups and the shell end with "Can\'t connect through socket", while the server runs.',
    remediation: 'Write the same `socket` under [client] and [mysqld].',
    evaluate: (estate) => estate.hosts.flatMap(sockets),
  },
  {
    id: 'DB51', letter: 'H', effect: 'upkeep', source: '`mariadbd --verbose --help`: innodb-force-recovery, skip-grant-tables',
    title: 'An option for a repair is still set',
    explanation: 'With innodb_force_recovery the server passes over damage and may refuse writes; with skip-grant-tables everybody may do everything; with wsrep_recover or tc-heuristic-recover it ends right after its start.',
    remediation: 'Remove the line when the repair is done, and restart the server.',
    evaluate: (estate) => estate.hosts.flatMap((host) => ['innodb_force_recovery', 'skip_grant_tables', 'wsrep_recover', 'tc_heuristic_recover'].flatMap((key) => host.mycnf(key) ?? []))
      .filter(({ option }) => /^(?:[1-6]|on|true|commit|rollback|)$/i.test(option.value))
      .map(({ file, option }) => hit(file, option, `${option.key} is set`)),
  },
]; // prettier-ignore

export default rules;

function refusal({ key, value, bare }: Option): string | undefined {
  const name = mariadbName(key).toLowerCase();
  if (WHOLE_NUMBERS.has(name)) {
    if (bare === true) return `${key} needs a value`;
    if (/^\d+%$/.test(value)) return `${key} takes a number, not a share such as ${value}`;
    // Of what follows the digits the server looks at one letter.
    const fits = /^$|^[+-]?\d+(?:$|[kmgtpe])/i.test(value) || isStandIn(value);
    return fits ? undefined : `${key} takes a whole number, not \`${value}\``;
  }
  if (/^\d*$/.test(value) || isStandIn(value)) return undefined;
  if (/^(?:pid_file|socket|datadir|log_error)$/.test(name) && /^[\w-]+ ?= ?\//.test(value))
    return `the path of ${key} begins with \`${value.slice(0, value.indexOf('/'))}\`, which is no directory`;
  if (name === 'bind_address' && /^[\w.-]+:\d+$|^[\d.]+(?:\s+\S|;|\/\d)/.test(value))
    return `${key} takes an address without port or mask, not \`${value}\``;
  if (name === 'log_bin' && value.endsWith('/')) return `${key} takes the beginning of a file name, not a directory`;
  if (name === 'socket' && value.endsWith('/')) return `${key} takes a file, not a directory`;
  if (name === 'default_time_zone' && /^[+-]\d+$/.test(value))
    return `${key} takes an offset with minutes, such as +08:00`;
  if (name === 'expire_logs_days' && /^\d+ ?(?:d|days?|;)$/i.test(value)) return `${key} takes a number alone`;
  if (name === 'default_storage_engine' && /^innodb\W/i.test(value)) return `there is no engine \`${value}\``;
  if (name === 'default_storage_engine' && editDistance(value.toLowerCase(), 'innodb') === 1)
    return `there is no engine \`${value}\``;
  if (name === 'sql_mode') {
    const odd = value.split(',').find((mode) => mode !== '' && !beginsOneOf(mode.trimEnd(), SQL_MODES));
    return odd === undefined ? undefined : `\`${odd}\` is no SQL mode; the list has commas and no spaces`;
  }
  const choices = CHOICES.get(name);
  if (choices === undefined || beginsOneOf(value, choices)) return undefined;
  return `${key} is \`${value}\`; it may be ${choices.join(', ')}`;
}

/** Current MariaDB passes over the value of a removed option, and reads a word that begins like a unit as 0. */
function mayPass({ key, value }: Option): boolean {
  const name = mariadbName(key);
  return (
    /^innodb_(?:buffer_pool_instances|thread_concurrency|log_files_in_group)$/.test(name) ||
    (WHOLE_NUMBERS.has(name) && /^[kmgtpe]/i.test(value))
  );
}

function beginsOneOf(text: string, words: Iterable<string>): boolean {
  return [...words].some((word) => word.toLowerCase().startsWith(text.toLowerCase()));
}

function characterSets(host: HostFacts): readonly Hit[] {
  const [set, collation] = ['character_set_server', 'collation_server']
    .map((key) => host.mycnf(key))
    .map((found) => (found === undefined || isBlank(found.option.value) ? undefined : found));
  // Of a list the server takes the first that it knows.
  const names = set?.option.value.toLowerCase().split(',') ?? [];
  const name = names.find((each) => CHARACTER_SETS.has(each));
  if (set !== undefined && !CHARACTER_SETS.has(name ?? ''))
    return [hit(set.file, set.option, `there is no character set \`${set.option.value}\``)];
  const own = collation?.option.value.toLowerCase().split('_')[0] ?? '';
  // Those of UCA 14 are for any Unicode set.
  if (collation === undefined || own === 'uca1400') return [];
  const { file, option } = collation;
  if (!CHARACTER_SETS.has(own)) return [hit(file, option, `there is no collation \`${option.value}\``)];
  if (name === undefined || name.replace('mb3', '') === own.replace('mb3', '')) return [];
  return [hit(file, option, `${option.value} is no collation of ${name}`)];
}

function isStray(group: string, { key, value }: Option): boolean {
  const name = mariadbName(key);
  // The scripts of a state transfer, the backup program and the embedded server have some options of the server.
  if (/^(?:sst|mariabackup|embedded)$/.test(group)) return /^wsrep_(?:on|provider|cluster|node|sst_method)/.test(name);
  // The examples that came with the server end so: a client takes it as a switch.
  if (name === 'interactive_timeout' && value === '') return false;
  // A client of MySQL may be told its own address.
  if (name === 'bind_address') return group !== 'client' || value === '0.0.0.0';
  return SERVER_ONLY.test(name) || (name === 'datadir' && /^(?:client|mysql|mysqldump)$/.test(group));
}

function isUnread({ name }: Section): boolean {
  const group = name.toLowerCase();
  if (NOT_THE_SERVER.test(group)) return true;
  // With a number or a suffix, a group is that of one of several servers.
  if (/^(?:mysqld|mariadb|galera)/.test(group)) return false;
  return ['mysqld', 'mariadb', 'galera'].some((known) => isWithinEdits(group, known, 2));
}

function sockets(host: HostFacts): readonly Hit[] {
  const plain = (path: string) => path.replace(/^\/var\/run\//, '/run/');
  const server = host.mycnfAll('socket').map(({ option }) => option.value);
  const clients = host
    .of('mycnf')
    .flatMap((file) =>
      file.document.sections
        .filter(({ name }) => name === 'client')
        .flatMap(({ options }) => options.filter(({ key }) => key === 'socket').map((option) => ({ file, option }))),
    );
  const last = server.at(-1);
  if (last === undefined || clients.some(({ option }) => plain(option.value) === plain(last))) return [];
  return clients.slice(-1).map(({ file, option }) => hit(file, option, `the server listens on ${last}`));
}
