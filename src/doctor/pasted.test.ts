// What people paste into a file is read like a log, and what only lies beside logs is not.
import { expect, it } from 'vitest';

import { diagnose } from './diagnose.ts';
import type { DoctorReport } from './diagnose.ts';
import { LogIntake } from './intake.ts';
import { Matcher } from './matcher.ts';
import { jsonText } from './output/documents.ts';
import { htmlText } from './output/page.ts';
import { doctorText } from './output/terminal.ts';
import { SIGNATURES } from './testing/scan-text.ts';

const MATCHER = new Matcher(SIGNATURES);

function reportOf(path: string, text: string): DoctorReport {
  const intake = new LogIntake({ matcher: MATCHER, zoneMinutes: 0 });
  const file = { path, location: path, modified: Date.UTC(2026, 10, 21), mode: 0o644, size: text.length };
  const reading = intake.begin(file);
  reading.feed(text);
  reading.end();
  const { stories, similar } = intake.end();
  return diagnose({ stories, similar, hostOf: () => undefined });
}

const QUESTION = [
  'Hello, after the upgrade my database does not come up:',
  '```',
  '$ systemctl start mariadb',
  '[ERROR] WSREP: failed to open gcomm backend connection: 110: failed to reach primary view',
  '```',
  '[mysqld]',
  'wsrep_cluster_address = gcomm://10.0.0.1',
  '',
].join('\n');

it('a question with a part of a log in it', () => {
  const report = reportOf('/home/me/question.txt', QUESTION);
  expect(report.findings.map(({ rule, at }) => [rule, at.line])).toEqual([['galera.no-primary-view', 4]]);
  expect(doctorText(report, { color: false, verbose: false })).not.toContain('time unknown');
});

it.each(['', '2026-11-20 10:00:00.000000+00:00 [error] <0.1.0> ', 'Nov 20 10:00:00 ctl1 rabbitmq-server[7]: '])(
  'a term that Erlang has spread over lines, each behind %j',
  (head) => {
    const lines = [
      '{error,',
      '    {could_not_write_file,',
      '        "/srv/broker/cluster_nodes.config",',
      '        erofs}}',
    ];
    const report = reportOf('/home/me/output.txt', lines.map((line) => `${head}${line}\n`).join(''));
    expect(report.findings.map(({ rule }) => rule)).toEqual(['rabbitmq.directory-unwritable']);
  },
);

it.each([
  "  * fs stop on ctl1 returned 'error' (REASON) at Fri Nov 20 10:00:00 2026 after 5ms",
  'Nov 20 10:00:00 ctl1 pacemaker-controld[7]: notice: Result of stop operation for fs on ctl1: error (REASON)',
  'Nov 20 10:00:00 ctl1 pacemaker-schedulerd[7]: warning: Unexpected result (error: REASON) was recorded for stop of fs on ctl1 at Nov 20',
])('the reason of an agent is the cause in %s', (line) => {
  const report = reportOf('/home/me/output.txt', `${line.replace('REASON', "Couldn't unmount /srv, giving up!")}\n`);
  expect(report.incidents[0]?.cause.signature.id).toBe('pacemaker.unmount-failed');
});

it('a line whose apostrophe a web page has made curly', () => {
  const line = `[error] <0.1.0> {inconsistent_cluster,"Node rabbit@a thinks it’s clustered with node rabbit@b, but rabbit@b disagrees"}`;
  const report = reportOf('/home/me/rabbit@a.log', `2026-11-20 10:00:00.000000+00:00 ${line}\n`);
  expect(report.findings.map(({ rule }) => rule)).toEqual(['rabbitmq.forgotten-member']);
});

it.each([
  ['a file of a program', '/srv/dump/ctl1/etc/logcheck/ignore.d.server/mariadb'],
  ['a file with the name of a log', '/srv/dump/ctl1/etc/logcheck/ignore.d.server/kernel'],
  ['a source', '/home/me/check.py'],
])('%s quotes errors and has none', (_, path) => {
  expect(reportOf(path, QUESTION).files).toEqual([]);
});

