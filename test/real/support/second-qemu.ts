// Starts a second QEMU with the UUID of a running instance, on twins of specs/small-cloud.yaml. It is paused and has no disk.
import { expect } from 'vitest';
import { COLLECTOR, PROCESS_LISTER, TEXT_FILES } from '../../../src/components/exporters/collector.ts';
import { DUPLICATE_CHECK, QEMU_PROCESSES } from '../../../src/components/shared/duplicate-guests.ts';
import { consoleRun } from '../../../src/lab/console.ts';
import type { Status } from '../../../src/operations/status/flow.ts';
import { sh } from '../../../src/remote/shell.ts';
import { say, until } from './lab-tools.ts';
import type { TestCloud } from './test-cloud.ts';

const HOSTS = ['srv1', 'srv2'];
const FILES = '/run/second-qemu';

/** These twins have no exporters, so the collector runs in a root of its own, with the twin's processes. */
const COLLECT = sh`root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
mkdir -p "$root"${TEXT_FILES} "$root"/run "$(dirname "$root"${PROCESS_LISTER})"
printf %s ${QEMU_PROCESSES} >"$root"${PROCESS_LISTER}
python3 -c ${COLLECTOR} "$root" && cat "$root"${TEXT_FILES}/hastack.prom`;

export async function secondQemuFailsStatus(cloud: TestCloud): Promise<void> {
  const lab = await cloud.lab();
  const on = async (host: string, text: string): Promise<string> => {
    const { code, stdout, stderr } = await consoleRun(lab, host, text);
    if (code !== 0) throw new Error(`${host}: exit ${code}: ${stderr}`);
    return stdout.trim();
  };
  const status = async (): Promise<Status> =>
    JSON.parse(await cloud.hastack('status --json', { exitCodes: [1] })) as Status;

  const guests = await Promise.all(HOSTS.map(async (host) => on(host, 'virsh -c qemu:///system list --uuid')));
  const index = guests.findIndex((list) => list !== '');
  expect(index, 'a twin with a running instance').not.toBe(-1);
  const [home = '', other = '', id = ''] = [HOSTS[index], HOSTS[1 - index], guests[index]?.slice(0, 36)];

  const qemu = `qemu-system-x86_64 -machine none -accel tcg,tb-size=16 -S -nodefaults -display none -uuid ${id}`;
  const start = `${qemu} -daemonize -pidfile ${FILES}.pid </dev/null >${FILES}.log 2>&1 || cat ${FILES}.log >&2`;
  const pid = await on(other, `${start}\ncat ${FILES}.pid`);
  expect(pid).toMatch(/^[1-9]\d*$/);
  try {
    const { healthy, checks } = await status();
    const failed = checks.filter(({ name, ok }) => name === DUPLICATE_CHECK.name && !ok);
    expect([healthy, failed.map(({ host }) => host)]).toEqual([false, HOSTS]);
    for (const part of [id, `${home} (PID `, `${other} (PID ${pid})`]) expect(failed[0]?.detail).toContain(part);
    expect(await on(other, COLLECT)).toContain(`hastack_qemu_process{id="${id}",pid="${pid}"} 1`);
    expect(await on(home, COLLECT)).toContain(`hastack_qemu_process{id="${id}",pid="`);
  } finally {
    await on(other, `kill -KILL ${pid}; rm -f ${FILES}.pid ${FILES}.log`);
  }
  await until('status is healthy again', 30, async () => {
    const { healthy, checks } = await status();
    for (const { host, name, detail } of checks.filter(({ ok }) => !ok)) say(`not ok: ${host}: ${name}: ${detail}`);
    return healthy;
  });
}
