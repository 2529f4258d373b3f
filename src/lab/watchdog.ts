// A container whose host fences itself gets a simulated /dev/watchdog (watchdog.py) at each power-on.
// A twin with a kernel of its own has softdog instead, but is several times slower.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { selfFencingHosts } from '../model/self-fencing.ts';
import { command } from './command.ts';
import type { Lab, Twin } from './context.ts';

/** The path of the program; undefined: this twin needs none. */
export async function writeWatchdog(lab: Lab, twin: Twin): Promise<string | undefined> {
  if (!selfFencingHosts(lab.cluster).includes(twin.host.name)) return undefined;
  await command(['/usr/bin/python3', '-I', '-c', 'import seccomp'], {
    hint: 'the watchdog of twins needs a package: apt-get install python3-seccomp',
  });
  const { default: program } = await import('#programs/lab/watchdog.py');
  const path = join(twin.paths.root, 'watchdog.py');
  await writeFile(path, program);
  return path;
}
