// The real sbd-member.sh, with shell functions in place of systemd and Pacemaker's tools, and files in place of the kernel's.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import program from '#programs/pacemaker/sbd-member.sh';
import { HELD_DIRECTORY } from '../../model/unit.ts';

/** A unit runs while active/UNIT exists. Pacemaker requires an enabled sbd, and reads its settings when it starts. */
const HOST = `sleep() { :; }
journalctl() { :; }
timeout() { shift; "$@"; }
crm_attribute() { echo "attribute $5" >>log; }
cibadmin() {
  [ -e active/pacemaker ] || return 102
  case $4 in
    *have-quorum*) [ ! -e no-quorum ] ;;
    *pcmk_host_list*) [ -e relied-on ] ;;
    *) grep -qs "$(echo "$4" | cut -d"'" -f2)" ready ;;
  esac || return 105
}
systemctl() {
  [ "$1" != --quiet ] || shift
  case $1 in
    is-active) [ -e "active/$2" ]; return ;;
    is-enabled) [ -e enabled ]; return ;;
    show) echo 7; return ;;
    reset-failed) return ;;
  esac
  echo "$*" >>log
  case $1 in
    enable) : >enabled ;;
    disable) rm enabled ;;
    stop) rm -f "active/$2" ;;
    kill) rm active/sbd ;;
    start)
      if [ -e enabled ] && [ ! -e held/sbd.service ]; then [ ! -e broken ] || return 1; : >active/sbd; fi
      printf 'SBD_OPTS=-n srv1\\0' >proc/7/environ; : >active/pacemaker ;;
  esac
}
`;
const RUNNING = { 'active/corosync': '', 'active/pacemaker': '', 'held/sbd.service': '' };
const RESTART = ['stop pacemaker', 'enable sbd', 'start pacemaker'];

function member(files: Readonly<Record<string, string>>, device = '/dev/null') {
  const cwd = mkdtempSync(join(tmpdir(), 'hastack-sbd-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const text = program
    .replace('device=/dev/watchdog', `device=${device}`)
    .replace(/^driver=.*/m, 'driver=driver')
    .replaceAll('corosync-quorumtool -s', 'cat quorum')
    .replace('processes=/proc', 'processes=proc')
    .replace(`held=${HELD_DIRECTORY}`, 'held=held');
  const write = (path: string, content = ''): void => {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), content);
  };
  for (const [path, content] of Object.entries({ 'proc/7/environ': '', log: '', run: HOST + text, ...files }))
    write(path, content);
  return {
    write,
    has: (path: string) => existsSync(join(cwd, path)),
    log: () => readFileSync(join(cwd, 'log'), 'utf8').split('\n').slice(0, -1),
    run: (command: string, hosts = ['srv1']) =>
      spawnSync('/bin/sh', ['run', command, ...hosts], { cwd, encoding: 'utf8' }),
  };
}

describe('enabling', () => {
  it('restarts only Pacemaker, and once', () => {
    const { run, log } = member(RUNNING);
    expect(['is-enabled', 'is-armed', 'enable', 'is-enabled', 'is-armed'].map((each) => run(each).status)).toEqual([
      1, 1, 0, 0, 0,
    ]);
    expect(log()).toEqual(RESTART);
  });

  it('starts nothing on a new host', () => {
    const { run, log } = member({ 'held/sbd.service': '' });
    expect([run('enable').status, run('is-enabled').status, log()]).toEqual([0, 0, ['enable sbd']]);
  });

  it('finishes after a kill between the stop and the start', () => {
    const { run } = member({ 'active/corosync': '', enabled: '' });
    expect(['is-enabled', 'enable', 'is-armed'].map((each) => run(each).status)).toEqual([1, 0, 0]);
  });

  it('replaces an sbd that runs with other settings', () => {
    const { run, log } = member({ 'active/corosync': '', 'active/pacemaker': '', 'active/sbd': '', enabled: '' });
    expect([run('is-enabled').status, run('enable').status]).toEqual([1, 0]);
    expect(log().slice(0, 2)).toEqual(['stop pacemaker', 'kill --kill-whom=main --signal=TERM sbd']);
  });

  it('leaves a member in maintenance alone', () => {
    expect(member({ 'active/corosync': '', 'active/sbd': '', enabled: '' }).run('is-enabled').status).toBe(0);
  });

  it('changes nothing without quorum', () => {
    const { run, log } = member({ ...RUNNING, 'no-quorum': '' });
    expect([run('enable').stderr, log()]).toEqual([expect.stringContaining('has no quorum'), []]);
  });

  it('gives Pacemaker back when sbd does not start', () => {
    const { run, has } = member({ ...RUNNING, broken: '' });
    expect(run('enable')).toMatchObject({ status: 1, stderr: expect.stringContaining('sbd does not start') });
    expect([has('active/pacemaker'), has('enabled')]).toEqual([true, false]);
  });
});

