// The command line of scripts/tempest.mjs.
import { parseArgs } from 'node:util';
import { SETS } from './results.mjs';

export const USAGE = `usage: npm run tempest -- --spec FILE --lab [OPTION...]
       npm run tempest -- --spec FILE --clouds FILE (--image NAME | --guest FILE) [OPTION...]

Runs Debian's Tempest against the public VIP. Needs root and mmdebstrap. Sets other than smoke change quota defaults,
aggregates and endpoints while they run: use them on twins or a test cloud.

  --lab            the running twins of the spec, with the lab's guest image unless another is given
  --clouds FILE    the clouds.yaml that apply wrote; --cloud NAME chooses one of several
  --netns PATH     network namespace to run in
  --image NAME     an image that the cloud has
  --guest FILE     an image to upload and remove again (.raw, else qcow2)
  --user NAME      SSH user of the image (root)
  --memory MIB     memory that the image needs (128)
  --set NAME,...   smoke (default), all, or some of: ${SETS.join(', ')}
  --only REGEX     only these tests of the sets
  --results FILE   appends results and tracebacks as lines of JSON; tests already in it are not run again
  --retry-failed   also runs the tests that failed according to --results
  --minutes N      starts no test after N minutes; Ctrl-C stops as cleanly
  --concurrency N  test classes at a time (2)
  --keep           leaves images, flavors and network in the cloud, and the work directory with Tempest's log

Example: npm run tempest -- --spec cluster.yaml --lab --set all --results tempest.jsonl --minutes 120
Exit status: 0 passed, 1 a test failed or under 95 % of the smoke set ran, 2 usage, 3 tests are still to run.
Exclusions and their reasons: scripts/tempest/exclude*.txt.`;

const TEXTS = ['spec', 'clouds', 'cloud', 'image', 'guest', 'netns', 'only', 'results', 'minutes'];
const DEFAULTS = { user: 'root', memory: '128', set: 'smoke', concurrency: '2' };

export async function readOptions() {
  const { values } = parseArgs({
    options: Object.fromEntries([
      ...[...TEXTS, ...Object.keys(DEFAULTS)].map((name) => [name, { type: 'string' }]),
      ...['lab', 'keep', 'retry-failed', 'help'].map((name) => [name, { type: 'boolean' }]),
    ]),
  });
  const given = { ...DEFAULTS, ...values };
  if (given.help) return given;
  const sets = given.set === 'all' ? SETS : given.set.split(',');
  const unknown = sets.find((set) => set !== 'smoke' && !SETS.includes(set));
  if (unknown !== undefined) throw new Error(`--set: there is no set "${unknown}"`);
  for (const name of ['memory', 'minutes', 'concurrency'])
    if (!/^[1-9]\d*$/.test(given[name] ?? '1')) throw new Error(`--${name} takes a whole number above 0`);
  if (given['retry-failed'] && given.results === undefined) throw new Error('--retry-failed needs --results');
  if (given.spec === undefined) throw new Error('--spec is missing');
  const options = { ...(given.lab ? await labOptions(given) : {}), ...given, sets, only: new RegExp(given.only ?? '') };
  if (options.clouds === undefined || (options.image ?? options.guest) === undefined)
    throw new Error('give --lab, or --clouds with --image or --guest');
  return options;
}

async function labOptions({ spec, image, guest }) {
  const { adminCloudsFile, labOf } = await import('../../test/real/support/stock-client.ts');
  const { guestImage } = await import('../../src/lab/guest-image.ts');
  const lab = await labOf(spec);
  const own = (image ?? guest) === undefined ? { guest: await guestImage(lab), labGuest: true } : {};
  return { clouds: adminCloudsFile(lab), netns: lab.names.netnsPath, ...own };
}
