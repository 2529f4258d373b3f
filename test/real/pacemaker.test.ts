// What `status`, `plan`, `check --hosts`, `recover` and `maintenance` make of a real Pacemaker. On twins that are up, deployed to
// and healthy, with `engine: pacemaker` and a board for each of at least three controllers. One of them is fenced:
//   HASTACK_TWINS=examples/pacemaker-all.yaml npx vitest run --project real test/real/pacemaker.test.ts
// With HASTACK_REPLACE=1 one is also wiped while it cannot be fenced, and replaced, which takes minutes more.
// HASTACK_REBOOT=all reboots every host in turn; with names only those, when the control hosts were rebooted before.
import { setTimeout as sleep } from 'node:timers/promises';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import type { PacemakerOverview } from '../../src/components/pacemaker/overview.ts';
import { agentPath } from '../../src/components/shared/unit-agent.ts';
import type { Status } from '../../src/operations/status/flow.ts';
import { parseXml, xmlAttribute, xmlElements } from '../../src/formats/xml-read.ts';
import type { FindingReport } from '../../src/model/finding.ts';
import type { Plan } from '../../src/model/resource.ts';
import type { RecoverReport } from '../../src/operations/recover/report.ts';
import { MINUTES, say, until } from './support/lab-tools.ts';
import { SPEC, TWINS, hastack, healthy, json, on } from './support/running-twins.ts';
import { withResidentTenant } from './support/tenant/hooks.ts';

withResidentTenant({ mayReboot: true });

const REBOOT = process.env['HASTACK_REBOOT'];

