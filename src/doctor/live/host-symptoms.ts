// Faults of whole hosts: unreachable, in maintenance, cut off from a network, out of disk space. Pure.
import { listed } from '../../lib/text.ts';
import type { Host } from '../../model/cluster.ts';
import { uplinksOf } from '../../model/host-links.ts';
import type { LiveState, Symptom } from './problem.ts';

export function hostSymptoms(state: LiveState): readonly Symptom[] {
  const present = state.cluster.hosts.filter(({ name }) => !isAbsent(state, name));
  return [
    ...unreachable(state),
    ...present.flatMap((host) => networkFaults(state, host)),
    ...present.flatMap(({ name }) => fullDisks(state, name)),
    ...present.flatMap(({ name }) => unreadUnits(state, name)),
    ...state.inMaintenance.map((host) => maintenance(state, host)),
  ];
}

/** The checks of such a host say nothing about its services. */
export function isAbsent(state: LiveState, host: string): boolean {
  return state.inMaintenance.includes(host) || state.unreachable.some((each) => each.host === host);
}

function unreachable(state: LiveState): readonly Symptom[] {
  const { cluster, commands, inMaintenance } = state;
  const lost = state.unreachable.filter(({ host }) => !inMaintenance.includes(host));
  const hosts = lost.map(({ host }) => host);
  if (hosts.length === 0) return [];
  const power = cluster.hosts
    .filter(({ name, bmc }) => hosts.includes(name) && bmc !== undefined)
    .map(({ name }) => ({ command: commands.hastack(`host power on ${name}`), does: 'powers it on through its BMC' }));
  const does = 'rejoins the services once power, network and SSH are back';
  return [
    {
      rule: 'live.host-unreachable',
      severity: 'critical',
      headline: `${listed(hosts)} ${hosts.length === 1 ? 'is' : 'are'} unreachable`,
      hosts,
      evidence: lost.map(({ reason }) => reason),
      steps: [...power, { command: commands.hastack('recover'), does }],
    },
  ];
}

function networkFaults(state: LiveState, host: Host): readonly Symptom[] {
  const { name } = host;
  return Object.entries(uplinksOf(host)).flatMap(([network, device]): readonly Symptom[] => {
    const down = state.vitals.get(name)?.down.includes(device) === true;
    if (!down && !isIsolated(state, name, network)) return [];
    return [
      {
        rule: down ? 'live.link-down' : 'live.host-isolated',
        severity: 'critical',
        headline: `${name} is cut off from the ${network} network${down ? `: ${device} has no link` : ''}`,
        hosts: [name],
        evidence: down ? [] : [`${name} gets no ping reply on ${device}, while other hosts reach each other`],
        steps: [
          {
            command: state.commands.ssh(name, `ip address show ${device}`),
            does: 'shows the interface; also check its cable, switch port and VLAN',
          },
          { command: state.commands.hastack('recover'), does: 'rejoins the services once the network is back' },
        ],
      },
    ];
  });
}

/** A network may filter ICMP, so silence counts only when other hosts get replies on it. */
function isIsolated(state: LiveState, host: string, network: string): boolean {
  const peers = state.cluster.hosts.filter(({ name }) => name !== host && !isAbsent(state, name));
  const replies = (from: string): readonly boolean[] =>
    peers.flatMap(({ addresses }) => state.vitals.get(from)?.pings.get(addresses[network] ?? '') ?? []);
  const own = replies(host);
  return own.length > 0 && !own.includes(true) && peers.some(({ name }) => replies(name).includes(true));
}

function fullDisks({ vitals, commands }: LiveState, host: string): readonly Symptom[] {
  return (vitals.get(host)?.full ?? []).map((mount) => ({
    rule: 'live.disk-full',
    severity: 'critical',
    headline: `File system ${mount} is full on ${host}`,
    hosts: [host],
    evidence: [],
    steps: [
      {
        command: commands.ssh(host, `du -xh -d 3 -t 100M ${mount}`),
        does: 'shows what uses the space (--inodes -t 10000: the inodes); never delete database or instance files',
      },
      { command: commands.hastack('recover'), does: 'restarts failed services once space is free' },
    ],
  }));
}

function unreadUnits({ vitals, commands }: LiveState, host: string): readonly Symptom[] {
  if (vitals.get(host)?.complete === true) return [];
  return [
    {
      rule: 'live.units-unknown',
      severity: 'warning',
      headline: `The state of the systemd units on ${host} could not be read`,
      hosts: [host],
      evidence: [],
      steps: [{ command: commands.ssh(host, 'systemctl --failed'), does: 'lists failed units, if systemd answers' }],
      contained: true,
    },
  ];
}

function maintenance({ commands }: LiveState, host: string): Symptom {
  return {
    rule: 'live.maintenance',
    severity: 'warning',
    headline: `${host} is in maintenance`,
    hosts: [host],
    evidence: [],
    steps: [{ command: commands.hastack(`maintenance --end ${host}`), does: 'returns it to service' }],
  };
}
