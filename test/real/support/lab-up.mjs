// Runs `lab up` in a process of its own, so that a test can kill it: node lab-up.mjs OPTIONS-AS-JSON.
import { labUp } from '../../../src/lab/up.ts';
import { systemClock } from '../../../src/lib/system-clock.ts';
import { systemRandom } from '../../../src/lib/system-random.ts';

const options = JSON.parse(process.argv[2] ?? '{}');
console.log('loaded');
await labUp({
  ...options,
  clock: systemClock,
  random: systemRandom,
  onProgress: (progress) => console.log(JSON.stringify(progress)),
});
