// Memory of one desktop portal by its number of open screens, with a real QEMU behind real websockify, and fake APIs.
// At each size every viewer gets a whole picture and 20 changes of it. Needs a build (npm run build).
//   node bench/portal.ts
// Exit 1: more than 150 MB with 40 screens, or the later screens cost more than twice as much as the earlier ones.
import { readFileSync } from 'node:fs';
import process from 'node:process';
import { systemClock } from '../src/lib/system-clock.ts';
import { logInToPortal } from '../src/net/portal.ts';
import type { Screen } from '../src/net/rfb.ts';
import { PASSWORD } from '../src/portal/testing/fake-cloud.ts';
import { portalWorld } from '../test/support/portal-world.ts';

const SIZES = [40, 220, 400];
const KEY_A = 0x61;

const world = await portalWorld();
const screens: Screen[] = [];

function megabytes(field: 'VmRSS' | 'VmHWM'): number {
  const status = readFileSync(`/proc/${world.portals[0]?.pid}/status`, 'utf8');
  return Math.round((Number(new RegExp(`${field}:\\s+(\\d+)`).exec(status)?.[1]) * 1024) / 1e6);
}

async function openOne(user: string): Promise<Screen> {
  const [{ tenant_id: project, id }] = world.cloud.servers;
  world.cloud.members[user] = [project];
  const trust = { ca: readFileSync(world.caFile, 'utf8') };
  const visit = await logInToPortal({ origin: world.origin, trust, user, password: PASSWORD }, systemClock);
  const screen = visit.screen({ project, id });
  await screen.changed();
  return screen;
}

async function peakWith(size: number): Promise<number> {
  while (screens.length < size) screens.push(await openOne(`student${screens.length}`));
  for (let key = 0; key < 20; key++) {
    const changes = screens.map(async (screen) => screen.changed());
    screens[0]?.press(KEY_A);
    await Promise.all(changes);
  }
  console.log(`${size} screens: ${megabytes('VmRSS')} MB, at most ${megabytes('VmHWM')} MB`);
  return megabytes('VmHWM');
}

try {
  console.log(`no screen: ${megabytes('VmRSS')} MB`);
  const peaks: number[] = [];
  for (const size of SIZES) peaks.push(await peakWith(size));
  const [few = 0, more = 0, most = 0] = peaks;
  // The collector lets the heap grow in steps of some MB.
  process.exitCode = few <= 150 && most - more <= 2 * (more - few) + 10 ? 0 : 1;
} finally {
  for (const screen of screens) screen.close();
  world.close();
}
