// The desktop portal as a process on a control host. src/model/portal.ts is its contract.
import { readFileSync } from 'node:fs';
import { systemClock } from '../lib/system-clock.ts';
import { systemRandom } from '../lib/system-random.ts';
import type { IdleSettings, PortalSettings } from '../model/portal.ts';
import { httpClient } from '../net/http.ts';
import { stopIdleForever } from './idle.ts';
import { journalTo, reasonOf } from './journal.ts';
import type { World } from './portal.ts';
import { servePortal } from './server.ts';

const [command, file] = process.argv.slice(2);
if (file === undefined || (command !== 'serve' && command !== 'stop-idle')) {
  process.stderr.write('usage: portal.cjs serve|stop-idle SETTINGS.json\n');
  process.exit(2);
}
run(command, file).catch((error: unknown) => {
  process.stderr.write(`${reasonOf(error)}\n`);
  process.exit(1);
});

async function run(what: 'serve' | 'stop-idle', path: string): Promise<void> {
  const settings = readSettings(path);
  const trust = settings.caFile === undefined ? {} : { ca: readFileSync(settings.caFile, 'utf8') };
  const world: World = {
    clock: systemClock,
    random: systemRandom,
    // A kept connection would hang after its VIP has moved.
    client: httpClient({ clock: systemClock, connection: 'fresh', trust }),
    journal: journalTo((line) => process.stdout.write(line)),
  };
  if (what === 'stop-idle') return stopIdleForever(settings as IdleSettings, world);
  const portal = await servePortal(settings as PortalSettings, world);
  process.once('SIGTERM', () => void portal.close().finally(() => process.exit(0)));
}

function readSettings(path: string): PortalSettings | IdleSettings {
  const text = readFileSync(path, 'utf8');
  try {
    return JSON.parse(text) as PortalSettings | IdleSettings;
  } catch {
    // The parser's message would quote the file, which holds secrets.
    throw new Error(`${path} is not JSON: run hastack apply to write it again`);
  }
}
