// Simulated Swift hosts for the real ring manager: a directory each, and a loopback address that answers as systemd's socket does.
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import type { AddressInfo, Server } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { KINDS, SERVER_PORTS } from '../layout.ts';

const PYTHON = '/usr/bin/python3';
const PROGRAM = ['-B', join(import.meta.dirname, '../programs/swift_rings.py')];

export interface Wanted {
  /** `a:d1`, with `!` after it while it drains. */
  readonly disks: readonly string[];
  readonly power?: number;
  readonly on?: string;
}

export class RingHosts {
  readonly #root = mkdtempSync(join(tmpdir(), 'swift-rings-'));
  readonly #servers = new Map<string, Server>();
  #port = 0;
  /** Seconds by which the hosts' time has been moved on. */
  #ahead = 0;

  /** Hosts are named by one letter. */
  async start(host: string, ...disks: readonly string[]): Promise<void> {
    for (const path of ['etc/swift', 'var/lib/hastack/swift']) mkdirSync(this.path(host, path), { recursive: true });
    this.write(host, 'etc/hastack/swift-rings.key', 'key');
    for (const disk of disks) this.write(host, `srv/node/${disk}/.ismount`, 'uuid');
    const server = createServer((socket) => {
      const child = spawn(PYTHON, [...PROGRAM, 'serve'], { env: this.#env(host), stdio: ['pipe', 'pipe', 'ignore'] });
      child.stdin.on('error', () => undefined);
      socket.on('error', () => undefined).pipe(child.stdin);
      child.stdout.pipe(socket);
    });
    await once(server.listen(this.#port, addressOf(host)), 'listening');
    this.#port = (server.address() as AddressInfo).port;
    this.#servers.set(host, server);
  }

  stop(host: string): void {
    this.#servers.get(host)?.close();
  }

  close(): void {
    for (const host of this.#servers.keys()) this.stop(host);
    rmSync(this.#root, { recursive: true });
  }

  path(host: string, path: string): string {
    return join(this.#root, host, path);
  }

  write(host: string, path: string, content: string): void {
    mkdirSync(dirname(this.path(host, path)), { recursive: true });
    writeFileSync(this.path(host, path), content);
  }

  remove(host: string, path: string): void {
    rmSync(this.path(host, path), { recursive: true });
  }

  /** The replicators of these hosts report a pass that began after the rings were reloaded. */
  replicated(hosts: string, failure = 0): void {
    const recon = {
      replication_last: Date.now() / 1000 + this.#ahead + 16,
      replication_time: 0,
      replication_stats: { failure },
    };
    for (const host of hosts)
      for (const kind of KINDS) this.write(host, `var/cache/swift/${kind}.recon`, JSON.stringify(recon));
  }

  /** A spare takes the disk's place, later than every pass that was reported so far. */
  replace(host: string, disk: string): void {
    this.#ahead += 60;
    const now = Date.now() / 1000 + this.#ahead;
    utimesSync(this.path(host, `srv/node/${disk}/.ismount`), now, now);
  }

  /** What the command prints, and `exit N` unless it succeeds. */
  async run(command: string, { disks, power = 8, on = 'a' }: Wanted): Promise<string> {
    const listed = disks.map((disk) => {
      const [host = '', name = ''] = disk.replace('!', '').split(':');
      return { host, name, path: `/none/${name}`, zone: 1, draining: disk.endsWith('!') };
    });
    const hosts = Object.fromEntries(listed.map(({ host }) => [host, addressOf(host)]));
    const spec = { host: on, hosts, disks: listed, replicas: 3, power, ports: SERVER_PORTS, peer_port: this.#port };
    return new Promise((resolve) => {
      const words = [...PROGRAM, ...command.split(' ')];
      execFile(PYTHON, words, { env: this.#env(on) }, (error, stdout, stderr) =>
        resolve(`${stdout}${stderr}${error === null ? '' : `exit ${error.code}`}`.trim()),
      ).stdin?.end(JSON.stringify(spec));
    });
  }

  /** The disks of each partition, as Swift reads them from a host's ring file. */
  async placement(host: string): Promise<readonly (readonly string[])[]> {
    const code = `import json, sys
from swift.common.ring import RingData
ring = RingData.load(sys.argv[1])
print(json.dumps([["%(meta)s:%(device)s" % ring.devs[i] for i in ids] for ids in zip(*ring._replica2part2dev_id)]))`;
    return new Promise((resolve, reject) => {
      execFile(PYTHON, ['-c', code, this.path(host, 'etc/swift/object.ring.gz')], (error, stdout) =>
        error === null ? resolve(JSON.parse(stdout) as string[][]) : reject(new Error(error.message)),
      );
    });
  }

  #env(host: string): NodeJS.ProcessEnv {
    return { HASTACK_SWIFT_ROOT: this.path(host, '') };
  }
}

function addressOf(host: string): string {
  return `127.0.0.${host.charCodeAt(0)}`;
}
