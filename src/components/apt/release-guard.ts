// Refuses a plan whose release is not the one that a host has installed, and shows an unfinished upgrade in `status`.
// Hosts are asked for their packages only when the plan adds, changes or removes the release's archive.
import { listed } from '../../lib/text.ts';
import type { ClusterCheck } from '../../model/cluster-check.ts';
import type { Guard, GuardContext, Refusals } from '../../model/guard.ts';
import { releaseOn, versionOfPackage } from '../../model/release.ts';
import { sh } from '../../remote/shell.ts';
import { ARCHIVE_SOURCES, servicesOfPackages } from './openstack-archive.ts';

/** On each host during an upgrade: its downloads and its progress (docs/reference/formats.md). */
export const UPGRADE_DIRECTORY = '/var/lib/hastack/upgrade';

export const releaseGuard: Guard = { order: 5, refusals: otherReleases };

async function otherReleases({ cluster, deployed, changes, sessions, signal }: GuardContext): Promise<Refusals> {
  const hosts = changes.filter(({ resource }) => resource === `file:${ARCHIVE_SOURCES}`).map(({ host }) => host);
  const asked = hosts.map(async (host) => {
    const { version, majors } = releaseOn(cluster, host);
    const own = deployed.filter((each) => each.hosts.some(({ name }) => name === host));
    const services = servicesOfPackages(own.flatMap(({ component }) => component.packages ?? []));
    const names = services.filter((name) => name in majors).map((name) => `python3-${name}`);
    const text = sh`dpkg-query -W -f ${'${Package} ${Version}\\n'} -- ${names} 2>/dev/null || :`;
    const result = names.length === 0 ? undefined : await sessions.get(host)?.run({ text, timeout: 30 }, signal);
    const found = [...(result?.stdout ?? '').matchAll(/^python3-(\S+) (\S+)$/gm)];
    const other = found.map(([, name = '', has = '']) => versionOfPackage(name, has)).find((each) => each !== version);
    return other === undefined ? [] : [`${host} has ${other}`];
  });
  const others = (await Promise.all(asked)).flat();
  if (others.length === 0) return [];
  return [
    {
      group: 'release',
      reason: `the spec has the release ${cluster.release}, but ${listed(others)}`,
      hint: `Only \`hastack upgrade --to ${cluster.release}\` changes the release. Run it, or correct \`release\` in the spec.`,
    },
  ];
}

export const mixedReleases: ClusterCheck = {
  name: 'OpenStack release',
  read: () => ({ text: `cat ${UPGRADE_DIRECTORY}/stage 2>/dev/null || :`, timeout: 10 }),
  judge(readings) {
    const stages = [...readings].flatMap(([host, text]) => {
      const [, stage, from, to] = /^([a-z]+) (\S+) (\S+)$/m.exec(text) ?? [];
      const runs = { downloaded: from, installed: to, done: to }[stage ?? ''] ?? `between ${from} and ${to}`;
      const detail = `${runs}; finish with \`hastack upgrade --to ${stage === 'back' ? from : to}\``;
      return stage === undefined ? [] : [{ host, stage, detail }];
    });
    return stages.every(({ stage }) => stage === 'downloaded')
      ? []
      : stages.map(({ host, detail }) => ({ host, ok: false, detail }));
  },
};
