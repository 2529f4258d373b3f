// Writes docs/guide/presets/<name>.md from the simulation of each preset: its shape, what it survives, what it does
// not, and what is inherent to the shape; and docs/images/<name>.svg, which is what `hastack simulate --layout FILE` draws
// of such a spec. Needs a build (npm run build).
//   node scripts/preset-pages.mjs           writes them
//   node scripts/preset-pages.mjs --check   exit 1 when one is stale
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import process from 'node:process';

const load = (path) => import(new URL(`../build/${path}`, import.meta.url));
const [{ checkSpec }, { initText }, { PRESETS }, { simulateCluster }] = await Promise.all([
  load('spec/check.js'),
  load('spec/init.js'),
  load('spec/presets/all.js'),
  load('phases/simulate.js'),
]);
const [{ layoutDrawing }, { answersFor }, { cloudText }] = await Promise.all([
  load('render/layout-drawing.js'),
  load('cli/init-cloud.js'),
  load('spec/wizard/text.js'),
]);
const [{ cellText, minutesText, percent }, { pairsOfFailures }, { matrixRows }] = await Promise.all([
  load('render/simulation-words.js'),
  load('render/simulation-pairs.js'),
  load('render/simulation-rows.js'),
]);

const FOR_WHOM = {
  'three-controllers': 'Most clouds: three servers for the control plane, compute hosts beside them as needed.',
  'two-node-drbd':
    'Two servers and a small third machine. Cheap, and everything that fails over is fenced and started again: half a minute, not seconds.',
  'load-balancer-pair':
    'Many users or strict networks: the balancers take the load and the exposure from the controllers.',
  'pacemaker-all': 'Instances that must run again elsewhere when their host dies, by people who know Pacemaker.',
  'split-plane': 'Two controllers only, and network hosts that are there anyway.',
  ceph: 'Images and volumes that survive the loss of any host.',
  'three-plus-2n': 'Maintenance without fear: one controller is away, another may still fail.',
};

/** What comes with the shape: no option of a spec of this shape takes it away. */
const INHERENT = {
  'three-controllers': [
    'Two of the three controllers must live: losing any two stops everything that is asked of the control plane.',
    'One database member takes the writes: when it dies, commits wait for its eviction, whoever else lives.',
    'With two power feeds one of them feeds two controllers; a third feed, or hosts with two supplies, changes that.',
  ],
  'two-node-drbd': [
    'Whatever is active runs on one server: its loss is half a minute of starting things elsewhere, never a moment.',
    'Nothing is started elsewhere before the lost server is known to be off: what takes its board with it (rack, feed) stops the cluster.',
    'The quorum device is the third vote: without it the pair survives one failure and cannot tell a dead peer from a cut wire.',
    'The disks of all instances are on the mirror: while it moves, those of the other server wait for them too ([the guide](../two-servers.md)).',
  ],
  'load-balancer-pair': [
    'Everything comes through two hosts: both balancers away is all away, however many controllers live.',
    'Two of the three controllers must live.',
  ],
  'pacemaker-all': [
    'Two keepers to understand: systemd restarts a process that died, Pacemaker whatever systemd has given up.',
    'A rack or feed that takes the boards with it stops what would have to be fenced.',
    'An instance is started elsewhere only when its host is known to be off.',
  ],
  'split-plane': [
    'Two of the three members are on controllers: both controllers away is the database away.',
    'A network host carries a member as well as traffic: one failure hits both planes.',
  ],
  ceph: [
    'Three copies on three hosts, two needed to write: any two storage hosts away stop all disks.',
    'Every write waits for the network of the storage hosts: it is one thing that fails.',
  ],
  'three-plus-2n': [
    'Five controllers survive two; the networks, and with two power feeds one of them, are still shared by a majority.',
  ],
};

const KINDS = {
  host: 'a host without power',
  isolated: 'a host without any network',
  nic: 'an interface',
  disk: 'a disk',
  process: 'a process that dies',
  frozen: 'a process that hangs',
  rack: 'a rack',
  power: 'a power feed',
  network: 'a whole network',
  external: 'something outside',
};

const ROWS = ['host', 'nic', 'disk', 'network', 'rack', 'power', 'external'];

