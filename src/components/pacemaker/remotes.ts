// The compute hosts, as the cluster is told of them: remote nodes, which it watches over a connection to each.
//
// A host that does not answer for 20 s is lost: busy ones answer late. Once it is switched off it stays so until its instances
// run elsewhere (instance-ha/program.ts), for what it starts then would run twice. The cluster goes on trying to reach it, and
// decides nothing else during each try: so they are short.
// Manual: Pacemaker Remote, "ocf:pacemaker:remote"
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

/** Only those that can be fenced: one that cannot would hold up the others. */
export function remoteNodes(ctx: ClusterContext, fenced: ReadonlySet<string>): readonly Markup[] {
  return ctx
    .members('pacemaker-remote')
    .filter(({ name }) => fenced.has(name))
    .map(({ name }) =>
      markup('primitive', { id: name, class: 'ocf', provider: 'pacemaker', type: 'remote' }, [
        staying(name),
        markup(
          'instance_attributes',
          { id: `${name}-connection` },
          pairs(`${name}-connection`, { server: ctx.addressOf(name, 'internal'), reconnect_interval: '15s' }),
        ),
        markup('operations', {}, [
          markup('op', { id: `${name}-start`, name: 'start', interval: '0s', timeout: '15s' }),
          markup('op', {
            id: `${name}-monitor`,
            name: 'monitor',
            interval: `${LOOK_EVERY}s`,
            timeout: `${LOST_AFTER}s`,
          }),
        ]),
      ]),
    );
}
