// DC: the checks that Galera and the server make of each other's settings before a member starts.
// Sources: Galera gcomm/src/evs_proto.cpp, pc_proto.hpp, gmcast.cpp, gcs/src/gcs_params.cpp; MariaDB sql/wsrep_mysqld.cc
import { mariadbName } from '../../../formats/overrides.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import type { Estate, HostFacts } from '../../estate.ts';
import { OF_OTHER_SERVERS } from '../../releases/tables.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { databaseOptions } from '../../views/database-options.ts';
import { at, isOn } from '../../views/database-settings.ts';
import { isMariadb, provider } from '../../views/galera.ts';
import type { ProviderEntry } from '../../views/galera.ts';

const SEEN = 'MariaDB 11.8 with Galera 26.4, seen';
/** In seconds, or in messages. */
const DEFAULTS: Readonly<Record<string, number>> = {
  'evs.suspect_timeout': 5,
  'evs.inactive_timeout': 15,
  'evs.keepalive_period': 1,
  'evs.inactive_check_period': 0.5,
  'evs.user_send_window': 2,
  // Percona's; that of MariaDB is 4.
  'evs.send_window': 10,
};
/** The first may not exceed the second divided by the number. */
const BOUNDS: readonly (readonly [string, string, number, string])[] = [
  ['evs.keepalive_period', 'evs.suspect_timeout', 3, 'a third of '],
  ['evs.inactive_check_period', 'evs.suspect_timeout', 2, 'half of '],
  ['evs.install_timeout', 'evs.inactive_timeout', 1, ''],
  ['evs.keepalive_period', 'evs.install_timeout', 1, ''],
  ['evs.user_send_window', 'evs.send_window', 1, ''],
];
const HIGHEST: ReadonlyMap<string, number> = new Map([
  ['pc.weight', 254],
  ['gmcast.segment', 254],
  ['gcs.fc_factor', 1],
]);

const rules: readonly Rule[] = [
  {
    id: 'DC11', letter: 'C', effect: 'outage', source: `${SEEN}: "is out of range"; gcomm/src/evs_proto.cpp`,
    title: 'An option of Galera is beyond what it or another one allows',
    explanation: 'The member does not start. Galera 26.4 often hides the reason behind "Failed to set thread schedparams".',
    remediation: 'Change the timers together: evs.keepalive_period (PT1S) may be a third and evs.inactive_check_period (PT0.5S) half of evs.suspect_timeout (PT5S), evs.install_timeout at most evs.inactive_timeout (PT15S).',
    evaluate: (estate) => estate.hosts.flatMap((host) => {
      const entries = new Map(provider(host).map((entry) => [entry.key, entry]));
      return [...tooHigh(entries), ...unfit(entries)];
    }),
  },
  {
    id: 'DC14', letter: 'H', effect: 'outage', source: `${SEEN}: "unknown variable"; percona/pxc-docs: wsrep-system-index.md`,
    title: 'A wsrep option that the server does not have',
    explanation: 'The member does not start after the next restart: "unknown variable". Names from `SHOW STATUS`, such as wsrep_cluster_size, are no options.',
    remediation: 'Remove the line, or write the name that `mariadbd --verbose --help | grep wsrep` has: wsrep_node_address, `wsrep_sst_auth = USER:PASSWORD`, wsrep_slave_threads, wsrep_mode.',
    judgesName: true,
    evaluate: strangeNames,
  },
  {
    id: 'DC15', letter: 'C', effect: 'outage', source: `${SEEN}: "Option --log-slave-updates is required", "Memory locking is not supported"`,
    title: 'A setting of the server with which Galera is not started',
    explanation: 'The server checks this before it loads Galera, and ends.',
    remediation: 'Write `log_slave_updates = ON` beside wsrep_gtid_mode and log_bin. Remove `memlock`.',
    missesLines: true,
    evaluate: (estate) => estate.hosts.filter((host) => isOn(host.mycnf('wsrep_on'))).flatMap(refusedBeside),
  },
]; // prettier-ignore

export default rules;

type Entries = ReadonlyMap<string, ProviderEntry>;

function tooHigh(entries: Entries): readonly Hit[] {
  return [...HIGHEST].flatMap(([key, most]) => {
    const entry = entries.get(key);
    return entry !== undefined && Number(entry.text) > most ? [hit(entry.file, entry, `${key} ends at ${most}`)] : [];
  });
}

function unfit(entries: Entries): readonly Hit[] {
  const valueOf = (key: string) => {
    const text = entries.get(key)?.text;
    return text === undefined ? (DEFAULTS[key] ?? Number.NaN) : numberOf(text);
  };
  const shown = (key: string) => `${key} (${entries.get(key)?.text ?? `${DEFAULTS[key]} by default`})`;
  return BOUNDS.flatMap(([small, large, times, share]) => {
    const entry = entries.get(small) ?? entries.get(large);
    // DB47 has that.
    const isTold = large === 'evs.send_window' && entries.has(small) && entries.has(large);
    const isAbove = valueOf(small) * times > valueOf(large) + 1e-9;
    if (entry === undefined || isTold || !isAbove) return [];
    const limit = large === 'evs.send_window' && !entries.has(large) ? `the default of ${large}` : shown(large);
    return [hit(entry.file, entry, `${shown(small)} is above ${share}${limit}`)];
  });
}

/** Seconds of PT1M30S, or the bare number; NaN for all else. */
function numberOf(text: string): number {
  if (/^[\d.]+$/.test(text)) return Number(text);
  const parts = /^PT(?=\d)(?:(\d{1,9})H)?(?:(\d{1,9})M)?(?:([\d.]{1,20})S)?$/.exec(text);
  return parts === null
    ? Number.NaN
    : Number(parts[1] ?? 0) * 3600 + Number(parts[2] ?? 0) * 60 + Number(parts[3] ?? 0);
}

function strangeNames(estate: Estate): readonly Hit[] {
  const ofMariadb = new Set(estate.hosts.filter(isMariadb).flatMap((host) => host.of('mycnf')));
  return flatMapped(databaseOptions(estate), ({ file, option, listed, misspelt }) => {
    const name = mariadbName(option.key);
    // The plug-in wsrep_provider makes a variable of each option of the library; mysqld_safe reads wsrep_urls.
    if (listed || misspelt || !/^wsrep_(?!provider_|urls$)\w+$/.test(name)) return [];
    if (!OF_OTHER_SERVERS.includes(name))
      return [hit(file, option, `neither MariaDB 11.8 nor Percona XtraDB Cluster 8 has ${option.key}`)];
    return ofMariadb.has(file) ? [hit(file, option, `MariaDB 11.8 does not have ${option.key}`)] : [];
  });
}

function refusedBeside(host: HostFacts): readonly Hit[] {
  const [lock, mode] = ['memlock', 'wsrep_gtid_mode'].map((key) => host.mycnf(key));
  const lacksUpdates = host.mycnf('log_bin') !== undefined && !isOn(host.mycnf('log_slave_updates'));
  return [
    // Without the right to lock memory the server drops the option.
    ...(lock !== undefined && isOn(lock) ? [{ ...at(lock, 'Galera refuses memlock'), isUnsure: true as const }] : []),
    ...(mode !== undefined && isOn(mode) && lacksUpdates
      ? [at(mode, 'wsrep_gtid_mode with log_bin needs log_slave_updates')]
      : []),
  ];
}
