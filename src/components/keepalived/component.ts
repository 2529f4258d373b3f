// Keepalived holds the VIPs. It gives one up when what answers there (HAProxy, or the service whose members hold it) is gone
// or frozen, or a network of the host is down.
// Restart=always, because a killed keepalived would leave its VIP behind and a second host would take it too.
// Manual: keepalived(8).
import { component } from '../../model/component.ts';
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { writeKeepalivedConf } from '../../formats/keepalived-conf-write.ts';
import { mergeKeepalivedOverrides } from '../../formats/keyword-overrides.ts';
import { managedHeader } from '../../formats/managed-header.ts';
import { configFile } from '../../resources/config-file.ts';
import { file } from '../../resources/file.ts';
import { unit } from '../../resources/unit.ts';
import { beforeOtherWork } from '../shared/mirror.ts';
import { VIP_CHECK, vipCheckTimers } from '../shared/vip-check.ts';
import { DEAF_STATUS, LEAVE_PATH, checkPath, keepalivedNodes, vipsOn } from './config.ts';
import { keepalivedFailure } from './failure.ts';
import { keepalivedRecovery } from './recovery.ts';

const UNIT = 'unit:keepalived';

export default component({
  id: 'keepalived',
  title: 'Keepalived',
  roles: ['control', 'balancer'],
  placedOn: ({ vips }) => [...new Set(vips.flatMap(({ hosts }) => hosts))],
  after: ['haproxy', 'galera'],
  when: (cluster) => 'keepalived' in cluster.services,
  packages: ['keepalived', 'curl'],
  units: ['keepalived.service'],
  ports: (cluster) =>
    [...new Set(cluster.vips.map((vip) => vip.network))].map(() => ({
      port: 0,
      protocol: 'vrrp',
      use: 'internal',
      from: 'members',
    })),
  steps: [{ on: 'each', resources: keepalivedResources }],
  recovery: keepalivedRecovery,
  failure: keepalivedFailure,
});

/** Keepalived itself shows when it has left them: a reload is over some time after systemd says so. */
const FORMER_SCRIPTS = '/usr/local/lib/hastack';

/** Waits for the status line as long as Keepalived waits for the script. */
function readStatus(ctx: HostContext, service: string): string {
  const seconds = Math.max(VIP_CHECK.timeout, vipCheckTimers(ctx, service).timeout);
  return `read -r -t ${seconds} _ status _ <&3 || exit 1`;
}

/** Runs twice a second on every control host: curl would cost four times the CPU (measured: 16 ms against 4 ms). */
function haproxyScript(ctx: HostContext): string {
  return `#!/bin/bash
# Written by hastack. A frozen HAProxy accepts connections and answers nothing: so ask it.
# Whoever runs this needs the copies no more that earlier versions kept elsewhere.
[ ! -e ${FORMER_SCRIPTS}/leave-vip ] || rm -f ${FORMER_SCRIPTS}/check-haproxy ${FORMER_SCRIPTS}/leave-vip
exec 2>/dev/null 3<>/dev/tcp/127.0.0.1/8404 || exit 1
printf 'GET /alive HTTP/1.0\\r\\n\\r\\n' >&3
${readStatus(ctx, 'haproxy')}
[ "$status" != 503 ] || exit ${DEAF_STATUS}
[ "$status" = 200 ]
`;
}

/** What the balancers would ask this host, which answers at the VIP itself. */
function serviceScript(ctx: HostContext, service: string): string {
  const check = ctx.contributions('endpoint').find(({ component: owner }) => owner === service)?.check;
  if (check?.kind !== 'http' || check.port === undefined) throw new Error(`${service} has no check for its own VIP`);
  return `#!/bin/bash
# Written by hastack. Whether this host may hold the VIP of ${service}.
exec 2>/dev/null 3<>/dev/tcp/${ctx.address('internal')}/${check.port} || exit 1
printf 'GET ${check.path} HTTP/1.0\\r\\n\\r\\n' >&3
${readStatus(ctx, service)}
[ "$status" = ${check.expect} ]
`;
}

function checkScripts(ctx: HostContext): readonly Resource[] {
  const contents = vipsOn(ctx).map((vip) => {
    const content = vip.service === undefined ? haproxyScript(ctx) : serviceScript(ctx, vip.service);
    return [checkPath(vip), content] as const;
  });
  return [...new Map(contents)].map(([path, content]) => file({ path, content, mode: '0755' }));
}

function keepalivedResources(ctx: HostContext): readonly Resource[] {
  const nodes = mergeKeepalivedOverrides(keepalivedNodes(ctx), ctx.overrides('keepalived.conf'));
  return [
    ...checkScripts(ctx),
    file({ path: LEAVE_PATH, content: LEAVE_SCRIPT, mode: '0755' }),
    file({
      path: '/etc/keepalived/keepalived.conf',
      content: managedHeader('#') + writeKeepalivedConf(nodes),
      validate: '/usr/sbin/keepalived -t -f "$1"',
      notifies: [UNIT],
    }),
    configFile(ctx, {
      path: '/etc/systemd/system/keepalived.service.d/hastack.conf',
      format: 'systemd',
      tree: {
        Unit: { StartLimitIntervalSec: '0' },
        Service: { Restart: 'always', RestartSec: '500ms', ...beforeOtherWork(ctx.cluster) },
      },
    }),
    unit('keepalived', { onChange: 'reload' }),
  ];
}

/**
 * A service on the holder reaches the VIP from the VIP's own address. When it has moved, neither end can send any more,
 * and no refusal comes from anywhere: the service would wait for its database until the kernel gives up, 15 minutes.
 */
const LEAVE_SCRIPT = `#!/bin/sh
# Written by hastack. Ends the connections of this host that belong to a virtual address which it no longer has.
# Argument: the address. Listening sockets stay.
exec ss --kill --tcp src "$1" >/dev/null 2>&1
`;
