// The OVN databases of a pair, which Pacemaker runs on one host at a time. The components of Neutron and OVN state
// every other failure rule of networking.
import { serviceHosts } from '../../model/cluster.ts';
import type { PlacedRule } from '../../model/failure.ts';
import { seconds } from '../../model/seconds.ts';
import type { RuleContext } from './context.ts';
import { singleUnderPacemaker } from './pacemaker.ts';

export function neutron(ctx: RuleContext): readonly PlacedRule[] {
  const mirror = serviceHosts(ctx.cluster, 'drbd');
  const pair = mirror.length > 0 || (ctx.hosts.length < 3 && ctx.cluster.availability.engine === 'pacemaker');
  if (!pair || ctx.options['backend'] === 'ovs') return [];
  const promoted = {
    name: 'the databases start where the mirror is',
    seconds: seconds(2, 5, 30),
    source: 'ocf:linbit:drbd, ocf:heartbeat:Filesystem, ovsdb-server',
  };
  const hosts = mirror.length > 0 ? mirror : ctx.hosts;
  return [singleUnderPacemaker({ ...ctx, hosts }, { id: 'ovn-db', title: 'OVN databases' }, promoted)];
}
