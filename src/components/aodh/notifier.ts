// Aodh's notifier posts to URLs that tenants choose, from a control host, where the firewall trusts it. So it runs as a
// user of its own, and an nftables table keeps that user off the cluster's networks but for RabbitMQ, DNS and the APIs.
// The unit loads the table before every start: it does not run without it. tenant_limits/aodh.py adds the
// limits that a firewall cannot set. Manual: nft(8), "meta skuid"
import limits from '#programs/oslo/tenant_limits/aodh.py';
import { writeNftRuleset } from '../../formats/nft-ruleset.ts';
import type { NftRule } from '../../formats/nft-ruleset.ts';
import { managedHeader } from '../../formats/managed-header.ts';
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { absent, file } from '../../resources/file.ts';
import { runOnce } from '../../resources/run.ts';
import { groupedUnit } from '../oslo/daemons.ts';
import { allowedTargets, tenantLimits } from '../oslo/tenant-limits.ts';
import type { Api } from '../oslo/tenant-limits.ts';
import { workerUnit } from '../oslo/worker-group.ts';
import { balancedVips } from '../shared/vips.ts';

export const NOTIFIER = 'aodh-notifier';
const RULES = '/etc/hastack/aodh-notifier.nft';

export function notifierResources(ctx: HostContext): readonly Resource[] {
  const { Unit = {}, Service = {} } = workerUnit();
  const notifies = [`unit:${NOTIFIER}`];
  return [
    runOnce({
      name: 'aodh-notifier-user',
      unless: `getent passwd ${NOTIFIER}`,
      script: `getent passwd ${NOTIFIER} || useradd --system --gid aodh --home-dir / --shell /usr/sbin/nologin ${NOTIFIER}`,
    }),
    file({ path: RULES, content: `${managedHeader('#')}${ruleset(ctx)}`, notifies }),
    // Earlier releases started it through this wrapper.
    absent('/usr/local/lib/hastack/aodh-notifier'),
    ...tenantLimits(ctx, { service: 'aodh', program: limits, uses: ['urls'], notifies, apis: signalledApis(ctx) }),
    ...groupedUnit(ctx, NOTIFIER, {
      // Debian's nftables.service empties all tables.
      Unit: { ...Unit, After: 'nftables.service' },
      Service: {
        User: NOTIFIER,
        // These belong to the user aodh, and systemd would hand them over.
        RuntimeDirectory: '',
        CacheDirectory: '',
        ExecStartPre: `+/usr/sbin/nft -f ${RULES}`,
        ExecStart: ['', '/usr/bin/aodh-notifier --config-file=/etc/aodh/aodh.conf'],
        // Several times what its modules and 32 answers of 1 MiB take.
        MemoryMax: '1G',
        ...Service,
      },
    }),
  ];
}

function signalledApis(ctx: HostContext): readonly Api[] {
  return ctx
    .contributions('endpoint')
    .filter(({ serviceType }) => ['identity', 'orchestration', 'cloudformation'].includes(serviceType ?? ''))
    .flatMap((endpoint) => balancedVips(ctx, endpoint).map(({ address }) => ({ address, port: endpoint.port })));
}

function ruleset(ctx: HostContext): string {
  const { networks, vips } = ctx.cluster;
  const brokers = ctx
    .contributions('broker')
    .flatMap(({ hosts, use, port }) => hosts.map((host) => ({ address: ctx.addressOf(host, use), port })));
  const closed = [
    ...networks.filter(({ zone }) => zone === 'underlay').flatMap(({ cidr }) => cidr ?? []),
    ...vips.map(({ address }) => address),
    '169.254.0.0/16',
    'fe80::/10',
  ];
  const rules: readonly NftRule[] = [
    ...(['udp', 'tcp'] as const).map((protocol): NftRule => ({ match: { protocol, ports: [53] }, verdict: 'accept' })),
    ...[...brokers, ...signalledApis(ctx)].map(({ address, port }): NftRule => ({
      match: { destination: [address], protocol: 'tcp', ports: [port] },
      verdict: 'accept',
    })),
    { match: { outputInterface: 'lo' }, counter: true, verdict: 'drop' },
    ...allowedTargets(ctx.cluster).map((each): NftRule => ({ match: { destination: [each] }, verdict: 'accept' })),
    ...closed.map((each): NftRule => ({ match: { destination: [each] }, counter: true, verdict: 'drop' })),
  ];
  return writeNftRuleset({
    family: 'inet',
    name: 'hastack_aodh',
    chains: [
      { name: 'notifier', rules },
      {
        name: 'output',
        hook: { hook: 'output', priority: 0 },
        policy: 'accept',
        rules: [{ match: { user: NOTIFIER }, verdict: { jump: 'notifier' } }],
      },
    ],
  });
}