/** A preset without hosts for instances, as most complete it: two of them, images and volumes in Ceph on the controllers. */
function completed(text) {
  if (/^ .*roles: \[[^\]]*compute/m.test(text)) return { text, note: [] };
  const hosts = ['r1', 'r2'].map(
    (rack, index) =>
      `  cmp${index + 1}: { roles: [compute], domains: { rack: ${rack}, power: ${'ab'[index]} }, addresses: { management: 10.10.1.3${index + 1}, data: 10.10.10.3${index + 1} } }`,
  );
  const services =
    'services: { ceph: { devices: [/dev/disk/by-id/ceph-data] }, glance: { store: ceph }, cinder: { store: ceph }, etcd: true }';
  return {
    text: text
      .replaceAll('roles: [control', 'roles: [control, storage')
      .replace('\nhosts:\n', `\nhosts:\n${hosts.join('\n')}\n`)
      .replace('\n# services:\n', `\n${services}\n# services:\n`),
    note: ['Shown with two compute hosts, and with images and volumes in Ceph on the controllers.', ''],
  };
}

function simulated(name, text, options) {
  const { planned, findings } = checkSpec(text, `${name}.yaml`);
  if (planned === undefined) throw new Error(findings.map(({ message }) => message).join('\n'));
  return simulateCluster(planned, options);
}

function page(preset) {
  const { text, note } = completed(initText(preset.name, {}));
  const report = simulated(preset.name, text, { failures: 2, all: true });
  return [
    `# ${preset.name}`,
    '',
    '<!-- Written by `node scripts/preset-pages.mjs` from the simulation; do not edit. -->',
    '',
    `${preset.title}. ${FOR_WHOM[preset.name] ?? ''}`,
    '',
    '## Shape',
    '',
    `![Who does what](../../images/${preset.name}.svg)`,
    '',
    ...note,
    ...report.topology.hosts.map(
      ({ name, roles, domains }) =>
        `- ${name}: ${roles.join(', ')} (${Object.entries(domains)
          .map(([kind, value]) => `${kind} ${value}`)
          .join(', ')})`,
    ),
    ...report.topology.vips.map(
      ({ name, network, holders }) => `- VIP ${name} on ${network}: first on ${holders.join(', then ')}`,
    ),
    '',
    ...survivedLines(report),
    ...failureLines(report),
    ...weaknessLines(report),
    ...inherentLines(preset),
    ...estimateLines(report),
    ...auditLines(preset),
  ].join('\n');
}

/** What the audit says of the files that hastack writes for it, and why it stays. */
function auditLines({ inherent = {} }) {
  const rules = Object.entries(inherent);
  if (rules.length === 0) return [];
  return ['## What `hastack audit` says of it', '', ...rules.map(([rule, reason]) => `- ${rule}: ${reason}`), ''];
}

const line = (cells) => `| ${cells.join(' | ')} |`;

function failureLines(report) {
  const caps = report.capabilities;
  const rows = matrixRows(report)
    .map(({ names, cells }) => ({ names: names.filter((name) => ROWS.includes(name.split('/')[0])), cells }))
    .filter(({ names, cells }) => names.length > 0 && cells.some((cell) => cell !== cellText()));
  return [
    '## What single failures cost',
    '',
    'The worst first. Seconds, minutes: for about so long some requests, or all, wait or fail. A dot: nobody notices. Processes that die or',
    'freeze are in `hastack simulate`.',
    '',
    line(['fails', ...caps]),
    line(['---', ...caps.map(() => '---')]),
    ...rows.map(({ names, cells }) => line([names.map((name) => `\`${name}\``).join(', '), ...cells])),
    '',
  ];
}

/** `process/x/y/frozen` and `host/x/isolated` are kinds of their own. */
function kindOf(element) {
  const [kind, , third, fourth] = element.split('/');
  if (kind === 'host' && third === 'isolated') return 'isolated';
  return kind === 'process' && fourth === 'frozen' ? 'frozen' : kind;
}

