// What is over and what is not: the same failure with and without the lines that end it.
import { describe, expect, it } from 'vitest';

import { diagnose } from './diagnose.ts';
import { standing } from './incidents.ts';
import { jsonText } from './output/documents.ts';
import { htmlText } from './output/page.ts';
import { doctorText } from './output/terminal.ts';
import { scanText } from './testing/scan-text.ts';

type Logs = Readonly<Record<string, readonly string[]>>;

function report(logs: Logs) {
  const stories = Object.entries(logs).map(([path, lines]) => scanText(lines.join('\n'), { path }));
  return diagnose({ stories, hostOf: (path) => path.split('/')[0] });
}

/** `critical`, or how it ended, of every incident that is or was critical. */
function verdicts(logs: Logs): readonly string[] {
  const grave = report(logs).incidents.filter((each) => ['critical', 'over'].includes(standing(each)));
  return grave.map(({ over }) => over?.by ?? 'critical');
}

const journal = (...lines: readonly string[]) => verdicts({ 'ctl1/syslog': lines });
const said = (program: string) => (time: string, message: string) => `Nov 21 ${time} ctl1 ${program}[1]: ${message}`;
const [systemd, haproxy, kernel] = [said('systemd'), said('haproxy'), said('kernel')];
const quiet = (time: string) => said('cron')(time, 'job done');
const boot = (time: string) => [systemd(time, 'Journal stopped'), kernel(time, 'Linux version 6.12.0')];
const nova = (time: string, message = 'Final resource view') => `2026-11-21 ${time}.100 7 ERROR nova.db [-] ${message}`;

describe('an end that a line tells', () => {
  const down = (time: string, name = 'api') => haproxy(time, `backend '${name}' has no server available!`);
  const up = (time: string, name = 'api') => haproxy(time, `Server ${name}/ctl2 is UP, reason: Layer7 check passed`);

  it('is needed: silence is none', () => {
    expect(journal(down('01:00:00'), quiet('09:00:00'))).toEqual(['critical']);
    expect(journal(down('01:00:00'), up('01:00:20'))).toEqual(['told']);
    expect(journal(down('01:00:00'), up('01:00:00'))).toEqual(['told']);
    expect(journal(up('01:00:00'), down('01:00:00'))).toEqual(['critical']);
  });

  it('counts for its own name only', () => {
    const both = [down('01:00:00'), down('01:00:01', 'galera')];
    expect(journal(...both, up('01:00:20'), quiet('09:00:00'))).toEqual(['critical']);
    expect(journal(...both, haproxy('01:00:20', 'Loading success.'))).toEqual(['told']);
    expect(journal(...both, haproxy('01:00:02', 'Loading success.'), quiet('09:00:00'))).toEqual(['critical']);
  });

  it('has to last when it came and went', () => {
    const twice = [down('01:00:00'), up('01:00:20'), down('01:00:40'), up('01:01:00')];
    expect(journal(...twice, quiet('01:05:00'))).toEqual(['critical']);
    expect(journal(...twice, quiet('01:15:00'))).toEqual(['told']);
    expect(journal(...twice, down('01:01:20'), quiet('09:00:00'))).toEqual(['critical']);
  });

  it('may stand in the next file, and not on another host', () => {
    const first = { 'ctl1/syslog.1': [down('01:00:00')] };
    expect(verdicts({ ...first, 'ctl1/syslog': [up('01:00:20')] })).toEqual(['told']);
    expect(verdicts({ ...first, 'ctl2/syslog': [up('01:00:20').replace('ctl1', 'ctl2')] })).toEqual(['critical']);
  });

  it('is no failure itself, though it quotes one', () => {
    const cleared = 'Health check cleared: PG_AVAILABILITY (was: Reduced data availability: 7 pgs inactive)';
    expect(journal(said('ceph-mon')('01:00:00', cleared))).toEqual([]);
  });
});

