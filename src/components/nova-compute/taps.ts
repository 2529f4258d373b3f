// Where Open vSwitch forwards in a process, the tap of a new instance may be left promiscuous and switched off: it runs without a
// network, and nobody says so (seen once in 25 evacuations on a busy host). The switch and libvirt set its flags at the same
// moment, so one has probably written over the other. A unit switches such a tap on again.
// A rescue, resume or soft reboot recreates the tap under the same name, and the switch keeps its socket on the deleted one.
// Changing the interface's type makes it close that socket; it opens the new tap when that appears.
// Manual: ip-monitor(8)
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { configFile } from '../../resources/config-file.ts';
import { file } from '../../resources/file.ts';
import { unit } from '../../resources/unit.ts';
import { datapathOf } from '../shared/open-vswitch.ts';

const NAME = 'hastack-taps';
const PROGRAM = '/usr/local/lib/hastack/taps';

const SCRIPT = `#!/bin/sh
# Switches on the taps of instances that Open vSwitch has left off. Written by hastack; local changes are overwritten.
ip -oneline monitor link | while read -r first name flags _; do
  case $first$name$flags in
    Deleted*:tap*:) for type in closed '""'; do ovs-vsctl --timeout=10 --if-exists set Interface "\${flags%%[@:]*}" "type=$type"; done ;;
    *:tap*:'<'*PROMISC'>') ip link set dev "\${name%%[@:]*}" up 2>/dev/null ;;
  esac
done
`;

export function tapsStayOn(ctx: HostContext): readonly Resource[] {
  if (!('neutron' in ctx.cluster.services) || datapathOf(ctx) !== 'netdev') return [];
  const notifies = [`unit:${NAME}`];
  return [
    file({ path: PROGRAM, content: SCRIPT, mode: '0755', notifies }),
    configFile(ctx, {
      path: `/etc/systemd/system/${NAME}.service`,
      format: 'systemd',
      tree: {
        Unit: { Description: 'Keeps the taps of instances switched on', Before: 'nova-compute.service' },
        Service: { ExecStart: PROGRAM, Restart: 'always', RestartSec: '1' },
        Install: { WantedBy: 'multi-user.target' },
      },
      notifies,
    }),
    unit(NAME),
  ];
}
