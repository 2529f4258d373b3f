// A daily timer that removes the rows which a service only marked as deleted.
// Every host of the service runs it, each in its own time slot and for no longer than that slot. So two hosts never purge
// at once (Galera has no cluster-wide lock), and purging goes on while a host is down.
// Manual: nova-manage(1), cinder-manage(1), glance-manage(1), heat-manage(1), systemd.timer(5)
import { managedHeader } from '../../formats/managed-header.ts';
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { file } from '../../resources/file.ts';
import { PURGE_AFTER_DAYS } from '../../spec/services/shared.ts';
import { timerUnits } from '../shared/timer-units.ts';

const SLOT_MINUTES = 60;
/** The first part of a slot, over which the services of one host spread their starts. */
const SPREAD_MINUTES = 20;
/** For systemd's timer accuracy and stop time-out. */
const MARGIN_MINUTES = 5;

/** `commands` run in a shell as the service's user, with the retention period in `$days`. */
export function purgeTimer(ctx: HostContext, service: string, commands: readonly string[]): readonly Resource[] {
  const name = `hastack-${service}-purge`;
  const program = `/usr/local/lib/hastack/${service}-purge`;
  const days = Number(ctx.options(service)['purgeAfterDays'] ?? PURGE_AFTER_DAYS);
  return [
    file({
      path: program,
      mode: '0755',
      content: `#!/bin/sh\n${managedHeader('#')}set -eu\ndays=$1\n${commands.join('\n')}\n`,
    }),
    ...timerUnits(ctx, name, {
      description: `Purge deleted rows from the ${service} database`,
      service: {
        User: service,
        ExecStart: `${program} ${days}`,
        Nice: 10,
        TimeoutStartSec: `${SLOT_MINUTES - SPREAD_MINUTES - MARGIN_MINUTES}min`,
      },
      timer: { OnCalendar: slotOf(ctx, service), RandomizedDelaySec: `${SPREAD_MINUTES}min` },
    }),
  ];
}

/** In UTC, because hosts may differ in their time zones. */
function slotOf(ctx: HostContext, service: string): string {
  const index = ctx.members(service).findIndex(({ name }) => name === ctx.host.name);
  return `${(index + 1) % 24}:00 UTC`;
}