it('an error of many lines is told by the one that says why', () => {
  const at = '2026-11-21 12:03:04.123 9 ERROR nova.compute.manager';
  const { unexplained } = reportOf(
    '/var/log/nova/nova-compute.log',
    [
      `${at} [req-1] [instance: 2] Instance failed to spawn`,
      `${at} [instance: 2] Traceback (most recent call last):`,
      `${at} [instance: 2]   File "/usr/lib/python3/dist-packages/nova/x.py", line 7, in y`,
      `${at} [instance: 2] nova.exception.WidgetFailed: Widget 7 is upside down`,
      `${at} [instance: 2] nova.exception.Later: and so on`,
      '',
    ].join('\n'),
  );
  expect(unexplained.map(({ example }) => example.text)).toEqual([
    'Instance failed to spawn: nova.exception.WidgetFailed: Widget 7 is upside down',
  ]);
});

it('an exception that nobody knows is told by its service, its name and its sort', () => {
  const at = '2026-11-21 12:03:04.123 9 ERROR nova.compute.manager';
  const { findings, unexplained } = reportOf(
    '/var/log/nova/nova-compute.log',
    [
      `${at} [req-1] Instance failed to spawn`,
      `${at} Traceback (most recent call last):`,
      `${at} nova.exception.WidgetInUse: Widget 7 turns already`,
      '',
    ].join('\n'),
  );
  expect(findings.map(({ rule, message }) => [rule, message])).toEqual([
    ['exception.in-use', 'nova.compute.manager: WidgetInUse: Widget 7 turns already'],
  ]);
  expect(unexplained).toEqual([]);
});

const FEW = '2026-11-21T12:05:47.642Z|00034|bridge|WARN|could not open network device p1 (No such device)\n';
const HARMLESS = "2026-11-21 12:03:04 7 [Warning] Aborted connection 7 to db: 'nova' user: 'nova'\n";
const PLAIN = '2026-11-21T12:05:48.000Z|00035|bridge|INFO|bridge br0: using datapath ID 0000c63e91d07a44\n';
const textOf = (log: string) => doctorText(reportOf('/home/me/a.log', log), { color: false, verbose: false });

it.each([
  ['too few', FEW, 'ovs.no-interface', '; an incident from 3 lines in a row'],
  ['harmless', HARMLESS, 'database.aborted-connections', ''],
])('known lines that are %s are explained in up to 50 lines, and stay noise', (_, line, id, limit) => {
  const text = textOf(line + PLAIN.repeat(49));
  expect(text).toContain(`alone usually harmless${limit}  [/home/me/a.log:1]\n   | ${line}   ${id}: `);
  expect(text).toContain('do now:');
  expect(textOf(line + PLAIN.repeat(50))).not.toContain(id);
  const json: unknown = JSON.parse(jsonText(reportOf('/home/me/a.log', line)));
  expect(json).toMatchObject({ findings: [], incidents: [], noise: { [id]: 1 } });
  expect(json).not.toHaveProperty('suspected');
});

it('noise is explained once, and not beside an incident', () => {
  expect(textOf(FEW + FEW.replace('T12', 'T14')).match(/usually harmless/g)).toHaveLength(1);
  expect(textOf(HARMLESS + FEW.repeat(3))).not.toContain('usually harmless');
});

it('noise is explained beside what is only information, and in a text that has nothing else', () => {
  expect(textOf(`${HARMLESS}Nov 21 12:03:05 ctl1 haproxy[1]: Server api/ctl2 is UP\n`)).toContain('usually harmless');
  const bare = "Aborted connection 7 to db: 'nova' user: 'nova'\n";
  expect(reportOf('/home/me/a.txt', bare).suspected).toHaveLength(1);
});

it('an error of a module of Apache is shown, whatever its words', () => {
  const line = '[Sat Nov 21 12:03:04.123456 2026] [widget:error] [pid 12] AH09999: the widget is upside down\n';
  expect(reportOf('/var/log/apache2/error.log', line).unexplained).toHaveLength(1);
});

it('a line without a time is explained or not, never both', () => {
  const { findings, unexplained } = reportOf('/home/me/a.txt', 'ERROR: cannot open /srv/a: Permission denied\n');
  expect([findings.length, unexplained]).toEqual([1, []]);
});

