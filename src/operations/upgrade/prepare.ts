// What comes before an upgrade changes anything: the hosts match the spec and are healthy, the services' checks pass,
// the packages are on every host, and a rehearsal has passed with them.
import { planCluster } from '../../engine/plan.ts';
import { onHosts } from '../../engine/parallel.ts';
import { HastackError } from '../../model/error.ts';
import { awaitHealthy } from '../../run/await-healthy.ts';
import { NO_RENEWAL } from '../../run/identity/identity.ts';
import { renewIdentity } from '../../run/run.ts';
import type { Rehearsal } from '../../store/upgrade-rehearsal.ts';
import { firstHosts, upgradeChecks } from './databases.ts';
import { forgetUpgrade, step } from './hosts.ts';
import type { UpgradeHost, Work } from './hosts.ts';
import { download } from './packages.ts';
import type { Versions } from './packages.ts';

const HEALTHY_SECONDS = 60;

export async function prepareHosts(work: Work, hosts: readonly UpgradeHost[]): Promise<void> {
  const { run, connections } = work;
  await step(work, 'the cloud is healthy and matches the spec', async () => {
    await requireOnlyTheRelease(work);
    await awaitHealthy(run, connections.sessions, HEALTHY_SECONDS);
  });
  await step(work, "the services' upgrade checks", async () => {
    await Promise.all(firstHosts(hosts).map(async (host) => upgradeChecks(work, host)));
  });
  await step(work, 'download packages', async () => {
    const byName = new Map(hosts.map((host) => [host.name, host]));
    const { failed } = await onHosts(run.engine, [...byName.keys()], async (name) =>
      download(work, byName.get(name) as UpgradeHost),
    );
    const [first] = failed.values();
    if (first === undefined) return;
    await forgetUpgrade(work, hosts);
    throw new HastackError({ code: 'refused', message: `${first.message}. Nothing was changed.`, hint: first.hint });
  });
}

/** The hosts' own applies leave out what is done once for the cluster. */
async function requireOnlyTheRelease({ run, connections, from, to }: Work): Promise<void> {
  const input = { ...run.input, cluster: { ...run.input.cluster, release: from } };
  const { desired } = await renewIdentity({ ...run, input }, NO_RENEWAL);
  const { changes, unread } = (await planCluster(run.engine, desired, connections)).plan;
  const [away, change] = [unread[0], changes[0]];
  if (away !== undefined) throw refused(away.reason, `an upgrade needs every host: bring ${away.host} back first`);
  if (change === undefined) return;
  throw refused(
    `with the release ${from}, the hosts differ from the spec, for example in ${change.resource} on ${change.host}`,
    `if they run ${from}, first \`hastack apply\` with \`release: ${from}\`. If they run ${to}, there is nothing to upgrade`,
  );
}

export function requireRehearsal(rehearsal: Rehearsal | undefined, to: string, planned: Versions): void {
  const hint = `run \`hastack upgrade --to ${to} --rehearse\`, or waive that with --skip-rehearsal`;
  if (rehearsal?.to !== to) throw refused(`no upgrade to ${to} has been rehearsed`, hint);
  if (rehearsal.failure !== undefined)
    throw refused(`the rehearsal of ${rehearsal.at} failed: ${rehearsal.failure}`, hint);
  // Servers also have packages that twins lack.
  const other = Object.keys(planned).find((name) => (rehearsal.packages[name] ?? planned[name]) !== planned[name]);
  if (other !== undefined)
    throw refused(
      `the rehearsal had ${other} ${rehearsal.packages[other]}, and the hosts would get ${planned[other]}`,
      hint,
    );
}

function refused(message: string, hint: string): HastackError {
  return new HastackError({ code: 'refused', message: `${message}. Nothing was changed.`, hint });
}
