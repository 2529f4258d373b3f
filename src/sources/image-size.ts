// The disk space that converting an image file to raw takes: the file itself, and a sparse copy of its data.
// For qcow2 the allocated clusters are counted, since they may be compressed. For other formats the file's size stands in.
// Upstream: https://www.qemu.org/docs/master/interop/qcow2.html
import { open } from 'node:fs/promises';

const QCOW2_MAGIC = 0x51_46_49_fb;
const OFFSET_BITS = 0x00_ff_ff_ff_ff_ff_fe_00n;
const COMPRESSED = 1n << 62n;
const READS_AS_ZERO = 1n;
const EXTENDED_L2 = 1n << 4n;
/** QEMU's limit. */
const MOST_L1_BYTES = 32 * 2 ** 20;

/** Zeros beyond the end of the file. */
type Read = (position: bigint, length: number) => Promise<Buffer>;

export async function conversionBytes(path: string): Promise<number> {
  const file = await open(path);
  try {
    const { size } = await file.stat();
    const read: Read = async (position, length) =>
      (await file.read(Buffer.alloc(length), 0, length, Math.min(Number(position), size))).buffer;
    return size + ((await qcow2DataBytes(read)) ?? size);
  } finally {
    await file.close();
  }
}

/** Undefined: no valid qcow2 header. */
async function qcow2DataBytes(read: Read): Promise<number | undefined> {
  const header = await read(0n, 80);
  const [clusterBits, l1Bytes] = [header.readUInt32BE(20), header.readUInt32BE(36) * 8];
  if (header.readUInt32BE(0) !== QCOW2_MAGIC || clusterBits < 9 || clusterBits > 21 || l1Bytes > MOST_L1_BYTES)
    return undefined;
  const extended = header.readUInt32BE(4) >= 3 && (header.readBigUInt64BE(72) & EXTENDED_L2) !== 0n;
  const l1 = entries(await read(header.readBigUInt64BE(40), l1Bytes), 8);
  let clusters = 0;
  for (const offset of l1.map((entry) => entry & OFFSET_BITS).filter((each) => each !== 0n))
    // oxlint-disable-next-line no-await-in-loop
    clusters += entries(await read(offset, 2 ** clusterBits), extended ? 16 : 8).filter(holdsData).length;
  return clusters * 2 ** clusterBits;
}

function entries(table: Buffer, width: number): readonly bigint[] {
  return Array.from({ length: table.length / width }, (_, index) => table.readBigUInt64BE(index * width));
}

function holdsData(entry: bigint): boolean {
  return (entry & COMPRESSED) !== 0n || ((entry & OFFSET_BITS) !== 0n && (entry & READS_AS_ZERO) === 0n);
}
