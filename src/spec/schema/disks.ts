// Disks for Ceph: a list of paths, or a rule over what the disks are, in the words of Ceph's own rules.
import { z } from 'zod';
import * as meant from './meant.ts';
import { MEANT } from './meant.ts';
import type { DiskRule, SizeRange } from '../../model/disks.ts';
import { withoutUndefined } from '../lookup.ts';
import * as value from './values.ts';

export const path = z
  .string()
  .regex(/^\/[A-Za-z0-9][A-Za-z0-9_./:+-]*$/)
  .meta({ title: 'an absolute path', examples: ['/dev/disk/by-id/wwn-0x5000c500a1b2c3d4'] });

/** Makers of disks count in powers of ten, and so does Ceph in its rules. */
const UNITS: Readonly<Record<string, number>> = { M: 1e6, G: 1e9, T: 1e12 };
const AMOUNT = String.raw`(\d+(?:\.\d+)?)(M|G|T)B?`;
const RANGE = new RegExp(`^(?:${AMOUNT})?(:)?(?:${AMOUNT})?$`);

const size = z
  .string()
  .transform((text, context): SizeRange => {
    const [, low, lowUnit, colon, high, highUnit] = RANGE.exec(text) ?? [];
    const from = bytes(low, lowUnit);
    const to = bytes(high, highUnit);
    const read = colon === undefined ? { from, to: from } : { from, to };
    if (read.from === undefined && read.to === undefined) {
      context.addIssue({ code: 'custom', message: 'is not a size or a range of sizes' });
      return z.NEVER;
    }
    if (read.from !== undefined && read.to !== undefined && read.from > read.to) {
      context.addIssue({ code: 'custom', message: 'begins with its larger size' });
      return z.NEVER;
    }
    return {
      ...(read.from === undefined ? {} : { from: read.from }),
      ...(read.to === undefined ? {} : { to: read.to }),
    };
  })
  .meta({ title: 'a size, or a range of sizes in quotes (M, G, T)', examples: ['"1T:4T"'] });

function bytes(amount: string | undefined, unit: string | undefined): number | undefined {
  return amount === undefined ? undefined : Number(amount) * (UNITS[unit ?? ''] ?? Number.NaN);
}

const rule = z
  .strictObject({
    empty: z.literal(true).optional().describe('Selects every empty disk, when no other filter is given.'),
    model: z
      .string()
      .min(1)
      .max(100)
      .optional()
      .describe('A part of the name of the model, as `lsblk -o MODEL` has it.'),
    size: size.optional().describe('Nominal disk size: `4T`, or a range, `"1T:4T"`, `"1T:"`.'),
    rotational: value.flag.optional().describe('true: hard disks only; false: SSDs and NVMe only.'),
    except: z
      .array(path)
      .optional()
      .describe('Disks to exclude.')
      .meta({ title: 'a list of absolute paths', examples: ['[/dev/disk/by-path/pci-0000:00:1f.2-ata-2]'] }),
  })
  .refine((given) => Object.keys(given).some((key) => key !== 'except'), {
    message: 'names no disks',
    params: { write: 'For every empty disk write { empty: true }.' },
  })
  .transform(({ empty: _empty, ...given }): DiskRule => withoutUndefined(given));

export const devices = z
  .union([z.array(path).min(1), rule])
  .meta({ title: 'a list of absolute paths, or a rule', examples: ['{ empty: true }'] })
  .register(MEANT, meant.devices);
