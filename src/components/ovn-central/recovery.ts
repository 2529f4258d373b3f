// How the OVN databases are brought back: evidence, rules and steps are in the files beside this one. Their clients are
// looked after too: each remembers how long the log was that it read last, and refuses a newly founded database.
import type { ClusterContext } from '../../model/component.ts';
import type { HostView, Recovery, RecoveryOptions, RecoveryVerdict } from '../../model/recovery.ts';
import { OVN_DATABASE_NAMES } from '../shared/ovn.ts';
import { READ_EVIDENCE, describeEvidence, parseEvidence } from './evidence.ts';
import type { OvnEvidence } from './evidence.ts';
import { raftAddress } from './members.ts';
import { decideDatabase, livingGivenUp } from './recovery-decision.ts';
import type { OvnMembers } from './recovery-decision.ts';
import { ovnSteps } from './recovery-steps.ts';

/** A controller connects again within its probe of 10 s and a back-off of 8 s. */
const RECONNECT_SECONDS = 20;

export function ovnRecovery(ctx: ClusterContext): Recovery<OvnEvidence> {
  const hosts = ctx.members('ovn-central').map((host) => host.name);
  const clients = ['neutron', 'ovn-host', 'neutron-ovn-metadata', 'octavia'].flatMap((id) =>
    ctx.members(id).map(({ name }) => name),
  );
  const members: OvnMembers = {
    hosts,
    address: (host, database) => raftAddress(ctx, host, database),
    steps: ovnSteps(ctx),
  };
  return {
    id: 'ovn-central',
    hosts: [...new Set([...hosts, ...clients])],
    read: () => ({ text: READ_EVIDENCE, timeout: 40 }),
    parse: (_host, output) => parseEvidence(output),
    decide: (views, options) => ({
      ...decideOvn(members, views, options),
      evidence: views
        .filter(({ host }) => hosts.includes(host))
        .map((each) =>
          each.read
            ? describeEvidence(each.host, each.view)
            : `${each.host}: OVN not read: ${each.reason}; power ${each.power}`,
        ),
    }),
  };
}

function decideOvn(
  members: OvnMembers,
  views: readonly HostView<OvnEvidence>[],
  options: RecoveryOptions,
): RecoveryVerdict {
  const alive = livingGivenUp(members, views, options);
  if (alive !== undefined) return alive;
  const moves = OVN_DATABASE_NAMES.flatMap((database) => decideDatabase(members, database, { views, options }));
  const left = [
    ...views.flatMap((view) =>
      view.read || !members.hosts.includes(view.host) ? [] : [`${view.host} is not reached: ${view.reason}`],
    ),
    ...moves.flatMap((move) => ('left' in move ? [move.left] : [])),
  ];
  const [first, ...rest] = moves.flatMap((move) => ('step' in move ? [move.step] : []));
  if (first !== undefined) return { kind: 'steps', steps: [first, ...rest], warnings: [], left };
  const [refused] = moves.flatMap((move) => ('refuse' in move ? [move.refuse] : []));
  if (refused !== undefined) return { kind: 'refuse', ...refused };
  const [wait] = moves.flatMap((move) => ('wait' in move ? [move.wait] : []));
  return wait === undefined ? renewClients(members, views, { options, left }) : { kind: 'wait', reason: wait };
}

/** The databases are well: whoever holds on to those of before is told, one host at a time. */
function renewClients(
  { steps }: OvnMembers,
  views: readonly HostView<OvnEvidence>[],
  { options, left }: { readonly options: RecoveryOptions; readonly left: readonly string[] },
): RecoveryVerdict {
  const read = views.flatMap((view) => (view.read ? [view] : []));
  const births = read.flatMap(({ view }) => OVN_DATABASE_NAMES.map((name) => view.databases[name].birth?.at ?? 0));
  const born = Math.max(0, ...births);
  const stale = read.flatMap(({ host, view }) => {
    const older = view.clients.filter(({ since }) => since < born).map(({ unit }) => unit);
    const units = view.cutOff && born > 0 ? [...older, 'ovn-controller'] : older;
    return units.length === 0 ? [] : [{ host, units }];
  });
  if (stale.every(({ units }) => units.every((unit) => unit === 'ovn-controller')) && stale.length > 0) {
    if (options.waited < RECONNECT_SECONDS)
      return { kind: 'wait', reason: `ovn-controller on ${stale.map(({ host }) => host).join(', ')} connects again` };
  }
  const [first, ...rest] = stale.map(({ host, units }) => steps.renewClients(host, units));
  if (first === undefined) return { kind: 'nothing-to-do', left };
  return { kind: 'steps', steps: [first, ...rest], warnings: [], left };
}
