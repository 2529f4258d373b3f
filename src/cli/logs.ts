// hastack logs: the newest log entries of all hosts in one list, also of hosts that are down.
import type { FoundLogs, LogEntry, LogQuery } from '../model/central-logs.ts';
import type { Cluster } from '../model/cluster.ts';
import { HastackError } from '../model/error.ts';
import { printable } from '../render/style.ts';
import { command } from './command.ts';
import type { Call } from './command.ts';
import { word } from './guest-image.ts';
import { requireHost } from './limit.ts';
import { localTime } from './local-time.ts';
import { filterOf } from './logs-filter.ts';
import type { LogsFlags } from './logs-filter.ts';
import { prepareRun } from './run-input.ts';
import { specArgument } from './spec-argument.ts';

export const logsCommand = command<LogsFlags, [string]>({
  brief: 'Show the logs of all hosts in one list, also of a host that is down',
  usage: '[--host HOST,…] [--service NAME] [--since TIME] [--until TIME] [--request ID] [--lines N] [--lab] [SPEC]',
  description: [
    'Prints the newest entries that match all filters, the oldest first, in the time zone of this machine.',
    'With `services: { logs: true }` they include the log files of OpenStack, RabbitMQ, Ceph and OVN, and hosts that are down.',
    'Without it, only the journals of hosts that answer are read.',
    'TIME is an age (90s, 15m, 2h, 3d) or a moment (2027-03-01, "2027-03-01 14:05", 2027-03-01T14:05:30Z).',
    'Changes nothing. Exits 1 when neither the journal nor a copy of some host could be read, 3 when that holds for all.',
  ].join('\n'),
  examples: [
    { command: 'hastack logs --host ctl1', does: 'its last 200 entries, even if it is down' },
    { command: 'hastack logs --service nova --since 15m', does: 'all parts of Nova on all hosts' },
    { command: 'hastack logs --service kernel --until "2027-03-01 14:05"', does: 'what came before that minute' },
    { command: 'hastack logs --request req-7b0f6c1e-52c4-4a8e-9d31-0c5e8a7f2b64', does: 'one API request' },
    { command: 'hastack logs --since 1h --lines 5000 --json', does: 'for scripts' },
  ],
  uses: ['lab', 'state'],
  flags: {
    host: word('HOST,…', 'Only these hosts'),
    service: word('NAME', 'A service of the spec (galera), a unit (nova-compute) or a program (kernel)'),
    since: word('TIME', 'Nothing older'),
    until: word('TIME', 'Nothing newer'),
    request: word('ID', 'An OpenStack request id, as in the header X-Openstack-Request-Id'),
    lines: word('N', 'How many entries; 200 unless given, 10000 at most'),
  },
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: showLogs,
});

async function showLogs(call: Call<LogsFlags>, spec: string): Promise<number> {
  const { flags, world } = call;
  const filter = filterOf(flags, world.clock.now());
  const prepared = await prepareRun(call, { spec, command: 'logs', emit: () => undefined, withoutFiles: true });
  if ('entered' in prepared) return prepared.entered;
  const { cluster } = prepared.input;
  const isCentral = 'logs' in cluster.services;
  if (filter.request !== undefined && !isCentral) {
    const hint = `Write services: { logs: true } into ${spec} and run \`hastack apply\`. Later requests can then be found.`;
    throw new HastackError({ code: 'usage', message: '--request needs central logs', hint });
  }
  const query = { ...filter, hosts: hostsOf(cluster, flags.host) };
  const { logsFlow } = await import('../operations/logs/flow.ts');
  const found = await logsFlow(prepared.input, query);
  world.stdout.write(flags.json ? `${JSON.stringify(found)}\n` : found.entries.map(entryText).join(''));
  if (!flags.json) world.stderr.write(notesText(found, { query, isCentral }));
  return exitCodeOf(found);
}

function hostsOf(cluster: Cluster, list: string | undefined): readonly string[] {
  const names = list?.split(',').map((name) => name.trim()) ?? cluster.hosts.map(({ name }) => name);
  for (const name of names) requireHost(cluster, name, `--host names \`${name}\``);
  return [...new Set(names)];
}

export function exitCodeOf({ readFrom }: FoundLogs): number {
  const unread = Object.values(readFrom).map((sources) => sources.length === 0);
  return unread.every(Boolean) ? 3 : Number(unread.includes(true));
}

/** Anybody can get text into a log: it must neither control the terminal nor pass for another entry. */
export function entryText({ time, host, source, message }: LogEntry): string {
  const line = `${localTime(time)}${time.slice(19, 23)} ${host} ${source.replace(/^\/.*\//, '')}: ${message.trimEnd()}`;
  return `${printable(line).replaceAll('\n', '\n    ')}\n`;
}

export function notesText(found: FoundLogs, { query, isCentral }: { query: LogQuery; isCentral: boolean }): string {
  const { entries, more, readFrom, failures } = found;
  const copied = Object.entries(readFrom).filter(([host, sources]) => sources.length > 0 && !sources.includes(host));
  const named = query.service === undefined ? '' : ` --service takes a service of the spec, a unit or a program.`;
  return [
    ...failures.map(({ host, message, hint }) => `not read: ${host}: ${message}\n  hint: ${hint}`),
    ...copied.map(([host, sources]) => `${host}: read from the copies on ${sources.join(', ')}`),
    ...(entries.length === 0 && exitCodeOf(found) !== 3 ? [`No entry matches.${named}`] : []),
    ...(more ? [`These are the newest ${entries.length} entries. For older ones use --lines or --until.`] : []),
    ...(isCentral ? [] : ['Log files and hosts that are down are left out: they need services: { logs: true }.']),
  ]
    .map((note) => `${printable(note)}\n`)
    .join('');
}