it('a part of a known message gets a guess, and is no finding', () => {
  const part = '.erlang.cookie must be accessible by owner only\n';
  expect(textOf(part)).toMatch(/^A guess: .*\n.*\n {3}rabbitmq\.cookie-mode: /);
  expect(reportOf('/home/me/a.txt', part).findings).toEqual([]);
  expect(JSON.parse(jsonText(reportOf('/home/me/a.txt', part))).guesses).toMatchObject([
    { rule: 'rabbitmq.cookie-mode' },
  ]);
  expect(htmlText(reportOf('/home/me/a.txt', part))).toContain('A guess');
  expect(textOf(part + PLAIN.repeat(50))).not.toContain('guess');
});

it('a message in other words gets the known ones that share its words, without their steps', () => {
  const told = 'rabbit says that the erlang cookie is accessible by more than its owner\n';
  const report = reportOf('/home/me/a.txt', told);
  const [nearest] = report.similar;
  expect([nearest?.id, report.findings]).toEqual(['rabbitmq.cookie-mode', []]);
  expect(textOf(told)).toContain(nearest?.meaning);
  expect(textOf(told)).not.toContain(nearest?.now[0]);
  expect(JSON.parse(jsonText(report)).similar[0]).toMatchObject({ rule: 'rabbitmq.cookie-mode' });
  expect(htmlText(report)).toContain('rabbitmq.cookie-mode');
  expect(reportOf('/home/me/a.txt', told + PLAIN.repeat(50)).similar).toEqual([]);
  expect(reportOf('/home/me/a.log', `2026-11-21 12:03:04.123 12 INFO nova.api [-] ${told}`).similar).toEqual([]);
});

it.each([
  ['what has nothing to do with a cloud', 'Dear Anna, we meet on Tuesday.\n'],
  ['what a signature explains', QUESTION],
])('nothing is called similar to %s', (_, text) => {
  expect(reportOf('/home/me/a.txt', text).similar).toEqual([]);
});

it('a long line keeps its end, where the reason stands', () => {
  const ids = `[req-5b0c2f5e-8a51-4e0d-9d3a-6f1f6a2d7c90 ${'1b9f4cbe0d9f4c6c8ad7f0b9d3d2ab31 '.repeat(2)}- - -]`;
  const line = `2026-11-21 12:03:04.123 12 ERROR nova.api ${ids} No valid host was found. ${'It is so. '.repeat(20)}The end.\n`;
  expect(textOf(line)).toMatch(/\| 2026.*\[req-5b0c2f5e…\] No valid host.* The end\.$/m);
});

it('a cause needs no word of failure in a line that was cut out, and does in a log', () => {
  const cause = "AttributeError: 'Client' object has no attribute 'touch'";
  expect(reportOf('/home/me/a.log', `${cause}\n`).findings.map(({ rule }) => rule)).toEqual(['system.program-fault']);
  expect(reportOf('/home/me/a.log', `2026-11-21 12:03:04.123 9 DEBUG nova.x [-] ${cause}\n`).findings).toEqual([]);
});

it('a password is in no sentence that is made of a line', () => {
  const line = '2026-11-21 12:03:04.100 7 ERROR nova.x [-] ValueError: bad url mysql://nova:hunter2@db/nova\n';
  const json = jsonText(reportOf('/home/me/a.log', line));
  expect(json).toContain('failed inside: bad url mysql://nova:***@db');
  expect(json).not.toContain('hunter2');
});

const UNCLEAN = 'Node ctl3: UNCLEAN (offline)';

it.each([
  ['a mail', 'a.txt', `> > ${UNCLEAN}`],
  ['Markdown', 'a.txt', `\`${UNCLEAN}\``],
  ['Ansible', 'a.log', `fatal: [ctl1]: FAILED! => ${JSON.stringify({ rc: 1, stdout: `Node List:\n${UNCLEAN}` })}`],
])('a line that %s quotes', (_, name, text) => {
  expect(reportOf(`/home/me/${name}`, `${text}\n`).findings.map(({ rule }) => rule)).toEqual([
    'pacemaker.host-unclean',
  ]);
});

