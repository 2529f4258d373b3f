// The stock `openstack` client inside a lab. It takes seconds to start, so one process serves all commands of a log-in.
import { spawn } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { parse } from 'yaml';
import { type Lab, openLabAt, requireUp } from '../../../src/lab/context.ts';
import { inLab } from '../../../src/lab/namespace.ts';
import { systemClock } from '../../../src/lib/system-clock.ts';
import { systemRandom } from '../../../src/lib/system-random.ts';
import { MINUTES } from './lab-tools.ts';

export type Fields = Readonly<Record<string, unknown>>;

/** One command at a time. `command` is split at spaces; `more` is passed as it is. */
export interface StockClient {
  run(command: string, ...more: readonly string[]): Promise<string>;
  json<T = Fields>(command: string, ...more: readonly string[]): Promise<T>;
  /** Repeats a `show` command until the object has this status; an error status fails at once. */
  wait(command: string, status: string): Promise<Fields>;
  close(): void;
}

export async function labOf(spec: string): Promise<Lab> {
  const { cluster } = parse(readFileSync(spec, 'utf8')) as { readonly cluster: string };
  const state = resolve(dirname(spec), '.hastack', cluster, 'lab');
  const lab = await openLabAt(state, { clock: systemClock, random: systemRandom });
  requireUp(lab);
  return lab;
}

export function adminCloudsFile(lab: Lab): string {
  return join(lab.stateDir, 'credentials', 'clouds.yaml');
}

export function stockClient(
  lab: Lab,
  cloudsFile: string = adminCloudsFile(lab),
  options: readonly string[] = [],
): StockClient {
  const hosts = join(lab.stateDir, 'client-hosts');
  const names = lab.cluster.vips.flatMap(({ address, dnsName }) => (dnsName ? [`${address} ${dnsName}\n`] : []));
  writeFileSync(hosts, `127.0.0.1 localhost\n${names.join('')}`);
  const withHosts = ['unshare', '--mount', 'sh', '-ec', 'mount --bind "$0" /etc/hosts; exec "$@"', hosts] as const;
  const python = ['/usr/bin/python3', '-Wignore', join(import.meta.dirname, 'stock-client.py')];
  const [program, ...words] = inLab(lab.names, [...withHosts, ...python, ...options, '--os-cloud', lab.cluster.name]);
  const { PATH, HASTACK_DEPLOYED_BY } = process.env;
  const child = spawn(program, words, {
    env: { PATH, HASTACK_DEPLOYED_BY, LANG: 'C.UTF-8', OS_CLIENT_CONFIG_FILE: cloudsFile },
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  // A client that has exited is reported through its missing answer.
  child.stdin.on('error', () => undefined);
  const answers = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  const client: StockClient = {
    run: async (command, ...more) => {
      child.stdin.write(`${JSON.stringify([...command.split(' '), ...more])}\n`);
      const timer = setTimeout(() => child.kill(), 20 * MINUTES);
      const answer = await answers.next();
      clearTimeout(timer);
      if (answer.done === true) throw new Error(`openstack ${command}: the client exited or timed out`);
      const { code, stdout, stderr } = JSON.parse(answer.value) as { code: number; stdout: string; stderr: string };
      if (code !== 0) throw new Error(`openstack ${command}: ${`${stdout}${stderr}`.trim()}`);
      return stdout;
    },
    json: async (command, ...more) => JSON.parse(await client.run(command, ...more, '-f', 'json')) as never,
    wait: async (command, status) => {
      const deadline = Date.now() + 20 * MINUTES;
      for (;;) {
        const shown = await client.json(command);
        const now = String(shown['status'] ?? shown['stack_status']);
        if (now === status && !shown['OS-EXT-STS:task_state']) return shown;
        if (/error|failed|killed/i.test(now) || Date.now() > deadline)
          throw new Error(`openstack ${command}: ${now}, expected ${status}: ${JSON.stringify(shown)}`);
        await systemClock.sleep(4000);
      }
    },
    close: () => void child.kill(),
  };
  return client;
}

/** Starts the restore. The client of Debian 12 then fails to print Cinder's answer. */
export async function restoreBackup(client: StockClient, backup: string, volume: string): Promise<void> {
  await client.run(`volume backup restore --force ${backup} ${volume}`).catch((error: unknown) => {
    if (!String(error).includes('non-iterable VolumeBackupsRestore')) throw error;
  });
}
