// One story over several hosts: a power cut of a controller as its neighbours saw it, and what must not be told.
import { describe, expect, it } from 'vitest';

import { diagnose } from './diagnose.ts';
import { jsonText, sarifText } from './output/documents.ts';
import { htmlText } from './output/page.ts';
import { doctorText } from './output/terminal.ts';
import { SIGNATURES, scanText } from './testing/scan-text.ts';

const POWER_CUT: Readonly<Record<string, string>> = {
  'ctl2/syslog': [
    'Nov 21 12:03:04 ctl2 chronyd[700]: Selected source 10.0.0.1',
    'Nov 21 12:09:31 ctl2 kernel: [    0.000000] Linux version 6.12.0-amd64',
    'Nov 21 12:09:31 ctl2 kernel: [    0.000000] Command line: BOOT_IMAGE=/vmlinuz',
  ].join('\n'),
  'ctl1/mysql/error.log': [
    '2026-11-21 12:03:06 0 [Note] WSREP: evs::proto(0a1b, GATHER, view_id(REG,0a1b,12)) suspecting node: 5e6f7a8b',
    '2026-11-21 12:03:07 0 [Note] WSREP: forgetting 5e6f7a8b-9c0d (tcp://10.0.0.12:4567)',
  ].join('\n'),
  'ctl1/rabbitmq/rabbit.log': '2026-11-21 12:04:02.119001+00:00 [info] <0.341.0> rabbit on node rabbit@ctl2 down',
  'ctl1/nova/nova-conductor.log': [
    "2026-11-21 12:03:07.100 99 ERROR nova.db [-] (2013, 'Lost connection to MySQL server during query')",
    '2026-11-21 12:03:07.100 99 ERROR nova.db Traceback (most recent call last):',
    '2026-11-21 12:03:07.100 99 ERROR nova.db   File "/usr/lib/python3/x.py", line 1964, in y',
    "2026-11-21 12:03:08.100 99 ERROR nova.db [-] (2013, 'Lost connection to MySQL server during query')",
    '2026-11-21 15:20:08.100 99 ERROR nova.foo [None req-1a2b] Widget 3fa85f64-5717-4562-b3fc-2c963f66afa6 is upside down',
    '2026-11-21 15:21:08.100 99 ERROR nova.foo [None req-1a2c] Widget 4fa85f64-5717-4562-b3fc-2c963f66afa7 is upside down',
  ].join('\n'),
};

function report(logs: Readonly<Record<string, string>>) {
  const stories = Object.entries(logs).map(([path, text]) => scanText(text, { path }));
  return diagnose({ stories, hostOf: (path) => path.split('/')[0] });
}

describe('a power cut', () => {
  const diagnosis = report(POWER_CUT);

  it('is one incident with the host as its cause, in the order of time', () => {
    expect(diagnosis.incidents).toHaveLength(1);
    const [incident] = diagnosis.incidents;
    expect(incident?.severity).toBe('critical');
    expect([incident?.cause.signature.id, incident?.cause.host]).toEqual(['host.power-loss', 'ctl2']);
    expect(incident?.story.map(({ signature, host }) => `${host} ${signature.id}`)).toEqual([
      'ctl2 host.power-loss',
      'ctl1 galera.suspects-member',
      'ctl1 galera.dropped-member',
      'ctl1 database.gone-away',
      'ctl1 rabbitmq.member-down',
    ]);
    expect(incident?.first).toBe(Date.UTC(2026, 10, 21, 12, 3, 4));
  });

  it('has findings with place, count and what to do, the cause first', () => {
    expect(diagnosis.findings[0]).toMatchObject({
      rule: 'host.power-loss',
      severity: 'critical',
      at: { file: 'ctl2/syslog', line: 1 },
      host: 'ctl2',
      incident: 1,
    });
    expect(diagnosis.findings.find(({ rule }) => rule === 'database.gone-away')).toMatchObject({
      count: 2,
      hosts: ['ctl1'],
    });
  });

  it('shows what no signature explains by its template, without tracebacks', () => {
    expect(diagnosis.unexplained).toMatchObject([
      { template: 'Widget <id> is upside down', count: 2, hosts: ['ctl1'] },
    ]);
  });

  it('is printed with offsets from the cause', () => {
    const text = doctorText(diagnosis, { color: false, verbose: false });
    expect(text).toContain('1. critical: ctl2: host lost power');
    expect(text).toContain('12:03:07.000 +3 s       ctl1 Galera dropped 10.0.0.12  [ctl1/mysql/error.log:2]');
    expect(text).toContain('do now:');
    expect(text).toContain('4 logs, 12 lines, 2 hosts: 1 critical incident; times are UTC');
  });

  it('is written as JSON, SARIF and HTML', () => {
    const json = JSON.parse(jsonText(diagnosis));
    expect(json.incidents[0].cause).toMatchObject({
      rule: 'host.power-loss',
      host: 'ctl2',
      first: '2026-11-21T12:03:04.000Z',
    });
    const sarif = JSON.parse(sarifText(diagnosis, SIGNATURES, '1.2.3'));
    expect(sarif.runs[0].results).toHaveLength(diagnosis.findings.length);
    expect(htmlText(diagnosis)).toContain('<strong>ctl2 host lost power');
  });
});

