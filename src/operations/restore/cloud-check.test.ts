// The corrections that components declare reach the gate, also without Nova and Cinder.
import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { withBackups } from '../../../test/support/sample-backups.ts';
import { sampleCluster } from '../../../test/support/sample-cluster.ts';
import { COMPONENTS } from '../../components/registry.gen.ts';
import { FakeTransport } from '../../remote/fake.ts';
import { clusterContext } from '../../run/context.ts';
import { clusterComponents } from '../../run/desired.ts';
import { placeholderIdentity } from '../../run/identity/placeholder-identity.ts';
import { backupParts, quietUnits } from '../backup/backup-parts.ts';
import type { BackupTools } from '../backup/tools.ts';
import { componentCorrections } from './after-restore.ts';
import { checkCloud } from './cloud-check.ts';
import type { Restoring } from './restore.ts';

const cluster = withBackups(sampleCluster());
const deployed = clusterComponents(cluster, COMPONENTS).filter(
  ({ component }) => !['nova-compute', 'cinder'].includes(component.id),
);
const context = { cluster, deployed, identity: placeholderIdentity(cluster, deployed) };

async function gateOf(only: string) {
  const transport = new FakeTransport(new Map([['ctl1', () => ({ code: 1, stdout: '', stderr: '' })]]));
  const tools = { sessions: new Map([['ctl1', await transport.connect('ctl1')]]) } as unknown as BackupTools;
  const streams = backupParts(context).flatMap((backup) =>
    backup.name === only ? [{ part: { name: only }, backup, host: 'ctl1' }] : [],
  );
  expect(streams).toHaveLength(1);
  const restoring = { key: 'abcdef', streams } as unknown as Restoring;
  const { scripts } = componentCorrections(context);
  return (await checkCloud(tools, { ctx: clusterContext(context), restoring, accept: false, scripts })).gate;
}

it("corrects the backup scheduler's records when the databases are restored, and only then", async () => {
  expect(await (await gateOf('galera'))?.decide?.()).toEqual({
    corrections: expect.objectContaining({ galera: expect.stringMatching(/USE hastack_backups;.*'hold'/s) }),
  });
  expect(await gateOf('rabbitmq')).toBeUndefined();
});

it('corrects them also while scheduled backups are off, if the backup has them', () => {
  const { scripts, notices } = componentCorrections({ ...context, deployed: [] });
  const sent = (useStatus: number): string => {
    const mariadb = `mariadb() { [ $# = 0 ] || return ${useStatus}; cat; }`;
    return execFileSync('sh', ['-euc', [mariadb, ...scripts].join('\n')], { encoding: 'utf8' });
  };
  expect([sent(0), sent(1), notices]).toEqual([expect.stringContaining('pending/restore'), '', []]);
  expect(componentCorrections(context).notices).toEqual([expect.stringContaining('hastack backups release')]);
});

it('stops the backup scheduler until then', () => {
  expect(quietUnits(context).get('ctl1')).toEqual(
    expect.arrayContaining(['hastack-backups-tick.timer', 'hastack-backups.service']),
  );
});
