// The probe and its VNC client against a small server that paints as the lab's guest does. On QEMU: test/real/desktop-edge.test.ts.
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { WebSocketServer } from 'ws';
import type { WebSocket } from 'ws';
import { systemClock } from '../../lib/system-clock.ts';
import { openScreen } from '../../net/rfb.ts';
import { desktopEcho } from './desktop-echo.ts';

const [WIDTH, HEIGHT] = [144, 5];
const [BLUE, GREY] = [0b000_000_10, 0b101_101_10];
const HANDSHAKE = [[1, 1], [0, 0, 0, 0], [0, WIDTH, 0, HEIGHT, ...Buffer.alloc(20)]]; // prettier-ignore

async function probed() {
  const guest = { keys: 0, connections: 0, isDeaf: false, isBlack: false, skew: 0 };
  const paint = (socket: WebSocket): void => {
    const cell = (at: number): number => ((guest.keys >> Math.floor((at % WIDTH) / 9)) & 1 ? GREY : BLUE);
    socket.send(Buffer.from([0, 0, 0, 1, 0, 0, 0, 0, 0, WIDTH, 0, HEIGHT, 0, 0, 0, 0]));
    socket.send(Uint8Array.from({ length: WIDTH * HEIGHT }, (_, at) => (guest.isBlack ? 0 : cell(at))));
  };
  const server = new WebSocketServer({ host: '127.0.0.1', port: 0 }).on('connection', (socket) => {
    guest.connections += 1;
    const handshake = [...HANDSHAKE];
    socket.send('a heartbeat');
    socket.send(Buffer.from('RFB 003.008\n'));
    socket.on('message', (data: Buffer) => {
      const [next, isKey] = [handshake.shift(), data[0] === 4];
      if (next !== undefined) return socket.send(Buffer.from(next));
      if (guest.isDeaf) return;
      if (isKey) guest.keys += 1;
      if (isKey || (data[0] === 3 && data[1] === 0)) paint(socket);
    });
  });
  await once(server, 'listening');
  const url = `ws://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const clock = { ...systemClock, monotonic: () => systemClock.monotonic() + guest.skew };
  const echo = desktopEcho(() => openScreen({ url, trust: {} }), clock);
  const cut = (): void => server.clients.forEach((socket) => socket.terminate());
  onTestFinished(() => void [echo.close(), cut(), server.close()]);
  const until = async (outcome: string | undefined) =>
    vi.waitFor(async () => expect(await echo.ask(2000)).toBe(outcome), { timeout: 10_000 });
  await until(undefined);
  return { guest, echo, cut, until };
}

it('succeeds once for each key that the screen shows, and fails when it shows none', async () => {
  const { guest, echo } = await probed();
  const before = guest.keys;
  expect(await Promise.all([echo.ask(2000), echo.ask(2000)])).toEqual([undefined, undefined]);
  expect(guest.keys).toBe(before + 2);
  guest.isDeaf = true;
  expect(await echo.ask(50)).toBe('timeout');
  guest.isDeaf = false;
  expect(await echo.ask(2000)).toBeUndefined();
});

it('reconnects after a cut, and presses no key on a screen that does not count them', async () => {
  const { guest, echo, cut, until } = await probed();
  guest.isBlack = true;
  cut();
  await until('closed');
  const before = guest.keys;
  await vi.waitFor(async () => expect([await echo.ask(50), guest.connections]).toEqual(['no-picture', 2]), 10_000);
  expect(guest.keys).toBe(before);
});

it('gives up a connection that falls silent', async () => {
  const { guest, echo, until } = await probed();
  guest.isDeaf = true;
  await echo.ask(50);
  guest.skew = 3500;
  expect(await echo.ask(2000)).toBe('closed');
  guest.isDeaf = false;
  await until(undefined);
  expect(guest.connections).toBe(2);
});
