// Instances of a compute host that dies run again on another one. Pacemaker notices it and switches it off; then the program
// here has Nova start its instances elsewhere, the most important first.
// What it costs to wait for the host instead, and why an instance must never run twice: docs/guide/instance-ha.md.
import { hostNamed, hostsWithRole } from '../../model/cluster.ts';
import { component } from '../../model/component.ts';
import type { HostContext } from '../../model/component.ts';
import { instancesAreShared } from '../../model/mirror-share.ts';
import type { Resource } from '../../model/resource.ts';
import { configFile } from '../../resources/config-file.ts';
import { file } from '../../resources/file.ts';
import { unit } from '../../resources/unit.ts';
import { boardQuestions } from '../pacemaker/fencing.ts';
import { failure } from './failure.ts';
import { INSTANCE_HA_PROGRAM, STATE_FILE } from './program.ts';

const NAME = 'hastack-instance-ha';
const PROGRAM = '/usr/local/lib/hastack/instance-ha';
const NOTIFIES = [`unit:${NAME}`];

export default component({
  id: 'instance-ha',
  title: 'Instance high availability',
  roles: ['control'],
  after: ['nova', 'pacemaker'],
  when: (cluster) => 'instance-ha' in cluster.services && hostsWithRole(cluster, 'compute').length > 0,
  steps: [{ on: 'each', resources }],
  health: () => [
    {
      name: 'instances of lost hosts run elsewhere',
      // Only where it acts there is a recent state.
      script: `python3 -c 'import json, sys, time
try: state = json.load(open("${STATE_FILE}"))
except FileNotFoundError: sys.exit(0)
if time.time() - state["at"] > 120: sys.exit(0)
for each in state["left"]: print(each["host"], each["name"], "stays:", each["why"])
for host in state["lost"]: print(host, "is lost")
for host in state.get("returning", []): print(host, "is back, and takes no instances yet")
sys.exit(1 if state["lost"] or state.get("returning") else 0)'`,
    },
    {
      name: 'the fullest compute host may die: its instances fit on the others',
      script: `python3 -c 'import json, sys, time
try: state = json.load(open("${STATE_FILE}"))
except FileNotFoundError: sys.exit(0)
room = state.get("room")
if time.time() - state["at"] > 120 or not room: sys.exit(0)
print(room["host"], "runs", room["instances"], "instances;", room["homeless"], "of them,", room["memory"], "MiB, would find no room")
sys.exit(1 if room["homeless"] else 0)'`,
    },
  ],
  failure,
});

function resources(ctx: HostContext): readonly Resource[] {
  const { atOnce = 5, rebuild = false } = ctx.options('instance-ha');
  const boards = [...boardQuestions(ctx)].map(([host, board]) => [
    host,
    { address: ctx.addressOf(host, 'internal'), watchdog: hostNamed(ctx.cluster, host)?.watchdog === true, ...board },
  ]);
  const config = {
    host: ctx.host.name,
    atOnce,
    rebuild,
    sharedDisks: 'ceph' in ctx.cluster.services || instancesAreShared(ctx.cluster),
    boards: Object.fromEntries(boards) as unknown,
  };
  return [
    file({ path: PROGRAM, content: INSTANCE_HA_PROGRAM, mode: '0755', notifies: NOTIFIES }),
    file({
      path: '/etc/hastack/instance-ha.json',
      content: `${JSON.stringify(config, null, 2)}\n`,
      notifies: NOTIFIES,
    }),
    configFile(ctx, {
      path: `/etc/systemd/system/${NAME}.service`,
      format: 'systemd',
      tree: {
        Unit: { Description: 'Starts instances of lost hosts elsewhere', After: 'network-online.target' },
        Service: { ExecStart: PROGRAM, Restart: 'always', RestartSec: '5' },
        Install: { WantedBy: 'multi-user.target' },
      },
      notifies: NOTIFIES,
    }),
    unit(NAME),
  ];
}
