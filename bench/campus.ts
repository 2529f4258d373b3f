// The campus benchmark: a real control plane with Nova's fake hypervisor, at two sizes. See bench/README.md.
//   npm run campus -- [--directory DIR] [STEP…]
// Without steps it runs all that have not finished in that directory. A wrong or incomplete answer fails its step.
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { COMMANDS, timeBackupPlanning, timeCommand, timeCourse } from './campus/commands.ts';
import { timeConsole } from './campus/console.ts';
import { timeEvacuation } from './campus/evacuation.ts';
import { timeLesson } from './campus/lesson.ts';
import { noteLoad } from './campus/load.ts';
import { addHosts, addInstances } from './campus/growth.ts';
import { compareSettings } from './campus/rally.ts';
import { SIZES, Site } from './campus/site.ts';
import type { Size } from './campus/site.ts';
import { series } from './lib/results.mjs';

type Step = readonly [name: string, run: (site: Site) => Promise<unknown>];

const AT_EACH_SIZE = {
  hosts: addHosts,
  empty: async (site: Site, { name }: Size) => noteLoad(site, `${name}.empty`),
  instances: addInstances,
  idle: async (site: Site, { name }: Size) => noteLoad(site, `${name}.idle`),
  ...Object.fromEntries(
    Object.keys(COMMANDS).map((name) => [name, async (site: Site, size: Size) => timeCommand(site, size, name)]),
  ),
  console: timeConsole,
  backups: timeBackupPlanning,
  course: timeCourse,
  lesson: timeLesson,
};
const STEPS: readonly Step[] = [
  ...SIZES.flatMap((size) =>
    Object.entries(AT_EACH_SIZE).map(([name, run]): Step => [`${size.name}.${name}`, async (site) => run(site, size)]),
  ),
  ['evacuation', timeEvacuation],
  ['record', async (site) => series('campus')({ kind: 'summary', figures: site.figures() })],
  ['down', async (site) => site.twins('down')],
  ['rally', compareSettings],
];

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { directory: { type: 'string', default: '/var/tmp/hastack-campus' } },
});
const known = new Map(STEPS);
const unknown = positionals.find((name) => !known.has(name));
if (unknown !== undefined) throw new Error(`no step ${unknown}; the steps are ${[...known.keys()].join(', ')}`);

const site = new Site(values.directory);
const finishedFile = join(site.directory, 'finished');
const finished = existsSync(finishedFile) ? readFileSync(finishedFile, 'utf8').split('\n') : [];
try {
  for (const name of positionals.length > 0
    ? positionals
    : [...known.keys()].filter((each) => !finished.includes(each))) {
    console.log(`${new Date().toISOString()} ${name}`);
    // oxlint-disable-next-line no-await-in-loop
    await known.get(name)?.(site);
    appendFileSync(finishedFile, `${name}\n`);
  }
} finally {
  await site.close();
}
