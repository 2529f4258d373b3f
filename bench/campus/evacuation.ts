// Cuts the power of the host with 50 instances, and times instance HA until all of them run elsewhere.
import { deepStrictEqual } from 'node:assert';
import { isOn, power } from '../../src/lab/power.ts';
import { healthy } from './commands.ts';
import { CROWDED } from './growth.ts';
import { until } from './site.ts';
import type { Site } from './site.ts';

export async function timeEvacuation(site: Site): Promise<void> {
  const [lab, lost] = [await site.lab(), await site.instances(`host = '${CROWDED.host}'`)];
  deepStrictEqual(lost.length >= CROWDED.instances, true);
  const among = `uuid IN ('${lost.join("', '")}')`;
  const [last = '0'] = await site.sql('SELECT COALESCE(MAX(id), 0) FROM nova.migrations');
  const moved = async (): Promise<number> =>
    (await site.instances(`${among} AND host != '${CROWDED.host}' AND vm_state = 'active' AND task_state IS NULL`))
      .length;
  await power(lab, CROWDED.host, 'off');
  const firstSeconds = await until('the first instance is evacuated', 10, async () => (await moved()) > 0);
  const rest = await until('all instances are evacuated', 30, async () => (await moved()) === lost.length);
  site.note('large.evacuation', { seconds: firstSeconds + rest, firstSeconds, instances: lost.length });
  // Each of them exactly once, and no other.
  deepStrictEqual(await site.sql(`SELECT instance_uuid FROM nova.migrations WHERE id > ${last}`), lost);
  if (!(await isOn(lab, CROWDED.host))) await power(lab, CROWDED.host, 'on');
  await healthy(site);
}
