// QEMU's SPICE module on the compute hosts, which Debian only recommends. Nova and nova-compute configure the rest.
import { component } from '../model/component.ts';
import { hasSpice } from '../model/desktop-edge.ts';

export default component({
  id: 'nova-spice',
  title: 'SPICE for QEMU',
  service: 'nova',
  roles: ['compute'],
  after: [],
  when: hasSpice,
  packages: ['qemu-system-modules-spice'],
  steps: [],
  // A library of QEMU.
  failure: () => [],
});
