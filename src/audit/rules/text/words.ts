// TY: options and values that are misspelt, for formats whose programs take any line: they pass over it, fall back to
// a default, or do not start. Only what is close to a known word counts as misspelt; other unknown words may be newer
// than this list. Manuals: keepalived.conf(5), corosync.conf(5), drbd.conf(5), MariaDB, Galera, RabbitMQ, oslo.config
import { deepStatementsOf } from '../../../formats/brace-conf-read.ts';
import { optionIn, sectionsAt } from '../../../formats/corosync-conf-read.ts';
import type { Place } from '../../../formats/document.ts';
import { linesOf } from '../../../formats/haproxy-cfg-read.ts';
import { mariadbName } from '../../../formats/overrides.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import { slipsOf } from '../../../lib/nearest.ts';
import type { AuditFile, Estate } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Rule } from '../../rule.ts';
import { databaseOptions } from '../../views/database-options.ts';
import { isMember, provider } from '../../views/galera.ts';
import { osloOptions } from '../../views/oslo-options.ts';
import { coreOptions } from '../../views/rabbit-keys.ts';
import { setting, vrrpInstances } from '../../views/vrrp.ts';
import { isBlank } from '../../views/stand-ins.ts';

const GALERA = (
  'base_host base_port cert.log_conflicts cert.optimistic_pa evs.auto_evict evs.causal_keepalive_period evs.debug_log_mask ' +
  'evs.delay_margin evs.delayed_keep_period evs.evict evs.inactive_check_period evs.inactive_timeout evs.info_log_mask ' +
  'evs.install_timeout evs.join_retrans_period evs.keepalive_period evs.max_install_timeouts evs.send_window evs.stats_report_period ' +
  'evs.suspect_timeout evs.use_aggregate evs.user_send_window evs.version evs.view_forget_timeout gcache.dir gcache.keep_pages_count ' +
  'gcache.keep_pages_size gcache.mem_size gcache.name gcache.page_size gcache.recover gcache.size gcomm.thread_prio gcs.fc_debug ' +
  'gcs.fc_factor gcs.fc_limit gcs.fc_master_slave gcs.fc_single_primary gcs.max_packet_size gcs.max_throttle gcs.recv_q_hard_limit ' +
  'gcs.recv_q_soft_limit gcs.sync_donor gmcast.listen_addr gmcast.mcast_addr gmcast.mcast_ttl gmcast.peer_timeout gmcast.segment ' +
  'gmcast.time_wait gmcast.version ist.recv_addr ist.recv_bind pc.announce_timeout pc.bootstrap pc.checksum pc.ignore_quorum ' +
  'pc.ignore_sb pc.linger pc.npvo pc.recovery pc.version pc.wait_prim pc.wait_prim_timeout pc.wait_restored_prim_timeout pc.weight ' +
  'protonet.backend protonet.version repl.causal_read_timeout repl.commit_order repl.key_format repl.max_ws_size repl.proto_max ' +
  'socket.checksum socket.recv_buf_size socket.send_buf_size socket.ssl socket.ssl_ca socket.ssl_cert socket.ssl_cipher ' +
  'socket.ssl_compression socket.ssl_key socket.ssl_password_file'
).split(' ');
const COROSYNC = (
  'provider expected_votes two_node wait_for_all last_man_standing last_man_standing_window auto_tie_breaker auto_tie_breaker_node allow_downscale ' +
  'version cluster_name transport crypto_cipher crypto_hash secauth token_retransmit token_coefficient token_retransmits_before_loss_const ' +
  'token_warning max_network_delay fail_recv_const send_join join_timeout merge_timeout window_size max_messages miss_count_const netmtu ' +
  'heartbeat_failures_allowed downcheck consensus bindnetaddr broadcast mcastaddr mcastport linknumber ringnumber knet_transport ' +
  'knet_link_priority knet_ping_interval knet_ping_timeout knet_ping_precision knet_pong_count knet_mtu knet_compression_model knet_compression_level ' +
  'knet_compression_threshold link_mode ip_version interface ring0_addr ring1_addr ring2_addr ring3_addr ring4_addr ring5_addr ring6_addr ring7_addr ' +
  'logfile logfile_priority syslog_facility syslog_priority timestamp fileline function_name to_stderr to_logfile to_syslog blackbox block_unlisted_ips ' +
  'cancel_token_hold_on_retransmit rrp_problem_count_timeout rrp_problem_count_threshold rrp_problem_count_mcast_threshold rrp_token_expired_timeout ' +
  'rrp_autorecovery_check_timeout seqno_unchanged_const threads vsftype clear_node_high_bit sync_timeout heuristics algorithm tie_breaker host port ' +
  'exec_check exec_master allow_knet_handle_fallback keyfile nodeid name debug subsys mode interval timeout votes'
).split(' ');
/** Formats whose programs tell capitals from small letters in such values. */
const EXACT: ReadonlySet<string> = new Set(['haproxy', 'keepalived', 'rabbitmq']);

const rules: readonly Rule[] = [
  {
    id: 'TY05', letter: 'H', effect: 'outage', source: 'the manuals of the formats: values of the option',
    title: 'A value that the option does not take',
    explanation: 'The program stops at it, or takes its default: it does not do what is written.',
    remediation: 'Write one of the values that the manual names.',
    evaluate: (estate) => values(estate).filter(({ file, text, known }) => !known.some((value) => value === text || (!EXACT.has(file.kind) && value.toLowerCase() === text.toLowerCase()))).map(({ file, place, key, text, known }) => hit(file, place, `${key} is \`${text}\`; it may be ${known.join(', ')}`)),
  },
  {
    id: 'TY06', letter: 'H', effect: 'outage', source: 'the manuals of MariaDB, Galera, RabbitMQ and the OpenStack services: names of options',
    title: 'A misspelt option',
    explanation: 'OpenStack services pass over an option they do not know, and keep their default; MariaDB, Galera and RabbitMQ do not start.',
    remediation: 'Write the option as the manual has it.',
    evaluate: (estate) => flatMapped(options(estate), ({ file, place, key, meant }) => (meant === undefined ? [] : [hit(file, place, { message: `\`${key}\` is no option`, write: meant })])),
  },
]; // prettier-ignore

