// The service on every gateway that moves routers away when its external link is down: gateway_priority.py. Decision 61.
import program from '#programs/ovn-host/gateway_priority.py';
import type { HealthCheck, HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { configFile } from '../../resources/config-file.ts';
import { file } from '../../resources/file.ts';
import { unit } from '../../resources/unit.ts';
import { carrierDevices, isGateway } from '../shared/external-links.ts';
import { ovnRemote, tlsFiles } from '../shared/ovn.ts';
import { providerBridges } from '../shared/provider-networks.ts';

const PRIORITY_UNIT = 'hastack-ovn-gateway-priority';
/** Seconds. A move resets connections through SNAT, so a short flap is waited out, as BFD does with its 3 s. */
export const LINK_DOWN_SECONDS = 2;
/** Seconds. Short, because the gateway returns as a standby: a link that fails again moves nothing. */
const LINK_UP_SECONDS = 5;

const PROGRAM = '/usr/local/lib/hastack/ovn-gateway-priority';
const SETTINGS = '/etc/hastack/ovn-gateway-priority.json';

export function gatewayPriority(ctx: HostContext, certificateName: string): readonly Resource[] {
  const { cluster, host } = ctx;
  if (!isGateway(cluster, host)) return [];
  const notifies = [`unit:${PRIORITY_UNIT}`];
  const { key, certificate, ca } = tlsFiles(certificateName);
  const settings = {
    chassis: host.name,
    links: Object.fromEntries(providerBridges(cluster, host).map((each) => [each.name, carrierDevices(host, each)])),
    downAfter: LINK_DOWN_SECONDS,
    upAfter: LINK_UP_SECONDS,
    remotes: ovnRemote(ctx, 'nb', host.name).split(','),
    options: ['-p', key, '-c', certificate, '-C', ca],
  };
  return [
    file({ path: PROGRAM, content: program, notifies }),
    file({ path: SETTINGS, content: `${JSON.stringify(settings, undefined, 2)}\n`, notifies }),
    configFile(ctx, {
      path: `/etc/systemd/system/${PRIORITY_UNIT}.service`,
      format: 'systemd',
      tree: {
        Unit: {
          Description: 'Moves OVN routers away when the external link is down',
          After: 'network.target openvswitch-switch.service',
          StartLimitIntervalSec: '0',
        },
        Service: { ExecStart: `/usr/bin/python3 -I ${PROGRAM} ${SETTINGS}`, Restart: 'always', RestartSec: '1s' },
        Install: { WantedBy: 'multi-user.target' },
      },
      notifies,
    }),
    unit(PRIORITY_UNIT),
  ];
}

export function gatewayPriorityHealth({ cluster, host }: HostContext): readonly HealthCheck[] {
  if (!isGateway(cluster, host)) return [];
  return [{ name: 'external link failover is running', script: `systemctl is-active ${PRIORITY_UNIT}` }];
}
