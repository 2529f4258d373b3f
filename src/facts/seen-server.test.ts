// What servers say of themselves answers the questions of init, and the spec that comes of it is one that `check` takes.
import { describe, expect, it } from 'vitest';
import { SEEN_SERVER, parseSeenServer } from './seen-server.ts';
import { runShell } from '../../test/support/run-shell.ts';
import { answersOf } from '../spec/wizard/seen-servers.ts';
import type { SeenServer } from '../spec/wizard/seen-servers.ts';

function server(index: number, more: Partial<SeenServer> = {}): SeenServer {
  return {
    name: `node${index}.example.org`,
    address: `10.10.1.1${index}`,
    routed: 'eno1',
    cards: [
      { name: 'eno1', up: true, addresses: [`10.10.1.1${index}/24`] },
      { name: 'bond0', up: true, addresses: [`10.10.10.1${index}/24`] },
      { name: 'eno3', up: true, addresses: [] },
      { name: 'eno4', up: false, addresses: [] },
    ],
    emptyDisks: 2,
    memoryGiB: 64,
    board: false,
    ...more,
  };
}

describe('servers that are there', () => {
  it('answer what init asks', () => {
    expect(answersOf([1, 2, 3].map((index) => server(index)))).toEqual({
      answers: {
        servers: '3',
        names: 'node1, node2, node3',
        network: '10.10.1.0/24',
        addresses: '10.10.1.11, 10.10.1.12, 10.10.1.13',
        interface: 'eno1',
        data: '10.10.10.0/24',
        dataAddresses: '10.10.10.11, 10.10.10.12, 10.10.10.13',
        dataInterface: 'bond0',
        externalInterface: 'eno3',
        disks: 'empty',
      },
      notes: [],
    });
  });

  it('share their NIC with the instances when they have no other', () => {
    const cards = [{ name: 'enp1s0', up: true, addresses: ['10.10.1.11/24'] }];
    const { answers, notes } = answersOf([{ ...server(1), cards }]);
    expect(answers).toMatchObject({ interface: 'enp1s0', externalInterface: 'enp1s0' });
    expect(notes).toEqual([expect.stringContaining('instances share enp1s0')]);
  });

  it('say what they do not agree on', () => {
    const odd = server(3, { cards: [{ name: 'enp5s0', up: true, addresses: ['10.10.1.13/24'] }], emptyDisks: 0, name: 'node1', board: true }); // prettier-ignore
    const { answers, notes } = answersOf([server(1), server(2), odd]);
    expect(answers).toMatchObject({ names: 'node1, node2, srv3', interface: 'eno1', data: 'none', externalInterface: 'eno1', disks: 'file' });
    expect(notes.join('\n')).toMatch(/interfaces: \{ management: enp5s0, external: enp5s0 \}[^]*no empty disk/);
    expect(answersOf([server(1), server(2, { address: '10.9.9.9', routed: 'bond0' })]).notes[0]).toMatch(/different networks/);
  }); // prettier-ignore

  it('are read from a real system', () => {
    const { stdout, code } = runShell(SEEN_SERVER.text);
    expect(code).toBe(0);
    const seen = parseSeenServer(stdout, '192.0.2.1');
    expect(seen.name).not.toBe('');
    expect(seen.memoryGiB).toBeGreaterThan(0);
    expect(stdout).toMatch(/^disks \{\s*"blockdevices"/m);
  });

  it('count only writable disks without a file system or partitions as empty', () => {
    const empty = { type: 'disk', fstype: null, ro: false };
    const used = [{ fstype: 'xfs' }, { children: [{ type: 'part' }] }, { ro: true }, { type: 'loop' }];
    const blockdevices = [empty, ...used.map((each) => ({ ...empty, ...each })), empty];
    const { stdout } = runShell(`lsblk() { echo '${JSON.stringify({ blockdevices })}'; }\n${SEEN_SERVER.text}`);
    expect(parseSeenServer(stdout, '192.0.2.1').emptyDisks).toBe(2);
  });
});
