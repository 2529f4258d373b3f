// The timer of watchdog.py, which keeps OVN load balancers from staying PENDING.
import program from '#programs/octavia/watchdog.py';
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { configFile } from '../../resources/config-file.ts';
import { file } from '../../resources/file.ts';
import { unit } from '../../resources/unit.ts';
import { TEXT_FILES } from '../exporters/collector.ts';
import { CONF } from './config.ts';

const UNIT = 'hastack-octavia-watchdog';
const PROGRAM = '/usr/local/lib/hastack/octavia-watchdog.py';
/** Seconds: the provider's own limit for a transaction, `[ovn] ovsdb_connection_timeout`. */
const PENDING_LIMIT = 180;

export function watchdog(ctx: HostContext): readonly Resource[] {
  const Unit = { Description: 'End abandoned changes of OVN load balancers' };
  const Service = {
    Type: 'oneshot',
    ExecStart: `/usr/bin/python3 -B ${PROGRAM} ${CONF} ${PENDING_LIMIT} ${TEXT_FILES}/octavia.prom`,
    Nice: 10,
    NoNewPrivileges: 'yes',
  };
  const Timer = { OnActiveSec: '1s', OnUnitInactiveSec: '30s', AccuracySec: '5s' };
  return [
    file({ path: PROGRAM, content: program }),
    configFile(ctx, { path: `/etc/systemd/system/${UNIT}.service`, format: 'systemd', tree: { Unit, Service } }),
    configFile(ctx, {
      path: `/etc/systemd/system/${UNIT}.timer`,
      format: 'systemd',
      tree: { Unit, Timer, Install: { WantedBy: 'timers.target' } },
      notifies: [`unit:${UNIT}.timer`],
    }),
    unit(`${UNIT}.timer`),
  ];
}
