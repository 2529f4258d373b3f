// The console as it is served, over a cluster and a cloud that are made up, in a real browser.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { rolldown } from 'rolldown';
import { COMPONENTS } from '../../src/components/registry.gen.ts';
import { systemClock } from '../../src/lib/system-clock.ts';
import { systemRandom } from '../../src/lib/system-random.ts';
import type { Cluster } from '../../src/model/cluster.ts';
import { clusterComponents } from '../../src/run/desired.ts';
import { ensureIdentity, WHAT_IS_DUE } from '../../src/run/identity/identity.ts';
import { Cloud } from '../../src/server/cloud.ts';
import { openConsole } from '../../src/server/console.ts';
import type { Console } from '../../src/server/console.ts';
import { fakeCloud } from '../../src/server/testing/fake-cloud.ts';
import type { FakeCloud } from '../../src/server/testing/fake-cloud.ts';
import { livingHosts } from '../../src/server/testing/living-hosts.ts';
import type { LivingHosts } from '../../src/server/testing/living-hosts.ts';
import { checkSpec } from '../../src/spec/check.ts';
import { openSecrets } from '../../src/store/secrets.ts';
import { openStateDirectory } from '../../src/store/state-directory.ts';
import { openTab } from './chromium.ts';
import type { Tab } from './chromium.ts';
import { handsOn } from './console-hands.ts';
import type { Hands } from './console-hands.ts';

const REPOSITORY = join(import.meta.dirname, '..', '..');

export interface ConsoleWorld extends Hands, Tab {
  readonly hosts: LivingHosts;
  readonly api: FakeCloud;
  readonly console: Console;
}

/** Five servers with monitoring, and so many more compute hosts. Somebody who may act has logged in. */
export async function consoleWorld(wanted: {
  readonly moreHosts: number;
  readonly instances: number;
}): Promise<ConsoleWorld> {
  const folder = mkdtempSync(join(tmpdir(), 'hastack-console-page-'));
  const cluster = madeUp(wanted.moreHosts);
  await giveState(cluster, join(folder, 'state'));
  const hosts = livingHosts(cluster, systemClock, join(folder, 'state'));
  const computes = cluster.hosts.filter(({ roles }) => roles.includes('compute')).map(({ name }) => name);
  const api = await fakeCloud(wanted.instances, computes);
  const login = { url: api.url, user: 'admin', password: 'secret', project: { name: 'admin' } };
  const cloud = new Cloud({ login, trust: {}, owner: 'cloud', clock: systemClock });
  const console = await openConsole({
    input: hosts.input,
    cloud,
    twins: false,
    drilling: { program: ['false'], tolerance: 1, image: async () => undefined },
    checkPassword: async (given) => cloud.visitor(given),
    listen: { address: '127.0.0.1', port: 0 },
    isOurs: (name) => name === '127.0.0.1',
    script: await pageScript(),
    version: '1.2.3',
    on: {
      entered: () => undefined,
      failed: (error) => {
        throw error;
      },
    },
  });
  const tab = await openTab();
  const { page } = tab;
  const hands = handsOn(page);
  await page.goto(`http://127.0.0.1:${console.port}/log-in?token=${console.invite('act')}`);
  await hands.until(`document.querySelector('main h1') !== null`);
  return {
    hosts,
    api,
    console,
    ...tab,
    ...hands,
    async close() {
      await tab.close();
      await console.close();
      await api.close();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

/** As scripts/bundle.mjs makes it. */
async function pageScript(): Promise<string> {
  const input = { console: 'src/console/main.ts' };
  const pages = await rolldown({ cwd: REPOSITORY, input, platform: 'browser' });
  const { output } = await pages.generate({ format: 'esm', minify: true });
  await pages.close();
  return output[0].code;
}

function madeUp(moreHosts: number): Cluster {
  const spec = readFileSync(join(REPOSITORY, 'examples', 'five-servers.yaml'), 'utf8');
  const { cluster } = checkSpec(spec, 'cluster.yaml');
  const compute = cluster?.hosts.find(({ name }) => name === 'cmp2');
  if (cluster === undefined || compute === undefined) throw new Error('the example is invalid');
  const more = Array.from({ length: moreHosts }, (_, index) => ({
    ...compute,
    name: `cmp${index + 3}`,
    domains: { rack: `r${(index % 20) + 1}` },
  }));
  return { ...cluster, hosts: [...cluster.hosts, ...more], services: { ...cluster.services, monitoring: {} } };
}

/** The secrets of a cluster that was deployed from here. */
async function giveState(cluster: Cluster, root: string): Promise<void> {
  const state = openStateDirectory(root);
  const keeper = await openSecrets({ ...state, recipients: [], random: systemRandom });
  const deployed = clusterComponents(cluster, COMPONENTS);
  await ensureIdentity({ cluster, deployed, renew: WHAT_IS_DUE, clock: systemClock, keeper });
}
