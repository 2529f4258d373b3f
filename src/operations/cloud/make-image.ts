// Images in Glance, from a file of this machine, an address, or a distribution whose images are known. Nothing is uploaded
// that has not the checksum it should have; an image whose upload was stopped is made anew.
// Upstream: https://docs.openstack.org/api-ref/image/v2/
import { dirname, isAbsolute, join } from 'node:path';
import { ownName } from '../../model/cloud-objects.ts';
import type { FieldChange, Fields, WantedObject } from '../../model/cloud-objects.ts';
import { HastackError } from '../../model/error.ts';
import { checksumOf, downloadText, requireReadable, withDownload } from '../../net/download.ts';
import { importStaged, needsImport } from './import-image.ts';
import { propertiesIn, removeMarked, send, textIn } from './maker.ts';
import type { Maker, Making } from './maker.ts';
import { notesFor, tagsWith } from './mark.ts';
import type { RawImage } from './raw.ts';

/** An image of tens of GB over a slow line. */
const TRANSFER_MS = 4 * 3_600_000;
const LIST_MS = 60_000;

export const imageMaker: Maker = {
  create: async (making, object) => withSource(making, object, async (path) => upload(making, object, path)),
  update: async (making, { object, found, fields }) => {
    const settings = fields.filter(({ field }) => field !== 'uploaded');
    if (settings.length < fields.length && !(await isActive(making, found.id))) {
      if (!found.made) throw withoutData(object);
      await removeMarked(making, 'image', found.id);
      making.ids.add('image', object.key, await imageMaker.create(making, object));
      return;
    }
    if (settings.length > 0) await patchImage(making, found.id, settings.flatMap(patchesFor));
  },
  remove: async (making, { id }) => {
    await removeMarked(making, 'image', id);
  },
};

export async function patchImage({ session, signal }: Making, id: string, body: readonly unknown[]): Promise<void> {
  const headers = { 'content-type': 'application/openstack-images-v2.1-json-patch' };
  await session.request('image', { method: 'PATCH', path: `/images/${id}`, headers, body, signal });
}

/** Glance finishes an import even if the run that started it was killed. */
async function isActive(making: Making, id: string): Promise<boolean> {
  return (await send<RawImage>(making, `image GET /images/${id}`)).status === 'active';
}

const WORDS: Readonly<Record<string, string>> = { minDisk: 'min_disk', minRam: 'min_ram', visibility: 'visibility' };

function patchesFor({ field, to }: FieldChange): readonly unknown[] {
  if (field === 'properties')
    return Object.entries(propertiesIn(to)).map(([name, value]) => ({
      op: 'add',
      path: `/${name.replaceAll('~', '~0').replaceAll('/', '~1')}`,
      value,
    }));
  return [{ op: 'replace', path: `/${WORDS[field]}`, value: to }];
}

async function upload(making: Making, object: WantedObject, file: string): Promise<string> {
  const imported = await needsImport(making, textIn(object.once?.['format']));
  const create = async (): Promise<string> => createImage(making, object, { file, imported });
  if (!imported || making.guardConversion === undefined) return create();
  return making.guardConversion({ name: ownName(object.key), file, at: object.at }, create);
}

async function createImage(
  making: Making,
  { key, fields, once = {} }: WantedObject,
  { file, imported }: { readonly file: string; readonly imported: boolean },
): Promise<string> {
  const { id } = await send<{ readonly id: string }>(making, 'image POST /images', {
    ...propertiesIn(fields['properties']),
    name: ownName(key),
    disk_format: once['format'],
    container_format: 'bare',
    visibility: fields['visibility'],
    min_disk: fields['minDisk'],
    min_ram: fields['minRam'],
    tags: tagsWith(making.mark, notesFor(key)),
  });
  await making.session.request('image', {
    method: 'PUT',
    path: `/images/${id}/${imported ? 'stage' : 'file'}`,
    bodyFile: file,
    deadlineMs: TRANSFER_MS,
    signal: making.signal,
  });
  if (imported) await importStaged(making, id, TRANSFER_MS);
  return id;
}

/** `use` gets the file only when it is what it should be. */
async function withSource<T>(making: Making, object: WantedObject, use: (path: string) => Promise<T>): Promise<T> {
  const { file, url = '', checksum, checksums } = textsOf(object.once ?? {});
  const { clock, signal, scratch } = making;
  const verified = async (path: string, expected: string | undefined): Promise<T> => {
    await requireReadable(path);
    if (expected !== undefined) await verify(path, expected);
    return use(path);
  };
  if (file !== undefined) return verified(isAbsolute(file) ? file : join(dirname(object.at.file), file), checksum);
  const listed = checksums === undefined ? checksum : await listedChecksum(making, checksums, url);
  const transfer = { url, clock, signal, deadlineMs: TRANSFER_MS };
  return withDownload(transfer, join(scratch, encodeURIComponent(object.key)), async (path) => verified(path, listed));
}

async function listedChecksum({ clock, signal }: Making, list: string, image: string): Promise<string> {
  const name = decodeURIComponent(new URL(image).pathname.split('/').at(-1) ?? '');
  const found = checksumIn(await downloadText({ url: list, clock, signal, deadlineMs: LIST_MS }), name);
  if (found === undefined) throw new Error(`${list} does not list ${name}`);
  return found;
}

function textsOf(once: Fields): Readonly<Record<string, string | undefined>> {
  return Object.fromEntries(Object.entries(once).filter(([, value]) => typeof value === 'string')) as Record<
    string,
    string
  >;
}

/** Lists of sha256sum (`HASH  NAME`, `HASH *NAME`) and of BSD (`SHA256 (NAME) = HASH`). */
export function checksumIn(list: string, name: string): string | undefined {
  const hashes = list.split(/\r?\n/).flatMap((line) => {
    const [, bsdName, bsdHash] = /^SHA\d+ \((.+)\) = ([0-9a-f]+)\s*$/i.exec(line) ?? [];
    const [, hash, plainName] = /^([0-9a-f]+) [ *](.+?)\s*$/i.exec(line) ?? [];
    return (bsdName ?? plainName) === name ? [(bsdHash ?? hash ?? '').toLowerCase()] : [];
  });
  const found = hashes.find(({ length }) => length === 64 || length === 128);
  return found === undefined ? undefined : `${found.length === 64 ? 'sha256' : 'sha512'}:${found}`;
}

async function verify(path: string, checksum: string): Promise<void> {
  const [algorithm, expected] = checksum.split(':');
  const found = await checksumOf(path, algorithm === 'sha512' ? 'sha512' : 'sha256');
  if (found !== expected) throw new Error(`the image has the checksum ${algorithm}:${found}, not ${checksum}`);
}

function withoutData({ key, at }: WantedObject): HastackError {
  return new HastackError({
    code: 'refused',
    message: `the cloud has an image ${ownName(key)} without data, and hastack did not make it`,
    hint: 'remove it (openstack image delete), or give yours another name',
    at,
  });
}
