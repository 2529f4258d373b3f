import { expect, it } from 'vitest';
import { SUBNET, compared, guest, ovnPort, port, portRecord } from './testing/sample-cloud.ts';
import type { Changes } from './testing/sample-cloud.ts';

/** A newer guest has port 2, with the address that the records give to port 1 if `ip` is 1. */
function newer(ip: number, changes: Changes): string {
  const own = guest({ id: 'i2', ports: [{ ...port(2), ips: [`192.0.2.${ip}`] }] });
  const found = compared({ ...changes, guests: [own, ...(changes.guests ?? [])] }).matches[0]?.ports[0];
  return [
    found?.status,
    ...(found?.addresses.map(({ subnet }) => subnet.id) ?? []),
    ...(found?.replaces.map((id) => id[0]) ?? []),
  ].join(' ');
}

const inOvn = { ovnPorts: [{ ...ovnPort(2), ips: ['192.0.2.1'] }] };
const OTHER = { ...SUBNET, id: 'other', network: 'other' };

it('takes an address from the port of a deleted instance', () => {
  expect(newer(1, inOvn)).toBe('new s 1');
});

it('takes none from a guest or a router, nor on a guessed network', () => {
  expect(newer(1, { ...inOvn, guests: [guest()] })).toBe('lost');
  expect(newer(1, { ...inOvn, ports: [portRecord(1, { owner: 'network:router_interface' })] })).toBe('lost');
  expect(newer(1, {})).toBe('lost');
});

it("without OVN, finds the only network with that address that the guest's project may use", () => {
  const foreign = { ...OTHER, project: 'q' };
  expect(newer(2, { subnets: [SUBNET, foreign] })).toBe('new s');
  expect(newer(2, { subnets: [foreign] })).toBe('lost');
  expect(newer(2, { subnets: [{ ...foreign, sharedWith: ['*'] }] })).toBe('new other');
  expect(newer(2, { subnets: [SUBNET, OTHER] })).toBe('lost');
});

it("records the newer virtual port that reserves a newer guest's allowed address, unless the address is in use", () => {
  const virtualPorts = (ip: number, type = 'virtual') => {
    const vip = { ...ovnPort(3), ips: [`192.0.2.${ip}`], row: { ...ovnPort(3).row, type } };
    const ovnPorts = [{ ...ovnPort(2), security: [`m2 192.0.2.2 192.0.2.${ip}/32`] }, vip];
    const guests = [guest({ id: 'i2', ports: [port(2)] }), guest()];
    return compared({ guests, ovnPorts }).matches[0]?.ports[0]?.virtualPorts;
  };
  expect(virtualPorts(3)).toMatchObject([
    { id: port(3).id, mac: 'fa:16:3f:33:33:33', addresses: [{ ip: '192.0.2.3' }] },
  ]);
  expect(virtualPorts(1)).toEqual([]);
  expect(virtualPorts(3, 'router')).toEqual([]);
});

it('records a floating IP that is newer or has moved, and takes its address only from another floating IP', () => {
  const floating = {
    id: 'f',
    address: '192.0.2.9',
    network: 'n',
    mac: 'm9',
    router: 'r',
    port: port(1).id,
    fixedIp: '192.0.2.1',
    row: ovnPort(1).row,
  };
  const found = (changes: Changes) =>
    compared({ ovnFloatingIps: [floating], ovnPorts: [ovnPort(1)], ...changes }).floatingIps;
  const heldBy = (owner: string): Changes => ({
    ports: [portRecord(1), portRecord(9, { owner })],
    addresses: [1, 9].map((number) => ({ port: port(number).id, subnet: 's', ip: `192.0.2.${number}` })),
  });
  expect(found({ floatingIps: [{ id: 'f', port: port(1).id }] })).toEqual([]);
  expect(found({ floatingIps: [{ id: 'f', port: null }] })).toMatchObject([{ isRecorded: true, replaces: [] }]);
  expect(found(heldBy('network:floatingip'))).toMatchObject([{ isRecorded: false, replaces: [port(9).id] }]);
  expect(found(heldBy('network:router_gateway'))).toEqual([]);
  const secondAddress = { ...ovnPort(1), ips: ['192.0.2.1', '192.0.2.5'] };
  expect(found({ floatingIps: [{ id: 'f', port: port(1).id }], ovnPorts: [secondAddress] })).toMatchObject([
    { hasPort: true },
  ]);
  expect(found({ guests: [], ports: [] })).toMatchObject([{ hasPort: false, project: 'p' }]);
});
