// TCP connections into a lab for a process outside it. A child in the lab's network namespace connects and passes the socket
// back. A socket stays in the namespace that made it, so the spec's addresses are never routed on this machine's own network.
// The child ends with its parent, and `lab down` kills it. Manuals: network_namespaces(7), Node's subprocess.send().
import { spawn } from 'node:child_process';
import type { Socket } from 'node:net';
import { HastackError } from '../model/error.ts';
import type { LabNames } from './names.ts';
import { inLab } from './namespace.ts';

export interface Dialer {
  readonly connect: (address: string, port: number) => Promise<Socket>;
  /** Resolves when the child has ended. */
  readonly ended: Promise<void>;
  readonly close: () => void;
}

/** A VIP that nobody holds fails sooner, after three ARP requests of a second each: arp(7). */
const CONNECT_MS = 10_000;

const CHILD = `
process.on('message', ({ id, host, port }) => {
  const socket = require('node:net').connect({ host, port, timeout: ${CONNECT_MS} });
  socket.on('timeout', () => socket.destroy(new Error('connect timed out')));
  socket.on('error', (error) => process.send({ id, error: error.message }));
  socket.on('connect', () => process.send({ id }, socket.setTimeout(0)));
});
process.on('disconnect', () => process.exit());
process.send({});`;

export async function openDialer(names: LabNames): Promise<Dialer> {
  const [program, ...words] = inLab(names, [process.execPath, '--eval', CHILD]);
  // Detached: Ctrl-C is for the parent, which would otherwise take the child's end for `lab down`.
  const child = spawn(program, words, { stdio: ['ignore', 'ignore', 'inherit', 'ipc'], detached: true });
  const ended = new Promise<void>((resolve) => child.on('exit', () => resolve()).on('error', () => resolve()));
  const ready = new Promise<boolean>((resolve) => child.once('message', () => resolve(true)));
  if ((await Promise.race([ready, ended])) !== true) {
    throw new HastackError({
      code: 'environment',
      message: `cannot enter the lab's network namespace ${names.netns}`,
      hint: 'run this as root, with util-linux (nsenter) installed; `hastack lab up` repairs the namespace',
    });
  }
  const waiting = new Map<number, (result: Socket | Error) => void>();
  child.on('message', ({ id, error }: { readonly id: number; readonly error?: string }, socket?: Socket) =>
    waiting.get(id)?.(socket ?? new Error(error ?? 'connection closed')),
  );
  void ended.then(() => waiting.forEach((settle) => settle(new Error('the lab is down'))));
  let count = 0;
  return {
    ended,
    close: () => void child.kill(),
    connect: async (host, port) =>
      new Promise((resolve, reject) => {
        const id = count++;
        waiting.set(id, (result) => {
          waiting.delete(id);
          if (result instanceof Error) reject(result);
          else resolve(result);
        });
        child.send({ id, host, port }, (error) => error && waiting.get(id)?.(error));
      }),
  };
}
