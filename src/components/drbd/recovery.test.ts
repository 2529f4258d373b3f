// What `recover` and `host replace` make of a pair of servers: what is read, and a table of situations.
import { describe, expect, it } from 'vitest';
import { runShell } from '../../../test/support/run-shell.ts';
import type { HostView, RecoveryOptions } from '../../model/recovery.ts';
import { parseMirror } from './evidence.ts';
import type { ClusterEvidence, MirrorEvidence, ResourceEvidence } from './evidence.ts';
import { decideMirror } from './recovery.ts';
import { mayReplace } from './replacement.ts';

const SAID = `drbd cs:WFConnection ro:Primary/Unknown ds:UpToDate/Outdated C r-----
half /srv/mirror/mariadb
off srv2
<?xml version="1.0"?>
<pacemaker-result api-version="2.38" request="crm_mon --one-shot --output-as=xml">
  <summary>
    <stack type="corosync" pacemakerd-state="running"/>
    <current_dc present="true" version="3.0.0" name="srv1" id="2571" with_quorum="true" mixed_version="false"/>
    <cluster_options stonith-enabled="true" maintenance-mode="false" stonith-timeout-ms="60000"/>
  </summary>
  <nodes>
    <node name="srv1" id="2571" online="true" unclean="false" type="member"/>
    <node name="srv2" id="2572" online="false" unclean="true" type="member"/>
  </nodes>
  <resources>
    <clone id="mirror-clone" multi_state="true" managed="true">
      <resource id="mirror" role="Promoted" active="true" managed="true" failed="false" nodes_running_on="1">
        <node name="srv1" id="2571" cached="true"/>
      </resource>
    </clone>
    <resource id="mirror-files" role="Started" active="true" managed="true" failed="false" nodes_running_on="1"/>
    <resource id="mirror-mariadb" role="Stopped" target_role="Stopped" active="false" managed="true" failed="false"/>
    <resource id="mirror-rabbitmq-server" role="Stopped" pending="Starting" active="true" managed="true" failed="false"/>
  </resources>
  <status code="0" message="OK"/>
</pacemaker-result>
`;

const runs: ResourceEvidence = { runs: true, starts: false, toldToStop: false, managed: true };
const down: ResourceEvidence = { ...runs, runs: false };
const UNITS = [{ unit: 'mariadb' }, { unit: 'rabbitmq-server' }];

function cluster(
  changes: Partial<Omit<ClusterEvidence, 'resources'>> & Readonly<Record<'files' | 'mariadb', ResourceEvidence>>,
): ClusterEvidence {
  const { files, mariadb, ...rest } = changes;
  const resources = new Map([
    ['mirror-files', files],
    ['mirror-mariadb', mariadb],
    ['mirror-rabbitmq-server', files],
  ]);
  return { quorate: true, maintenance: false, unclean: [], ...rest, resources };
}

const WELL = { files: runs, mariadb: runs };
const up = { connection: 'Connected', disk: 'UpToDate', peerDisk: 'UpToDate' };
const alone = { connection: 'WFConnection', disk: 'UpToDate', peerDisk: 'Outdated' };
const NOTHING = { halfRestored: [], keptOff: [] };
const server = (changes: Partial<MirrorEvidence>): MirrorEvidence => ({ drbd: up, ...NOTHING, ...changes });
const read = (host: string, view: MirrorEvidence): HostView<MirrorEvidence> => ({ host, read: true, view });
const away = (power: 'on' | 'off' | 'unknown' = 'unknown'): HostView<MirrorEvidence> => ({
  host: 'srv2',
  read: false,
  reason: 'no route',
  power,
});
const both = (changes: Partial<MirrorEvidence>): readonly HostView<MirrorEvidence>[] =>
  ['srv1', 'srv2'].map((host) => read(host, server(changes)));
const last = (changes: Partial<MirrorEvidence>, power?: 'off'): readonly HostView<MirrorEvidence>[] => [
  read('srv1', server({ drbd: alone, ...changes })),
  away(power),
];

function told(views: readonly HostView<MirrorEvidence>[], options: Partial<RecoveryOptions> = {}): readonly string[] {
  const verdict = decideMirror(UNITS, views, { without: [], waited: 1000, ...options });
  if (verdict.kind === 'steps') {
    return verdict.steps.map(({ host, does, destroys = '' }) => `${host} ${does}${destroys && `: ${destroys}`}`);
  }
  return verdict.kind === 'nothing-to-do' ? ['nothing', ...verdict.left] : [`${verdict.kind}: ${verdict.reason}`];
}

