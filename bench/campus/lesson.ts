// The start of a lesson: the class logs in, the teacher starts all desktops in Chromium, and the edge's host loses power.
import { deepStrictEqual } from 'node:assert';
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import process from 'node:process';
import { createInterface } from 'node:readline';
import { apiProcesses } from '../../src/components/nova/names.ts';
import type { Lab } from '../../src/lab/context.ts';
import { inLab } from '../../src/lab/namespace.ts';
import { isOn, power } from '../../src/lab/power.ts';
import { limiter } from '../../src/lib/limit.ts';
import { apiOf } from '../../test/real/support/twin-cloud.ts';
import { openBrowser, screenshot } from '../../test/support/chromium.ts';
import { visit } from '../../test/support/portal-visitor.ts';
import { healthy } from './commands.ts';
import { COURSE } from './growth.ts';
import { noteLoad, replicatedQueues } from './load.ts';
import { prioritiseTimers } from './priority.ts';
import { CONTROLLERS, until } from './site.ts';
import type { Site, Size } from './site.ts';
import type { ClassState } from './students.ts';

const EDGE = '10.96.1.15';
const ORIGIN = `https://${EDGE}`;
const DESKTOPS = "display_name = 'desk'";
/** The fake hypervisor names a host that does not exist, and a path that Nova's proxy cannot follow. Its port is 6969. */
const TO_QEMU = `CREATE OR REPLACE TRIGGER nova.to_qemu BEFORE INSERT ON nova.console_auth_tokens FOR EACH ROW
SET NEW.host = '127.0.0.1', NEW.internal_access_path = NULL`;
/** One beside each proxy. Its processor is stopped, so the picture does not change. */
const QEMU = `cat >/etc/systemd/system/bench-screen.service <<END
[Service]
ExecStart=qemu-system-x86_64 -m 16 -S -nic none -vnc 127.0.0.1:1069,connections=1000
[Install]
WantedBy=multi-user.target
END
systemctl enable --now bench-screen`;

/** Stopped for the lesson, whose screens need their memory. */
const UNUSED: Readonly<Record<string, string>> = {
  control: 'nova-api-metadata',
  storage: 'glance-api gnocchi-api gnocchi-metricd ceilometer-agent-notification',
  compute: 'libvirtd',
};

export async function timeLesson(site: Site, size: Size): Promise<void> {
  const lab = await site.lab();
  await Promise.all(CONTROLLERS.map(async (host) => site.on(host, QEMU)));
  await site.sql(TO_QEMU);
  await switchUnused(site, lab, 'stop');
  await prioritiseTimers(site);
  await stopDesktops(site, lab);
  await warmUp(site, lab);
  const queues = await replicatedQueues(site);
  const users = await site.sql("SELECT name FROM keystone.local_user WHERE name REGEXP '^s[0-9]{3}$'");
  await noteLoad(site, `${size.name}.class`);
  const students = attend(lab, users);
  try {
    const teaching = await teach(site, lab, size);
    const all = async (): Promise<boolean> => students.state().open === size.students;
    const afterStart = await until('every screen is open', 30, all);
    site.note(`${size.name}.lesson`, { ...teaching, seconds: teaching.startSeconds + afterStart, ...students.state() });
    await noteLoad(site, `${size.name}.screens`);
    await until('every screen is still open', 10, all);
    const before = students.state();
    await power(lab, await edgeHost(site), 'off');
    const seconds = await until('every screen is back', 30, async () => {
      const { open, opened } = students.state();
      return open === size.students && opened >= before.opened + size.students;
    });
    site.note(`${size.name}.edge`, { seconds, attempts: students.state().attempts - before.attempts });
  } finally {
    students.leave();
    await Promise.all(CONTROLLERS.map(async (host) => (await isOn(lab, host)) || power(lab, host, 'on')));
    await switchUnused(site, lab, 'start');
  }
  await healthy(site);
  await prioritiseTimers(site);
  deepStrictEqual((await site.instances(`${DESKTOPS} AND vm_state = 'active'`)).length, size.students);
  const after = await replicatedQueues(site);
  site.note(`${size.name}.queues`, { before: queues.length, after: after.length });
  deepStrictEqual(
    after.filter((queue) => !queues.includes(queue)),
    [],
  );
}

async function edgeHost(site: Site): Promise<string> {
  const addresses = await Promise.all(CONTROLLERS.map(async (host) => site.on(host, 'ip -o address')));
  return CONTROLLERS.find((_, index) => addresses[index]?.includes(` ${EDGE}/`)) ?? '';
}

