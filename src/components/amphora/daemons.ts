// The worker and the health manager. Each connects its host to the management network before it starts, so neither runs
// without a way to the amphorae.
import link from '#programs/amphora/programs/link.sh';
import worker from '#programs/amphora/programs/worker.py';
import type { ConfigTree } from '../../formats/config-tree.ts';
import type { ClusterContext, HealthCheck, HostContext } from '../../model/component.ts';
import type { MemberGroup } from '../../model/member-group.ts';
import type { Resource } from '../../model/resource.ts';
import { file } from '../../resources/file.ts';
import { CONF } from '../octavia/config.ts';
import { groupedUnit } from '../oslo/daemons.ts';
import { workerGroup, workerUnit } from '../oslo/worker-group.ts';
import { SWITCH_UNIT } from '../shared/open-vswitch.ts';
import { HEALTH_MANAGER, HEARTBEAT_PORT, WORKER } from '../octavia/amphora-provider.ts';

export const ID = 'amphora';
export const DIRECTORY = '/usr/local/lib/hastack/amphora';
export const IDS_FILE = '/etc/octavia/amphora-ids.conf';
export const LINK_FILE = '/etc/hastack/amphora-link.env';
const LINK = `${DIRECTORY}/link.sh ${LINK_FILE}`;
const LISTENING = 'listening on';
const ASK_HEALTH_MANAGER = `systemctl is-active --quiet ${HEALTH_MANAGER} || { echo 'not running'; exit 1; }
link=$(${LINK} check 2>&1) || { echo "$link" | tail -n 1; exit 1; }
ss -Hlun 'sport = :${HEARTBEAT_PORT}' | grep -q . || { echo 'not listening'; exit 1; }
echo "${LISTENING} \${link%%/*}"`;

export function daemons(ctx: HostContext): readonly Resource[] {
  return [
    file({ path: `${DIRECTORY}/link.sh`, content: link, mode: '0755' }),
    file({ path: `${DIRECTORY}/worker.py`, content: worker, notifies: [`unit:${WORKER}`] }),
    ...groupedUnit(ctx, WORKER, dropIn(WORKER, `/usr/bin/python3 -B ${DIRECTORY}/worker.py`)),
    ...groupedUnit(ctx, HEALTH_MANAGER, dropIn(HEALTH_MANAGER, `/usr/bin/${HEALTH_MANAGER}`)),
  ];
}

export function healthManagerGroup(ctx: ClusterContext): MemberGroup {
  return {
    ...workerGroup(ctx, { id: HEALTH_MANAGER, component: ID, unit: HEALTH_MANAGER }),
    read: () => ({ text: `(${ASK_HEALTH_MANAGER}) || :\n`, timeout: 15 }),
    parse: (_host, output) => ({ trace: false, running: output.startsWith(LISTENING), detail: output.trim() }),
  };
}

export function healthManagerHealth(): HealthCheck {
  return { name: 'Octavia health manager listens to amphorae', script: ASK_HEALTH_MANAGER, restarts: HEALTH_MANAGER };
}

/** octavia.conf comes last, so that overrides in the spec win. */
function dropIn(unit: string, program: string): ConfigTree {
  const { Unit, Service } = workerUnit();
  const options = `--config-file=${IDS_FILE} --config-file=${CONF} --log-file=/var/log/octavia/${unit}.log`;
  return {
    Unit: { ...Unit, After: SWITCH_UNIT },
    Service: { ExecStartPre: `+${LINK}`, ExecStart: ['', `${program} ${options}`], ...Service },
  };
}
