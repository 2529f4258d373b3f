// The text of a spec without one of its hosts, for `host remove`, which deploys it but never writes the user's file. Pure.
import { isMap, isScalar, isSeq, parseDocument } from 'yaml';
import { HastackError } from '../model/error.ts';
import type { SpecPath } from './positions.ts';

/** Paths of the mappings whose keys, and of the lists whose items, are hosts. */
const BY_HOST = /^(hosts|config\.hosts|lab\.config\.hosts|services\.swift\.(devices|drain))$/;
const HOST_LISTS = /^((services|vips)\..+\.(hosts|monitors)|lab\.(ownKernel|machines))$/;
const MAY_BE_EMPTY = /^(services\.nova\.aggregates|lab)\./;

export interface SmallerSpec {
  readonly text: string;
  /** What was deleted, in the order of the file. */
  readonly paths: readonly SpecPath[];
}

export function withoutHost(text: string, host: string): SmallerSpec {
  const document = parseDocument(text, { merge: true, logLevel: 'error' });
  const paths = deleteFrom(document.contents, { host, path: [] });
  try {
    return { text: document.toString({ lineWidth: 0 }), paths };
  } catch (cause) {
    throw new HastackError({
      code: 'spec-invalid',
      message: `the spec cannot do without ${host}, whose entry has a YAML anchor that others use`,
      hint: 'move the anchor to a host that stays',
      cause,
    });
  }
}

function deleteFrom(node: unknown, { host, path }: { readonly host: string; readonly path: SpecPath }): SpecPath[] {
  const isHost = (each: unknown): boolean => isScalar(each) && (each.source ?? each.value) === host;
  if (isSeq(node)) {
    const index = HOST_LISTS.test(path.join('.')) ? node.items.findIndex(isHost) : -1;
    if (index < 0) return [];
    node.items = node.items.filter((each) => !isHost(each));
    if (node.items.length === 0 && !MAY_BE_EMPTY.test(path.join('.'))) throw onlyHost(host, path);
    return [[...path, index]];
  }
  if (!isMap(node)) return [];
  if (BY_HOST.test(path.join('.'))) {
    const named = node.items.some(({ key }) => isHost(key));
    node.items = node.items.filter(({ key }) => !isHost(key));
    return named ? [[...path, host]] : [];
  }
  return node.items.flatMap(({ key, value }) => deleteFrom(value, { host, path: [...path, String(key)] }));
}

function onlyHost(host: string, path: SpecPath): HastackError {
  return new HastackError({
    code: 'refused',
    message: `${host} is the only host in ${path.join('.')}`,
    hint: 'add another host there and run `hastack apply`; migrate any volumes or images on the old host, then remove it',
  });
}