it('of the many outputs in a support archive only what is known is told', () => {
  const reportOfMany = (count: number) => {
    const intake = new LogIntake({ matcher: MATCHER, zoneMinutes: 0 });
    const texts = [
      QUESTION,
      ...Array.from({ length: count }, () => 'Capabilities: <access denied>\n'),
      'Unit tmp.mount could not be found.\n',
    ];
    for (const [index, text] of texts.entries()) {
      const path = `/commands/output${index}`;
      const reading = intake.begin({ path, location: path, modified: 0, mode: 0o644, size: text.length });
      reading.feed(text);
      reading.end();
    }
    const { findings, unexplained } = diagnose({ stories: intake.end().stories, hostOf: () => undefined });
    return [findings.map(({ rule }) => rule), unexplained.length];
  };
  expect(reportOfMany(3)).toEqual([['galera.no-primary-view', 'host.unit-unknown'], 1]);
  expect(reportOfMany(30)).toEqual([['galera.no-primary-view'], 0]);
});

const REFUSED = '2026-11-21 12:03:04 0 [ERROR] WSREP: It may not be safe to bootstrap the cluster from this node.';
const UNKNOWN = "2026-11-21 12:03:04 0 [ERROR] /usr/sbin/mariadbd: unknown variable 'max_conections=5'";

it.each([
  ['a mail broke it', `> ${REFUSED.replace(' the ', '\n> the ')}`, REFUSED],
  ['a terminal broke it', `${REFUSED.slice(0, 80)}\n${REFUSED.slice(80)}`, REFUSED],
  ['a web page escaped it', UNKNOWN.replaceAll("'", '&#39;'), UNKNOWN],
  ['an editor curled its quotes', UNKNOWN.replace("'", '‘').replace("'", '’'), UNKNOWN],
  ['a shell wrote it into the journal', `Nov 21 12:03:04 ctl1 bash[7]: ${REFUSED}`, REFUSED],
])('a line is known though %s', (_, changed, written) => {
  const found = (text: string) =>
    reportOf('/home/me/a.log', `Look:\n\n${text}\n`).findings.map(({ rule, at }) => [rule, at.line]);
  expect(found(written)).toHaveLength(1);
  expect(found(changed)).toEqual(found(written));
});

const NO_IMAGE = 'ImageGetException: Failed to retrieve image with amphora tag.';
const NO_RESOURCES = 'no resources defined!';

it.each([
  ['a table that openstack has fitted to the terminal', '| fault | ImageGetException: Failed to retrieve |\n|       | image with amphora tag.               |', 'octavia.no-image'],
  ['a page of any width', `${'word '.repeat(14)}${NO_IMAGE.replace('retrieve ', 'retrieve\n')}`, 'octavia.no-image'],
  ['a hook of Juju', `2026-11-20 10:00:00 DEBUG unit.drbd/0.install logger.go:60 ${NO_RESOURCES}`, 'drbd.not-for-this-host'],
  ['DevStack', `2026-11-20 10:00:00.123 | ${NO_RESOURCES}`, 'drbd.not-for-this-host'],
  ['a job of GitHub', `2026-11-20T10:00:00.1234567Z ${NO_RESOURCES}`, 'drbd.not-for-this-host'],
  ['Vagrant', `    node1: ${NO_RESOURCES}`, 'drbd.not-for-this-host'],
  ['Puppet', `Notice: /Stage[main]/Drbd/Exec[up]/returns: ${NO_RESOURCES}`, 'drbd.not-for-this-host'],
  ['a listing', `  12  ${NO_RESOURCES}`, 'drbd.not-for-this-host'],
  ['syslog without its time', `a drbdadm[7]: ${NO_RESOURCES}`, 'drbd.not-for-this-host'],
  ['syslog with a hidden host', `Nov 20 10:00:00 <my host> drbdadm[7]: ${NO_RESOURCES}`, 'drbd.not-for-this-host'],
  ['a text with hidden names', 'AMQP server on <my broker>:5672 is unreachable\n'.repeat(3), 'messaging.unreachable'],
  ['escaped Markdown', 'nf\\_conntrack: table full, dropping packet', 'network.conntrack-full'],
  ['escaped quotes', "Only binlog_format = \\'ROW\\' is currently supported", 'galera.binlog-format'],
  ['the dashes of a blog', '–listen parameter not permitted with systemd activation sockets', 'libvirt.listen-refused'],
  ['bold letters', `**${NO_RESOURCES}**`, 'drbd.not-for-this-host'],
  ['a process of Python', `Stderr: u'it\\'s "up"\\n${NO_RESOURCES}\\n'`, 'drbd.not-for-this-host'],
  ['a message of rsyslog with several lines', `Nov 20 10:00:00 a sh[1]: up#012${NO_RESOURCES}`, 'drbd.not-for-this-host'],
])('a message in %s', (_, text, id) => {
  expect(reportOf('/home/me/q.txt', `${text}\n`).findings.map(({ rule }) => rule)).toEqual([id]);
}); // prettier-ignore

