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
  load('operations/simulate/simulate.js'),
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
  'three-controllers': 'This layout suits most clouds. Add compute hosts as needed.',
  'two-node-drbd': 'This layout needs the least hardware, but each failover requires fencing and a service restart.',
  'load-balancer-pair': 'Use this layout for many users, or to keep the controllers off the public network.',
  'pacemaker-all': 'Use this layout when instances must restart on another host after a failure.',
  'split-plane': 'Use this layout when you have only two controllers, plus dedicated network hosts.',
  ceph: 'Use this layout to keep storage load off the controllers.',
  'three-plus-2n': 'This layout survives a controller failure while another controller is in maintenance.',
};

/** What comes with the shape: no option of a spec of this shape takes it away. */
const INHERENT = {
  'three-controllers': [
    'Quorum needs two of the three controllers. Losing two stops the control plane.',
    'Galera has one writer. When it fails, commits wait until it is evicted.',
    'With two power feeds, one feeds two controllers. Use a third feed or dual power supplies.',
  ],
  'two-node-drbd': [
    'Stateful services run on one server. Failover takes half a minute or more.',
    'Failover waits for fencing. A rack or power failure that also takes the BMC down stops the cluster.',
    'The quorum device is the third vote. Without it, a server cannot tell a failed peer from a failed link.',
    'All instance disks are on the DRBD volume, so failover also pauses I/O on the surviving server. See [Two servers](../two-servers.md).',
  ],
  'load-balancer-pair': [
    'Losing both load balancers takes all APIs down, even with healthy controllers.',
    'Quorum needs two of the three controllers.',
  ],
  'pacemaker-all': [
    'Two layers restart services: systemd restarts a crashed process, and Pacemaker restarts a unit that systemd has marked failed.',
    'A rack or power failure that also takes the BMCs down blocks fencing, and any failover that depends on it.',
    'Instances are evacuated only after their host is fenced. See the [limits of instance HA](../instance-ha.md#limits).',
  ],
  'split-plane': [
    'The controllers hold two of the three Galera members. Losing both stops the database.',
    'One network host also holds a quorum member, so its failure affects both the control plane and the data plane.',
  ],
  ceph: [
    'Ceph keeps three replicas and needs two to write. Losing two storage hosts stops all disk I/O.',
    'Every write crosses the storage network, which is a single point of failure.',
  ],
  'three-plus-2n': [
    'Five controllers survive two failures. A majority still shares each network and, with two power feeds, one feed.',
  ],
};

const KINDS = {
  host: 'Host power loss',
  isolated: 'Host isolation',
  nic: 'NIC',
  disk: 'Disk',
  process: 'Process crash',
  frozen: 'Process hang',
  rack: 'Rack',
  power: 'Power feed',
  network: 'Whole network',
  external: 'External dependency',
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
    'All times are predictions of [`hastack simulate`](../simulate.md), whose page defines the capabilities. They exclude the',
    '[known failover faults](../../reference/support.md#known-failover-faults).',
    '',
    '## Topology',
    '',
    `![Hosts and their roles](../../images/${preset.name}.svg)`,
    '',
    ...note,
    ...report.topology.hosts.map(
      ({ name, roles, domains }) =>
        `- ${name}: ${roles.join(', ')} (${Object.entries(domains)
          .map(([kind, value]) => `${kind} ${value}`)
          .join(', ')})`,
    ),
    ...report.topology.vips.map(
      ({ name, network, holders }) => `- VIP ${name} on ${network}: preferred holder ${holders.join(', then ')}`,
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
  return [
    '## Expected audit findings',
    '',
    ...rules.map(([rule, reason]) => `- \`hastack audit --explain ${rule}\`: ${reason}`),
    '',
  ];
}

const line = (cells) => `| ${cells.join(' | ')} |`;

function failureLines(report) {
  const caps = report.capabilities;
  const rows = matrixRows(report)
    .map(({ names, cells }) => ({ names: names.filter((name) => ROWS.includes(name.split('/')[0])), cells }))
    .filter(({ names, cells }) => names.length > 0 && cells.some((cell) => cell !== cellText()));
  return [
    '## Downtime per failure',
    '',
    'The worst failures come first. A time is how long some or all requests wait or fail; a dot means no effect.',
    '`hastack simulate` also lists process crashes and hangs.',
    '',
    line(['Failure', ...caps]),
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
    const cost = worst === undefined ? 'none' : `${cellText(worst[1])} (${worst[0]})`;
    return [line([title, which, cost, parts.join(', ')])];
  });
  return [
    '## Tolerated failures',
    '',
    'None of these failures alone takes a capability down for all users.',
    '',
    line(['Failure', 'Tolerated', 'Longest interruption', 'Down for some users']),
    line(['---', '---', '---', '---']),
    ...lines,
    '',
  ];
}

function inherentLines(preset) {
  return ['## Limits of this layout', '', ...INHERENT[preset.name].map((each) => `- ${each}`), ''];
}

function weaknessLines(report) {
  const pairs = pairsOfFailures(report, 2).map(
    ({ capabilities, count, examples }) =>
      `- ${capabilities.join(', ')}: ${count}, for example ${examples.map((each) => `\`${each}\``).join(', ')}`,
  );
  return [
    '## Single points of failure',
    '',
    ...(report.singlePointsOfFailure.length === 0
      ? ['None.']
      : report.singlePointsOfFailure.map(
          ({ element, capabilities }) => `- \`${element}\`: ${capabilities.join(', ')}`,
        )),
    '',
    '## Outages that need two failures',
    '',
    ...(pairs.length === 0 ? ['None.'] : pairs),
    '',
    ...(report.brokenPromises.length === 0
      ? []
      : [
          '## Availability targets at risk',
          '',
          ...report.brokenPromises.map(({ message, remediation }) => `- ${message} ${remediation}`),
          '',
        ]),
    ...(report.capacity.length === 0
      ? []
      : [
          '## Spare compute capacity',
          '',
          ...report.capacity.map(
            ({ failed, left, computeHosts, fillAtMost }) =>
              `- Without \`${failed}\`: ${left} of ${computeHosts} compute hosts left${left === 0 ? '' : `; keep utilisation at or below ${percent(fillAtMost)}`}`,
          ),
          '',
        ]),
  ];
}

function estimateLines(report) {
  const caps = report.capabilities;
  return [
    '## Estimated yearly downtime',
    '',
    line(['Capability', 'Expected', 'Range']),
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
          `Not evaluated: ${[...new Set(report.notOffered.map(({ why }) => why))]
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
