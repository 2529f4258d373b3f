// Central logs on three controller twins, of which ctl1 and ctl2 are receivers with 96M each. Every step can run alone (-t).
//   HASTACK_DEPLOY=logs npm run real -- test/real/central-logs.test.ts
import { randomUUID } from 'node:crypto';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { parseDocument } from 'yaml';
import type { DoctorReport } from '../../src/doctor/diagnose.ts';
import type { Status } from '../../src/operations/status/flow.ts';
import { COPIES_DIRECTORY } from '../../src/model/central-logs.ts';
import type { FoundLogs } from '../../src/model/central-logs.ts';
import { MINUTES, say, until } from './support/lab-tools.ts';
import { SPEC, TWINS, hastack, healthy, json, on } from './support/running-twins.ts';

const DISK_MIB = 96;
const COPIES = `journalctl --quiet --directory ${COPIES_DIRECTORY}`;

describe.skipIf(TWINS === undefined)('central logs', { timeout: 20 * MINUTES }, () => {
  beforeEach(async () => {
    await hastack('lab', 'heal', SPEC);
    await healthy();
    await until('all uploads are up to date', 240, async () => (await uploads()).every(({ warning }) => !warning));
  }, 12 * MINUTES);

  it('are sent to every other receiver, and leave nothing to change', async () => {
    expect((await uploads()).map(({ host, name }) => `${host}: ${name}`).toSorted()).toEqual([
      'ctl1: logs reach ctl2',
      'ctl2: logs reach ctl1',
      'ctl3: logs reach ctl1',
      'ctl3: logs reach ctl2',
    ]);
    const mark = await write('ctl3');
    for (const receiver of ['ctl1', 'ctl2']) await arrives(receiver, mark);
    expect(await messages('--service', 'logs-test')).toContain(mark);
    expect(await messages('--service', 'galera', '--lines', '5')).toHaveLength(5);
    await hastack('plan', '--detailed-exitcode', '--lab', SPEC);
  });

  it('are accepted only from a host with its certificate, and kept in a journal for each host', async () => {
    const upload = async (login: string) =>
      on(
        'ctl3',
        `printf '__REALTIME_TIMESTAMP=%s000000\\n__MONOTONIC_TIMESTAMP=1\\nMESSAGE=by hand\\n\\n' $(date +%s) |
curl -s -o /dev/null -w '%{http_code}' ${login} -H 'Content-Type: application/vnd.fdo.journal' --data-binary @- https://10.10.1.11:19532/upload || :`,
      );
    const forge =
      'openssl req -x509 -newkey ed25519 -nodes -subj /CN=ctl3 -keyout - -out - >/tmp/forged.pem 2>/dev/null';
    await on('ctl3', forge);
    expect([await upload(''), await upload('--cert /tmp/forged.pem')]).toEqual(['000', '000']);
    expect(await upload('--cert /etc/hastack/tls/log-upload.crt --key /etc/hastack/tls/log-upload.key')).toBe('202');
    expect(await on('ctl1', `ls ${COPIES_DIRECTORY}`)).toMatch(/remote-127\.10\.1\.12\.[^]*remote-127\.10\.1\.13\./);
  });

  it('find a request by its id', async () => {
    const ask = 'curl -si "http://$(sed -n "s/^http-socket = //p" /etc/keystone/keystone-uwsgi.ini)/v3/users"';
    const [, id = ''] = /^x-openstack-request-id: (\S+)/im.exec(await on('ctl3', ask)) ?? [];
    await until('the refusal is found', 60, async () => (await messages('--request', id)).length > 0);
    const { entries } = await json<FoundLogs>('logs', '--request', id, '--service', 'keystone');
    expect(entries[0]).toMatchObject({ host: 'ctl3', source: expect.stringMatching(/^\/var\/log\/keystone\//) });
    expect(entries.filter(({ message }) => !message.includes(id))).toEqual([]);
  });

  it("keep a dead receiver's last seconds, and bring it up to date when it is back", async () => {
    onTestFinished(async () => void (await hastack('lab', 'heal', SPEC)));
    // RabbitMQ writes the alarm to its file only. The limit is forgotten with the power.
    const alarm = 'rabbitmqctl set_disk_free_limit 900000GB';
    await on(
      'ctl1',
      `${alarm}; timeout 60 sh -c 'until rabbitmq-diagnostics -q alarms | grep -qi disk; do sleep 1; done'`,
    );
    const last = await write('ctl1');
    await sleep(3000);
    await hastack('lab', 'power', 'off', '--spec', SPEC, 'ctl1');

    const found = await json<FoundLogs>('logs', '--host', 'ctl1', '--since', '10m', '--lines', '5000');
    expect(found.readFrom).toEqual({ ctl1: ['ctl2'] });
    expect(found.entries.map(({ message }) => message)).toContain(last);
    const { findings } = await json<DoctorReport>('doctor', '--hours', '1', '--limit', 'ctl1');
    expect(JSON.stringify(findings)).toContain('rabbitmq.disk-alarm');

    const missed = await write('ctl3');
    await arrives('ctl2', missed);
    const late = async () => (await uploads()).filter(({ warning }) => warning).map(({ name }) => name);
    await until('status warns', 300, async () => (await late()).length === 2);
    expect(await late()).toEqual(['logs reach ctl1', 'logs reach ctl1']);
    const others = await json<DoctorReport>('doctor', '--hours', '1', '--limit', 'ctl2,ctl3');
    // Retries are no incident. An uploader that ctl1 left waiting for its answer is killed once, by its watchdog.
    const own = others.findings.filter((finding) => /hastack-log-|journal-upload/.test(JSON.stringify(finding)));
    expect(JSON.stringify(own)).toMatch(/^\[\]$|watchdog/i);
    expect(own.filter(({ severity }) => severity === 'critical')).toEqual([]);

    await hastack('lab', 'power', 'on', '--spec', SPEC, 'ctl1');
    await arrives('ctl1', missed);
    await arrives('ctl2', await write('ctl1'));
    expect((await messages('--service', 'logs-test')).filter((each) => [last, missed].includes(each))).toEqual([
      last,
      missed,
    ]);
    await healthy();
  });

  it('stop sending to a host that is no receiver any more', async () => {
    const edited = join(dirname(SPEC), `logs-${process.pid}.yaml`);
    const spec = parseDocument(await readFile(SPEC, 'utf8'));
    spec.setIn(['services', 'logs', 'hosts'], ['ctl1']);
    await writeFile(edited, spec.toString());
    onTestFinished(async () => {
      await rm(edited);
      await hastack('apply', '--yes', '--lab', SPEC);
    }, 10 * MINUTES);
    await hastack('apply', '--yes', '--lab', edited);
    const running = "systemctl list-units --plain --no-legend --state=active,activating 'hastack-log-upload@*' | wc -l";
    await until('ctl3 has one uploader', 60, async () => Number(await on('ctl3', running)) === 1);
    await until('ctl1 has none', 60, async () => Number(await on('ctl1', running)) === 0);
    await arrives('ctl1', await write('ctl3'));
  });

  it('stay within their disk limit, by deleting the oldest of their own', async () => {
    const file = '/var/log/keystone/flood.log';
    onTestFinished(async () => void (await on('ctl3', `rm -f ${file}`)));
    const [first, last] = [randomUUID(), randomUUID()];
    await on('ctl3', `echo ${first} >>${file}`);
    await arrives('ctl2', first, 'LOG_NAME=flood');
    // Named like an archived journal of 1970, which a vacuum of its directory would delete first.
    const foreign = `/var/log/journal/remote/remote-other@${'1'.repeat(32)}-${'0'.repeat(15)}1-${'0'.repeat(15)}1.journal`;
    onTestFinished(async () => void (await on('ctl2', `rm -f ${foreign}`)));
    await on('ctl2', `mkdir -p ${dirname(foreign)}; cp "$(ls ${COPIES_DIRECTORY}/*.journal | head -n 1)" ${foreign}`);
    // Random, so that compression cannot shrink it; in long lines, to stay below journald's rate limit.
    await on('ctl3', `{ head -c ${1.5 * DISK_MIB}M /dev/urandom | base64 -w 30000; echo ${last}; } >>${file}`);
    let most = 0;
    await until('the flood has arrived', 900, async () => {
      const ask = `du -sk ${COPIES_DIRECTORY} | cut -f 1; ${COPIES} --lines 1 --output cat LOG_NAME=flood | cut -c -40`;
      const [kib, newest] = (await on('ctl2', `{ ${ask}; } 2>/dev/null`)).trim().split(/\s+/);
      most = Math.max(most, Number(kib) / 1024);
      return newest === last;
    });
    say(`the copies took at most ${most.toFixed(1)} MiB of ${DISK_MIB}`);
    expect(most).toBeLessThanOrEqual(DISK_MIB);
    expect(most).toBeGreaterThan(DISK_MIB / 2);
    expect(await has('ctl2', first, 'LOG_NAME=flood')).toBe(false);
    expect(await on('ctl2', `ls ${dirname(foreign)}/*`)).toContain(foreign);
    expect(await on('ctl2', 'systemd-analyze cat-config systemd/journal-remote.conf')).not.toMatch(/^MaxUse=/m);
  });
});

async function uploads() {
  return (await json<Status>('status')).checks.filter(({ component }) => component === 'log-upload');
}

async function messages(...filters: readonly string[]): Promise<readonly string[]> {
  return (await json<FoundLogs>('logs', ...filters)).entries.map(({ message }) => message);
}

async function write(host: string): Promise<string> {
  const mark = randomUUID();
  await on(host, `logger --tag logs-test ${mark}`);
  return mark;
}

/** In the receiver's own files, without `hastack logs`, which would find it elsewhere. */
async function has(receiver: string, mark: string, match: string): Promise<boolean> {
  return (await on(receiver, `${COPIES} --output cat ${match} MESSAGE=${mark}`)).includes(mark);
}

/** An uploader whose receiver died during a request waits for its watchdog, three minutes. */
async function arrives(receiver: string, mark: string, match = 'SYSLOG_IDENTIFIER=logs-test'): Promise<void> {
  const began = Date.now();
  await until(`${receiver} has ${mark}`, 240, async () => has(receiver, mark, match));
  say(`${receiver} had it after ${((Date.now() - began) / 1000).toFixed(1)} s`);
}
