// Expires MAC bindings: a router that misses the announcement of a replaced upstream gateway would use the old MAC address for ever.
// OVN's own `mac_binding_age_threshold` stays off. Before 25.03.3 it makes standby gateways send ARP requests from the router's
// MAC address, which draws the router's traffic to them (controller/mac-cache.c, fixed by c49070e06).
// Manuals: ovn-sb(5), MAC_Binding; ovsdb-client(1)
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { file } from '../../resources/file.ts';
import { timerUnits } from '../shared/timer-units.ts';
import { localSocket } from './databases.ts';

const PROGRAM = '/usr/local/lib/hastack/ovn-expire-mac-bindings';
/** Seconds since the address was learned. Long, because a binding in use expires too, and packets wait for the new ARP answer. */
const AGE = 3600;

export function expireMacBindings(ctx: HostContext): readonly Resource[] {
  const content = `#!/bin/sh
older="[[\\"timestamp\\",\\"<\\",$(($(date +%s) - ${AGE}))000]]"
exec ovsdb-client --timeout=30 --no-leader-only transact unix:${localSocket('sb')} \\
  "[\\"OVN_Southbound\\",{\\"op\\":\\"delete\\",\\"table\\":\\"MAC_Binding\\",\\"where\\":$older}]"
`;
  return [
    file({ path: PROGRAM, content, mode: '0755' }),
    ...timerUnits(ctx, 'hastack-ovn-mac-bindings', {
      description: 'Expires the MAC bindings of OVN routers',
      // The database may run on the other server of a pair, and has a health check of its own.
      service: { ExecStart: `-${PROGRAM}`, LogLevelMax: 'notice' },
      timer: { OnActiveSec: '1min', OnUnitInactiveSec: '2min' },
    }),
  ];
}
