// The SPEC argument that most commands take, and what they do first: read the spec and insist that it is valid.
import type { Files } from './world.ts';

export const DEFAULT_SPEC = 'cluster.yaml';

export const specArgument = {
  parse: parsePath,
  placeholder: 'SPEC',
  brief: 'The spec of the cluster',
  default: DEFAULT_SPEC,
} as const;

/** Among words where the spec may be left out: a spec is a path, other words are names. */
export function isSpecPath(word: string): boolean {
  return /\.ya?ml$/i.test(word) || word.includes('/');
}

/**
 * For commands that read either paths or a cluster. Without a path they take ./cluster.yaml: always if a flag asks
 * for a cluster, so that the error names the missing file, and otherwise if it exists.
 */
export async function impliedSpec(
  files: Pick<Files, 'readIfThere'>,
  paths: readonly string[],
  needsCluster: boolean,
): Promise<string | undefined> {
  if (paths.length > 0) return undefined;
  return needsCluster || (await files.readIfThere(DEFAULT_SPEC)) !== undefined ? DEFAULT_SPEC : undefined;
}

function parsePath(text: string): string {
  if (text.trim() === '') throw new Error('must not be empty');
  return text;
}