it('reads DRBD and Pacemaker', () => {
  const { drbd, halfRestored, keptOff, cluster: found } = parseMirror(SAID);
  expect([drbd, halfRestored, keptOff]).toEqual([alone, ['/srv/mirror/mariadb'], ['srv2']]);
  expect(found).toMatchObject({ quorate: true, maintenance: false, unclean: ['srv2'] });
  expect(found?.resources.get('mirror-files')).toEqual(runs);
  expect(found?.resources.get('mirror-mariadb')).toEqual({ ...down, toldToStop: true });
  expect(found?.resources.get('mirror-rabbitmq-server')).toEqual({ ...down, starts: true });
  expect(parseMirror('drbd \n')).toEqual({ halfRestored: [], keptOff: [] });
});

type Situation = readonly [
  name: string,
  views: readonly HostView<MirrorEvidence>[],
  expected: readonly string[],
  options?: Partial<RecoveryOptions>,
];

describe('a pair', () => {
  const NOT_MOUNTED = { files: down, mariadb: down };
  const OLDER = { connection: 'WFConnection', disk: 'Consistent', peerDisk: 'DUnknown' };
  const situations: readonly Situation[] = [
    ['that is well', both({ cluster: cluster(WELL) }), ['nothing']],
    ['of which one goes on', last({ cluster: cluster(WELL) }), ['nothing']],
    ['that nobody reaches', [away()], ['refuse: neither server of the pair can be reached']],
    ['that boots', both({}), ['wait: Pacemaker on srv1 starts'], { waited: 5 }],
    ['without Pacemaker', both({}), ['srv1 start Pacemaker, which does not run']],
    [
      'without a majority',
      last({ cluster: cluster({ ...WELL, quorate: false }) }),
      ['refuse: Pacemaker has no quorum: it starts nothing'],
    ],
    [
      'whose lost server cannot be switched off',
      last({ cluster: cluster({ ...NOT_MOUNTED, unclean: ['srv2'] }) }),
      ['refuse: Pacemaker cannot fence srv2, so nothing fails over'],
    ],
    [
      'whose lost server is given up',
      last({ cluster: cluster({ ...NOT_MOUNTED, unclean: ['srv2'] }) }),
      ['srv1 tell Pacemaker that srv2 is off'],
      { without: ['srv2'], waited: 0 },
    ],
    [
      'whose lost server is off, as its board says',
      last({ cluster: cluster({ ...NOT_MOUNTED, unclean: ['srv2'] }) }, 'off'),
      ['srv1 tell Pacemaker that srv2 is off'],
    ],
    [
      'whose lost server answers us, and not the cluster',
      both({ cluster: cluster({ ...NOT_MOUNTED, unclean: ['srv2'] }) }),
      ['refuse: Pacemaker cannot fence srv2, so nothing fails over'],
    ],
    [
      'of which the one came back that may have less',
      last({ drbd: OLDER, cluster: cluster(NOT_MOUNTED) }),
      ['refuse: the disk of srv1 may be older than that of srv2 (Consistent)'],
    ],
    [
      'of which only that one is left',
      last({ drbd: OLDER, cluster: cluster(NOT_MOUNTED) }),
      ['srv1 go on with the disk of srv1: what only srv2 has written'],
      { without: ['srv2'] },
    ],
    [
      'whose survivor reports UpToDate but is excluded by the fence constraint',
      last({ newest: 'srv2', cluster: cluster(NOT_MOUNTED) }),
      [expect.stringMatching(/^refuse: the disk of srv1 is older than that of srv2/)],
    ],
    [
      'whose stale StandAlone survivor is accepted',
      last({ newest: 'srv2', drbd: { ...alone, connection: 'StandAlone' }, cluster: cluster(NOT_MOUNTED) }),
      ['srv1 go on with the disk of srv1: what only srv2 has written'],
      { without: ['srv2'] },
    ],
    [
      'whose survivor holds the fence constraint',
      last({ newest: 'srv1', cluster: cluster(NOT_MOUNTED) }),
      ['srv1 have Pacemaker try again to mount the DRBD file system'],
      { without: ['srv2'] },
    ],
    [
      'whose primary is suspended without quorum',
      last({ suspended: true, cluster: cluster({ ...WELL, quorate: false }) }),
      ['refuse: Pacemaker has no quorum: it starts nothing'],
    ],
    [
      'whose suspended primary is told that the peer is off',
      last({ suspended: true, cluster: cluster({ ...WELL, quorate: false }) }),
      ['srv1 resume writes without srv2'],
      { without: ['srv2'] },
    ],
    [
      'of which one was still being filled',
      last({ drbd: { ...OLDER, disk: 'Inconsistent' }, cluster: cluster(NOT_MOUNTED) }),
      ['refuse: the disk of srv1 may be older than that of srv2 (Inconsistent)'],
      { without: ['srv2'] },
    ],
    [
      'that both have written apart',
      both({ drbd: { ...up, connection: 'StandAlone' }, cluster: cluster(WELL) }),
      ['nothing', 'the disks are not mirrored: DRBD has dropped the connection (StandAlone)'],
    ],
    [
      'whose Pacemaker has given up mounting',
      both({ cluster: cluster(NOT_MOUNTED) }),
      ['srv1 have Pacemaker try again to mount the DRBD file system'],
    ],
    [
      'whose database was left stopped',
      both({ cluster: cluster({ ...WELL, mariadb: { ...down, toldToStop: true } }) }),
      ['srv1 have Pacemaker start mariadb, which it was told to leave stopped'],
      { waited: 0 },
    ],
    [
      'whose restore was cut',
      both({
        halfRestored: ['/srv/mirror/mariadb'],
        cluster: cluster({ ...WELL, mariadb: { ...down, toldToStop: true } }),
      }),
      [expect.stringMatching(/^refuse: a restore was cut/)],
    ],
    [
      'whose database replays its log',
      both({ cluster: cluster({ ...WELL, mariadb: { ...down, starts: true } }) }),
      ['wait: mariadb starts'],
    ],
    [
      'whose database failed too often',
      both({ cluster: cluster({ ...WELL, mariadb: down }) }),
      ['srv1 have Pacemaker start mariadb, which it has given up'],
    ],
    [
      'whose database is to be left alone',
      both({ cluster: cluster({ ...WELL, mariadb: { ...down, managed: false } }) }),
      ['refuse: mariadb is unmanaged in Pacemaker'],
    ],
  ];
  it.each(situations.map(([name, ...rest]) => [name, rest] as const))('%s', (_name, [views, expected, options]) => {
    expect(told(views, options)).toEqual(expected);
  });
});

