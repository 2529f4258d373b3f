// Names of networks, hosts and VIPs are used only where they are defined.
import { nearest } from '../../lib/nearest.ts';
import { entriesOf, own } from '../lookup.ts';
import type { SpecPath } from '../positions.ts';
import type { ClusterSpec } from '../schema.ts';
import { specRule } from './rule.ts';
import { knownInstead } from './wording.ts';

type Kind = 'network' | 'host' | 'VIP';

interface Reference {
  readonly kind: Kind;
  readonly name: string;
  readonly path: SpecPath;
  /** The name is a key. */
  readonly key?: boolean;
}

export default specRule({
  id: 'spec.unknown-reference',
  severity: 'critical',
  impact: 'What depends on the name is left out of the cluster.',
  source: 'the spec itself',
  reads: ['networks', 'uses', 'vips', 'hosts', 'services', 'config', 'lab'],
  check: ({ spec }) => {
    const known: Readonly<Record<Kind, readonly string[]>> = {
      network: Object.keys(spec.networks),
      host: Object.keys(spec.hosts),
      VIP: Object.keys(spec.vips ?? {}),
    };
    const misspelt = misspeltNetworks(spec);
    const missing = references(spec).filter(({ kind, name }) => !known[kind].includes(name));
    const atNetworks = [...misspelt].map(([written, meant]) => ({
      path: ['networks', written],
      on: 'key' as const,
      message: `Nothing is on the network ${written}, and there is none named ${meant}, which hosts and VIPs are on.`,
      remediation: `Write ${meant} here.`,
    }));
    const meant = new Set(misspelt.values());
    const elsewhere = missing
      .filter(({ kind, name }) => !(kind === 'network' && meant.has(name)))
      .map(({ kind, name, path, key }) => ({
        path,
        on: key === true ? ('key' as const) : ('value' as const),
        message: `There is no ${kind} named ${name}.`,
        remediation: knownInstead(name, known[kind], kind),
      }));
    return [...atNetworks, ...elsewhere];
  },
});

/** Networks that nothing is on, whose name is nearly one that several hosts or VIPs name: written → meant. */
export function misspeltNetworks(spec: ClusterSpec): ReadonlyMap<string, string> {
  const named = [...ofUses(spec), ...ofVips(spec), ...ofHosts(spec)]
    .filter(({ kind }) => kind === 'network')
    .map(({ name }) => name);
  const unknown = [...new Set(named)].filter(
    (name) => own(spec.networks, name) === undefined && named.filter((each) => each === name).length > 1,
  );
  const idle = Object.keys(spec.networks).filter((name) => !named.includes(name));
  return new Map(
    idle.flatMap((written) => {
      const meant = nearest(written, unknown);
      return meant === undefined ? [] : [[written, meant] as const];
    }),
  );
}

/** Networks that a host has an address on, but for the spelling of their names. */
export function nearlyOn(spec: ClusterSpec, host: string): readonly string[] {
  const known = Object.keys(spec.networks);
  const written = Object.keys(own(spec.hosts, host)?.addresses ?? {});
  return written.filter((name) => !known.includes(name)).flatMap((name) => nearest(name, known) ?? []);
}

function references(spec: ClusterSpec): readonly Reference[] {
  return [...ofUses(spec), ...ofVips(spec), ...ofHosts(spec), ...ofServices(spec), ...ofConfig(spec), ...ofLab(spec)];
}

function ofUses(spec: ClusterSpec): readonly Reference[] {
  return entriesOf(spec.uses).flatMap(([use, name]) =>
    name === undefined ? [] : [{ kind: 'network' as const, name, path: ['uses', use] }],
  );
}

function ofVips(spec: ClusterSpec): readonly Reference[] {
  return entriesOf(spec.vips).flatMap(([vip, { network, hosts = [] }]) => [
    { kind: 'network' as const, name: network, path: ['vips', vip, 'network'] },
    ...hosts.map((name, index) => ({ kind: 'host' as const, name, path: ['vips', vip, 'hosts', index] })),
  ]);
}

function ofHosts(spec: ClusterSpec): readonly Reference[] {
  return entriesOf(spec.hosts).flatMap(([host, { addresses, interfaces }]) => [
    ...Object.keys(addresses).map((name) => ({
      kind: 'network' as const,
      name,
      path: ['hosts', host, 'addresses', name],
      key: true,
    })),
    ...Object.keys(interfaces ?? {}).map((name) => ({
      kind: 'network' as const,
      name,
      path: ['hosts', host, 'interfaces', name],
      key: true,
    })),
  ]);
}

function ofServices(spec: ClusterSpec): readonly Reference[] {
  return entriesOf(spec.services).flatMap(([service, options]) => {
    if (typeof options !== 'object') return [];
    const { hosts, vip } = { hosts: own(options, 'hosts'), vip: own(options, 'vip') };
    const names = Array.isArray(hosts) ? hosts.map(String) : [];
    const monitors = own(options, 'monitors');
    const onHosts = [
      ...names.map((name, index) => ({ kind: 'host' as const, name, path: ['services', service, 'hosts', index] })),
      ...(Array.isArray(monitors) ? monitors.map(String) : []).map((name, index) => ({
        kind: 'host' as const,
        name,
        path: ['services', service, 'monitors', index],
      })),
    ];
    return typeof vip === 'string'
      ? [...onHosts, { kind: 'VIP' as const, name: vip, path: ['services', service, 'vip'] }]
      : onHosts;
  });
}

function ofLab({ lab }: ClusterSpec): readonly Reference[] {
  return (['ownKernel', 'machines'] as const).flatMap((key) =>
    (lab?.[key] ?? []).map((name, index) => ({ kind: 'host' as const, name, path: ['lab', key, index] })),
  );
}

function ofConfig(spec: ClusterSpec): readonly Reference[] {
  return Object.keys(spec.config?.hosts ?? {}).map((name) => ({
    kind: 'host',
    name,
    path: ['config', 'hosts', name],
    key: true,
  }));
}
