// A host whose instances are being started elsewhere must not start them too when it comes back: nova-compute, which does
// that, waits there until all of them are.
//
// One that its watchdog has reset is back long before the cluster takes it for off, and would run them at that moment. So after a
// boot it waits for the cluster too, which connects to it only when its fencing is over.
import { hostsWithRole } from '../model/cluster.ts';
import { component } from '../model/component.ts';
import type { HostContext } from '../model/component.ts';
import { watchedHosts } from '../model/remote-hosts.ts';
import type { Resource } from '../model/resource.ts';
import { configFile } from '../resources/config-file.ts';
import { file } from '../resources/file.ts';
import { MOVING } from './instance-ha/program.ts';
import { CONF } from './nova-compute/config.ts';
import { NOVA_API } from './nova/python-api.ts';
import { fenceDevices } from './pacemaker/fencing.ts';
import { REMOTE_PORT } from './pacemaker/remotes.ts';

const GATE = '/usr/local/lib/hastack/instance-ha-gate';
const WATCHED = '--watchdog';

const GATE_PROGRAM = String.raw`#!/usr/bin/python3
# Written by hastack; local changes are overwritten.
import pathlib
import subprocess
import sys
import time
${NOVA_API}

def said_by(*words):
    return subprocess.run(words, capture_output=True, text=True, check=False).stdout.strip()


def await_cluster():
    # Not at its first deployment: the cluster does not know of it yet. systemd begins the wait anew every few minutes.
    note = pathlib.Path("/run/lock/hastack-awaits-cluster")
    if said_by("systemctl", "is-system-running") in ("initializing", "starting"):
        note.touch()
    if not note.exists():
        return
    print("waits until Pacemaker on a control host has connected to this one", flush=True)
    while not said_by("ss", "-Htn", "state", "established", "sport = :${REMOTE_PORT}"):
        time.sleep(1)
    note.unlink()


def main(host, *options):
    if "${WATCHED}" in options:
        await_cluster()
    said = None
    while True:
        try:
            found = api("2.53", config="${CONF}").get("/os-services?binary=nova-compute&host=" + host).json()["services"]
            if not any((service["disabled_reason"] or "").startswith("${MOVING}") for service in found):
                return 0
            why = "waits: instances of this host are being started elsewhere"
        except Exception as error:
            why = "Nova does not say whether instances of this host are being started elsewhere: " + type(error).__name__
        if why != said:
            print(why, flush=True)
            said = why
        time.sleep(3)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
`;

export default component({
  id: 'instance-ha-gate',
  title: 'Wait of lost compute hosts for their instances',
  service: 'instance-ha',
  roles: [],
  placedOn: (cluster) => hostsWithRole(cluster, 'compute').map(({ name }) => name),
  after: ['nova'],
  when: (cluster) => 'instance-ha' in cluster.services,
  steps: [{ on: 'each', resources }],
  failure: () => [],
});

function resources(ctx: HostContext): readonly Resource[] {
  const { name } = ctx.host;
  const isWatched = watchedHosts(ctx.cluster).some((host) => host.name === name) && fenceDevices(ctx).hosts.has(name);
  const gate = [GATE, name, ...(isWatched ? [WATCHED] : [])].join(' ');
  return [
    file({ path: GATE, content: GATE_PROGRAM, mode: '0755' }),
    configFile(ctx, {
      path: '/etc/systemd/system/nova-compute.service.d/hastack-instance-ha.conf',
      format: 'systemd',
      tree: { Service: { ExecStartPre: gate } },
    }),
  ];
}