describe('a start that failed', () => {
  const failed = (name: string) => [
    haproxy('01:00:00', '[ALERT]    (1) : config : Fatal errors found in configuration.'),
    systemd('01:00:01', "haproxy.service: Failed with result 'exit-code'."),
    systemd('01:00:01', `Failed to start ${name}.`),
  ];

  it.each(['HAProxy Load Balancer', 'haproxy.service - HAProxy Load Balancer'])('is over when %s runs', (name) => {
    const started = systemd('01:05:00', `Started ${name}.`);
    expect(journal(...failed(name), started, quiet('01:20:00'))).toEqual(['started']);
    expect(journal(...failed(name), started, quiet('01:06:00'))).toEqual(['critical']);
    expect(journal(...failed(name), systemd('01:05:00', 'Started cron.service - Cron.'), quiet('09:00:00'))).toEqual([
      'critical',
    ]);
  });

  it('is not over by the start that it followed', () => {
    const started = systemd('01:00:01', 'Started haproxy.service - HAProxy.');
    expect(journal(...failed('HAProxy').toSpliced(1, 0, started), quiet('09:00:00'))).toEqual(['critical']);
  });

  it('is over after a boot, unless it fails again', () => {
    const again = failed('HAProxy').map((line) => line.replace(' 01:00:', ' 02:01:'));
    expect(journal(...failed('HAProxy'), ...boot('02:00:00'), quiet('04:00:00'))).toEqual(['booted']);
    expect(journal(...failed('HAProxy'), ...boot('02:00:00'), ...again, quiet('04:00:00'))).toContain('critical');
  });

  it('is not over by the boot in which it happened', () => {
    const booted = (time: string) => systemd(time, 'Reached target sysinit.target - System Initialization.');
    expect(journal(...failed('HAProxy'), booted('01:00:30'), quiet('04:00:00'))).toEqual(['critical']);
    expect(journal(...failed('HAProxy'), booted('02:00:00'), quiet('04:00:00'))).toEqual(['booted']);
  });

  it('ends nothing that only happened at the same time', () => {
    const partition = said('rabbitmq-server')(
      '01:00:00',
      'Mnesia got {inconsistent_database, running_partitioned_network, rabbit@b}',
    );
    const started = systemd('01:05:00', 'Started HAProxy.');
    expect(journal(partition, ...failed('HAProxy'), started, quiet('04:00:00'))).toEqual(['critical']);
  });

  it('is over when its own log tells a start, and not when another does', () => {
    const broken = nova('01:00:00', "ModuleNotFoundError: No module named 'os_vif'");
    const start = (time: string) => `2026-11-21 ${time}.100 7 INFO nova.service [-] Starting compute node (version 31.0.0)`; // prettier-ignore
    const later = [start('01:05:00'), nova('01:20:00')];
    expect(verdicts({ 'ctl1/nova.log.1': [broken], 'ctl1/nova.log': later })).toEqual(['started']);
    const stillFailed = [systemd('01:00:02', "nova-compute.service: Failed with result 'exit-code'.")];
    expect(verdicts({ 'ctl1/nova.log': [broken, ...later], 'ctl1/syslog': stillFailed })).toEqual(['critical']);
    expect(verdicts({ 'ctl1/nova.log': [broken], 'ctl1/cinder.log': later })).toEqual(['critical']);
    expect(verdicts({ 'ctl1/nova.log': [start('00:59:59'), broken, nova('01:20:00')] })).toEqual(['critical']);
  });

  it('is not over by a boot after which its log is silent', () => {
    const logs = { 'ctl1/syslog': [...boot('02:00:00'), quiet('04:00:00')] };
    const broken = nova('01:00:00', "ModuleNotFoundError: No module named 'os_vif'");
    expect(verdicts({ ...logs, 'ctl1/nova.log.1': [broken] })).toEqual(['critical']);
    expect(verdicts({ ...logs, 'ctl1/nova.log.1': [broken], 'ctl1/nova.log': [nova('02:01:00')] })).toEqual(['booted']);
  });
});

describe('what is written while it lasts', () => {
  const refused = (time: string) => nova(time, `(2003, "Can't connect to MySQL server on 'db'")`);
  const log = (...lines: readonly string[]) => verdicts({ 'ctl1/nova.log': lines });

  it('is over after an hour without it', () => {
    expect(log(refused('01:00:00'), nova('01:50:00'))).toEqual(['critical']);
    expect(log(refused('01:00:00'), nova('02:10:00'))).toEqual(['ceased']);
  });

  it('is also what a service repeats for minutes, in its own log only', () => {
    const text = "ModuleNotFoundError: No module named 'os_vif'";
    const times = ['01:00:00', '01:01:00', '01:02:00', '01:03:00'];
    expect(log(...times.map((time) => nova(time, text)), nova('02:10:00'))).toEqual(['ceased']);
    expect(log(...times.slice(1).map((time) => nova(time, text)), nova('02:10:00'))).toEqual(['critical']);
    expect(journal(...times.map((time) => said('nova-compute')(time, text)), quiet('02:10:00'))).toEqual(['critical']);
  });

  it('is not, when its program ended with it', () => {
    const syslog = [systemd('01:00:02', "nova-api.service: Failed with result 'exit-code'."), quiet('09:00:00')];
    expect(verdicts({ 'ctl1/nova.log': [refused('01:00:00'), nova('02:10:00')], 'ctl1/syslog': syslog })).toEqual([
      'critical',
    ]);
  });

  it('is not, in a pause as long as those before', () => {
    const often = [refused('01:00:00'), refused('04:00:00'), refused('07:00:00')];
    expect(log(...often, nova('09:00:00'))).toEqual(['critical']);
    expect(log(...often, nova('11:00:00'))).toEqual(['ceased']);
  });
});

