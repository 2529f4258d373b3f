// What hastack sets up on a plain Debian install when it is asked to: interfaces and tuned.
import { z } from 'zod';
import { BOND_MODES } from '../../model/host-links.ts';
import * as value from './values.ts';

export const bondNics = z
  .array(value.interfaceName)
  .min(1)
  .meta({ title: 'a list of NICs', examples: ['[eno1, eno2]'] });

const bond = z
  .strictObject({
    nics: bondNics.describe('Its members. The bond takes the MAC address of the first one.'),
    mode: z
      .enum(BOND_MODES)
      .optional()
      .describe('active-backup, the default, works with any switch; 802.3ad needs LACP on the switch ports.'),
  })
  .meta({ title: 'a bond', examples: ['{ nics: [eno1, eno2] }'] });

export const prepare = z
  .strictObject({
    network: value.flag
      .optional()
      .describe(
        "true: hastack configures the hosts' addresses, bonds, VLANs and MTUs, and an edge network may share its interface with another network.",
      ),
    bonds: z
      .record(z.string(), bond)
      .optional()
      .describe('Bonds by name, for the hosts whose networks use them.')
      .meta({ title: 'bonds by name', examples: ['{ bond0: { nics: [eno1, eno2] } }'] }),
    tuned: value.flag
      .optional()
      .describe(
        'true: tuned sets the CPU governor to performance, with the profile virtual-host on compute hosts and throughput-performance on the others.',
      ),
  })
  .describe('Host preparation from a plain Debian install. Everything in it is off unless given.');