/** For each kind of failure: how many take nothing down for everybody, the longest interruption, and what a part loses. */
function survivedLines(report) {
  const singles = report.scenarios
    .filter(({ failed }) => failed.length === 1)
    .flatMap(({ members, capabilities }) =>
      members.map(([element]) => ({ element, kind: kindOf(element), effects: Object.entries(capabilities) })),
    );
  const lines = Object.entries(KINDS).flatMap(([kind, title]) => {
    const all = singles.filter((single) => single.kind === kind);
    const survived = all.filter(({ effects }) =>
      effects.every(([, { state, part }]) => state !== 'down' || part !== undefined),
    );
    if (survived.length === 0) return [];
    const felt = survived.flatMap(({ effects }) => effects);
    const worst = felt
      .filter(([, { state }]) => state === 'interrupted')
      .toSorted(([, a], [, b]) => b.seconds.expected - a.seconds.expected)[0];
    const names = survived.map(({ element }) => `\`${element}\``);
    const some = survived.length > 3 ? `${survived.length} of ${all.length}` : `only ${names.join(', ')}`;
    const which = survived.length === all.length ? `any of ${all.length}` : some;
    const parts = [...new Set(felt.flatMap(([name, { state }]) => (state === 'down' ? [name] : [])))];
    const cost = worst === undefined ? 'nobody waits' : `at worst ${worst[0]} for about ${cellText(worst[1])}`;
    return [`- ${title} (${which}): ${cost}${parts.length === 0 ? '' : `; a part is down of ${parts.join(', ')}`}`];
  });
  return ['## What it survives', '', 'Nothing goes down for everybody when this fails alone:', '', ...lines, ''];
}

function inherentLines(preset) {
  return ['## Inherent to the shape', '', ...INHERENT[preset.name].map((each) => `- ${each}`), ''];
}

function weaknessLines(report) {
  const pairs = pairsOfFailures(report, 2).map(
    ({ capabilities, count, examples }) =>
      `- ${capabilities.join(', ')}: ${count}, for example ${examples.map((each) => `\`${each}\``).join(', ')}`,
  );
  return [
    '## What it does not survive',
    '',
    ...(report.singlePointsOfFailure.length === 0
      ? ['Nothing.']
      : report.singlePointsOfFailure.map(
          ({ element, capabilities }) => `- \`${element}\`: ${capabilities.join(', ')}`,
        )),
    '',
    '## What two failures take down that neither does alone',
    '',
    ...(pairs.length === 0 ? ['Nothing.'] : pairs),
    '',
    ...(report.brokenPromises.length === 0
      ? []
      : [
          '## Promises at risk',
          '',
          ...report.brokenPromises.map(({ message, remediation }) => `- ${message} ${remediation}`),
          '',
        ]),
    ...(report.capacity.length === 0
      ? []
      : [
          '## Room for the instances',
          '',
          ...report.capacity.map(
            ({ failed, left, computeHosts, fillAtMost }) =>
              `- without \`${failed}\`: ${left} of ${computeHosts} compute hosts${left === 0 ? '' : `; fill them to ${percent(fillAtMost)} at most`}`,
          ),
          '',
        ]),
  ];
}

function estimateLines(report) {
  const caps = report.capabilities;
  return [
    '## Expected time without it',
    '',
    line(['capability', 'per year', 'low to high']),
    line(['---', '---', '---']),
    ...caps.flatMap((capability) => {
      const each = report.availability[capability]?.minutesPerYear;
      return each === undefined
        ? []
        : [line([capability, minutesText(each.expected), `${minutesText(each.low)} to ${minutesText(each.high)}`])];
    }),
    '',
    ...(report.notOffered.length === 0
      ? []
      : [
          `Not judged: ${[...new Set(report.notOffered.map(({ why }) => why))]
            .map(
              (why) =>
                `${report.notOffered
                  .filter((each) => each.why === why)
                  .map(({ capability }) => capability)
                  .join(', ')} (${why})`,
            )
            .join('; ')}.`,
          '',
        ]),
  ];
}

function drawing(name, text) {
  return layoutDrawing(simulated(name, text, { failures: 1, all: false }));
}

const docs = (path) => new URL(`../docs/${path}`, import.meta.url);
const written = [
  ...PRESETS.flatMap((preset) => [
    [docs(`guide/presets/${preset.name}.md`), page(preset)],
    [docs(`images/${preset.name}.svg`), drawing(preset.name, completed(initText(preset.name, {})).text)],
  ]),
  // What `hastack init` writes for three servers.
  [docs('images/three-servers.svg'), drawing('three-servers', cloudText(await answersFor({ servers: '3' }, false)))],
];
const stale = [];
for (const [file, text] of written) {
  mkdirSync(new URL('.', file), { recursive: true });
  if (existsSync(file) && readFileSync(file, 'utf8') === text) continue;
  if (process.argv.includes('--check')) stale.push(file.pathname);
  else writeFileSync(file, text);
}
if (stale.length > 0) {
  console.error(
    `stale: ${stale.join(', ')}\nrun \`npm run build && node scripts/preset-pages.mjs\` and commit the result`,
  );
  process.exitCode = 1;
}
