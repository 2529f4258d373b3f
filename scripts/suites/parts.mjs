// The parts of `npm test` and `npm run test:full`, in the order in which they run.
//   files: real test files, which share one vitest run and its twins    project: a whole vitest project
//   command: any other check    prepares: later parts need it    full: only in `test:full`
import { readFileSync, readdirSync } from 'node:fs';

const QUICK = [
  'install',
  'lab',
  'lab-open-proxy',
  'lab-uptime',
  'lab-watchdog',
  'lab-yielding',
  'openssh',
  'operator-path',
  'way-in',
  'alert-rules',
  'firing-alerts',
  'console-page',
  'portal-page',
];

/** Enables the slow steps of pacemaker.test.ts. */
const SLOW_STEPS = { HASTACK_REBOOT: 'all', HASTACK_REPLACE: '1' };

const npm = (script) => ['npm', 'run', '--silent', script];

const PARTS = [
  { name: 'setup', command: ['sh', 'scripts/setup.sh', '--tests'], minutes: 15, prepares: true },
  { name: 'setup-full', command: ['sh', 'scripts/setup.sh', '--full'], minutes: 15, prepares: true, full: true },
  // Installs the npm packages and builds.
  { name: 'launcher', command: ['./hastack', '--version'], minutes: 15, prepares: true },
  { name: 'gen:check', command: ['node', 'scripts/gen.mjs', '--check'], minutes: 1 },
  { name: 'typecheck', command: npm('typecheck'), minutes: 5 },
  { name: 'lint', command: npm('lint'), minutes: 5 },
  { name: 'programs', command: npm('lint:programs'), minutes: 5 },
  { name: 'format', command: npm('format:check'), minutes: 5 },
  { name: 'unused', command: npm('unused'), minutes: 5 },
  { name: 'unit', project: 'unit', minutes: 30 },
  { name: 'build', command: npm('build'), minutes: 5 },
  { name: 'real', files: QUICK, minutes: 30 },
  { name: 'rehearsal', command: ['./hastack', 'rehearse', 'examples/three-controllers.yaml'], minutes: 25 },
  { name: 'repairs', files: ['repairs'], minutes: 40 },
  { name: 'cloud', files: ['small-cloud'], minutes: 90 },
  { name: 'evacuations', command: npm('instance-ha'), minutes: 90, full: true },
  { name: 'installed', files: ['install'], env: { HASTACK_REHEARSE: '1' }, minutes: 45, full: true },
  { name: 'three-servers', files: ['three-servers'], minutes: 240, full: true },
  { name: 'takeover', files: ['three-servers'], env: { HASTACK_DEPLOYED_BY: 'last' }, minutes: 240, full: true },
  {
    name: 'takeover-0.1',
    files: ['three-servers'],
    env: { HASTACK_DEPLOYED_BY: '79f3b233' },
    minutes: 240,
    full: true,
  },
];

/** Adds a part for each entry of twins.json, and one for each test file that no other part names. */
export function allParts() {
  const twins = Object.entries(JSON.parse(readFileSync('test/real/specs/twins.json', 'utf8')));
  const listed = [
    ...PARTS,
    ...twins.map(([name, { tests }]) => ({ ...long(name, tests), env: { HASTACK_DEPLOY: name, ...SLOW_STEPS } })),
  ];
  const others = readdirSync('test/real', { recursive: true })
    .flatMap((path) => /^(.+)\.test\.ts$/.exec(path)?.[1] ?? [])
    .filter((file) => !listed.some(({ files }) => files?.includes(file)));
  return [...listed, ...others.toSorted().map((file) => long(file, [file]))];
}

export function pathOf(file) {
  return `test/real/${file}.test.ts`;
}

/** The part's rows in the record: the paths of its files, or its own name. */
export function rowsOf({ name, files, prepares }) {
  return prepares ? [] : (files?.map(pathOf) ?? [name]);
}

function long(name, files) {
  return { name, files, minutes: 240, full: true };
}
