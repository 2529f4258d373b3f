// Of two servers, the one that is left routes to the outside only when OVN has forgotten the other. A chassis that hears no other one
// takes itself for cut off, and gives its gateways up; unless it is the only one there is. So where the southbound database runs,
// a server that has left the cluster is taken out of it. It enters itself again when it is back.
// Source: OVN 25.03, controller/ha-chassis.c (ha_chassis_group_is_active); ovn-sbctl(8), crm_node(8)
import program from '#programs/ovn-central/lost-chassis.sh';
import { fill } from '../../lib/fill.ts';
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { configFile } from '../../resources/config-file.ts';
import { file } from '../../resources/file.ts';
import { unit } from '../../resources/unit.ts';
import { localSocket } from './databases.ts';

const NAME = 'hastack-ovn-lost-chassis';
const PROGRAM = '/usr/local/lib/hastack/ovn-lost-chassis';
const NOTIFIES = [`unit:${NAME}`];

/** Once for each absence: after a boot a server is back in OVN before it is in the cluster. */
export const FORGET_LOST = fill(program, { SOCKET: localSocket('sb') });

export function forgetLostChassis(ctx: HostContext): readonly Resource[] {
  const other = ctx.members('drbd').find(({ name }) => name !== ctx.host.name);
  if (other === undefined) return [];
  return [
    file({ path: PROGRAM, content: FORGET_LOST, mode: '0755', notifies: NOTIFIES }),
    configFile(ctx, {
      path: `/etc/systemd/system/${NAME}.service`,
      format: 'systemd',
      tree: {
        Unit: { Description: 'Lets this server route alone when the other one is lost' },
        Service: { ExecStart: `${PROGRAM} ${other.name}`, Restart: 'always', RestartSec: '5' },
        Install: { WantedBy: 'multi-user.target' },
      },
      notifies: NOTIFIES,
    }),
    unit(NAME),
  ];
}
