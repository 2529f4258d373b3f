// Loads the parts that scripts/bundle.mjs makes of the program, with the bytecode that it left beside the large ones.
// Without bytecode for this Node a part is compiled as ever. Why: docs/design/0045-the-build-keeps-bytecode.md
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { Script } from 'node:vm';
import { crc32 } from 'node:zlib';

interface Part {
  exports: unknown;
}

const SEAL_BYTES = 4;
const loaded = new Map<string, Part>();
const requireOfNode = createRequire(import.meta.url);

/** What the part exports. `name` is as `require` takes it; the parts are beside this file. */
export function load(name: string): unknown {
  if (!name.startsWith('./')) return requireOfNode(name);
  const known = loaded.get(name);
  if (known !== undefined) return known.exports;
  const path = join(import.meta.dirname, name);
  const body = scriptOf(path).runInThisContext() as (...scope: readonly unknown[]) => void;
  const part: Part = { exports: {} };
  loaded.set(name, part);
  try {
    body(part.exports, load, part, path);
  } catch (error) {
    loaded.delete(name);
    throw error;
  }
  return part.exports;
}

export function scriptOf(path: string): Script {
  const source = readFileSync(path);
  return new Script(`(function (exports, require, module, __filename) {${source.toString()}\n})`, {
    filename: path,
    cachedData: bytecodeOf(path, source),
  });
}

/** For the build to write. */
export function bytecodeFile(path: string, script: Script): { readonly path: string; readonly content: Buffer } {
  const bytecode = script.createCachedData();
  return { path: bytecodePath(path), content: Buffer.concat([bytecode, sealOf(readFileSync(path), bytecode)]) };
}

function bytecodePath(path: string): string {
  return `${path}.bytecode`;
}

function bytecodeOf(path: string, source: Buffer): Buffer | undefined {
  try {
    const content = readFileSync(bytecodePath(path));
    const bytecode = content.subarray(0, -SEAL_BYTES);
    return sealOf(source, bytecode).equals(content.subarray(-SEAL_BYTES)) ? bytecode : undefined;
  } catch {
    return undefined;
  }
}

/** V8 compares only its version, its flags and the length of the source: it would run damaged or outdated bytecode. */
function sealOf(source: Buffer, bytecode: Buffer): Buffer {
  const node = JSON.stringify([process.platform, process.arch, process.versions]);
  const seal = Buffer.alloc(SEAL_BYTES);
  seal.writeUInt32BE(crc32(bytecode, crc32(source, crc32(node))));
  return seal;
}
