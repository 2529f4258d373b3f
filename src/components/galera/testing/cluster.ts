// Three members in temporary directories that run the real check, gate and rejoin programs over loopback.
// Only systemd and MariaDB are faked (commands.sh, checks.py).
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished } from 'vitest';
import { writeEnvFile } from '../../../formats/env-file-write.ts';
import { programSettings } from '../settings.ts';
import { MARIADB_DROP_IN } from '../units.ts';
import { A, HOSTS } from './members.ts';

const ADDRESSES = ['127.0.0.1', '127.0.0.2', '127.0.0.3'];
const STATES = {
  primary: { unit: 'active running success', status: 'Primary' },
  nonPrimary: { unit: 'active running success', status: 'non-Primary' },
  disconnected: { unit: 'active running success', status: 'Disconnected' },
  frozen: { unit: 'active running success', status: 'frozen' },
  starting: { unit: 'activating start success', status: 'frozen' },
  gated: { unit: 'inactive dead exec-condition', status: 'down' },
  failed: { unit: 'failed failed exit-code', status: 'down' },
  stopped: { unit: 'inactive dead success', status: 'down' },
  stopTimedOut: { unit: 'failed failed timeout', status: 'down' },
};

export type State = keyof typeof STATES;
/** A member's files by name. */
export type Member = Readonly<Record<string, string>>;

export function member(state: State, seqno: number, uuid = A): Member {
  const grastate = `uuid:    ${uuid}\nseqno:   ${state === 'stopped' ? seqno : -1}\nsafe_to_bootstrap: 0\n`;
  return { ...STATES[state], ibdata1: '', innodb: `${uuid}:${seqno}`, 'grastate.dat': grastate };
}

export class FakeCluster {
  readonly root = mkdtempSync(join(tmpdir(), 'galera-'));

  static async of(...members: readonly Member[]): Promise<FakeCluster> {
    const cluster = new FakeCluster();
    cluster.#install(members);
    const hosts = HOSTS.map((host) => join(cluster.root, host));
    const checks = spawn('python3', [join(import.meta.dirname, 'checks.py'), ...hosts]);
    checks.stderr.pipe(process.stderr);
    onTestFinished(() => {
      checks.kill();
      rmSync(cluster.root, { recursive: true });
    });
    const port = String(await once(checks.stdout, 'data'));
    for (const host of HOSTS) cluster.write(`${host}/conf`, `${cluster.read(`${host}/conf`)}\nCHECK_PORT=${port}`);
    return cluster;
  }

  /** Runs the timer on these hosts at the same time, `count` times, as if `seconds` passed after each round. */
  async rounds(count: number, { seconds = 15, hosts = HOSTS } = {}): Promise<readonly string[]> {
    for (let round = 0; round < count && this.primaries().length < HOSTS.length; round += 1) {
      await Promise.all(hosts.map(async (host) => this.#tick(host, seconds)));
    }
    return this.read('events').split('\n').filter(Boolean);
  }

  primaries(): readonly string[] {
    return HOSTS.filter((host) => this.read(`${host}/status`) === 'Primary');
  }

  read(path: string): string {
    return existsSync(join(this.root, path)) ? readFileSync(join(this.root, path), 'utf8').trim() : '';
  }

  write(path: string, text: string): void {
    mkdirSync(dirname(join(this.root, path)), { recursive: true });
    writeFileSync(join(this.root, path), text, { mode: 0o755 });
  }

  async #tick(host: string, seconds: number): Promise<void> {
    const HOST = join(this.root, host);
    const env = { PATH: `${this.root}/bin:/usr/bin:/bin`, HOST, HASTACK_GALERA_CONF: `${HOST}/conf` };
    const { stderr } = await promisify(execFile)(`${this.root}/bin/galera-rejoin`, { env });
    expect(stderr).toBe('');
    const [condition, began] = this.read(`${host}/galera-since`).split(' ');
    if (began !== undefined) this.write(`${host}/galera-since`, `${condition} ${Number(began) - seconds}\n`);
  }

  #install(members: readonly Member[]): void {
    this.write('uuid', A);
    for (const name of ['gate', 'rejoin', 'position']) this.write(`bin/galera-${name}`, source(`../${name}.sh`));
    for (const name of ['systemctl', 'mariadb', 'pgrep', 'galera_recovery', 'install'])
      this.write(`bin/${name}`, source('commands.sh'));
    for (const [index, host] of HOSTS.entries()) {
      const files = {
        ...members[index],
        conf: writeEnvFile(programSettings(ADDRESSES, ADDRESSES[index] ?? '')),
        'start-pre': String(MARIADB_DROP_IN['Service']?.['ExecStartPre']).slice(1),
      };
      for (const [name, text] of Object.entries(files))
        this.write(`${host}/${name}`, text.replaceAll(/\/run(?:\/hastack)?|\/var\/lib\/mysql/g, join(this.root, host)));
    }
  }
}

function source(path: string): string {
  return readFileSync(join(import.meta.dirname, path), 'utf8');
}
