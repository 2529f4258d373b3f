// What a host says of the two OVN databases, for `recover`: its members, and those of their clients that keep the
// position of the last database they read. One script per host; it changes nothing.
// Manual: ovsdb-server(1), cluster/status; ovsdb-tool(1), db-cid.
import { UNIT_STATE } from '../../resources/unit-scripts.ts';
import { OVN_DATABASES, OVN_DATABASE_NAMES } from '../shared/ovn.ts';
import type { OvnDatabase } from '../shared/ovn.ts';
import { controlSocket, databaseUnit } from './databases.ts';

/** Beside a database that was founded anew: when, in seconds since 1970, and the id of its cluster. */
export function birthFile(database: OvnDatabase): string {
  return `${OVN_DATABASES[database].file}.born`;
}

export interface RaftServer {
  /** First digits of its id. */
  readonly id: string;
  /** `ssl:10.0.0.1:6643` */
  readonly address: string;
  /** Milliseconds since it was last heard of, as the leader tells it. */
  readonly silentMs?: number;
}

export interface RaftEvidence {
  /** ActiveState of the server's unit. */
  readonly unit: string;
  readonly file: boolean;
  /** Of the file: which cluster it belongs to; empty when it never joined one. */
  readonly cluster: string;
  /** It was founded anew here, though members were missing. */
  readonly birth?: { readonly at: number; readonly cluster: string };
  /** What the running server says. */
  readonly status?: {
    readonly id: string;
    readonly text: string;
    readonly leads: boolean;
    readonly hasLeader: boolean;
    /** Index after the last entry of its log. */
    readonly end: number;
    readonly servers: readonly RaftServer[];
  };
}

export interface OvnEvidence {
  readonly databases: Readonly<Record<OvnDatabase, RaftEvidence>>;
  /** Running units that read the databases, and since when they run. */
  readonly clients: readonly { readonly unit: string; readonly since: number }[];
  /** ovn-controller runs and has no southbound database. */
  readonly cutOff: boolean;
}

const ASK = OVN_DATABASE_NAMES.map((database) => {
  const { file, schema } = OVN_DATABASES[database];
  return `
printf '${database} unit %s\\n' "$(unit_state ${databaseUnit(database)}.service)"
if [ -e ${file} ]; then printf '${database} file %s\\n' "$(ovsdb-tool db-cid ${file} 2>/dev/null)"; fi
[ ! -e ${birthFile(database)} ] || printf '${database} born %s\\n' "$(cat ${birthFile(database)})"
timeout 5 ovn-appctl -t ${controlSocket(database)} cluster/status ${schema} 2>/dev/null | sed 's/^/${database} status /'`;
}).join('');

export const READ_EVIDENCE = `${UNIT_STATE}${ASK}
for unit in $(systemctl list-units --plain --no-legend --state=active 'neutron-*.service' octavia-api.service octavia-driver-agent.service ovn-northd.service 2>/dev/null | cut -d' ' -f1); do
  printf 'client %s %s\\n' "$unit" "$(systemctl show --timestamp=unix -P ActiveEnterTimestamp -- "$unit" | tr -d @)"
done
if systemctl --quiet is-active ovn-controller.service 2>/dev/null; then
  [ "$(timeout 5 ovn-appctl -t ovn-controller connection-status 2>/dev/null)" = connected ] || echo 'cut off'
fi
exit 0
`;

/** Lines: `nb unit active`, `nb file <cluster>`, `nb born 1700000000 <cluster>`, `nb status Role: leader`, `client neutron-api.service 1700000000`. */
export function parseEvidence(output: string): OvnEvidence {
  const lines = output.split('\n');
  const after = (head: string): readonly string[] =>
    lines.filter((line) => line.startsWith(`${head} `)).map((line) => line.slice(head.length + 1));
  return {
    databases: { nb: parseRaft(after('nb')), sb: parseRaft(after('sb')) },
    clients: after('client').map((line) => {
      const [unit = '', since = ''] = line.split(' ');
      return { unit: unit.replace(/\.service$/, ''), since: Number(since) || 0 };
    }),
    cutOff: lines.includes('cut off'),
  };
}

function parseRaft(lines: readonly string[]): RaftEvidence {
  const one = (head: string): string | undefined =>
    lines
      .find((line) => line.startsWith(head))
      ?.slice(head.length)
      .trim();
  const file = lines.find((line) => line === 'file' || line.startsWith('file '));
  const text = one('status Status: ');
  const [at, cluster = ''] = one('born ')?.split(' ') ?? [];
  const servers = lines.flatMap((line) => {
    const [, id = '', address = ''] = /^status\s+\S+ \(([0-9a-f]+) at ([^)]+)\)/.exec(line) ?? [];
    const silent = /last msg (\d+) ms ago/.exec(line)?.[1];
    return id === '' ? [] : [{ id, address, ...(silent === undefined ? {} : { silentMs: Number(silent) }) }];
  });
  return {
    unit: one('unit ') ?? 'unknown',
    file: file !== undefined,
    cluster: file?.slice(5).trim() ?? '',
    ...(at === undefined ? {} : { birth: { at: Number(at) || 0, cluster } }),
    ...(text === undefined
      ? {}
      : {
          status: {
            id: one('status Server ID: ')?.split(' ')[0] ?? '',
            text,
            leads: one('status Role: ') === 'leader',
            hasLeader: text === 'cluster member' && (one('status Leader: ') ?? 'unknown') !== 'unknown',
            end: Number(/\[\d+, (\d+)\]/.exec(one('status Log: ') ?? '')?.[1] ?? 0),
            servers,
          },
        }),
  };
}

/** One line for people. */
export function describeEvidence(host: string, { databases }: OvnEvidence): string {
  const parts = OVN_DATABASE_NAMES.map((database) => {
    const { unit, file, status } = databases[database];
    const name = { nb: 'northbound', sb: 'southbound' }[database];
    if (status === undefined) return `${name} ${unit}, ${file ? 'has its data' : 'no data'}`;
    const role = status.leads ? 'leads' : status.hasLeader ? 'follows' : 'has no leader';
    return `${name} ${role}, ${status.servers.length} members, log up to ${status.end}`;
  });
  return `${host}: OVN ${parts.join('; ')}`;
}