/** A worker of Nova's API declares its one reply queue at its first call. On a cloud in use, all of them have. */
async function warmUp(site: Site, lab: Lab): Promise<void> {
  const { admin } = await apiOf(lab);
  const body = { remote_console: { protocol: 'vnc', type: 'novnc' } };
  const workers = CONTROLLERS.length * apiProcesses(lab.cluster);
  const ids = (await site.instances(`NOT ${DESKTOPS}`)).slice(0, workers);
  await until("Nova's API workers have their queues", 5, async () => {
    if ((await replicatedQueues(site)).filter((queue) => queue.includes(':nova-api:')).length >= workers) return true;
    await Promise.allSettled(
      ids.map(async (id) =>
        admin.request('compute', { method: 'POST', path: `/servers/${id}/remote-consoles`, version: '2.6', body }),
      ),
    );
    return false;
  });
}

async function switchUnused(site: Site, lab: Lab, action: 'start' | 'stop'): Promise<void> {
  // The switches carry no traffic here, and their userspace datapaths take a fifth of a core.
  const pause = `systemctl kill --signal=${action === 'stop' ? 'STOP' : 'CONT'} ovs-vswitchd`;
  for (const { name, roles } of lab.cluster.hosts) {
    const units = `systemctl --no-block ${action} ${roles.map((role) => UNUSED[role] ?? '').join(' ')}`;
    // oxlint-disable-next-line no-await-in-loop
    await site.on(name, roles.includes('compute') ? `${units} && ${pause}` : units);
  }
}

async function stopDesktops(site: Site, lab: Lab): Promise<void> {
  const { admin } = await apiOf(lab);
  const running = async (): Promise<readonly string[]> => site.instances(`${DESKTOPS} AND vm_state = 'active'`);
  const [limit, stop] = [limiter(4), { method: 'POST', body: { 'os-stop': null } } as const];
  await Promise.all(
    (await running()).map(async (id) =>
      limit(async () => admin.request('compute', { ...stop, path: `/servers/${id}/action` })),
    ),
  );
  await until('the desktops are off', 10, async () => (await running()).length === 0);
}

function attend(lab: Lab, users: readonly string[]): { state(): ClassState; leave(): void } {
  const argv = [join(import.meta.dirname, 'students.ts'), ORIGIN, join(lab.stateDir, 'credentials'), ...users];
  const [program, ...words] = inLab(lab.names, [process.execPath, ...argv]);
  const child = spawn(program, words, { stdio: ['pipe', 'pipe', 'inherit'] });
  let state: ClassState = {
    loggedIn: 0,
    refused: [],
    slowestLogInSeconds: 0,
    repeatedLogIns: 0,
    open: 0,
    opened: 0,
    attempts: 0,
  };
  let lines = 0;
  createInterface({ input: child.stdout }).on('line', (line) => {
    state = JSON.parse(line) as ClassState;
    if (++lines % 10 === 0) console.log(line);
  });
  return {
    state: () => {
      deepStrictEqual(state.refused, []);
      return state;
    },
    leave: () => child.stdin.end(),
  };
}

interface Teaching {
  /** From her log-in to the first desktop of the class. */
  readonly classSeconds: number;
  /** From the first Start all until Nova has started the last desktop. */
  readonly startSeconds: number;
  readonly presses: number;
}

async function teach(site: Site, lab: Lab, size: Size): Promise<Teaching> {
  const browser = await openBrowser([], { netnsPath: lab.names.netnsPath, directory: site.directory });
  try {
    const teacher = await visit(browser, ORIGIN);
    await teacher.logIn('teacher', await site.password('teacher'));
    const began = performance.now();
    await teacher.page.locator('li .monitor').first().waitFor();
    const classSeconds = (performance.now() - began) / 1000;
    const startAll = teacher.page.getByRole('button', { name: new RegExp(`^Start all.*${COURSE}`), disabled: false });
    let presses = 0;
    const startSeconds = await until('all desktops run', 30, async () => {
      const running = await site.instances(`${DESKTOPS} AND vm_state = 'active'`);
      if (running.length === size.students) return true;
      // The button returns when a start has failed.
      if (await startAll.isVisible())
        presses += await startAll.click().then(
          () => 1,
          () => 0,
        );
      return false;
    });
    await screenshot(teacher.page, join(site.directory, `class-${size.name}.png`), 900);
    deepStrictEqual(teacher.errors, []);
    return { classSeconds, startSeconds, presses };
  } finally {
    await browser.close();
  }
}
