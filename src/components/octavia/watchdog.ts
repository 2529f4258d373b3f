// The timer of watchdog.py, which keeps OVN load balancers from staying PENDING.
import program from '#programs/octavia/watchdog.py';
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { file } from '../../resources/file.ts';
import { TEXT_FILES } from '../exporters/collector.ts';
import { timerUnits } from '../shared/timer-units.ts';
import { CONF } from './config.ts';

const UNIT = 'hastack-octavia-watchdog';
const PROGRAM = '/usr/local/lib/hastack/octavia-watchdog.py';
/** Seconds: the provider's own limit for a transaction, `[ovn] ovsdb_connection_timeout`. */
const PENDING_LIMIT = 180;

export function watchdog(ctx: HostContext): readonly Resource[] {
  const description = 'End abandoned changes of OVN load balancers';
  const service = {
    ExecStart: `/usr/bin/python3 -B ${PROGRAM} ${CONF} ${PENDING_LIMIT} ${TEXT_FILES}/octavia.prom`,
    Nice: 10,
    NoNewPrivileges: 'yes',
  };
  return [file({ path: PROGRAM, content: program }), ...timerUnits(ctx, UNIT, { description, service })];
}
