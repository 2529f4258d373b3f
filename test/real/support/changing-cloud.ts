// Instances and volumes of the resident tenant for tests of a restore. Each instance has a floating IP and writes records.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect } from 'vitest';
import { consoleRun } from '../../../src/lab/console.ts';
import type { Lab } from '../../../src/lab/context.ts';
import { inLab } from '../../../src/lab/namespace.ts';
import { run, until } from './lab-tools.ts';
import { HASTACK } from './running-twins.ts';
import { type StockClient, stockClient } from './stock-client.ts';
import { OFFSET, SECTOR, checkWriter, startWriter } from './tenant/records.ts';
import { RESIDENT, type Writer, loadState } from './tenant/state.ts';
import { tenantClient } from './tenant/tenant.ts';
import { soon } from './twin-cloud.ts';

export const HOSTS = ['srv1', 'srv2'];

export class ChangingCloud {
  readonly lab: Lab;
  readonly admin: StockClient;
  readonly tenant: StockClient;
  readonly servers = new Map<string, string>();
  readonly volumes = new Map<string, string>();
  readonly #writers = new Map<string, Writer>();
  readonly #floatingIps: string[] = [];

  constructor(lab: Lab) {
    this.lab = lab;
    // For forcing a service down, and for extending an attached volume.
    this.admin = stockClient(lab, undefined, ['--os-compute-api-version=2.60', '--os-volume-api-version=3.42']);
    this.tenant = tenantClient(lab);
  }

  id(name: string): string {
    return this.servers.get(name) ?? this.volumes.get(name) ?? expect.unreachable(`there is no ${name}`);
  }

  nameOf(id: string): string {
    return [...this.servers, ...this.volumes].find(([, each]) => each === id)?.[0] ?? id;
  }

  async on(host: string, text: string): Promise<string> {
    const { code, stdout, stderr } = await consoleRun(this.lab, host, { text, timeout: 120 });
    expect(code, stderr).toBe(0);
    return stdout;
  }

  async createServers(names: readonly string[], nic = '--network home'): Promise<void> {
    const { externalNetwork } = (await loadState(this.lab)) ?? expect.unreachable('the tenant has not moved in');
    const boot = `server create --flavor ${RESIDENT} --key-name key --image private-image --security-group ssh ${nic}`;
    for (const name of names) this.servers.set(name, String((await this.tenant.json(boot, name))['id']));
    for (const name of names) {
      await this.settled(name);
      const [port] = await this.tenant.json<{ ID: string }[]>(`port list --server ${this.id(name)}`);
      const made = await this.tenant.json(`floating ip create --port ${port?.ID} ${externalNetwork}`);
      const address = String(made['floating_ip_address']);
      this.#floatingIps.push(address);
      this.#writers.set(name, { address, disks: ['/dev/vda'], seed: this.id(name), bootId: '', acknowledged: 0 });
    }
    for (const name of names) await startWriter(this.lab, this.#writer(name));
  }

  async createVolume(name: string, server?: string): Promise<void> {
    this.volumes.set(name, String((await this.tenant.json('volume create --size 1', name))['id']));
    await this.tenant.wait(`volume show ${this.id(name)}`, 'available');
    if (server !== undefined) await this.attach(name, server);
  }

  async attach(volume: string, server: string): Promise<void> {
    await this.tenant.run(`server add volume ${this.id(server)} ${this.id(volume)}`);
    await this.tenant.wait(`volume show ${this.id(volume)}`, 'in-use');
  }

  async settled(name: string, status = 'ACTIVE'): Promise<Readonly<Record<string, unknown>>> {
    return this.admin.wait(`server show ${this.id(name)}`, status);
  }

  async runsOn(name: string): Promise<readonly string[]> {
    const lists = await Promise.all(HOSTS.map(async (host) => this.on(host, 'virsh list --uuid')));
    return HOSTS.filter((_, index) => lists[index]?.includes(this.id(name)));
  }

  async migrate(name: string): Promise<void> {
    const [before = ''] = await this.runsOn(name);
    await this.admin.run(`server migrate --live-migration ${this.id(name)}`);
    await until(`${name} has moved`, 300, async () => !(await this.runsOn(name)).includes(before));
    await this.settled(name);
  }

  /** Each runs once, where Nova says, answers at its floating IP and has all its records. */
  async expectServing(names: readonly string[], mayReboot = false): Promise<void> {
    for (const name of names) {
      const host = (await this.settled(name))['OS-EXT-SRV-ATTR:host'];
      expect(await this.runsOn(name), name).toEqual([host]);
    }
    await this.expectWriting(names, mayReboot);
  }

  async expectWriting(names: readonly string[], mayReboot = false): Promise<void> {
    const problems = await Promise.all(names.map(async (name) => checkWriter(this.lab, this.#writer(name), mayReboot)));
    expect(problems).toEqual(names.map(() => []));
  }

  /** For an adopted instance after a reboot: it has no key pair, and the test guest keeps no key on its disk. */
  async expectServingWithoutKey(name: string): Promise<void> {
    const host = (await this.settled(name))['OS-EXT-SRV-ATTR:host'];
    expect(await this.runsOn(name)).toEqual([host]);
    const { address, acknowledged } = this.#writer(name);
    const [program, ...words] = inLab(this.lab.names, ['timeout', '2', 'bash', '-c', `: </dev/tcp/${address}/22`]);
    await soon(`${name} answers`, async () => run(program, words));
    const disk = `rbd export --no-progress vms/${this.id(name)}_disk - | tail -c +${OFFSET + 1} | head -c ${acknowledged * SECTOR}`;
    expect(acknowledged).toBeGreaterThan(0);
    expect(Number(await this.on('srv1', `${disk} | grep -ac '^[0-9]* [0-9a-f]\\{64\\}'`))).toBe(acknowledged);
  }

  async remove(): Promise<void> {
    const ids = [...this.servers.values()];
    // `--wait` takes the state ERROR for a failed deletion.
    await this.admin.run('server delete', ...ids);
    await until('the instances are deleted', 180, async () => {
      const listed = await this.tenant.run('server list');
      return !ids.some((id) => listed.includes(id));
    });
    for (const id of this.volumes.values()) {
      await until(
        'the volume is detached',
        120,
        async () => (await this.admin.json(`volume show ${id}`))['status'] !== 'in-use',
      );
      await this.admin.run(`volume delete ${id}`);
    }
    for (const address of this.#floatingIps) await this.admin.run(`floating ip delete ${address}`);
  }

  close(): void {
    this.admin.close();
    this.tenant.close();
  }

  #writer(name: string): Writer {
    return this.#writers.get(name) ?? expect.unreachable(`${name} has no writer`);
  }
}

/** Runs hastack, and kills it with all its children when it prints `line`. */
export async function killAt(line: string, words: readonly string[]): Promise<void> {
  const child = spawn(HASTACK, words, { detached: true, stdio: ['ignore', 'pipe', 'pipe'] });
  let output = '';
  const read = (text: Buffer): void => {
    const seen = output.includes(line);
    output += String(text);
    if (!seen && output.includes(line) && child.pid !== undefined) process.kill(-child.pid, 'SIGKILL');
  };
  child.stdout.on('data', read);
  child.stderr.on('data', read);
  const [, signal] = (await once(child, 'close')) as [number | null, string | null];
  expect(signal, output).toBe('SIGKILL');
}
