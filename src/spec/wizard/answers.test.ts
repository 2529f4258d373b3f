import { describe, expect, it } from 'vitest';
import { NOTHING_GIVEN, takeAnswer } from './answers.ts';
import type { Given, Key } from './question.ts';

const THREE: Given = {
  ...NOTHING_GIVEN,
  servers: '3',
  layout: 'together',
  names: 'a, b, c',
  network: '192.168.1.0/24',
  addresses: '192.168.1.21-192.168.1.23',
  interface: 'eno1',
  data: 'none',
  vip: '192.168.1.20',
  internalVip: '192.168.1.24',
  external: '203.0.113.0/24',
  gateway: '203.0.113.1',
};

describe('an answer is refused with what to write', () => {
  it.each([
    ['servers', 'three', /not a number/, /3/],
    ['names', 'a, b', /2 names for 3 servers/, /srv1, srv2, srv3/],
    ['names', 'a, b, a', /a is there twice/, /./],
    ['names', 'a, b_1, c', /"b_1" is not a name/, /hyphens/],
    ['network', '192.168.1.0', /not a network/, /192\.168\.1\.11\/24/],
    ['network', '192.168.1.0/30', /room for 2 addresses, and 6 are needed/, /192\.168\.1\.0\/24/],
    ['network', 'fd00::/64', /not a network/, /./],
    ['addresses', '192.168.1.21-22', /2 addresses for 3 servers/, /./],
    ['addresses', '192.168.2.21-23', /192\.168\.2\.21 is not an address .* in 192\.168\.1\.0\/24/, /./],
    ['addresses', '192.168.1.21 192.168.1.21 192.168.1.22', /twice/, /./],
    ['vip', '192.168.1.22', /the address of b/, /192\.168\.1\.10/],
    ['vip', '192.168.1.255', /not an address that a server can have/, /./],
    ['internalVip', '192.168.1.20', /the address of the cloud/, /./],
    ['external', '192.168.0.0/16', /overlaps 192\.168\.1\.0\/24/, /./],
    ['externalInterface', 'eno1', /has the addresses of the servers/, /eno1\.120/],
    ['floating', '203.0.113.1-50', /203\.0\.113\.1 is in it, the address of the router/, /./],
    ['floating', '203.0.113.50', /not a range/, /203\.0\.113\.200-203\.0\.113\.249/],
    ['disks', 'emty', /not one of empty/, /^write empty$/],
  ] as const satisfies readonly (readonly [Key, string, RegExp, RegExp])[])('%s: %s', (key, answer, wrong, write) => {
    expect(takeAnswer(key, answer, THREE)).toEqual({
      wrong: expect.stringMatching(wrong),
      write: expect.stringMatching(write),
    });
  });
});

describe('the proposed VIPs leave the addresses after the servers free', () => {
  it.each([
    ['192.168.1.11-13', '192.168.1.10', '192.168.1.9'],
    ['192.168.1.7-9', '192.168.1.6', '192.168.1.5'],
    ['192.168.1.3-5', '192.168.1.2', '192.168.1.253'],
    ['192.168.1.1-3', '192.168.1.253', '192.168.1.252'],
  ])('servers at %s', (addresses, vip, internalVip) => {
    const given = { ...THREE, addresses, vip: '', internalVip: '' };
    expect(takeAnswer('vip', '', given)).toEqual({ value: vip });
    expect(takeAnswer('internalVip', '', { ...given, vip })).toEqual({ value: internalVip });
  });
});

describe('an answer is taken as people write it', () => {
  it.each([
    ['network', '192.168.1.21/24', '192.168.1.0/24'],
    ['addresses', '192.168.1.21 - 23', '192.168.1.21-192.168.1.23'],
    ['addresses', '192.168.1.21,192.168.1.30, 192.168.1.9', '192.168.1.21, 192.168.1.30, 192.168.1.9'],
    ['names', 'Alpha beta  gamma', 'alpha, beta, gamma'],
    ['data', 'No', 'none'],
    ['dnsName', 'Cloud.Example.org', 'cloud.example.org'],
    ['floating', '203.0.113.50-60', '203.0.113.50-203.0.113.60'],
    ['vip', '', '192.168.1.10'],
    ['external', '', '192.168.1.0/24'],
  ] as const)('%s: %s', (key, answer, value) => {
    expect(takeAnswer(key, answer, { ...THREE, vip: '', internalVip: '' })).toEqual({ value });
  });
});