it('damage outlasts a boot', () => {
  const error = kernel('01:00:00', 'I/O error, dev dm-0, sector 2048 op 0x0:(READ)');
  expect(journal(error, ...boot('02:00:00'), quiet('09:00:00'))).toEqual(['critical']);
});

it('what is over keeps its story, warns only, and stands before other warnings', () => {
  const diagnosis = report({
    'ctl1/syslog': [
      haproxy('01:00:00', "backend 'api' has no server available!"),
      haproxy('01:00:20', 'Server api/ctl2 is UP, reason: Layer7 check passed'),
      systemd('05:00:00', "backup.service: Failed with result 'exit-code'."),
    ],
  });
  const text = doctorText(diagnosis, { color: false, verbose: false });
  expect(text).toMatch(
    /^1\. over: ctl1: no server left for api.*\n {3}It was critical\. It ended at 2026-11-21T01:00:20,/,
  );
  expect(text).toContain('1 warning incident, 1 outage that is over');
  expect(htmlText(diagnosis)).toContain('It ended at 2026-11-21T01:00:20');
  expect(JSON.parse(jsonText(diagnosis))).toMatchObject({
    findings: [{ rule: 'haproxy.no-server', severity: 'warning' }, { severity: 'info' }, { severity: 'warning' }],
    incidents: [{ severity: 'warning', over: { since: '2026-11-21T01:00:20.000Z', by: 'told' } }, { over: null }],
  });
});

it('a new cluster that lacked fencing is well once it starts a resource', () => {
  const lack = said('pacemaker-schedulerd')(
    '01:00:00',
    'error: Resource start-up disabled since no STONITH resources have been defined',
  );
  const start = said('pacemaker-controld')('01:05:00', 'notice: Initiating start operation vip_start_0 on ctl2');
  expect(journal(lack, quiet('09:00:00'))).toEqual(['critical']);
  expect(journal(lack, start, quiet('09:00:00'))).toEqual(['told']);
});

describe('a partition of RabbitMQ', () => {
  const rabbit = (time: string, message: string) => `2026-11-21 ${time}.100000+00:00 [info] <0.1.0> ${message}`;
  const split = (peer: string) =>
    rabbit('01:00:00', `got {inconsistent_database, running_partitioned_network, ${peer}}`);
  const up = (peer: string) => rabbit('01:00:04', `rabbit on node ${peer} up`);
  const log = (...lines: readonly string[]) => verdicts({ 'ctl1/rabbit.log': lines });

  it.each(['rabbit@b', "'rabbit@mq-2.example.org'"])('is over when %s has joined again', (peer) => {
    expect(log(split(peer), up(peer))).toEqual(['told']);
    expect(log(split(peer), rabbit('01:00:01', 'Autoheal request sent to rabbit@a'), up(peer))).toEqual(['told']);
  });

  it('lasts while one is missing, or only its connection is back', () => {
    expect(log(split('rabbit@b'), split('rabbit@c'), up('rabbit@b'))).toEqual(['critical']);
    expect(log(split('rabbit@b'), rabbit('01:00:01', 'node rabbit@b up'))).toEqual(['critical']);
  });

  it('is over some time after a start of this member', () => {
    const lines = [split('rabbit@b'), rabbit('01:01:00', 'Server startup complete')];
    expect(log(...lines)).toEqual(['critical']);
    expect(log(...lines, rabbit('01:20:00', 'accepting'))).toEqual(['started']);
  });
});

describe('an error that began with an outage', () => {
  const outage = [
    haproxy('01:00:00', "backend 'api' has no server available!"),
    haproxy('01:00:20', 'Server api/ctl2 is UP, reason: Layer7 check passed'),
  ];
  const failures = (minutes: readonly number[]): readonly string[] =>
    minutes.map((minute) => systemd(`01:0${minute}:30`, "backup.service: Failed with result 'exit-code'."));

  it.each([[[0, 1, 2, 3, 4, 5, 6]], [[0, 3, 6]]])('is not over while it repeats (minutes %j)', (minutes) => {
    const diagnosis = report({ 'ctl1/syslog': [...outage, ...failures(minutes), quiet('01:07:00')] });
    expect(diagnosis.incidents.map(standing)).toEqual(['warning', 'over']);
    expect(JSON.stringify(diagnosis.incidents[1])).not.toContain('backup.service');
    expect(doctorText(diagnosis, { color: false, verbose: false })).toMatch(/^1\. .*\n {3}Still repeating.*backup/);
  });

  it('is over with it once it has stopped', () => {
    const { incidents } = report({ 'ctl1/syslog': [...outage, ...failures([0, 1, 2, 3]), quiet('02:00:00')] });
    expect(incidents.map(standing)).toEqual(['over']);
  });
});
