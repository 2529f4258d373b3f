// Installs DRBD's fence-peer handler (fence-peer.py) and its settings.
// DRBD starts the handler anew for each event, so replacing it restarts nothing.
import handler from '#programs/drbd/fence-peer.py';
import type { HostContext } from '../../model/component.ts';
import { thirdParty } from '../../model/mirror.ts';
import type { Resource } from '../../model/resource.ts';
import { configFile } from '../../resources/config-file.ts';
import { absent, file } from '../../resources/file.ts';
import { unit } from '../../resources/unit.ts';
import { longestPowerOff } from '../pacemaker/fencing.ts';
import { BOTH_HAVE_LOOKED, LINK, UP_TO_DATE } from '../shared/mirror-link.ts';
import { MIRROR } from '../shared/mirror-place.ts';
import { FENCE_CONSTRAINT, fenceConstraint } from './fence-constraint.ts';

export const FENCE_PATH = '/usr/local/lib/hastack/mirror';
export const UNFENCE_COMMAND = `${FENCE_PATH}/fence-peer unfence`;
const UNFENCE_UNIT = 'hastack-mirror-unfence';

/** The kernel calls the handler up to four times within the 150 s of a promote operation. */
const PROMOTION_SECONDS = 20;

export function fenceHandler(ctx: HostContext): readonly Resource[] {
  const witness = thirdParty(ctx.cluster);
  const settings = {
    node: ctx.host.name,
    peer: ctx.members('drbd').find(({ name }) => name !== ctx.host.name)?.name,
    resource: MIRROR,
    status_file: '/proc/drbd',
    lock_file: '/run/hastack-fence-peer.lock',
    constraint_id: FENCE_CONSTRAINT,
    constraint_xml: fenceConstraint(ctx.host.name),
    witness: witness === undefined ? null : ctx.addressOf(witness, 'internal'),
    score_attribute: UP_TO_DATE.attribute,
    up_to_date_score: Number(UP_TO_DATE.value),
    link_attribute: LINK,
    link_seconds: BOTH_HAVE_LOOKED,
    // If the primary resumed earlier and a slow BMC then cut its power, the peer would be stale and neither could serve.
    handover_seconds: longestPowerOff(ctx.cluster),
    promotion_seconds: PROMOTION_SECONDS,
    poll_seconds: 1,
  };
  return [
    // Settings first: DRBD can call the handler at any moment.
    file({ path: `${FENCE_PATH}/fence-peer.json`, content: `${JSON.stringify(settings, undefined, 2)}\n` }),
    file({ path: `${FENCE_PATH}/fence-peer`, content: handler, mode: '0755' }),
    // A wrapper that 79f3b233 installed for crm-fence-peer.sh.
    absent(`${FENCE_PATH}/cibadmin`),
    ...unfenceTimer(ctx),
  ];
}

/** A leftover constraint would prevent the next failover. */
function unfenceTimer(ctx: HostContext): readonly Resource[] {
  const Description = 'Remove an obsolete DRBD fence constraint';
  return [
    configFile(ctx, {
      path: `/etc/systemd/system/${UNFENCE_UNIT}.service`,
      format: 'systemd',
      tree: {
        Unit: { Description },
        Service: { Type: 'oneshot', ExecStart: UNFENCE_COMMAND, SyslogLevel: 'notice', LogLevelMax: 'notice' },
      },
    }),
    configFile(ctx, {
      path: `/etc/systemd/system/${UNFENCE_UNIT}.timer`,
      format: 'systemd',
      tree: {
        Unit: { Description },
        Timer: { OnActiveSec: '30s', OnUnitInactiveSec: '30s', AccuracySec: '1s' },
        Install: { WantedBy: 'timers.target' },
      },
      notifies: [`unit:${UNFENCE_UNIT}.timer`],
    }),
    unit(`${UNFENCE_UNIT}.timer`),
  ];
}