it('what a line quotes as over is not told', () => {
  const line = '[INF] Health check cleared: OSD_DOWN (was: 1 osds down)\n';
  expect(reportOf('/home/me/q.txt', line).findings).toEqual([]);
  expect(reportOf('/home/me/q.txt', line.replace('cleared', 'failed')).findings).not.toEqual([]);
});

it('a copy of syslog has the year that a program wrote into it', () => {
  const line = `May 14 14:07:23 a mariadbd[1]: 2023-05-14 14:07:23 0 [ERROR] WSREP: failed to reach primary view\n`;
  expect(reportOf('/home/me/syslog', line).files[0]?.first).toBe('2023-05-14T14:07:23.000Z');
});

it('times that go back from one excerpt to the next are no fault of the clock', () => {
  const lines = 'Nov 20 12:00:00 a b[1]: hello\n'.repeat(3);
  const rules = (between: string) =>
    reportOf('/home/me/status', lines + between + lines.replaceAll('12:', '10:')).findings.map(({ rule }) => rule);
  expect([rules(''), rules('...\n')]).toEqual([['clock.went-back'], []]);
  const question = `${'Why?\n'.repeat(9)}${lines}${lines.replaceAll('12:', '10:')}`;
  expect(reportOf('/home/me/q.txt', question).findings).toEqual([]);
});

it('a critical incident is headed by what is critical in it, and then by a cause that is not', () => {
  const text =
    'Nov 20 10:00:00 a chronyd[1]: System clock was stepped by 300.1 seconds\n' +
    'Nov 20 10:00:09 b mariadbd[1]: [ERROR] WSREP: failed to reach primary view\n';
  const [head] = doctorText(reportOf('/home/me/syslog', text), { color: false, verbose: false }).split('\n');
  expect(head).toMatch(/^1\. critical: b: the database .*; probable cause on a: clock was off/);
});

it('lines of a log whose times were cut off keep their level', () => {
  const count = (level: string) =>
    reportOf('/home/me/a.log', `${level} a.client [-] Failed attempt 1\n`).unexplained.length;
  expect([count('DEBUG'), count('ERROR')]).toEqual([0, 1]);
});

it('what a command answered and the log below it are one incident, led by the line that says why', () => {
  const { incidents } = reportOf(
    '/home/me/q.txt',
    'Job for haproxy.service failed because the control process exited with error code.\n' +
      'Nov 20 10:00:00 lb1 haproxy[1]: [ALERT] (1) : Starting frontend web: cannot bind socket [10.0.0.5:80]\n',
  );
  expect(incidents.map(({ cause, story }) => [cause.signature.id, story.length])).toEqual([['haproxy.cannot-bind', 2]]);
});

it('an unexplained line never precedes the diagnosis', () => {
  const reason = "error: Cannot access storage file '/srv/a.qcow2' (as uid:107, gid:107): Permission denied\n";
  const firstLine = (text: string) => doctorText(reportOf('/home/me/out.txt', text), { color: false, verbose: false }).split('\n')[0]; // prettier-ignore
  expect(firstLine(`error: Failed to start domain web1\n${reason}`)).toMatch(/^1\. /);
  expect(firstLine(`error: Failed to frob\n\n${reason}`)).toMatch(/^1\. /);
});

