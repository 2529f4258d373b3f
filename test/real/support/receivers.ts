// Who hears of alerts in tests: Debian's aiosmtpd as the mail server, and a webhook, both in the network of a lab.
import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { mkdirSync, readFileSync, readdirSync, existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Deployment } from './deployment.ts';

export const MAIL_PORT = 2525;
export const HOOK_PORT = 8000;

export interface Heard {
  /** Milliseconds. */
  readonly at: number;
  readonly status: 'firing' | 'resolved';
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
}

type Place = Pick<Deployment, 'directory' | 'inLab'>;

export class Receivers {
  readonly #cluster: Place;
  readonly #address: string;
  readonly #mails: string;
  readonly #hook: ChildProcess;
  #mail: ChildProcess;
  #text = '';

  constructor(cluster: Place, address: string) {
    this.#cluster = cluster;
    this.#address = address;
    this.#mails = join(cluster.directory, 'mail');
    mkdirSync(this.#mails);
    const program = new URL('./webhook.mjs', import.meta.url).pathname;
    this.#hook = this.#start([process.execPath, program, address, String(HOOK_PORT)]);
    this.#hook.stdout?.on('data', (part: Buffer) => (this.#text += part.toString()));
    this.#mail = this.#mailServer();
  }

  /** By the webhook; the heartbeat is among them. */
  heard(): readonly Heard[] {
    const whole = this.#text.split('\n').slice(0, -1);
    return whole.map((line) => JSON.parse(line) as Heard);
  }

  /** The oldest first; `text`: subject and body, without the line breaks that mail adds. */
  mails(): readonly { readonly at: number; readonly text: string }[] {
    const folder = join(this.#mails, 'box', 'new');
    if (!existsSync(folder)) return [];
    return readdirSync(folder)
      .map((name) => join(folder, name))
      .map((path) => ({ at: statSync(path).mtimeMs, text: readFileSync(path, 'utf8').replaceAll(/=\r?\n/g, '') }))
      .toSorted((a, b) => a.at - b.at);
  }

  mailServerAway(): void {
    this.#mail.kill('SIGTERM');
  }

  mailServerBack(): void {
    this.#mail = this.#mailServer();
  }

  close(): void {
    this.#mail.kill('SIGTERM');
    this.#hook.kill('SIGTERM');
  }

  #mailServer(): ChildProcess {
    const listen = `${this.#address}:${MAIL_PORT}`;
    const box = join(this.#mails, 'box');
    return this.#start([
      '/usr/bin/python3',
      '-m',
      'aiosmtpd',
      '-n',
      '-l',
      listen,
      '-c',
      'aiosmtpd.handlers.Mailbox',
      box,
    ]);
  }

  #start(argv: readonly [string, ...string[]]): ChildProcess {
    const [program, ...words] = this.#cluster.inLab(argv);
    return spawn(program, words, { stdio: ['ignore', 'pipe', 'inherit'] });
  }
}
