// Compute hosts as Pacemaker remote nodes. One member holds each connection, so its failure proves little: Pacemaker only
// reconnects from another member, and fence-monitor.py decides about fencing.
//
// Pacemaker fences regardless of on-fail when a failed connection can run nowhere (3.0, pcmk__schedule_probes). Therefore a
// member where it failed is never banned, as migration-threshold would do; the others are merely preferred.
// Manual: Pacemaker Remote, "ocf:pacemaker:remote"; Pacemaker Explained, "Rules"
import { markup } from '../../formats/xml-write.ts';
import type { Markup } from '../../formats/xml-write.ts';
import type { ClusterContext } from '../../model/component.ts';
import { pairs } from '../../resources/pacemaker.ts';
import { staying } from './staying.ts';

export const AUTHKEY = 'pacemaker/authkey';
export const REMOTE_KEY = '/etc/pacemaker/authkey';
export const REMOTE_PORT = 3121;
/** Seconds. */
export const LOOK_EVERY = 5;
export const LOST_AFTER = 20;
/** How long a controller probes before it votes. Connections that were cut together have all failed by then. */
export const CONFIRM_SECONDS = 2 * LOOK_EVERY;
/** Short, because the cluster decides nothing else during an attempt. */
const CONNECT_SECONDS = 15;

const OPERATIONS = [
  { name: 'monitor', interval: LOOK_EVERY, timeout: LOST_AFTER },
  ...['start', 'stop', 'migrate_to', 'migrate_from'].map((name) => ({ name, interval: 0, timeout: CONNECT_SECONDS })),
];

/** Only those that can be fenced: one that cannot would hold up the others. */
export function remoteNodes(
  ctx: ClusterContext,
  fenced: ReadonlySet<string>,
): { readonly resources: readonly Markup[]; readonly constraints: readonly Markup[] } {
  const names = ctx.members('pacemaker-remote').flatMap(({ name }) => (fenced.has(name) ? [name] : []));
  return { resources: names.map((name) => connection(ctx, name)), constraints: names.map(preferUnfailedMembers) };
}

function connection(ctx: ClusterContext, host: string): Markup {
  // Long enough to get past a minority of members that cannot connect.
  const remembered = CONNECT_SECONDS * (Math.floor(ctx.members('pacemaker').length / 2) + 1);
  const operations = OPERATIONS.map(({ name, interval, timeout }) =>
    markup('op', {
      id: `${host}-${name}`,
      name,
      interval: `${interval}s`,
      timeout: `${timeout}s`,
      'on-fail': 'restart',
    }),
  );
  return markup('primitive', { id: host, class: 'ocf', provider: 'pacemaker', type: 'remote' }, [
    staying(host, { 'failure-timeout': `${remembered}s` }),
    markup(
      'instance_attributes',
      { id: `${host}-connection` },
      pairs(`${host}-connection`, { server: ctx.addressOf(host, 'internal') }),
    ),
    markup('operations', {}, operations),
  ]);
}

function preferUnfailedMembers(host: string): Markup {
  const id = `reconnect-${host}`;
  const unfailed = OPERATIONS.map(({ name, interval }) =>
    markup('expression', {
      id: `${id}-${name}`,
      attribute: `fail-count-${host}#${name}_${interval * 1000}`,
      operation: 'not_defined',
    }),
  );
  return markup('rsc_location', { id, rsc: host }, [markup('rule', { id: `${id}-rule`, score: '100' }, unfailed)]);
}
