// DB: the values of wsrep_* that Galera takes apart by itself: its options and addresses. Tried with garbd 26.4.
// Sources: galerautils/src/gu_config.cpp, gu_datetime.cpp; MariaDB sql/wsrep_check_opts.cc
import { parseProviderOptions } from '../../../formats/wsrep-provider-options.ts';
import { isWithinEdits } from '../../../lib/nearest.ts';
import type { HostFacts } from '../../estate.ts';
import { PROVIDER_OPTIONS } from '../../releases/tables.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { addresses, membersOf, provider } from '../../views/galera.ts';
import { isStandIn } from '../../views/stand-ins.ts';

const TRIED = 'garbd 26.4, tried with such values';
const PERIOD = /^(?:evs|gmcast|pc|repl)\.(?:\w+_(?:timeout|period)|delay_margin|time_wait|linger)$/;
const NUMBER =
  /^(?:gcache\.\w*size|gcs\.(?:fc_limit|max_packet_size)|evs\.(?:\w*send_window|auto_evict|max_install_timeouts)|pc\.weight|gmcast\.segment|base_port)$/;
const FAMILY =
  /^(?:(?:cert|evs|gcache|gcomm|gcs|gmcast|ist|pc|protonet|repl|socket|allocator)\.|base_|debug$|dbug$|signal$)/;
const SWITCH =
  /^(?:gcache\.recover|gcs\.(?:fc_master_slave|fc_single_primary|sync_donor)|cert\.(?:log_conflicts|optimistic_pa)|pc\.(?:recovery|ignore_sb|ignore_quorum|wait_prim|checksum|npvo)|socket\.ssl)$/;
