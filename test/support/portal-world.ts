// Two portals as hosts run them, behind a TLS balancer, with a real QEMU behind real websockify. Only the cloud's APIs are fake.
// Every desktop shows the same guest: a boot sector that writes each key to its screen and its serial line.
import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import type { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createServer } from 'node:tls';
import bundle from '#bundles/portal';
import { systemClock } from '../../src/lib/system-clock.ts';
import type { Listener, PortalSettings } from '../../src/model/portal.ts';
import { tcpConnects } from '../../src/net/tcp.ts';
import { fakeCloud } from '../../src/portal/testing/fake-cloud.ts';
import { freeListeners, pairSettings, urlOf } from '../../src/portal/testing/settings.ts';
import { until } from '../real/support/lab-tools.ts';
import { selfSigned } from './self-signed.ts';

export const NOVNC = '/usr/share/novnc';
export type PortalWorld = Awaited<ReturnType<typeof portalWorld>>;

const BOOT_SECTOR = [
  'b80300 cd10', // Text mode
  'b401 b90020 cd10', // No cursor
  'b8db0e cd10', // A full block in the first cell
  '30e4 cd16', // Wait for a key
  'baf803 ee', // Write it to the serial line
  'b40e cd10 ebf2', // Write it to the screen, and wait again
];

export async function portalWorld() {
  const directory = mkdtempSync(join(tmpdir(), 'portal-'));
  const file = (name: string): string => join(directory, name);
  const children: ChildProcess[] = [];
  const start = async (listener: Listener, program: string, ...words: readonly string[]): Promise<ChildProcess> => {
    const child = spawn(program, words, { stdio: 'ignore' });
    children.push(child);
    const target = { host: listener.address, port: listener.port, clock: systemClock, deadlineMs: 1000 };
    await until(`${program} listens`, 120, async () => (await tcpConnects(target)).ok);
    return child;
  };
  const [edge, vnc, spice, proxy] = (await freeListeners(4)) as [Listener, Listener, Listener, Listener];
  const sector = Buffer.from(`${BOOT_SECTOR.join('').replaceAll(' ', '').padEnd(1020, '0')}55aa`, 'hex');
  writeFileSync(file('disk'), Buffer.concat([sector], 2 ** 20));
  const qemu = await start(
    vnc,
    'qemu-system-x86_64',
    ...`-m 32 -nodefaults -vga std -drive file=${file('disk')},format=raw -serial file:${file('serial')}`.split(' '),
    ...`-vnc 127.0.0.1:${vnc.port - 5900},connections=500 -spice addr=127.0.0.1,port=${spice.port},disable-ticketing=on`.split(
      ' ',
    ),
  );
  writeFileSync(file('tokens'), '');
  await start(
    proxy,
    'websockify',
    '--token-plugin=TokenFile',
    `--token-source=${file('tokens')}`,
    `127.0.0.1:${proxy.port}`,
  );
  const cloud = await fakeCloud(systemClock);
  cloud.onConsole = async (token, _server, protocol) =>
    appendFileSync(file('tokens'), `${token}: 127.0.0.1:${(protocol === 'vnc' ? vnc : spice).port}\n`);
  const [origin, proxies] = [urlOf(edge, 'https'), [urlOf(proxy, 'ws')]];
  const settings = await pairSettings(cloud.url, { origin, novnc: NOVNC, consoles: { vnc: proxies, spice: proxies } });
  writeFileSync(file('portal.cjs'), bundle);
  const startPortal = async (each: PortalSettings): Promise<ChildProcess> => {
    writeFileSync(file(`${each.listen.port}.json`), JSON.stringify(each));
    return start(each.listen, 'node', file('portal.cjs'), 'serve', file(`${each.listen.port}.json`));
  };
  const portals = await Promise.all(settings.map(startPortal));
  const balancer = await balance(edge, settings[0].listen, directory);
  return {
    directory,
    origin,
    caFile: file('cert.pem'),
    cloud,
    settings,
    portals,
    qemu,
    balancer,
    typed: () => readFileSync(file('serial'), 'latin1'),
    close(): void {
      for (const child of children) child.kill(child.spawnfile === 'websockify' ? 'SIGTERM' : 'SIGKILL');
      balancer.close();
      cloud.close();
      rmSync(directory, { recursive: true });
    },
  };
}

async function balance(edge: Listener, first: Listener, directory: string) {
  const sockets = new Set<Socket>();
  const server = createServer({ ...selfSigned(directory), noDelay: true }, (client) => {
    const portal = connect({ host: balancer.target.address, port: balancer.target.port, noDelay: true });
    for (const [from, to] of [
      [client, portal],
      [portal, client],
    ] as const) {
      sockets.add(from);
      from.on('error', () => to.destroy()).pipe(to);
    }
  });
  const balancer = {
    /** Where new connections go. */
    target: first,
    /** As when the VIP moves: its connections are silent, and are reset when the client sends a request. */
    loseConnections(): void {
      for (const socket of sockets)
        socket
          .unpipe()
          .on('data', (data: Buffer) => /^(GET|POST) /.test(data.toString()) && socket.destroy())
          .resume();
    },
    close(): void {
      for (const socket of sockets) socket.destroy();
      server.close();
    },
  };
  await once(server.listen(edge.port, edge.address), 'listening');
  return balancer;
}
