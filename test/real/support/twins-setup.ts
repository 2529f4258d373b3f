// Vitest's global set-up for `npm run test:full`: HASTACK_DEPLOY=NAME deploys those twins of specs/twins.json, names
// them in HASTACK_TWINS and removes them after the run. With HASTACK_DEPLOYED_BY, an earlier release deploys them, and this
// checkout takes over beside the resident tenant.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseDocument, stringify } from 'yaml';
import type { TestCloud as Cloud } from './test-cloud.ts';

const ROOT = join(import.meta.dirname, '../../..');

/** What `hastack init` writes with these flags, unedited. */
interface Initialised {
  readonly init: string;
}

interface Edited {
  readonly spec: string;
  /** Values by their dotted path in the spec. */
  readonly set?: Readonly<Record<string, unknown>>;
  /** The tenant takes the first edge network, which leaves the spec's own to tests that create an external network. */
  readonly firstNetworks?: object;
  /** An earlier release, which deploys them. The test takes them over itself. */
  readonly deployedBy?: string;
}

type Twins = Initialised | Edited;

function twinsNamed(name: string): Twins {
  const all = JSON.parse(readFileSync(join(ROOT, 'test/real/specs/twins.json'), 'utf8')) as Record<string, Twins>;
  const twins = all[name];
  if (twins === undefined) throw new Error(`HASTACK_DEPLOY=${name}: expected one of ${Object.keys(all).join(', ')}`);
  return twins;
}

export function specOfTwins(name: string): string {
  const twins = twinsNamed(name);
  if ('init' in twins)
    return execFileSync(join(ROOT, 'hastack'), `init --yes ${twins.init} -o -`.split(' '), {
      stdio: 'pipe',
    }).toString();
  const document = parseDocument(readFileSync(join(ROOT, twins.spec), 'utf8'));
  for (const [path, value] of Object.entries(twins.set ?? {})) document.setIn(path.split('.'), value);
  const spec = document.toJS() as { readonly networks: object };
  return stringify({ ...spec, networks: { ...twins.firstNetworks, ...spec.networks } });
}

export async function setup(): Promise<(() => Promise<void>) | undefined> {
  const name = process.env['HASTACK_DEPLOY'];
  if (name === undefined || process.env['HASTACK_TWINS'] !== undefined) return undefined;
  // Not at the top: vitest loads this file before compile.mjs has built the programs that the lab imports.
  const { TestCloud } = await import('./test-cloud.ts');
  const cloud = await TestCloud.open(specOfTwins(name));
  try {
    await deploy(cloud, twinsNamed(name));
  } catch (error) {
    await cloud.close();
    throw error;
  }
  process.env['HASTACK_TWINS'] = cloud.original;
  return async () => cloud.close();
}

async function deploy(cloud: Cloud, twins: Twins): Promise<void> {
  const deployedBy = 'deployedBy' in twins ? twins.deployedBy : undefined;
  const release = deployedBy ?? (process.env['HASTACK_DEPLOYED_BY'] || undefined);
  const { earlierRelease } = await import('./earlier-release.ts');
  const program = release === undefined ? undefined : await earlierRelease(release, dirname(cloud.original));
  await cloud.up(program);
  await cloud.hastack('apply', { program });
  if (program === undefined || deployedBy !== undefined) return;
  const { moveIn } = await import('./tenant/tenant.ts');
  await moveIn(await cloud.lab());
  await cloud.hastack('apply --yes');
}