it('of what is not explained, that of the time of the outage is told first', () => {
  const log = [
    '2026-11-01 08:00:00.100 7 ERROR nova.x [-] Something of the installation',
    '2026-11-21 01:00:00.100 7 ERROR nova.x [-] Something of that night',
    '2026-11-21 01:00:01.100 7 INFO nova.x [-] Going on',
    "2026-11-21 01:00:02.100 7 ERROR nova.x [-] ModuleNotFoundError: No module named 'os_vif'\n",
  ].join('\n');
  expect(doctorText(reportOf('/var/log/nova.log', log), { color: false, verbose: false })).toMatch(/^1\. [^]*\nNot explained: .*that night/); // prettier-ignore
});

it('in a whole log an error stands before warnings, and what is only debugged is noise', () => {
  const said = (time: string, level: string, text: string) => `2026-11-21 ${time}.100 7 ${level} nova.x [-] ${text}\n`;
  const lines = [
    said('01:00:00', 'ERROR', "TypeError: 'NoneType' object is not iterable"),
    said('02:00:00', 'WARNING', 'Could not find domain: lab.'),
    said('03:00:00', 'DEBUG', 'iscsiadm: No records found'),
  ];
  const rules = (rest: number) =>
    reportOf('/var/log/nova.log', lines.join('') + said('04:00:00', 'INFO', 'ok').repeat(rest)).findings.map(({ rule }) => rule); // prettier-ignore
  expect(rules(60)).toEqual(['system.program-fault', 'keystone.unknown-name']);
  expect(rules(0)).toContain('storage.iscsi-nothing-found');
  lines.push('iscsiadm: No records found\n');
  expect(rules(60)).toContain('storage.iscsi-nothing-found');
});

it('a sound start resembles no fault', () => {
  const similar = (text: string) => reportOf('/home/me/syslog', `Nov 20 01:00:00 lb1 Keepalived_vrrp[7]: ${text}\n`).similar; // prettier-ignore
  expect(similar('Registering gratuitous ARP shared channel')).toEqual([]);
  expect(similar('Failed registering gratuitous ARP shared channel')).not.toEqual([]);
});

it('what a service prints when it dies is told, though its last line was for debugging', () => {
  const log = `${'2026-11-21 01:00:00.100 7 DEBUG glance.x [-] ok\n'.repeat(60)}ERROR: Something is amiss\n`;
  expect(reportOf('/var/log/glance.log', log).unexplained.map(({ template }) => template)).toEqual(['ERROR: Something is amiss']); // prettier-ignore
});

it('a small thing that is known needs no likenesses', () => {
  const { findings, similar } = reportOf(
    '/home/me/out.txt',
    'Volume size 1 is less than the minimum required size of 5\n',
  );
  expect([findings.map(({ severity }) => severity), similar]).toEqual([['info'], []]);
});

it.each(['to local', 'socket', "'/run", '(2 '])('an error of a database client that is broken before %s', (word) => {
  const whole = `ERROR 2002 (HY000): Can't connect to local MySQL server through socket '/run/mysqld/mysqld.sock' (2 "No such file or directory")\n`;
  const { findings } = reportOf('/home/me/error.txt', whole.replace(` ${word}`, `\n${word}`));
  expect(findings.map(({ rule }) => rule)).toEqual(['database.no-socket']);
});

it.each([
  ['04:00:05', '09:00:07', ['-05:00']],
  ['14:30:06', '09:00:07', ['+05:30']],
  ['09:00:05', '09:00:07', []],
  // A replayed line is no evidence of a zone.
  ['11:07:05', '11:07:07', []],
])('syslog at %s beside a service at 09:00:05 has its next line at %s', (clock, expected, offsets) => {
  const log = [
    `Nov 21 ${clock} cmp4 nova_compute[70]: 2026-11-21 09:00:05.900 2 INFO nova.x [-] Going on`,
    `Nov 21 ${clock.slice(0, 6)}07 cmp4 kernel: eno1: NIC Link is Down\n`,
  ];
  const { findings, undecided } = reportOf('/var/log/messages', log.join('\n'));
  expect(findings[0]?.evidence[0]?.time).toContain(`T${expected}`);
  expect(undecided.map(({ missing }) => /[+-]\d\d:\d\d/.exec(missing)?.[0])).toEqual(offsets);
});
