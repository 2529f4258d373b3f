// Addresses, bonds, VLANs, MTUs and the bridge of a shared interface (`prepare.network`, model/host-links.ts).
// One host at a time, under the undo timer (engine/undo.ts). The host also rolls back by itself when its neighbours stop
// answering: SSH proves one network only. Decision 58.
import arp from '#programs/host-network/programs/arp.py';
import files from '#programs/host-network/programs/files.py';
import ifupdown from '#programs/host-network/programs/ifupdown.py';
import links from '#programs/host-network/programs/links.py';
import main from '#programs/host-network/programs/main.py';
import networkd from '#programs/host-network/programs/networkd.py';
import obstacles from '#programs/host-network/programs/obstacles.py';
import peers from '#programs/host-network/programs/peers.py';
import rollback from '#programs/host-network/programs/rollback.py';
import routes from '#programs/host-network/programs/routes.py';
import { enterUndoStep, startTimer } from '../../engine/undo-scripts.ts';
import { component } from '../../model/component.ts';
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { file } from '../../resources/file.ts';
import { runOnce } from '../../resources/run.ts';
import { withInput } from '../../resources/script.ts';
import { networkGuard } from './guard.ts';
import { HOST_NETWORK, settingsOf } from './settings.ts';

const DIRECTORY = '/usr/local/lib/hastack/host-network';
const MODULES = { arp, files, ifupdown, links, networkd, obstacles, peers, rollback, routes, main };
const PROGRAM = `python3 -B ${DIRECTORY}/main.py`;

export default component({
  id: HOST_NETWORK,
  title: 'Host interfaces',
  roles: ['control', 'network', 'compute', 'storage', 'balancer', 'database', 'messaging', 'arbiter'],
  after: ['packages'],
  startedBy: 'host',
  when: ({ hosts }) => hosts.some((host) => host.links !== undefined),
  packages: ['iputils-ping'],
  guards: [networkGuard],
  steps: [
    {
      on: 'each',
      resources: () =>
        Object.entries(MODULES).map(([name, content]) => file({ path: `${DIRECTORY}/${name}.py`, content })),
    },
    { on: 'each', inTurn: true, resources: linkResources },
  ],
  failure: () => [],
});

function linkResources({ cluster, host }: HostContext): readonly Resource[] {
  const settings = JSON.stringify(settingsOf(cluster, host));
  const call = (action: string): string => withInput(`${PROGRAM} ${action}`, settings);
  return [
    runOnce({
      name: HOST_NETWORK,
      unless: `[ -e ${DIRECTORY}/main.py ] || { echo 'takes over the interfaces' >&3; exit 1; }\n${call('check')}`,
      undo: `${call('keep')}\necho ${PROGRAM} restore`,
      // The run confirms what a failed script leaves, so the rollback must also follow a crash or a kill of the program.
      // Each half gets the timer's full time.
      script: `${startTimer()}
${enterUndoStep(`run:${HOST_NETWORK}`)}
change() {
${call('apply')}
}
change || { ${startTimer()} || :; ${PROGRAM} restore; exit 1; }`,
      // Longer than the undo timer: a change that was cut short must not be confirmed.
      timeout: 180,
    }),
  ];
}
