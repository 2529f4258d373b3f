// sbd on the members of Pacemaker, which resets one that hangs or has lost quorum (pacemaker/self-fencing.ts).
// No member is changed unless all reachable ones have a usable watchdog. A running sbd is never restarted: the others would
// take a member that is cut off at that moment for reset. So changed settings take effect at its next reboot.
// Manual: sbd(8)
import program from '#programs/pacemaker/sbd-member.sh';
import { component } from '../model/component.ts';
import type { HostContext } from '../model/component.ts';
import type { Resource } from '../model/resource.ts';
import { WATCHDOG_SECONDS, selfFencingHosts, usesSelfFencing } from '../model/self-fencing.ts';
import { configFile } from '../resources/config-file.ts';
import { file } from '../resources/file.ts';
import { runOnce } from '../resources/run.ts';
import { addressesStay } from './pacemaker/address-change.ts';
import { RESTART_SECONDS, SBD_MEMBER, sbdMember } from './pacemaker/self-fencing.ts';
import { watchdogDriver } from './pacemaker/watchdog-driver.ts';
import { sbdDefaults } from './pacemaker/watchdog.ts';

export default component({
  id: 'sbd',
  title: 'Watchdog self-fencing',
  service: 'instance-ha',
  roles: [],
  placedOn: selfFencingHosts,
  after: ['firewall'],
  when: usesSelfFencing,
  startedBy: 'host',
  packages: ['sbd'],
  // Debian enables it with a timeout of 5 s.
  units: ['sbd.service'],
  steps: [
    { on: 'each', resources: files },
    { on: 'each', inTurn: true, resources: enabled },
  ],
  health: ({ host }) => [
    {
      name: 'this host resets itself when it loses quorum',
      script: `if ${sbdMember('is-armed', host.name)} 2>/dev/null; then echo armed; else echo 'Pacemaker does not run with sbd'; false; fi`,
    },
  ],
  failure: () => [],
});

function files(ctx: HostContext): readonly Resource[] {
  const { name } = ctx.host;
  const check = sbdMember('check-device', name);
  return [
    addressesStay(ctx),
    file({ path: SBD_MEMBER, content: program, mode: '0755' }),
    runOnce({ name: 'watchdog-device', unless: check, script: check }),
    ...watchdogDriver(),
    // sbd looks for its node by the host name. If that changed, it would find none and feed the watchdog for ever.
    file({
      path: '/etc/default/sbd',
      content: `${sbdDefaults(WATCHDOG_SECONDS)}SBD_SYNC_RESOURCE_STARTUP=yes\nSBD_OPTS="-n ${name}"\n`,
    }),
    configFile(ctx, {
      path: '/etc/systemd/system/sbd.service.d/hastack.conf',
      format: 'systemd',
      // Its start would time out while Corosync waits after a boot (late-join.ts).
      tree: { Unit: { After: 'corosync.service' } },
    }),
    configFile(ctx, {
      path: '/etc/systemd/system/pacemaker.service.d/hastack-sbd.conf',
      format: 'systemd',
      // sbd and Corosync are real-time processes. Pacemaker is not, and a host resets when it stalls. Its agents run at nice 0.
      tree: { Service: { Nice: '-15' } },
    }),
  ];
}

function enabled({ host: { name } }: HostContext): readonly Resource[] {
  const [unless, script] = [sbdMember('is-enabled', name), sbdMember('enable', name)];
  return [runOnce({ name: 'sbd', unless, script, timeout: RESTART_SECONDS })];
}
