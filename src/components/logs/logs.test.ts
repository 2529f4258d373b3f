// The follower on real files, the uploader's health check, and what hosts of each kind get.
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';

import { fakeIdentity } from '../../../test/support/fake-identity.ts';
import { journalHosts } from '../../../test/support/journal-hosts.ts';
import { cloudCluster } from '../../../test/support/sample-cluster.ts';
import { logLimitsMiB } from '../../model/central-logs.ts';
import type { Cluster } from '../../model/cluster.ts';
import { clusterComponents, desiredState } from '../../run/desired.ts';
import { upToDate } from '../log-upload.ts';
import { COMPONENTS } from '../registry.gen.ts';

const root = mkdtempSync(join(tmpdir(), 'hastack-logs-'));
afterAll(() => rmSync(root, { recursive: true }));

describe('the follower', () => {
  /** Starts on nova/api.log with one line in it, and gives the entries of one pass after each shell command. */
  function passes(...commands: readonly string[]): readonly (readonly string[])[] {
    const cwd = join(mkdtempSync(join(root, 'follow-')), 'nova');
    mkdirSync(cwd);
    writeFileSync(join(cwd, 'api.log'), 'an old line\n');
    const program = `
import json, os, subprocess, sys, follow_files as f
where = ["../nova", "../absent"]
places = dict(f.log_files(where))
def after(command):
    subprocess.run(command, shell=True, check=True)
    return [entry.decode() for entry in f.follow(where, places)]
print(json.dumps([after(command) for command in sys.argv[1:]]))`;
    const env = { ...process.env, PYTHONPATH: import.meta.dirname };
    const printed = execFileSync('python3', ['-B', '-c', program, ...commands], { cwd, env, maxBuffer: 2 ** 24 });
    return JSON.parse(String(printed)) as string[][];
  }
  const messages = (...commands: readonly string[]) =>
    passes(...commands).map((entries) => entries.map((entry) => /^MESSAGE=(.*)\n$/m.exec(entry)?.[1]));

  it('names the file, its directory and the requests of a line', () => {
    const [one, two] = ['1', '2'].map((digit) => `req-${digit.repeat(8)}-aaaa-bbbb-cccc-${digit.repeat(12)}`);
    const line = `[${one} ${two}] ${one}`;
    expect(passes(`echo '${line}' >osd.0.log`)).toEqual([
      [
        `PRIORITY=6\nSYSLOG_IDENTIFIER=../nova/osd.0.log\nLOG_NAME=nova\nLOG_NAME=osd\nREQUEST_ID=${one}\nREQUEST_ID=${two}\nMESSAGE=${line}\n`,
      ],
    ]);
  });

  it('sends each new line once, when it is whole', () => {
    expect(messages(':', 'printf "a\\nb" >>api.log', 'echo c >>api.log', ':')).toEqual([[], ['a'], ['bc'], []]);
  });

  it('follows a file that is replaced, truncated or made again', () => {
    const replace = 'mv api.log api.log.1; echo longer than the old line >api.log';
    const found = messages(replace, 'echo b >api.log', 'rm api.log', 'echo cc >api.log');
    expect(found).toEqual([['longer than the old line'], ['b'], [], ['cc']]);
  });

  it('is not stuck on a line without an end', () => {
    const found = messages('head -c 1048580 /dev/zero | tr "\\0" x >>api.log', 'printf "\\nnext\\n" >>api.log');
    expect(found[0]?.map((part) => part?.length)).toEqual(Array.from({ length: 32 }, () => 32_768));
    expect(found[1]).toEqual(['xxxx', 'next']);
  });

  it('leaves out links, pipes, odd names and files that can hold keys', () => {
    const odd = 'echo x >other; ln -s other link.log; mkfifo pipe.log; echo x >"a b.log"';
    expect(messages(odd, 'echo x | tee ceph-volume.log >ceph.audit.log')).toEqual([[], []]);
  });
});