export default rules;

interface Value {
  readonly file: AuditFile;
  readonly place: Place;
  readonly key: string;
  readonly text: string;
  readonly known: readonly string[];
}

/** Values of options that take one of few words. */
function values(estate: Estate): readonly Value[] {
  return [...vrrpValues(estate), ...haproxyValues(estate), ...clusterValues(estate), ...databaseValues(estate), ...listedValues(estate)]; // prettier-ignore
}

function vrrpValues(estate: Estate): readonly Value[] {
  return vrrpInstances(estate).flatMap(({ file, node }) => {
    const found = [
      { at: setting(node, 'state'), known: ['MASTER', 'BACKUP'] },
      { at: setting(setting(node, 'authentication'), 'auth_type'), known: ['PASS', 'AH'] },
    ];
    return flatMapped(found, ({ at, known }) =>
      at === undefined ? [] : [{ file, place: at, key: at.words[0] ?? '', text: at.words[1] ?? '', known }],
    );
  });
}

function haproxyValues(estate: Estate): readonly Value[] {
  const known = ['tcp', 'http', 'health', 'log', 'spop', 'haterm'];
  return estate.of('haproxy').flatMap((file) =>
    file.document.sections
      .filter(({ keyword }) => /^(?:defaults|frontend|backend|listen)$/.test(keyword))
      .flatMap((section) => linesOf(section, 'mode'))
      .map((line) => ({ file, place: line, key: 'mode', text: line.words[1]?.text ?? '', known })),
  ); // prettier-ignore
}

function clusterValues(estate: Estate): readonly Value[] {
  const corosync = estate.of('corosync').flatMap((file) =>
    Object.entries({
      'quorum.provider': ['corosync_votequorum'],
      'totem.transport': ['knet', 'udpu', 'udp'],
      'totem.crypto_cipher': ['none', 'aes256', 'aes192', 'aes128', '3des'],
    }).flatMap(([path, known]) => {
      const [section = '', key = ''] = path.split('.');
      const option = sectionsAt(file.document.nodes, section).flatMap(({ nodes }) => optionIn(nodes, key) ?? []).at(-1);
      return option === undefined ? [] : [{ file, place: option, key, text: option.value, known }];
    }),
  ); // prettier-ignore
  const drbd = estate.of('drbd').flatMap((file) =>
    Object.entries({ protocol: ['A', 'B', 'C'], fencing: ['dont-care', 'resource-only', 'resource-and-stonith'] })
      .flatMap(([key, known]) => deepStatementsOf(file.document.statements, key).map((each) => ({ file, place: each, key, text: each.words[1]?.text ?? '', known }))),
  ); // prettier-ignore
  const pacemaker = estate.of('pacemaker').flatMap((file) =>
    file.document.properties
      .filter(({ key }) => key === 'no-quorum-policy')
      .map((option) => ({ file, place: option, key: option.key, text: option.value, known: ['stop', 'freeze', 'ignore', 'demote', 'fence', 'suicide'] })),
  ); // prettier-ignore
  return [...corosync, ...drbd, ...pacemaker];
}

function databaseValues(estate: Estate): readonly Value[] {
  return estate.hosts.flatMap((host) => {
    const found = host.mycnf('binlog_format');
    if (found === undefined) return [];
    const known = ['ROW', 'STATEMENT', 'MIXED'];
    return [{ file: found.file, place: found.option, key: 'binlog_format', text: found.option.value, known }];
  });
}

/** Options that the program itself declares with the values that they take. */
function listedValues(estate: Estate): readonly Value[] {
  return flatMapped([...osloOptions(estate), ...coreOptions(estate)], ({ file, option, entry }) => {
    const known = entry?.values?.split('|') ?? [];
    const isOpen = known.length < 2 || isBlank(option.value);
    return isOpen ? [] : [{ file, place: option, key: option.key, text: option.value, known }];
  });
}

interface Named {
  readonly file: AuditFile;
  readonly place: Place;
  readonly key: string;
  /** What was probably meant, when it is no option. */
  readonly meant: string | undefined;
}

function options(estate: Estate): readonly Named[] {
  const find = { galera: slipsOf(GALERA), corosync: slipsOf(COROSYNC) }; // prettier-ignore
  return [
    ...flatMapped(databaseOptions(estate), ({ file, option, meant, misspelt }) => (misspelt && meant !== undefined ? [{ file, place: option, key: mariadbName(option.key), meant }] : [])),
    ...estate.hosts.filter(isMember).flatMap((host) => provider(host).map((option) => ({ file: option.file, place: option, key: option.key, meant: find.galera(option.key) }))),
    ...estate.of('corosync').flatMap((file) => ['totem', 'quorum', 'nodelist.node', 'totem.interface'].flatMap((path) => sectionsAt(file.document.nodes, path)).flatMap(({ nodes }) => nodes).flatMap((node) => (node.kind === 'option' ? [{ file, place: node, key: node.key, meant: find.corosync(node.key) }] : []))),
    ...flatMapped([...osloOptions(estate), ...coreOptions(estate)], ({ file, option, meant }) => (meant === undefined ? [] : [{ file, place: option, key: option.key, meant }])),
  ]; // prettier-ignore
}
