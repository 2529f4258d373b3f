// Emulated TPMs and Secure Boot on the compute hosts. libvirt starts one swtpm for each guest that asks for it, with a key
// that Nova keeps in Barbican.
// Manual: https://docs.openstack.org/nova/2025.1/admin/emulated-tpm.html
import { component } from '../../model/component.ts';
import { hasTpms } from '../../model/pinned.ts';

export default component({
  id: 'swtpm',
  title: 'Emulated TPMs',
  service: 'nova',
  roles: ['compute'],
  after: ['firewall'],
  when: hasTpms,
  packages: ['swtpm', 'swtpm-tools', 'ovmf'],
  steps: [],
  // simulate/evacuation.ts says what becomes of these guests.
  failure: () => [],
});
