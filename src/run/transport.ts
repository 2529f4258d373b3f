// The way to the hosts of a cluster, from what a command was given. Twins and real servers differ here in nothing but
// the ssh options and host keys that come in.
import { opensshTransport, writeSshConfig } from '../remote/openssh.ts';
import type { OpensshOptions } from '../remote/openssh.ts';
import type { Transport } from '../remote/transport.ts';
import { stateLayout } from '../store/state-directory.ts';
import type { RunInput } from './run.ts';

type Way = Pick<RunInput, 'cluster' | 'stateRoot' | 'access' | 'clock' | 'transport' | 'positionOf'>;

export function transportTo(way: Way): Transport {
  return way.transport ?? opensshTransport(optionsOf(way));
}

/** The path of the ssh configuration with which all hosts are reached, written anew. */
export function writtenSshConfig(way: Way): string {
  const options = optionsOf(way);
  writeSshConfig(options);
  return options.configFile;
}

function optionsOf({ cluster, stateRoot, access, clock, positionOf }: Way): OpensshOptions {
  const { sshConfig, knownHosts } = stateLayout(stateRoot);
  return {
    hosts: cluster.hosts.map((host) => ({ name: host.name, address: host.sshAddress })),
    ssh: access?.ssh ?? cluster.ssh,
    configAt: positionOf?.(['ssh', 'config']),
    configFile: sshConfig,
    knownHosts: access?.knownHosts ?? knownHosts,
    clock,
  };
}
