// The members of an OVA, which is an uncompressed tar archive. They are read in place: nothing is ever unpacked.
// Unlike tar-stream.ts this skips over data, knows sizes beyond 8 GiB, and refuses anything but plain files at the top level.
// Standards: DMTF DSP0243, POSIX.1-2001 pax(1).
import { badSource, isPlainFileName } from '../model/source-vm.ts';
import { readAt } from './file-range.ts';
import type { FileRange, Folder } from './file-range.ts';
import { BLOCK, checksumFits, octal, paxPath, textAt } from './tar.ts';

const MOST_HEADERS = 1000;
const LONGEST_EXTENSION = 65_536;
const EXPORT_AGAIN =
  'export or copy it again. An OVA is an uncompressed tar archive of plain files, without directories';

interface Header {
  readonly name: string;
  readonly type: string;
  readonly size: number;
}

export async function ovaFolder(archive: FileRange): Promise<Folder> {
  const refuse = (message: string) => badSource({ file: archive.name }, message, EXPORT_AGAIN);
  const members = new Map<string, FileRange>();
  let extended: Partial<Header> = {};
  for (let position = 0, count = 0; position < archive.size; count += 1) {
    // oxlint-disable-next-line no-await-in-loop
    const block = await readAt(archive, position, BLOCK);
    if (block.every((byte) => byte === 0)) break;
    if (!checksumFits(block))
      throw refuse(position === 0 ? 'this is not a tar archive' : `damaged at byte ${position}`);
    if (count >= MOST_HEADERS) throw refuse(`it has more than ${MOST_HEADERS} members`);
    const header = { ...headerOf(block), ...extended };
    const name = header.name.replace(/^\.\//, '');
    const offset = position + BLOCK;
    if (offset + header.size > archive.size) throw refuse(`the archive ends in the middle of ${name}`);
    const member = { ...archive, name: `${archive.name}(${name})`, offset, size: header.size };
    position = offset + Math.ceil(header.size / BLOCK) * BLOCK;
    // oxlint-disable-next-line no-await-in-loop
    extended = 'Lx'.includes(header.type) ? await extensionIn(member, header.type) : {};
    if ('Lxg'.includes(header.type) || (header.type === '5' && name === '')) continue;
    if (!'0\0'.includes(header.type)) throw refuse(`its member ${name} is a link or another kind of special file`);
    if (!isPlainFileName(name)) throw refuse(`its member ${name} is not at the top level of the archive`);
    if (members.has(name)) throw refuse(`it has two members called ${name}`);
    members.set(name, member);
  }
  return { names: [...members.keys()], file: async (name) => members.get(name) };
}

function headerOf(block: Buffer): Header {
  // GNU's headers have other fields where POSIX has the prefix.
  const prefix = textAt(block, 257, 6) === 'ustar' ? textAt(block, 345, 155) : '';
  return {
    name: [prefix, textAt(block, 0, 100)].filter((part) => part !== '').join('/'),
    type: String.fromCodePoint(block[156] ?? 0),
    size: block[124] === 0x80 ? Number(block.readBigUInt64BE(128)) : octal(block, 124, 12),
  };
}

/** What a GNU long name or a pax header says of the next member. */
async function extensionIn(member: FileRange, type: string): Promise<Partial<Header>> {
  const data = await readAt(member, 0, Math.min(member.size, LONGEST_EXTENSION));
  if (type === 'L') return { name: textAt(data, 0, data.length) };
  const [name, size] = [paxPath(data), /^\d+ size=(\d+)$/m.exec(data.toString())?.[1]];
  return {
    ...(name !== undefined && { name }),
    ...(size !== undefined && { size: Number(size) }),
    ...(data.includes(' GNU.sparse.') && { type: 'S' }),
  };
}
