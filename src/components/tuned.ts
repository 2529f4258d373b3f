// tuned, when the spec asks for it (`prepare.tuned`). Both profiles set the CPU governor to performance. tuned reads
// /etc/sysctl.d again after its own settings, so those of base/kernel.ts stay. Manuals: tuned-adm(8), tuned-main.conf(5).
import { component } from '../model/component.ts';
import type { HostContext } from '../model/component.ts';
import type { Resource } from '../model/resource.ts';
import { runOnce } from '../resources/run.ts';
import { unit } from '../resources/unit.ts';

export default component({
  id: 'tuned',
  title: 'tuned',
  roles: ['control', 'network', 'compute', 'storage', 'balancer', 'database', 'messaging'],
  after: ['base'],
  startedBy: 'host',
  when: (cluster) => cluster.tuned === true,
  packages: ['tuned'],
  units: ['tuned.service'],
  steps: [{ on: 'each', resources }],
  failure: () => [],
});

function resources({ host }: HostContext): readonly Resource[] {
  const profile = host.roles.includes('compute') ? 'virtual-host' : 'throughput-performance';
  return [
    unit('tuned'),
    runOnce({
      name: 'tuned-profile',
      unless: `grep -qx ${profile} /etc/tuned/active_profile || { echo 'the profile is not ${profile}' >&3; exit 1; }`,
      script: `tuned-adm profile ${profile}`,
    }),
  ];
}
