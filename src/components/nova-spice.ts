// QEMU's SPICE module on the compute hosts, which Debian only recommends. Nova and nova-compute configure the rest.
import { component } from '../model/component.ts';
import { hasSpice } from '../model/desktop-edge.ts';
import { APT_FUNCTIONS } from '../resources/packages-scripts.ts';
import { runOnce } from '../resources/run.ts';

const MODULE = 'qemu-system-modules-spice';
const QEMU = 'qemu-system-x86';

const isInstalled = (name: string): string =>
  `dpkg-query -W -f '\${db:Status-Abbrev}' ${name} 2>/dev/null | grep -q '^.i'`;

/** The module needs QEMU of its own version: apt would upgrade QEMU under running guests, on all hosts at once. */
const besideQemu = runOnce({
  name: 'qemu-spice-module',
  unless: `${isInstalled(MODULE)} || ! ${isInstalled(QEMU)}`,
  script: `${APT_FUNCTIONS}
update_lists
if apt-get --simulate --no-install-recommends install ${MODULE} | grep -q '^Inst ${QEMU} \\['; then
  echo 'SPICE needs a newer QEMU: take desktops out of the spec, run \`hastack maintenance --update\`, and put it back' >&2; exit 1
fi
install ${MODULE}`,
  timeout: 600,
});

export default component({
  id: 'nova-spice',
  title: 'SPICE for QEMU',
  service: 'nova',
  roles: ['compute'],
  after: [],
  when: hasSpice,
  packages: [MODULE],
  beforePackages: [besideQemu],
  steps: [],
  // A library of QEMU.
  failure: () => [],
});