const LOOPBACK = /^(?:127\.|localhost\b|\[?::1\b)/;
const METHODS = [
  'rsync',
  'rsync_wan',
  'mariabackup',
  'mysqldump',
  'xtrabackup',
  'xtrabackup-v2',
  'clone',
  'backup',
  'skip',
];

const rules: readonly Rule[] = [
  {
    id: 'DB47', letter: 'C', effect: 'outage', source: `${TRIED}; https://github.com/mariadb-corporation/galera/issues/99, 318 and 365`,
    title: 'wsrep_provider_options in a form that Galera refuses',
    explanation: 'The member does not start; older releases say only "non-standard exception".',
    remediation: 'Write one line, `"name=value; name=value"`, with nothing behind the closing quote, and times as PT15S.',
    evaluate: (estate) => estate.hosts.flatMap(providerFaults),
  },
  {
    id: 'DB48', letter: 'H', effect: 'outage', source: `${TRIED}: "Failed to resolve", "Backend not supported"`,
    title: 'Galera cannot read the list of members',
    explanation: 'It does not reach the members that are written so. When none of the others is up, this one does not start.',
    remediation: 'Write `gcomm://A,B,C`: once, with commas, without spaces, and with no port but that of Galera (4567).',
    evaluate: (estate) => addresses(estate).flatMap(({ file, option }) => {
      const why = isStandIn(option.value) ? undefined : listFault(option.value);
      return why === undefined ? [] : [hit(file, option, why)];
    }),
  },
  {
    id: 'DB49', letter: 'H', effect: 'outage', source: 'MariaDB sql/wsrep_check_opts.cc; https://github.com/mrlesmithjr/ansible-mariadb-galera-cluster/pull/68',
    title: 'A setting with which no state transfer can work',
    explanation: 'The cluster runs until a member needs a copy of the data: then that member stays out.',
    remediation: 'Write this host’s own address, without a port, into wsrep_node_address, `USER:PASSWORD` into wsrep_sst_auth, and `mariabackup` or another method that exists.',
    evaluate: (estate) => estate.hosts.flatMap((host) => [...ownAddresses(host), ...transfer(host)]),
  },
]; // prettier-ignore

export default rules;

function providerFaults(host: HostFacts): readonly Hit[] {
  const found = host.mycnf('wsrep_provider_options');
  if (found === undefined || isStandIn(found.option.value)) return [];
  const { file, option } = found;
  if (/^["']/.test(option.value))
    return [
      hit(file, option, 'the quote is not closed at the very end of the line, so it counts as part of the value'),
    ];
  if (parseProviderOptions(option.value).problems.length > 0) return [hit(file, option, 'a part is not name=value')];
  const entries = provider(host);
  const window = Number(entries.findLast(({ key }) => key === 'evs.send_window')?.text ?? Number.NaN);
  return entries.flatMap((entry) => {
    const tooWide = entry.key === 'evs.user_send_window' && Number(entry.text) > window;
    const why = tooWide ? 'evs.user_send_window is above evs.send_window' : entryFault(entry.key, entry.text);
    return why === undefined ? [] : [hit(file, entry, why)];
  });
}

function entryFault(key: string, text: string): string | undefined {
  if (/[\s,][a-z]+\.\w+\s*=/.test(text)) return `a semicolon is missing behind the value of ${key}`;
  if (!FAMILY.test(key)) return `Galera has no option ${key}`;
  const meant = misspelt(key);
  if (meant !== undefined) return `Galera has no option ${key}; ${meant} is written nearly so`;
  if (SWITCH.test(key) && !/^(?:[01yn]|on|off|no|yes|yep|yeah|sure|none|nope|true|false)$/i.test(text))
    return `${key} takes yes or no, not \`${text}\``;
  if (key === 'gcs.fc_factor' && Number.isNaN(Number(text)))
    return `${key} takes a number such as 0.8, not \`${text}\``;
  if (NUMBER.test(key) && /^\d+[kmgt]i?b$/i.test(text)) return `${key} takes one letter as its unit, not \`${text}\``;
  if (PERIOD.test(key) && !/^(?:P[\dYMDTHS.]*[YMDHS]|[\d.]+)$/.test(text))
    return `${key} takes a time such as PT15S, not \`${text}\``;
  if (NUMBER.test(key) && !/^\d+(?:$|[kmgtx])/i.test(text)) return `${key} takes a whole number, not \`${text}\``;
  if (key === 'gmcast.listen_addr' && /^[\d.]+:\d+$/.test(text)) return `${key} needs tcp:// before ${text}`;
  return undefined;
}

/** Other builds have options of their own: only what is nearly a known one counts. */
function misspelt(key: string): string | undefined {
  if (key.length > 40 || PROVIDER_OPTIONS.includes(key)) return undefined;
  return PROVIDER_OPTIONS.find((known) => isWithinEdits(key, known, key.length < 14 ? 1 : 2));
}

function listFault(value: string): string | undefined {
  const [, scheme, list = ''] = /^(\w+):\/\/([^?]*)/.exec(value) ?? [];
  if (scheme === undefined || scheme === 'dummy') return undefined;
  if (scheme !== 'gcomm') return `${scheme}:// is not gcomm://`;
  if (list.includes('://')) return 'gcomm:// stands more than once';
  if (list.includes(';')) return 'a semicolon counts as part of a name';
  if (/\s/.test(list.trimEnd())) return 'a space counts as part of a name';
  if (/^(?:[^,]*,)?[\d.]+:(?:\d{6}|[a-z])/i.test(list)) return 'what follows a colon is no port';
  const port = /:(3306|4444|4568)(?:,|$)/.exec(list)?.[1];
  // Several members on one host have ports of their own.
  return port === undefined || /:4567\b/.test(list) || LOOPBACK.test(list)
    ? undefined
    : `${port} is not the port of Galera`;
}

function ownAddresses(host: HostFacts): readonly Hit[] {
  const hasOthers = membersOf(host.mycnf('wsrep_cluster_address')).some((member) => !LOOPBACK.test(member));
  return ['wsrep_node_address', 'wsrep_sst_receive_address']
    .flatMap((key) => host.mycnf(key) ?? [])
    .filter(({ option: { value } }) => hasOthers && !isStandIn(value))
    .filter(({ option: { value } }) => LOOPBACK.test(value) || /^0\.0\.0\.0|,|:\/\/|:3306$|\.\d+\/\d\d?$/.test(value))
    .map(({ file, option }) => hit(file, option, `a donor cannot send to ${option.value}`));
}

function transfer(host: HostFacts): readonly Hit[] {
  const method = host.mycnf('wsrep_sst_method');
  if (method === undefined) return [];
  const name = method.option.value;
  // A method may be a script of one's own: only what is nearly a known one counts.
  const bare = name.toLowerCase().replace(/^wsrep_sst_/, '');
  const meant = METHODS.includes(name) ? undefined : METHODS.find((known) => isWithinEdits(bare, known, 2));
  if (meant !== undefined) return [hit(method.file, method.option, { message: `there is no method ${name}`, write: `wsrep_sst_method = ${meant}` })]; // prettier-ignore
  const account = host.mycnf('wsrep_sst_auth');
  if (account === undefined || !name.includes('backup') || /^(?:root|mysql|)$|[:$%{<]/.test(account.option.value))
    return [];
  return [hit(account.file, account.option, 'wsrep_sst_auth has no colon between user and password')];
}