describe('diagnose', () => {
  it('counts what is too little to matter as noise', () => {
    const { incidents, noise } = report({
      'a/x.log': '2026-11-21 12:03:04.1 9 ERROR nova [-] Deadlock found when trying to get lock',
    });
    expect(incidents).toEqual([]);
    expect(noise).toEqual({ 'database.deadlock': 1 });
  });

  it('tells incidents apart that are far apart, and folds those that are the same', () => {
    const line = (time: string, text: string) => `Nov 21 ${time} ctl1 haproxy[1]: ${text}`;
    const down = (server: string) => `Server nova/${server} is DOWN, reason: Layer4 timeout, check duration: 1001ms.`;
    const { incidents } = report({
      'ctl1/syslog': [
        line('10:00:00', down('a')),
        line('12:00:00', down('b')),
        line('14:00:00', 'backend nova has no server available!'),
      ].join('\n'),
    });
    expect(incidents.map(({ cause, times }) => [cause.signature.id, times.length])).toEqual([
      ['haproxy.no-server', 1],
      ['haproxy.server-down', 2],
    ]);
  });

  it('shows an error whose text stands on the next lines, in place of "no incidents"', () => {
    const diagnosis = report({
      'a/rabbit.log':
        '2026-11-21 12:03:04.119001+00:00 [error] <0.99.0> \nPlugin widget refused its settings\n\n2026-11-21 12:03:05.119001+00:00 [info] <0.99.0> next',
      'a/syslog': 'Nov 21 12:03:04 a etcd[9]: time="x" level=error msg="lease lost"',
    });
    expect(diagnosis.unexplained.map(({ template, example }) => [template, example.at.line])).toEqual([
      ['Plugin widget refused its settings', 1],
      ['lease lost', 1],
    ]);
    expect(doctorText(diagnosis, { color: false, verbose: false })).toContain(
      'no incident that hastack knows, 2 kinds of errors without an explanation',
    );
  });

  it('says how many lines have a time that it does not understand, and names no cause by time', () => {
    const text =
      '21|11|26 12:03:04 ctl1 kernel eno1: NIC Link is Down\n21|11|26 12:04:04 ctl1 kernel Out of memory: Killed process 1 (x)';
    const diagnosis = report({ 'a/x.log': text });
    expect(diagnosis.undecided[0]?.missing).toMatch(
      /in a\/x\.log: 2 of 2 lines have others, for example `21\|11\|26 12:03:04/,
    );
    expect(doctorText(diagnosis, { color: false, verbose: false })).not.toContain('probably the cause');
  });

  it('says whose logs are missing', () => {
    const { undecided } = report({
      'ctl1/r.log': '2026-11-21 12:04:02.119001+00:00 [info] <0.341.0> rabbit on node rabbit@ctl2 down',
      'ctl3/r.log': '2026-11-21 12:04:02.119001+00:00 [info] <0.341.0> rabbit on node rabbit@ctl2 down',
      // A member's id is no host.
      'ctl3/syslog':
        '2026-11-21T12:04:02.200000+00:00 ctl3 mariadbd[1]: 2026-11-21 12:04:02 0 [Note] WSREP: evs::proto(1, GATHER) suspecting node: e017ed0a-8401',
    });
    expect(undecided).toEqual([
      { rule: 'rabbitmq.member-down', missing: 'the logs of ctl2 around 2026-11-21T12:04:02.119Z' },
    ]);
  });

  it('masks passwords in evidence', () => {
    const text = JSON.stringify(
      report({
        'a/x.log': '2026-11-21 12:03:04.1 9 ERROR nova [-] Too many connections mysql://nova:geheim@10.0.0.1/nova',
      }),
    );
    expect(text).not.toContain('geheim');
    expect(text).toContain('nova:***@');
  });

  it('knows a host by its short name and its full one', () => {
    const { incidents } = report({
      'ctl1/a.log': '2026-11-21 12:03:04 0 [Note] WSREP: Received NON-PRIMARY.',
      'b/syslog': 'Nov 21 12:03:05 ctl1.example.org kernel: nf_conntrack: nf_conntrack: table full, dropping packet',
    });
    expect(incidents[0]?.story.map(({ host }) => host)).toEqual(['ctl1', 'ctl1']);
  });

  it('gives a line without a time that of the line before', () => {
    const { episodes } = scanText(
      '=ERROR REPORT==== 21-Nov-2026::12:03:04 ===\nclosing AMQP connection\nmissed heartbeats from client, timeout: 60s',
    );
    expect(episodes[0]).toMatchObject({ first: Date.UTC(2026, 10, 21, 12, 3, 4), evidence: [{ line: 3 }] });
  });
});

describe('errors that nobody wrote a signature for', () => {
  const P = 'nova.widget [None req-1a2b]';
  const { incidents, unexplained, noise } = report({
    'ctl1/nova/nova-api.log': [
      `2026-11-21 12:03:04.123 7 ERROR ${P} Widget is upside down`,
      `2026-11-21 12:03:04.123 7 ERROR ${P} Exit code: 1`,
      `2026-11-21 12:03:04.123 7 ERROR ${P} Stdout: none`,
      `2026-11-21 12:03:09.001 7 ERROR ${P} Cannot turn the widget`,
      `2026-11-21 12:03:09.001 7 ERROR ${P} Stderr: /var/lib/nova/widget: Permission denied`,
      `2026-11-21 12:03:19.001 7 ERROR ${P} (2013, 'Lost connection to MySQL server during query')`,
      `2026-11-21 12:03:19.001 7 ERROR ${P} ConnectionRefusedError: [Errno 111] Connection refused`,
    ].join('\n'),
    'ctl1/syslog': [
      'Nov 21 12:03:02 ctl1 keepalived[7]: cannot turn the widget',
      'Nov 21 12:03:02 ctl1 backup[7]: cannot turn the widget',
      'Nov 21 12:03:02 ctl1 haproxy[7]: 10.0.0.1:7 [21/Nov/2026:12:03:02.1] a b/c 0/0 200 9 "GET /failed HTTP/1.1"',
    ].join('\n'),
  });

  it('are one for all lines of a record, and none when a line of it is explained', () => {
    expect(unexplained.map(({ template }) => template).toSorted()).toEqual([
      'Widget is upside down',
      'cannot turn the widget',
    ]);
  });

  it('are explained by what the operating system answered', () => {
    const told = incidents.flatMap(({ story }) => story.map(({ signature }) => signature.id));
    expect(told).toEqual(['system.permission-denied']);
    expect(noise).toEqual({ 'database.gone-away': 1 });
  });

  it('are told in the order of time', () => {
    const stories = [
      scanText(`2026-11-21 12:03:04.1 7 ERROR nova.b [-] second\n2026-11-21 12:03:02.1 7 ERROR nova.a [-] first`),
    ];
    const text = doctorText(diagnose({ stories, hostOf: () => undefined }), { color: false, verbose: false });
    expect(text).toMatch(/2026-11-21T12:03:02 +1 x nova\.a: first .*\n +\+2 s +1 x nova\.b: second/);
  });
});

describe('two hosts that are master of one virtual router', () => {
  const entering = (host: string, clock: string, state = 'MASTER') =>
    `Nov 21 ${clock} ${host} Keepalived_vrrp[7]: (VI_1) Entering ${state} STATE\n`;
  const found = (logs: Readonly<Record<string, string>>) =>
    report(logs).findings.filter(({ rule }) => rule === 'keepalived.both-masters');

  it('are named with what keeps them from hearing each other', () => {
    const [finding] = found({
      'lb1/syslog': entering('lb1', '12:03:04'),
      'lb2/syslog': entering('lb2', '12:03:01', 'BACKUP') + entering('lb2', '12:03:09'),
    });
    expect(finding?.message).toBe('lb1, lb2 are both master of VI_1 (2 lines)');
    expect(finding?.remediation).toContain('protocol 112');
  });

  it.each([
    ['one gives way', entering('lb1', '12:03:04') + entering('lb1', '12:03:10', 'BACKUP')],
    ['one is stopped', `${entering('lb1', '12:03:04')}Nov 21 12:03:08 lb1 Keepalived_vrrp[7]: Stopped\n`],
    ['one died long after it became master', entering('lb1', '09:00:00')],
  ])('are none when %s', (_, first) => {
    expect(found({ 'lb1/syslog': first, 'lb2/syslog': entering('lb2', '12:03:09') })).toEqual([]);
  });
});

it('of two lines about one failure the one that says why is the cause', () => {
  const vague = '2026-11-21 12:03:04.100 7 ERROR cinder.volume.manager [-] Failed to initialize driver.';
  const why = (clock: string) =>
    `2026-11-21 ${clock}.200 7 ERROR cinder.volume.manager [-] Bad or unexpected response from the storage volume backend API: Volume Group cinder-volumes does not exist`;
  const causeOf = (logs: Readonly<Record<string, string>>) =>
    report(logs).incidents.map(({ cause }) => cause.signature.id);
  expect(causeOf({ 'a/volume.log': `${vague}\n${why('12:03:05')}` })).toEqual(['cinder.no-volume-group']);
  expect(causeOf({ 'a/volume.log': `${vague}\n${why('12:03:25')}` })).toEqual(['cinder.driver-not-ready']);
});

it('the cause of an outage is not a warning of minutes before', () => {
  const warnings = ['12:00:30', '12:01:40', '12:02:50'].map(
    (clock, index) => `Nov 21 ${clock} ctl${index + 3} systemd[1]: a.service: Failed with result 'exit-code'.`,
  );
  const { incidents } = report({ ...POWER_CUT, 'ctl3/syslog': warnings.join('\n') });
  expect(incidents.map(({ cause, story }) => [cause.signature.id, story.length])).toEqual([['host.power-loss', 8]]);
});

it('an address flaps when it changes often, not when many addresses start', () => {
  const rulesOf = (instances: readonly string[]) => {
    const lines = instances.flatMap((name) =>
      ['BACKUP', 'MASTER'].map((state) => `Nov 21 12:03:04 lb1 Keepalived_vrrp[7]: (${name}) Entering ${state} STATE`),
    );
    return report({ 'lb1/syslog': lines.join('\n') }).findings.map(({ rule }) => rule);
  };
  expect(rulesOf(['a', 'b', 'c', 'd'])).not.toContain('keepalived.flapping');
  expect(rulesOf(['a', 'a', 'a', 'a'])).toContain('keepalived.flapping');
});

it('a log of Aria that may not be read is not called damaged', () => {
  const failed = '170914 16:41:52 [ERROR] mysqld: Aria engine: log initialization failed';
  const denied = `170914 16:41:52 [ERROR] mysqld: File '/srv/db/' not found (Errcode: 13 "Permission denied")`;
  const rulesOf = (text: string) => report({ 'a/error.log': text }).findings.map(({ rule }) => rule);
  expect(rulesOf(failed)).toEqual(['database.aria-damaged']);
  expect(rulesOf(`${denied}\n${failed}`)).toEqual(['database.files-of-another-user']);
});

describe('the directory that holds a tree', () => {
  const LOG = '2026-11-21 12:04:02.119001+00:00 [info] <0.341.0> rabbit on node rabbit@ctl2 down';

  it.each([
    ['ctl1', 'ctl1'],
    ['dump', undefined],
  ])('%s is the host %s', (directory, host) => {
    expect(report({ [`${directory}/rabbit.log`]: LOG }).findings.map((finding) => finding.host)).toEqual([host]);
  });

  it('is a host beside another, whatever its name', () => {
    const { files } = report({ 'master/rabbit.log': LOG, 'backup/rabbit.log': LOG });
    expect(files.map(({ host }) => host)).toEqual(['master', 'backup']);
  });
});

it.each([
  ['cinder.quota', 'Quota exceeded for 1a2b, tried to create 10G volume (1000G of 1000G already consumed).'],
  ['ceph.no-osds-yet', 'health HEALTH_ERR 192 pgs stuck inactive; no osds'],
  ['drbd.device-not-ready', 'mount: /srv: special device /dev/drbd0 does not exist.'],
  [
    'nova.no-valid-host',
    'Resource CREATE failed: ResourceInError: resources.web: Went to status ERROR due to "Message: No valid host was found. , Code: 500"',
  ],
])('%s is told without the broader signature that also fits', (id, line) => {
  expect(scanText(line).episodes.map(({ signature }) => signature.id)).toEqual([id]);
});
