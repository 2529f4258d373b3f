// Advice that can destroy data is marked before its command, and every output says whether a remedy was tested.
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { SIGNATURES } from '#knowledge/signatures';
import { afterAll, describe, expect, it } from 'vitest';

import { RULE_FAMILIES } from '../../src/audit/rules/registry.gen.ts';
import { fakeWorld } from '../../src/cli/fake-world.ts';
import { runCli } from '../../src/cli/run.ts';
import { UNTESTED, destructiveMark } from '../../src/model/remedy.ts';

const MARK = '[DESTRUCTIVE: ';
/** Matched against each command in backticks. */
const DESTRUCTIVE = [
  /(?<!-)\brm\b|--force(?![\w-])|--yes-i-really|\b(?:delete|destroy|undefine|purge|zap)\b|reset-state|set .*--state/,
  /rabbitmqctl reset|force_(?:boot|reset)|forget_cluster_node|join_cluster|(?:delete|purge)_(?:queue|vhost|member)/,
  /osd lost|mark_unfound_lost|force-create-pg|\brepair\b|discard-my-data|drbdadm (?:invalidate|create-md|wipe-md)/,
  /wipefs -a|^mkfs\S* |\b(?:pv|vg)create |\b(?:pv|vg|lv)(?:remove|reduce)|\bdd .*of=|sbd .* create|lvm create/,
  /\b(?:DROP|RESET|PURGE|TRUNCATE|REPAIR|DISCARD) |DELETE FROM|force_recovery ?= ?[1-6]|mv \/var\/lib\/\S+ \S+\.old/,
  /^(?:e2)?fsck|xfs_repair|check -r all|server (?:evacuate|rebuild)|virsh start|managedsave-remove|unstack\.sh/,
  /safe_to_bootstrap: 1|new[_-]cluster|pc[._]bootstrap|cluster\/kick|cluster-to-standalone|snapshot restore/,
  /stonith.*confirm|stonith-enabled=false|quorum-policy=ignore|quorum (?:unblock|expected-votes)|setenforce 0/,
];
/** Commands with those words that only read, or change what is rebuilt or set again. */
const HARMLESS = [
  /safe-to-destroy|osd rm status|(?:fsck|xfs_repair) -f?n|config rm|pip cache|^rm \/var\/run\/|^delete$/,
  /(?:compress|mariadb-upgrade|updatecerts|quota set|backup create|console NAME|cluster stop|unset NAME) --force/,
  /crm_attribute --delete|^ha-manager set|rm-repo|rm-device-class/,
];
/** Here a bare `--force` only allows reading an attached volume. */
const FORCED_READ = /enable_force_upload|snapshot of an attached volume/;

function isDestructive(step: string): boolean {
  const commands = [...step.matchAll(/`([^`]+)`/g)].flatMap(([, code = '']) => code.split(/; | && /));
  return commands
    .filter((command) => !(command === '--force' && FORCED_READ.test(step)))
    .some((command) => DESTRUCTIVE.some((each) => each.test(command)) && !HARMLESS.some((each) => each.test(command)));
}

function stepsOf(id: string): string | undefined {
  return SIGNATURES.find((each) => each.id === id)?.now.join('\n');
}

describe('the data', () => {
  it('marks every step with a destructive command', () => {
    const steps = [
      ...SIGNATURES.flatMap(({ id, now }) => now.map((step) => ({ id, step }))),
      ...RULE_FAMILIES.flat().map((rule) => ({ id: rule.id, step: destructiveMark(rule) + rule.remediation })),
    ].filter(({ step }) => isDestructive(step));
    expect(steps.length).toBeGreaterThan(200);
    expect(steps.filter(({ step }) => !step.startsWith(MARK)).map(({ id, step }) => `${id}: ${step}`)).toEqual([]);
  });

  it('names a real test wherever it says that a remedy was run', () => {
    const claims = SIGNATURES.flatMap(({ tested }) => tested ?? []);
    expect(claims.filter((claim) => !existsSync(/test\/real\/\S+\.ts/.exec(claim)?.[0] ?? ''))).toEqual([]);
  });

  it('does not advise destroying what the message proves to exist', () => {
    expect(stepsOf('database.exists-already')).not.toMatch(/DROP/);
    expect(stepsOf('drbd.lvm-sees-both')).not.toMatch(/pvcreate/);
  });

  it.each([
    ['libvirt.guest-off', /never start it with virsh.*no other host.*virsh start/s],
    ['drbd.never-synchronised', /copy both.*SyncSource.*primary --force/s],
    ['ceph.device-refused', /ceph fsid.*safe-to-destroy.*zap/s],
    ['ceph.osd-on-two-hosts', /is stopped.*copy.*rm-daemon/s],
    ['galera.held-after-reboot', /copy.*loses.*safe_to_bootstrap/s],
    ['galera.not-safe-to-bootstrap', /copy.*safe_to_bootstrap/s],
    ['host.boot-stopped', /copy.*fsck/s],
    ['kernel.ext4-unchecked', /copy.*e2fsck -f /s],
    ['kernel.fat-not-unmounted', /copy.*fsck/s],
  ])('%s has its precautions before the command', (id, order) => {
    expect(stepsOf(id)).toMatch(order);
  });
});

describe('the output', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'hastack-remedies-'));
  afterAll(() => rmSync(cwd, { recursive: true }));
  writeFileSync(
    join(cwd, 'drbd.log'),
    '2026-11-21T12:03:04.123456789Z 1: cs:Connected ro:Secondary/Secondary ds:Inconsistent/Inconsistent C r-----\n',
  );
  writeFileSync(
    join(cwd, 'nova.conf'),
    '[DEFAULT]\ntransport_url = rabbit://u:p@a,u:p@b,u:p@c/\n[oslo_messaging_rabbit]\nrabbit_quorum_queue = true\n',
  );

  async function printed(command: string): Promise<string> {
    const world = fakeWorld({ cwd });
    await runCli(command.split(' '), world);
    return world.printed.out.replaceAll('</strong>', '').replaceAll(/\s+/g, ' ');
  }

  const formats = (file: string, ...more: readonly string[]) =>
    ['text', 'json', 'sarif', 'html', ...more].map((format) => `${file} --format ${format}`);

  it.each([...formats('drbd.log'), '--explain drbd.never-synchronised'])(
    'of doctor %s has both labels',
    async (words) => {
      const text = await printed(`doctor ${words}`);
      expect(text).toContain(
        `${destructiveMark({ destructive: 'overwrites the DRBD replica of the peer' })}On that side only`,
      );
      expect(text).toContain(UNTESTED);
    },
  );

  it.each([...formats('nova.conf', 'junit'), '--explain MQ04'])('of audit %s has both labels', async (words) => {
    const text = await printed(`audit ${words}`);
    expect(text).toMatch(/\[DESTRUCTIVE: [^\]]+\].{0,80}rabbit_transient_quorum_queue = true.*stop all services/);
    expect(text).toContain(UNTESTED);
  });

  it('says what was run of a tested remedy', async () => {
    const text = await printed('doctor --explain galera.not-safe-to-bootstrap');
    expect(text).toContain('run on a real service: galera_recovery');
    expect(text).not.toContain(UNTESTED);
  });
});
