// A deployed host that emulates its instances although the spec does not ask for that. `apply` leaves it so until KVM works.
import { askedVirtType } from '../model/guest-cpu.ts';
import { hostCheck, onEachHost } from './check.ts';
import type { Outcome } from './check.ts';

export default hostCheck({
  id: 'host.emulation',
  severity: 'warning',
  impact: 'Its instances run many times slower than with KVM.',
  source: 'https://docs.openstack.org/nova/2025.1/admin/configuration/hypervisor-qemu.html',
  check: (input) =>
    onEachHost(input, 'hypervisor', ({ name }, { virtType }): readonly Outcome[] => {
      if (virtType !== 'qemu' || askedVirtType(input.cluster, name) !== undefined) return [];
      return [
        {
          path: ['hosts', name],
          host: name,
          message: `${name} emulates its instances (virt_type = qemu), and the spec does not ask for that.`,
          remediation:
            'Enable KVM, reboot the host and apply; or confirm emulation with services: { nova: { virtType: qemu } }.',
        },
      ];
    }),
});