describe('the check of an uploader', () => {
  const now = Date.now();
  const transport = journalHosts(root, {
    cmp1: {
      cmp1: [
        [now - 600_000, 'MESSAGE=old'],
        [now, 'MESSAGE=on its way'],
      ],
    },
  });

  it.each([
    ['a quiet host', 300, 0, /^up to date/],
    ['a busy host', 0, 0, /^up to date/],
    ['an entry that is overdue', 900, 1, /^nothing was confirmed for 9\d\d s: see journalctl -u hastack-log-upload@/],
    ['no upload yet', undefined, 1, /^the first upload has not finished/],
  ])('judges %s', async (_, age, code, detail) => {
    const state = mkdtempSync(join(root, 'state-'));
    if (age !== undefined) {
      writeFileSync(join(state, '10.0.0.1'), '');
      utimesSync(join(state, '10.0.0.1'), 0, now / 1000 - age);
    }
    const result = await (await transport.connect('cmp1')).run({ text: upToDate('10.0.0.1', state) });
    expect([result.code, result.stderr]).toEqual([code, '']);
    expect(result.stdout).toMatch(detail);
  });
});

describe('a cluster with central logs', () => {
  const plain = cloudCluster();
  const withLogs = (logs: Cluster['services'][string]) => cloudCluster({ services: { ...plain.services, logs } });

  function resources(cluster: Cluster, host: string): ReadonlyMap<string, string> {
    const deployed = clusterComponents(cluster, COMPONENTS);
    const steps = desiredState(cluster, deployed, fakeIdentity(cluster, deployed)).components.flatMap((c) => c.steps);
    const all = steps.flatMap((step) => (step.on === 'each' ? (step.resources.get(host) ?? []) : []));
    return new Map(all.map(({ id, desired }) => [id, JSON.stringify(desired)]));
  }

  it.each([
    ['ctl1', ['12']],
    ['ctl2', ['11']],
    ['cmp1', ['11', '12']],
  ])('sends the logs of %s to every other receiver', (host, receivers) => {
    const target = resources(withLogs({ hosts: ['ctl1', 'ctl2'] }), host).get(
      'file:/etc/systemd/system/hastack-log-upload.target',
    );
    expect(target?.match(/(?<=@10\.10\.10\.)\d+/g)).toEqual(receivers);
  });

  it('changes nothing that was there but the packages and the firewall', () => {
    const [before, after] = [resources(plain, 'ctl1'), resources(withLogs({ hosts: ['ctl1', 'ctl2'] }), 'ctl1')];
    const changed = [...before].filter(([id, desired]) => after.get(id) !== desired).map(([id]) => id);
    expect(changed.map((id) => id.split(':')[0])).toEqual(['packages', 'nftables']);
    expect(after.get(changed[1] ?? '')).toMatch(/saddr @members4 tcp dport 19532 accept/);
  });

  it("applies its limit neither to the journals nor to the settings of systemd's own receiver", () => {
    const all = resources(withLogs({ hosts: ['ctl1', 'ctl2'] }), 'ctl1');
    expect([...all.values()].filter((desired) => desired.includes('journal/remote'))).toEqual([]);
    const limits = [...all].filter(([, desired]) => desired.includes('[Remote]')).map(([id]) => id);
    expect(limits).toEqual(['file:/etc/hastack/log-receiver/60-hastack-logs.conf']);
    expect(all.get('file:/etc/systemd/system/hastack-log-receiver.service')).toContain(
      'BindReadOnlyPaths=/etc/hastack/log-receiver:/etc/systemd/journal-remote.conf.d',
    );
  });

  it.each([
    [2, 64],
    [5, 4096],
    [5, 1e6],
    [300, undefined],
  ])('leaves %i hosts room to fill their files in %s MiB', (count, disk) => {
    const hosts = Array.from({ length: count }, () => plain.hosts)
      .flat()
      .slice(0, count);
    const { maxUse, maxFileSize } = logLimitsMiB({ hosts, services: { logs: disk === undefined ? {} : { disk } } });
    expect(maxUse + count * maxFileSize).toBe(disk ?? 9600);
    expect(maxUse).toBeGreaterThanOrEqual(3 * count * maxFileSize);
    expect(maxFileSize >= 8 && maxFileSize <= 128).toBe(true);
  });
});