describe.skipIf(TWINS === undefined)('a cluster with Pacemaker', { timeout: 6 * MINUTES }, () => {
  /** The member that decides, and another one. */
  let stays = '';
  let goes = '';

  beforeAll(async () => {
    await healthy();
    const { controller, nodes } = await overview();
    stays = controller ?? '';
    goes = nodes.findLast(({ host, runs }) => host !== stays && runs.includes('memcached'))?.host ?? '';
  }, 5 * MINUTES);

  const disableFencing = async (): Promise<string> =>
    on(stays, `crm_resource --resource fence-${goes} --meta --set-parameter target-role --parameter-value Stopped`);
  const seenAs = async (state: string): Promise<void> =>
    until(
      `${goes} is ${state}`,
      90,
      async () => (await on(stays, 'crm_mon --output-as=xml')).match(`<node name="${goes}" .*${state}`) !== null,
    );

  it('check --hosts finds the one member that has a wrong password for a board', async () => {
    const file = `/etc/hastack/fencing/${stays}`;
    await on(goes, `sed -i '1a printf wrong; exit' ${file}`);
    onTestFinished(async () => void (await on(goes, `sed -i '/^printf wrong; exit$/d' ${file}`)));
    const { findings, undecided } = await json<FindingReport>('check', '--hosts');
    expect([...findings, ...undecided].filter(({ rule }) => rule === 'host.fencing')).toMatchObject([
      { severity: 'warning', message: expect.stringMatching(`^${goes} cannot fence ${stays}: `) },
    ]);
  });

  it('status names a service that it has given up and a stopped fence device; recover starts both', async () => {
    // As after a million failures: it is not tried there again before its failure-timeout.
    await on(
      goes,
      `crm_resource --fail --resource memcached --node ${goes}
attrd_updater --name 'fail-count-memcached#monitor_20000' --update INFINITY`,
    );
    await disableFencing();
    await until('memcached is stopped', 30, async () =>
      (await on(goes, 'systemctl show -P ActiveState memcached')).includes('inactive'),
    );
    const { failed, fencing } = await overview();
    expect(failed).toContainEqual(expect.objectContaining({ resource: 'memcached', host: goes }));
    expect(fencing.lacks).toContain(`fence-${goes} is disabled`);
    const report = await json<RecoverReport>('recover');
    expect(report).toMatchObject({ state: 'repaired', left: [] });
    expect(report.steps.map(({ does }) => does).join('\n')).toMatch(/try memcached on[^]*start fence-/);
    expect(await overview()).toMatchObject({ failed: [], fencing: { ready: true } });
  });

  it.each([
    ['at its gate', 'ExecCondition=/bin/false'],
    ['for another unit', '[Unit]\nWants=test-slow.service\nAfter=test-slow.service'],
  ])('a unit that waits %s counts as running until it is stopped', async (_title, wait) => {
    const said = await on(
      goes,
      `cd /run/systemd/system
printf '[Service]\nExecStart=/bin/sleep 60\n${wait}\n' >test-waits.service
printf '[Service]\nType=oneshot\nExecStart=/bin/sleep 60\n' >test-slow.service
systemctl daemon-reload
systemd-run --quiet --unit test-names --property After=test-waits.service sleep 60
for action in monitor start monitor stop monitor; do
  OCF_RESKEY_unit=test-waits ${agentPath('everywhere')} $action && echo 0 || echo $?; sleep 1
done
systemctl stop test-slow test-names; systemctl reset-failed 'test-*'; rm test-waits.service test-slow.service`,
    );
    expect(said.trim().split(/\s+/)).toEqual(['7', '0', '0', '0', '7']);
  });

  it('plan names what was made by hand, and changes nothing', async () => {
    const xml = `--xml-text '<rsc_location id="by-hand" rsc="fence-${goes}" node="${stays}" score="0"/>'`;
    await on(stays, `cibadmin --create --scope constraints ${xml}`);
    onTestFinished(async () => void (await on(stays, `cibadmin --delete ${xml}`)));
    expect(await json<Plan>('plan')).toMatchObject({ changes: [], leftAlone: [{ what: 'constraint by-hand' }] });
  });

  it('leaves a host off whose plug is pulled in maintenance', async () => {
    const { last } = (await overview()).fencing;
    await hastack('maintenance', '--lab', '--yes', goes, SPEC);
    await hastack('lab', 'power', 'off', '--spec', SPEC, goes);
    // Nothing is to happen: a lost member is missed after 8 s.
    await sleep(15_000);
    const { nodes, fencing } = await overview();
    await hastack('lab', 'power', 'on', '--spec', SPEC, goes);
    await hastack('maintenance', '--lab', '--yes', '--end', goes, SPEC);
    expect(nodes).toContainEqual({ host: goes, state: 'offline', runs: [] });
    expect(fencing.last).toEqual(last);
  });

  it('leaves a compute host off that was shut down, and watches it again when it is back', async ({ skip }) => {
    const before = await overview();
    const { host } = before.nodes.findLast(({ runs }) => runs.length === 0) ?? skip('there is no compute host');
    await on(host, 'systemd-run --quiet --on-active=1 --timer-property=AccuracySec=1 systemctl poweroff');
    // Nothing is to happen: the cluster tries to reach it after a minute, and again and again.
    await sleep(120_000);
    const { nodes, fencing } = await overview();
    await hastack('lab', 'power', 'on', '--spec', SPEC, host);
    await healthy();
    expect(nodes).toContainEqual({ host, state: 'offline', runs: [] });
    expect(fencing.last).toEqual(before.fencing.last);
  });

  it('asks for the word of the operator while a host cannot be fenced, and says why it was when it could', async () => {
    await disableFencing();
    await hastack('lab', 'power', 'off', '--spec', SPEC, goes);
    await seenAs('unclean="true"');
    const { steps } = await json<RecoverReport>('recover', '--dry-run', '--without', goes);
    const { left } = await json<RecoverReport>('recover', '--dry-run');
    await on(stays, `cibadmin --delete --xpath "//primitive[@id='fence-${goes}']/meta_attributes"`);
    expect(steps[0]?.does).toBe(`tell Pacemaker that ${goes} is off`);
    expect(left.join('\n')).toContain(`Pacemaker cannot fence ${goes}`);
    await seenAs('online="true" .*unclean="false"');
    await healthy();
    expect((await overview()).fencing).toMatchObject({
      ready: true,
      last: { host: goes, why: 'peer is no longer part of the cluster' },
    });
  });

  it('goes on with half of its members and a quorum device, and resets the other half', async ({ skip }) => {
    if (!(await on(stays, 'corosync-quorumtool -s')).includes('Qdevice')) skip('there is no quorum device');
    const members = (await overview()).nodes.filter(({ runs }) => runs.includes('memcached')).map(({ host }) => host);
    // Of campaigns/pacemaker-four.yaml these leave Galera and RabbitMQ their majorities.
    const half = [members[0] ?? '', members.at(-1) ?? ''];
    await Promise.all(half.map(async (host) => hastack('lab', 'power', 'off', '--spec', SPEC, host)));
    // Without a majority nobody would switch them on.
    await healthy();
    const fenced = await on(members[1] ?? '', "stonith_admin --history '*' --verbose");
    say(fenced);
    for (const host of half) expect(fenced).toContain(`reboot of ${host} successful`);
  });

  it.skipIf(REBOOT === undefined)(
    'starts every service itself after a reboot of all hosts in turn, and fences none of them',
    { timeout: 45 * MINUTES },
    async () => {
      const before = await overview();
      await hastack('maintenance', '--lab', '--yes', '--reboot', REBOOT ?? '', SPEC);
      await healthy();
      const { nodes, fencing } = await overview();
      expect(fencing.last).toEqual(before.fencing.last);
      for (const { host, runs } of nodes.filter((node) => node.runs.includes('memcached'))) {
        const { started, found } = await history(host);
        say(`${host}: Pacemaker has started ${started.length} services, and found ${found.length} running`);
        expect(found).toEqual([]);
        const others = new Set(nodes.flatMap((node) => [node.host, `fence-${node.host}`]));
        expect(started.toSorted()).toEqual(runs.filter((id) => !others.has(id)).toSorted());
      }
    },
  );

  it.skipIf(process.env['HASTACK_REPLACE'] === undefined)(
    'replaces a host that could not be fenced',
    { timeout: 30 * MINUTES },
    async () => {
      await disableFencing();
      await hastack('lab', 'wipe', '--spec', SPEC, goes);
      await seenAs('unclean="true"');
      await hastack('lab', 'up', SPEC);
      await hastack('host', 'replace', '--lab', goes, SPEC);
      await hastack('recover', '--lab', SPEC);
      await healthy();
      expect((await overview()).fencing.last).toMatchObject({ host: goes, why: 'somebody confirmed that it is off' });
    },
  );
});

async function overview(): Promise<PacemakerOverview> {
  const { pacemaker } = await json<Status>('status');
  if (pacemaker === undefined) throw new Error('status says nothing of Pacemaker');
  return pacemaker;
}

/** Since the host joined. Pacemaker first asks what runs there, and keeps an unexpected "yes" as its last failure. */
async function history(host: string): Promise<Record<'started' | 'found', readonly string[]>> {
  const xpath = `//node_state[@uname='${host}']//lrm_resource[@provider='hastack']`;
  const { elements } = parseXml(await on(host, `cibadmin --query --xpath "${xpath}"`), 'cibadmin').document;
  const succeeded = (key: RegExp) =>
    xmlElements(elements, 'lrm_rsc_op')
      .filter((operation) => xmlAttribute(operation, 'rc-code')?.value === '0')
      .flatMap((operation) => key.exec(xmlAttribute(operation, 'operation_key')?.value ?? '')?.[1] ?? []);
  return { started: succeeded(/^(.+)_start_0$/), found: succeeded(/^(.+)_monitor_0$/) };
}