it.each([
  ['UpToDate', { newest: 'srv2' }],
  ['Consistent', { newest: 'srv2' }],
  ['Consistent', {}],
])('reserves promotion for an accepted survivor that is %s, with the constraint %j', (disk, constraint) => {
  const views = last({ ...constraint, drbd: { ...alone, disk }, cluster: cluster({ files: down, mariadb: down }) });
  const verdict = decideMirror(UNITS, views, { without: ['srv2'], waited: 0 });
  const run = (cib: string) =>
    runShell(`timeout() { shift; "$@"; }; drbdadm() { echo "$*"; }; crm_resource() { :; }
cibadmin() { if [ "$1" = --query ]; then echo '${cib}'; else echo $*; fi; }
${verdict.kind === 'steps' ? verdict.steps[0].script.text : ''}`);
  expect(run('<cib epoch="40" admin_epoch="2"/>').stdout.trim().split('\n')).toEqual([
    "--modify --xml-text <cib admin_epoch='3'/>",
    expect.stringMatching(/^--modify --allow-create .*<rsc_location id="drbd-fence-by-handler.* value="srv1"/),
    ...(disk === 'UpToDate' ? [] : ['primary --force mirror', 'secondary mirror']),
  ]);
  expect(run('')).toMatchObject({ code: 1, stdout: '' });
});

describe('a blank server in the place of a lost one', () => {
  const other = (drbd: MirrorEvidence['drbd'], keptOff: readonly string[] = []): HostView<MirrorEvidence> =>
    read('srv1', { ...NOTHING, keptOff, ...(drbd === undefined ? {} : { drbd }) });
  const blank = read('srv2', NOTHING);
  it.each([
    ['is told of first', [other(alone), blank], 'keep the mirror off srv2 until it is deployed'],
    ['is deployed then', [other(alone, ['srv2']), blank], undefined],
    ['goes on being filled', [other({ ...up, connection: 'SyncSource' }), read('srv2', server({}))], undefined],
    ['is refused while the old one lives', [other(up), blank], /^the old srv2 is still replicating/],
    ['is refused when the other has less', [other({ ...alone, disk: 'Consistent' }), blank], /its disk is Consistent$/],
    [
      'is refused when the other is stale',
      [read('srv1', server({ drbd: alone, newest: 'srv2' })), blank],
      /continued alone/,
    ],
    ['is refused when the other does not run', [other(undefined), blank], /its disk is not in use$/],
  ] as const)('%s', (_name, views, expected) => {
    const verdict = mayReplace(views, 'srv2');
    const said =
      verdict.kind === 'steps' ? verdict.steps[0].does : verdict.kind === 'refuse' ? verdict.reason : undefined;
    expect(said).toEqual(expected === undefined ? undefined : expect.stringMatching(expected));
  });
});
