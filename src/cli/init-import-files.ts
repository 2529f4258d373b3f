// Reads the files of another deployer for `hastack init`: those named, and those that Kolla-Ansible loads from beside them.
import { dirname, join, relative, resolve } from 'node:path';
import { HastackError } from '../model/error.ts';
import { readPaths } from '../sources/read-paths.ts';
import type { SourceFile } from '../sources/source-file.ts';
import type { Lost } from '../spec/import/found.ts';
import type { CustomConfig } from '../spec/import/kolla-ceph.ts';
import { customConfigOf } from '../spec/import/kolla.ts';
import type { KollaFiles } from '../spec/import/kolla.ts';

interface Directories {
  readonly cwd: string;
  readonly spec: string;
}

export async function readNamed(path: string, cwd: string): Promise<SourceFile> {
  const { files, skipped } = await readPaths([path], cwd);
  const [file] = files;
  if (file !== undefined && files.length === 1) return normalized(file);
  const message = `${path} cannot be taken over: ${skipped[0]?.why ?? 'it is not one file'}`;
  throw new HastackError({ code: 'usage', message, hint: 'name the file itself' });
}

export async function kollaFiles(
  main: SourceFile,
  inventory: SourceFile,
  directories: Directories,
): Promise<KollaFiles & { readonly unread: readonly Lost[] }> {
  const unread: Lost[] = [];
  const variablesIn = async (folder: string, loaded: RegExp) => {
    const found = await readFolder(folder, directories);
    return [...(found?.paths.keys() ?? [])].toSorted().flatMap((name) => {
      const [path, text] = [join(folder, name), found?.texts.get(name)];
      if (text !== undefined && loaded.test(name))
        return [{ path, text, name: name.replace(/\/.*|\.(?:ya?ml|json)$/, '') }];
      unread.push({ at: { file: path }, message: 'this file is not imported' });
      return [];
    });
  };
  const scopedTo = async (scope: 'host' | 'group') => {
    const files = await variablesIn(
      join(dirname(inventory.path), `${scope}_vars`),
      /^[^/]+$|\/[^.~]+$|\.(?:ya?ml|json)$/,
    );
    return files.map((file) => ({ ...file, scope }));
  };
  const globals = [
    main,
    ...(await variablesIn(join(dirname(main.path), 'globals.d'), /^[^/]+\.(?:ya?ml|json)$/)),
  ] as const;
  const scoped = [...(await scopedTo('group')), ...(await scopedTo('host'))];
  const beside = join(dirname(main.path), 'config');
  const config =
    (await readFolder(customConfigOf(globals) ?? beside, directories)) ?? (await readFolder(beside, directories));
  return {
    globals,
    inventory,
    scoped,
    config: config ?? { folder: beside, paths: new Map(), texts: new Map() },
    specPath: (path) => specPath(path, directories),
    unread,
  };
}

/** Undefined: there is no such folder here. */
async function readFolder(folder: string, directories: Directories): Promise<CustomConfig | undefined> {
  const found = await readPaths([folder], directories.cwd).catch(() => undefined);
  if (found === undefined) return undefined;
  const { files, links, skipped } = found;
  return {
    folder,
    paths: new Map(
      [...files, ...links, ...skipped].map(({ path }) => [relative(folder, path), specPath(path, directories)]),
    ),
    texts: new Map(files.map(normalized).map(({ path, text }) => [relative(folder, path), text])),
  };
}

/** Paths in a spec are relative to it; what is elsewhere keeps its own. */
function specPath(path: string, { cwd, spec }: Directories): string {
  if (path.startsWith('~')) return path;
  const short = relative(spec, resolve(cwd, path));
  return short.startsWith('..') ? resolve(cwd, path) : short;
}

/** With whatever ends its lines, and copied from pages: keys and values that count are plain letters. */
function normalized(file: SourceFile): SourceFile {
  const text = file.text
    .replace(/^\uFEFF/, '')
    .replaceAll(/\r\n?/g, '\n')
    .replaceAll('\u00A0', ' ');
  return { ...file, text };
}
