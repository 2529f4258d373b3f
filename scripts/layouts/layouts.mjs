// The layouts that `npm run layouts` rehearses: the example of each preset, what `hastack init` writes for so many
// servers, and the drills that their shape is about.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

/**
 * name, example, what is drilled; `with`: a line that stands in the example as a comment, and is taken in; `init` instead
 * of an example: the flags of `hastack init` that write the spec.
 */
export const LAYOUTS = [
  {
    name: 'three-controllers',
    title: 'Three controllers with Ceph, two compute hosts',
    spec: 'examples/five-servers.yaml',
    drills: ['vip-holder-off', 'galera-writer-off', 'compute-off'],
  },
  {
    name: 'three-plus-2n',
    title: 'Five controllers',
    spec: 'examples/three-plus-2n.yaml',
    drills: ['two-controllers-off', 'vip-holder-off'],
  },
  {
    name: 'load-balancer-pair',
    title: 'Two load balancers in front of three controllers',
    spec: 'examples/load-balancer-pair.yaml',
    drills: ['vip-holder-off', 'database-vip-moved', 'galera-writer-off'],
  },
  {
    name: 'split-plane',
    title: 'Two controllers, three network hosts, two compute hosts; OVN',
    spec: 'examples/split-plane.yaml',
    drills: ['network-host-off', 'gateway-off'],
  },
  {
    name: 'split-plane-l3-ha',
    title: "The same with Neutron's own routers (`l3_ha`) and DHCP agents",
    spec: 'examples/split-plane.yaml',
    with: 'neutron: { backend: ovs }',
    drills: ['network-host-off', 'gateway-off'],
  },
  {
    name: 'ceph',
    title: 'Three controllers, three storage hosts, two compute hosts',
    spec: 'examples/ceph.yaml',
    drills: ['storage-host-off', 'vip-holder-off'],
  },
  {
    name: 'pacemaker-all',
    title: 'Pacemaker on three controllers, with instance HA',
    spec: 'examples/pacemaker-all.yaml',
    drills: ['compute-lost', 'vip-holder-off'],
  },
  {
    name: 'two-node-drbd',
    title: 'Two hyperconverged servers with DRBD, and a quorum device',
    spec: 'examples/two-node-drbd.yaml',
    drills: ['mirror-share-moved', 'server-lost'],
  },
  {
    name: 'own-kernels',
    title: 'LVM volumes over iSCSI, images on NFS, routers on the compute hosts with Open vSwitch in the kernel',
    spec: 'campaigns/own-kernels.yaml',
    drills: ['galera-writer-killed'],
  },
  {
    name: 'three-servers',
    title: 'Three hyperconverged servers',
    init: ['--servers', '3', '--yes'],
    drills: ['vip-holder-off', 'storage-host-off'],
  },
  {
    name: 'eight-servers',
    title: 'Three controllers with Ceph, five compute hosts',
    init: ['--servers', '8', '--yes'],
    drills: ['vip-holder-off', 'compute-off'],
  },
];

/** The text that is rehearsed. */
export function specText(layout, program) {
  if (layout.init !== undefined) return writtenByInit(layout, program);
  const text = readFileSync(layout.spec, 'utf8');
  if (layout.with === undefined) return text;
  const comment = `\n#   ${layout.with}\n`;
  if (!text.includes(comment)) throw new Error(`${layout.spec} has no line \`#   ${layout.with}\` to take in`);
  return text.replace(comment, `\n  ${layout.with}\n`);
}

function writtenByInit({ name, init }, program) {
  const argv = ['init', ...init, '-o', '-'];
  const { status, stdout } = spawnSync(program, argv, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] });
  if (status !== 0) throw new Error(`${name}: ${program} ${argv.join(' ')} failed`);
  return stdout;
}
