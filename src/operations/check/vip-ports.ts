// Two that want the same port of one VIP: services, or a section that the spec adds to haproxy.cfg. HAProxy starts all the
// same, and every other connection reaches the wrong one. Manual: https://docs.haproxy.org/3.0/configuration.html, bind
import { COMPONENTS } from '../../components/registry.gen.ts';
import { balancedVips, portsAtVip } from '../../components/shared/vips.ts';
import { CHALLENGE_PORT, acmeVips } from '../../model/acme.ts';
import type { Cluster, FileOverrides } from '../../model/cluster.ts';
import type { Position } from '../../model/error.ts';
import type { Finding } from '../../model/finding.ts';
import { clusterContext } from '../../run/context.ts';
import { clusterComponents } from '../../run/desired.ts';

type SpecPath = readonly string[];

interface Claim {
  readonly owner: string;
  /** Of a section of the spec. */
  readonly path?: SpecPath;
  /** `*`: every address. */
  readonly address: string;
  readonly port: number;
}

export function sharedPortFindings(cluster: Cluster, positionOf: (path: SpecPath) => Position): readonly Finding[] {
  const challenges = acmeVips(cluster).map(({ address }) => ({ owner: 'tls.acme', address, port: CHALLENGE_PORT }));
  const services = [...servicePorts(cluster), ...challenges];
  const { all, hosts } = cluster.overrides;
  const added = [
    ...addedPorts(all, ['config']),
    ...Object.entries(hosts).flatMap(([host, files]) => addedPorts(files, ['config', 'hosts', host])),
  ];
  return added.flatMap((claim) => {
    const taken = services.find(
      ({ address, port }) => port === claim.port && (claim.address === '*' || claim.address === address),
    );
    if (taken === undefined || claim.path === undefined) return [];
    const vip = cluster.vips.find(({ address }) => address === taken.address)?.name ?? taken.address;
    return [
      {
        rule: 'spec.vip-port',
        severity: 'critical',
        impact: 'HAProxy gives the connections of users now to one, now to the other.',
        message: `Port ${claim.port} of the VIP ${vip} (${taken.address}) is wanted by ${taken.owner} and by ${claim.owner}.`,
        at: positionOf(claim.path),
        remediation: `Bind ${claim.owner} to another port, or to a VIP of its own.`,
        source: 'https://docs.haproxy.org/3.0/configuration.html#4-bind',
      },
    ];
  });
}

function servicePorts(cluster: Cluster): readonly Claim[] {
  const deployed = clusterComponents(cluster, COMPONENTS);
  const identity = { secrets: new Map(), certificates: new Map(), caCertificate: '' };
  const ctx = clusterContext({ cluster, deployed, identity });
  return ctx
    .contributions('endpoint')
    .flatMap((endpoint) =>
      balancedVips(ctx, endpoint).flatMap(({ address }) =>
        portsAtVip(endpoint).map((port) => ({ owner: endpoint.name, address, port })),
      ),
    );
}

/** `bind` of sections that are not hastack's own: whoever changes one of those knows what stands there. */
function addedPorts(files: FileOverrides, at: SpecPath): readonly Claim[] {
  return Object.entries(files['haproxy.cfg'] ?? {}).flatMap(([title, options]) => {
    const binds = [options['bind'] ?? []].flat().map(String);
    const path = [...at, 'haproxy.cfg', title, 'bind'];
    return binds.flatMap((bind) => bound(bind).map((where) => ({ owner: `\`${title}\``, path, ...where })));
  });
}

/** `10.0.0.1:80,:443 ssl crt x.pem`, `*:8000-8010`. */
function bound(bind: string): readonly Pick<Claim, 'address' | 'port'>[] {
  const [places = ''] = bind.trim().split(/\s+/);
  return places.split(',').flatMap((place) => {
    const [, address = '', first = '', last = first] = /^(?:ipv4@)?(.*):(\d+)(?:-(\d+))?$/.exec(place) ?? [];
    const ports = Array.from(
      { length: Math.max(0, Number(last) - Number(first) + 1) },
      (_, index) => Number(first) + index,
    );
    return first === ''
      ? []
      : ports.map((port) => ({ address: /^(\*|0\.0\.0\.0)?$/.test(address) ? '*' : address, port }));
  });
}