it.each([
  [{}, '/dev/null', /^$/],
  [{ 'driver/state': 'active', 'active/sbd': '' }, '/dev/null', /^$/],
  [{}, 'missing', /there is no missing: load its driver/],
  [{ 'driver/nowayout': '1' }, '/dev/null', /cannot be stopped/],
  [{ 'driver/state': 'active' }, '/dev/null', /another program uses/],
])('judges the device with %o', (files, device, says) => {
  const { status, stderr } = member(files, device).run('check-device');
  expect(stderr).toMatch(says);
  expect(status).toBe(stderr === '' ? 0 : 1);
});

it.each([
  [['corosync', 'sbd'], 3, 2, /^$/],
  [['corosync', 'sbd'], 4, 3, /^$/],
  [['corosync', 'sbd'], 1, 2, /^$/],
  [[], '', '', /^$/],
  [['corosync', 'sbd', 'pacemaker'], 3, 2, /its watchdog would reset it/],
  [['corosync', 'sbd'], 2, 2, /would lose quorum/],
  [['corosync', 'sbd'], 3, 3, /would lose quorum/],
  [['corosync'], '', '', /does not report/],
])(
  'judges the disconnection of a member that runs %j, with %s votes and a quorum of %s',
  (units, votes, quorum, says) => {
    const files = Object.fromEntries(units.map((unit) => [`active/${unit}`, '']));
    const { run } = member({ ...files, quorum: `Total votes:      ${votes}\nQuorum:           ${quorum}  \n` });
    const { status, stderr } = run('may-disconnect');
    expect(stderr).toMatch(says);
    expect(status).toBe(stderr === '' ? 0 : 1);
  },
);

describe('Pacemaker relies on the watchdogs', () => {
  it('only of members that are armed', () => {
    const { run, log } = member(RUNNING);
    expect([run('set-ready').status, log()]).toEqual([1, []]);
    run('enable');
    expect([run('set-ready').status, log().at(-1)]).toEqual([0, 'attribute --update']);
  });

  it('only when all are ready', () => {
    const { run, write } = member({ ...RUNNING, ready: 'srv1 srv3' });
    const all = ['srv1', 'srv2', 'srv3'];
    expect(run('require-ready', all)).toMatchObject({ status: 1, stderr: expect.stringContaining('runs on srv2') });
    write('ready', all.join(' '));
    expect(run('require-ready', all).status).toBe(0);
  });
});

describe('disabling', () => {
  it('waits until Pacemaker says that it no longer relies on the watchdog', () => {
    const states = [{ ...RUNNING, 'relied-on': '' }, {}, RUNNING];
    expect(states.map((files) => member(files).run('is-needed').status)).toEqual([0, 0, 1]);
  });

  it('finishes after a kill between the stop and the start', () => {
    const { run, has } = member({ 'active/corosync': '', enabled: '' });
    expect([run('is-needed').status, run('disable').status]).toEqual([1, 0]);
    expect(['active/pacemaker', 'active/sbd', 'enabled', 'run'].map(has)).toEqual([true, false, false, false]);
  });

  it('keeps sbd when the Pacemaker that it had to start still relies on it', () => {
    const { run, log } = member({ 'active/corosync': '', enabled: '', 'relied-on': '' });
    expect([run('disable').status, run('is-needed').status, log()]).toEqual([0, 0, ['start pacemaker']]);
  });

  it('starts nothing on a host whose first deployment stopped before Pacemaker', () => {
    const { run, log, has } = member({ 'held/pacemaker.service': '', enabled: '' });
    expect([run('is-needed').status, run('disable').status, log(), has('run')]).toEqual([1, 0, ['disable sbd'], false]);
  });

  it('stops Pacemaker before sbd, and removes the program last', () => {
    const { run, log, has } = member(RUNNING);
    run('enable');
    expect(run('disable').status).toBe(0);
    expect(log().slice(RESTART.length)).toEqual([
      'attribute --delete',
      'stop pacemaker',
      'kill --kill-whom=main --signal=TERM sbd',
      'disable sbd',
      'start pacemaker',
    ]);
    expect([has('active/sbd'), has('run')]).toEqual([false, false]);
  });
});
