// The internal CA and every certificate a component asked for, at /etc/hastack/tls. The CA is in the system's
// trust store too, so that command-line tools on the hosts need no option.
// Keys belong to the service's group and are readable by it alone. Services take up new certificates without a restart,
// those of a quorum or a balancer one host after the other.
import { component } from '../model/component.ts';
import type { CertificateContribution, HostContext, TakingUp } from '../model/component.ts';
import type { Host, Role } from '../model/cluster.ts';
import type { Resource } from '../model/resource.ts';
import { sha256Hex } from '../lib/hash.ts';
import { sh } from '../remote/shell.ts';
import { directory, file } from '../resources/file.ts';
import { runOnce, runStampPath } from '../resources/run.ts';
import { reloadUnitScript } from '../resources/unit-scripts.ts';
import { releaseFromAcme } from './acme/release.ts';

const TLS_DIRECTORY = '/etc/hastack/tls';
/** Hosts with services that stand in for each other. */
const MEMBERS: readonly Role[] = ['control', 'balancer', 'database', 'messaging'];

export default component({
  id: 'certificates',
  title: 'Certificates',
  roles: ['control', 'network', 'compute', 'storage', 'balancer', 'database', 'messaging', 'arbiter'],
  after: ['base'],
  steps: [
    { on: 'each', resources: (ctx) => [releaseFromAcme(ctx), ...authority(ctx)] },
    { on: 'each', inTurn: true, resources: (ctx) => (isMember(ctx.host) ? leaves(ctx) : []) },
    { on: 'each', resources: (ctx) => (isMember(ctx.host) ? [] : leaves(ctx)) },
  ],
  health: () => [
    {
      name: 'no certificate has expired',
      // HAProxy reads certificate and key from one file.
      script: `for file in ${TLS_DIRECTORY}/*.crt ${TLS_DIRECTORY}/*.pem; do [ ! -e "$file" ] || openssl x509 -in "$file" -noout -checkend 0 >/dev/null || { echo "$file has expired"; exit 1; }; done; echo valid`,
    },
  ],
  failure: () => ({ needs: { kind: 'at-least', count: 0 }, interruption: {} }),
});

function isMember({ roles }: Host): boolean {
  return roles.some((role) => MEMBERS.includes(role));
}

function authority(ctx: HostContext): readonly Resource[] {
  return [
    directory({ path: TLS_DIRECTORY }),
    file({ path: `${TLS_DIRECTORY}/ca.crt`, content: ctx.caCertificate() }),
    file({ path: '/usr/local/share/ca-certificates/hastack.crt', content: ctx.caCertificate() }),
    runOnce({
      name: 'ca-certificates',
      stamp: sha256Hex(ctx.caCertificate()),
      script: 'update-ca-certificates >/dev/null',
    }),
  ];
}

function leaves(ctx: HostContext): readonly Resource[] {
  const wanted = ctx.contributions('certificate').filter((each) => each.hosts.includes(ctx.host.name));
  const services = new Map(
    wanted.flatMap(({ takenUpBy }) => (takenUpBy === undefined ? [] : [[takenUpBy.unit, takenUpBy]])),
  );
  return [
    ...wanted.flatMap((certificate) => files(ctx, certificate)),
    ...[...services.values()].map((service) => {
      const own = wanted.filter(({ takenUpBy }) => takenUpBy?.unit === service.unit);
      return takeUp(service, {
        files: ['ca', ...own.map(({ name }) => name)].map((name) => `${TLS_DIRECTORY}/${name}.crt`),
        contents: [
          ctx.caCertificate(),
          ...own.map(({ name }) => ctx.certificate(name, ctx.host.name).certificate),
          // A bundle that comes back from the ACME agent must be taken up too.
          ...own.flatMap(({ name, bundle }) => (bundle === false ? [name] : [])),
        ],
      });
    }),
  ];
}

function files(ctx: HostContext, wanted: CertificateContribution): readonly Resource[] {
  const pair = ctx.certificate(wanted.name, ctx.host.name);
  const path = `${TLS_DIRECTORY}/${wanted.name}`;
  const key = { owner: wanted.owner, group: wanted.group, mode: '0640', secret: true };
  return [
    file({ path: `${path}.crt`, content: pair.certificate }),
    file({ path: `${path}.key`, content: pair.key, ...key }),
    ...(wanted.bundle === true ? [file({ path: `${path}.pem`, content: pair.certificate + pair.key, ...key })] : []),
  ];
}

interface Certificates {
  readonly files: readonly string[];
  readonly contents: readonly string[];
}

/** Also after somebody else wrote the files. A service that does not run reads them when it starts. */
function takeUp({ unit, command }: TakingUp, { files: paths, contents }: Certificates): Resource {
  const name = `certificates-of-${unit}`;
  // A target has no MainPID.
  const runs = unit.endsWith('.target')
    ? sh`systemctl is-active --quiet -- ${unit}`
    : sh`[ "$(systemctl show -P MainPID -- ${unit})" != 0 ]`;
  return runOnce({
    name,
    stamp: sha256Hex(contents.join('')),
    unless: sh`[ -z "$(find ${paths} -newer ${runStampPath(name)})" ]`,
    script: `${runs} || exit 0\n${command ?? reloadUnitScript(unit)}`,
  });
}
