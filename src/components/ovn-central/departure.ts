// A stopped member is removed from both OVN databases. Its files are set aside: with them it could not join again, and a
// host that stays in the cluster may have to, since the databases run on an odd number of hosts.
// Manual: ovsdb-server(1), cluster/kick; ovsdb(7), "Clustered Database Service Model"
import type { ClusterContext } from '../../model/component.ts';
import type { Hosted } from '../../model/guard.ts';
import type { Departure, DepartureTask, Leaving } from '../../model/departure.ts';
import { sh } from '../../remote/shell.ts';
import { TIME } from '../../resources/kept-scripts.ts';
import { DONE, asking, next } from '../shared/departure.ts';
import { OVN_DATABASES, OVN_DATABASE_NAMES } from '../shared/ovn.ts';
import type { OvnDatabase } from '../shared/ovn.ts';
import { controlSocket } from './databases.ts';
import { raftAddress } from './members.ts';
import { ovnSteps } from './recovery-steps.ts';

/** The members' names are in /etc/hosts, which a refused run has not rewritten. */
export const OVN_SEATS: Hosted = {
  noun: 'OVN database member',
  count: `status=$(${statusOf('nb')}) || exit 1
for address in $(printf '%s\\n' "$status" | sed -n 's/.* at ssl:\\([0-9.]*\\):.*/\\1/p'); do
  awk -v address="$address" '$1 == address { print $2, 1 }' /etc/hosts
done`,
  fix: (host) => `run \`hastack host remove ${host}\``,
};

export function ovnDeparture(ctx: ClusterContext, leaving: Leaving): Departure {
  const kicks = OVN_DATABASE_NAMES.map((database) => kick(ctx, leaving, database));
  return { tasks: leaving.isOff ? kicks : [...kicks, setAside(leaving.host)] };
}

function statusOf(database: OvnDatabase): string {
  return sh`timeout 10 ovn-appctl -t ${controlSocket(database)} cluster/status ${OVN_DATABASES[database].schema}`;
}

function kick(ctx: ClusterContext, { host, staying: [on] }: Leaving, database: OvnDatabase): DepartureTask {
  const { schema } = OVN_DATABASES[database];
  const work = asking({
    id: 'ovn-central',
    on,
    read: statusOf(database),
    decide: (status) => {
      // `    4f1c (4f1c at ssl:10.0.0.13:6643) last msg 80 ms ago`
      const servers = [...status.matchAll(/\((\w+) at (\S+)\)/g)];
      const [, id] = servers.find((server) => server[2] === raftAddress(ctx, host, database)) ?? [];
      if (id === undefined && servers.length > 0) return DONE;
      const leader = /^Leader: (\S+)/m.exec(status)?.[1] ?? 'unknown';
      if (id === undefined || leader === 'unknown' || leader === id)
        return { kind: 'wait', reason: `${schema} elects a leader` };
      return next(ovnSteps(ctx).kick(on, database, { host, id }));
    },
  });
  return { stage: 'leave', does: `leave the quorum of ${schema}`, work };
}

function setAside(host: string): DepartureTask {
  const present = sh`for file in ${OVN_DATABASE_NAMES.map((name) => OVN_DATABASES[name].file)}; do [ -e "$file" ] || continue`;
  const does = 'set its copies of the OVN databases aside';
  const script = { text: `set -e\n${present}; mv -T -- "$file" "$file.aside-${TIME}"; done`, timeout: 30 };
  const work = asking({
    id: 'ovn-central',
    on: host,
    read: `${present}; echo "$file"; done`,
    decide: (files) => (files.trim() === '' ? DONE : next({ host, does, script })),
  });
  return { stage: 'leave', does, work };
}
