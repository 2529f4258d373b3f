// northd on every host of the databases: one holds a lock in them and works, the others wait for it.
// Manual: ovn-northd(8)
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { configFile } from '../../resources/config-file.ts';
import { unit } from '../../resources/unit.ts';
import { NORTHD_DROP_IN, northdOptions } from './databases.ts';
import { expireMacBindings } from './mac-bindings.ts';

export function northdResources(ctx: HostContext): readonly Resource[] {
  return [
    configFile(ctx, {
      path: '/etc/default/ovn-central',
      format: 'env',
      tree: northdOptions(ctx),
      notifies: ['unit:ovn-northd'],
    }),
    configFile(ctx, {
      path: '/etc/systemd/system/ovn-northd.service.d/hastack.conf',
      format: 'systemd',
      tree: NORTHD_DROP_IN,
      notifies: ['unit:ovn-northd'],
    }),
    unit('ovn-northd'),
    // Starts the others at boot. A restart of it would restart the databases too.
    unit('ovn-central', { onChange: 'nothing' }),
    ...expireMacBindings(ctx),
  ];
}
