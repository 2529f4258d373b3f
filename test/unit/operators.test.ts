// Several operators of one cluster: nobody's secrets or spec are reverted by accident.
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { planFlow } from '../../src/operations/apply/plan.ts';
import { recordSpec } from '../../src/operations/cloud/recorded.ts';
import { lockCluster } from '../../src/run/cluster-lock.ts';
import type { Run } from '../../src/run/run.ts';
import { copyState } from '../../src/run/sync/record.ts';
import { givenRights, keepRights } from '../../src/store/given-rights.ts';
import { recipientsOf } from '../../src/store/sealed-file.ts';
import { markEntered } from '../../src/store/state-history.ts';
import { Site, shared } from '../support/operators.ts';
import type { Operator } from '../support/operators.ts';
import { PROMISES } from '../support/surface.ts';

vi.setConfig({ testTimeout: 120_000 });

const ADMIN = 'keystone/admin';
const OLD = 'cluster: campus\n';
const COURSE = `${OLD}cloud: { courses: { algo: { students: 2 } } }\n`;
const STOPPED = /somebody else has applied changes/;

const rotates = (value: string) => (run: Run) => run.keeper.set(ADMIN, value);
const password = async (operator: Operator): Promise<string> => (await operator.secrets()).get(ADMIN);

describe('a colleague has applied', () => {
  it('stops the old spec with who, when and what, until it is overridden; the secrets stay new', async () => {
    const { site, anna, ben } = await shared();
    anna.spec = COURSE;
    await anna.apply(rotates('second'));
    const stop =
      /serial 2, anna@\S+ \(apply\), \d{4}-.* UTC\n.*cluster\.yaml.*\n {2}\+ cloud\.courses\.algo\.students: 2$/;
    await expect(ben.apply()).rejects.toThrow(stop);
    await ben.pull();
    await expect(ben.apply()).rejects.toThrow(stop);
    await expect(ben.run('needs', {}, () => undefined)).rejects.toThrow(STOPPED);
    await ben.run('reads', {}, (run) => expect(run.context.identity.secrets.get(ADMIN)).toBe('second'));
    expect(ben.said).toEqual([expect.stringMatching(STOPPED)]);
    expect(site.serials()).toEqual(['2', '2', '2']);
    await ben.apply(undefined, { overwriteChanges: true });
    await expect(anna.apply()).rejects.toThrow(/serial 3, ben@[^]*- cloud: /);
    expect([await password(anna), await password(ben)]).toEqual(['second', 'second']);
  });

  it('encrypts newer secrets for no removed recipient, although the old spec still lists one', async () => {
    const { site, anna, ben } = await shared();
    await site.operator('leaver');
    await anna.apply();
    await ben.apply();
    const [leaver, staying] = [site.recipients.at(-1), site.recipients.slice(0, -1)];
    expect(recipientsOf(ben.state.secrets)).toContain(leaver);
    anna.spec = `${OLD}recipients: [${staying.join(', ')}]\n`;
    await anna.apply(rotates('second'), { cluster: { ...anna.input().cluster, recipients: staying } });
    await ben.run('reads', {}, (run) => expect(run.keeper.get(ADMIN)).toBe('second'));
    expect(recipientsOf(ben.state.secrets)).toEqual(staying.toSorted());
    site.tamper = () => 'exit 1';
    await ben.run('reads', {}, () => undefined);
    expect(recipientsOf(ben.state.secrets)).toEqual(staying.toSorted());
  });

  it('lets a pulled spec through, also with further edits, and writes nothing when nothing is new', async () => {
    const { site, anna, ben } = await shared();
    anna.spec = ben.spec = COURSE;
    await anna.apply(rotates('second'));
    await ben.apply();
    await anna.apply();
    expect(site.serials()).toEqual(['2', '2', '2']);
    anna.spec = `${COURSE}ntp: [a]\n`;
    await anna.apply();
    ben.spec = `${anna.spec}dns: [b]\n`;
    await ben.apply();
    expect(ben.said).toEqual([]);
  });

  it('asks Git whether an edit of the same key came after the pull', async () => {
    const { anna, ben } = await shared();
    const git = (...words: readonly string[]) =>
      execFileSync('git', ['-c', 'user.name=ben', '-c', 'user.email=ben@example.org', ...words], { cwd: ben.checkout });
    const commit = (text: string): void => {
      writeFileSync(join(ben.checkout, 'cluster.yaml'), text);
      git('add', 'cluster.yaml');
      git('commit', '-qm', 'spec');
    };
    git('init', '-q');
    commit(OLD);
    anna.spec = COURSE;
    await anna.apply();
    ben.spec = COURSE.replace('2', '3');
    await expect(ben.apply()).rejects.toThrow(STOPPED);
    commit(COURSE);
    ben.spec = OLD;
    await expect(ben.apply()).rejects.toThrow(STOPPED);
    commit((ben.spec = COURSE.replace('2', '3')));
    await ben.apply();
  });

  it('tells an operator who goes back to her own earlier spec', async () => {
    const { anna } = await shared();
    anna.spec = COURSE;
    await anna.apply();
    anna.spec = OLD;
    const warned = [expect.stringMatching(/goes back to an earlier spec \(serial 1, anna@.*since serial 2/)];
    await planFlow(anna.input());
    expect(anna.said).toEqual(warned);
    await anna.apply();
    expect(anna.said).toEqual(warned);
    await anna.apply();
    expect(anna.said).toEqual([]);
  });

  it('stops a password file that she has replaced, but neither a new one nor her own return', async () => {
    const { anna, ben } = await shared();
    await ben.apply(undefined, { ldapPassword: 'first' });
    await anna.apply(undefined, { ldapPassword: 'second' });
    await expect(ben.apply(undefined, { ldapPassword: 'first' })).rejects.toThrow(
      /serial 3, anna@.* replaced the LDAP password; you have an older one$/,
    );
    await ben.run('reads', {}, () => undefined);
    expect(ben.said).toEqual([]);
    await anna.apply(undefined, { ldapPassword: 'first' });
    await ben.apply(undefined, { ldapPassword: 'third' });
    expect(readFileSync(join(ben.state.root, 'history.json'), 'utf8')).not.toMatch(/first|second|third/);
  });

  it('stops at the lock a run that compared earlier, and releases it', async () => {
    const { anna, ben } = await shared();
    const late = ben.run('applies', {}, async (run, sessions) => {
      await anna.apply(rotates('second'));
      await lockCluster(run, { sessions });
    });
    await expect(late).rejects.toThrow(/changed while this command ran: serial 2, anna@/);
    await ben.apply(rotates('third'));
  });

  it('plans with the newer secrets, warns, and writes nothing', async () => {
    const { anna, ben } = await shared();
    anna.spec = COURSE;
    await anna.apply(({ keeper }) => keeper.set('keystone/fernet-keys', '{"keys":[{"number":7,"key":"k"}]}'));
    const before = readFileSync(ben.state.secrets, 'utf8');
    const [hers, his] = [await planFlow(anna.input()), await planFlow(ben.input())];
    expect(his.plan.changes).toEqual(hers.plan.changes);
    expect(ben.said).toEqual([expect.stringMatching(/apply will stop[^]*\+ cloud/)]);
    expect(readFileSync(ben.state.secrets, 'utf8')).toBe(before);
  });

  it('records no unapplied edit for a run that only needs the spec', async () => {
    const { anna, ben } = await shared();
    anna.spec = COURSE;
    await anna.run('needs', {}, async (run, sessions) => {
      rotates('restored')(run);
      await copyState(run, sessions);
    });
    await ben.apply();
    expect(await password(ben)).toBe('restored');
  });

  it('shares host keys and granted rights, and their removal', async () => {
    const { anna, ben } = await shared();
    const right = { kind: 'role', key: 'Default/physics/member' } as const;
    writeFileSync(ben.state.knownHosts, 'ctl2 key\n');
    writeFileSync(anna.state.knownHosts, 'ctl1 old\n');
    await anna.apply(() => keepRights(anna.state.root, [right]));
    await ben.apply();
    expect(givenRights(ben.state.root)).toEqual([right]);
    writeFileSync(anna.state.knownHosts, 'ctl1 new\n');
    await anna.apply(() => keepRights(anna.state.root, []));
    await ben.apply();
    expect([givenRights(ben.state.root), readFileSync(ben.state.knownHosts, 'utf8')]).toEqual([
      [],
      'ctl2 key\nctl1 new\n',
    ]);
  });

  it('stops an operator who is no longer a recipient', async () => {
    const { site, anna, ben } = await shared();
    const key = site.recipients.shift() ?? '';
    await ben.apply();
    expect(ben.said).toEqual([expect.stringMatching(`${key} is not in .* can no longer read`)]);
    await expect(anna.apply()).rejects.toMatchObject({
      message: expect.stringMatching(/serial 2, ben@.* is not encrypted for this machine/),
      hint: expect.stringContaining(key),
    });
  });
});

describe('secrets', () => {
  it('keep the deployed certificate until a spec with other names is recorded', async () => {
    const { anna } = await shared();
    const stored = async () => (await anna.secrets()).get('certificate/ctl1/rabbitmq');
    const deployed = await stored();
    const { cluster } = anna.input();
    const hosts = cluster.hosts.map((host) =>
      host.name === 'ctl3' ? { ...host, addresses: { ...host.addresses, data: '10.10.10.99' } } : host,
    );
    const edited = { cluster: { ...cluster, hosts } };
    let issued;
    const note = (run: Run) => void (issued = run.context.identity.certificates.get('ctl1/rabbitmq')?.certificate);
    await anna.run('applies', edited, note);
    expect(deployed).not.toContain(issued);
    expect(await stored()).toBe(deployed);
    await anna.apply(note, edited);
    expect(await stored()).toContain(issued);
  });

  it('keeps what only this machine has changed, and sets aside what both have', async () => {
    const { anna, ben } = await shared();
    const own = await ben.secrets();
    own.set('bmc/ctl1', 'typed');
    own.set(ADMIN, 'never applied');
    await anna.apply(rotates('second'));
    await ben.apply();
    expect(ben.said.at(-1)).toMatch(/other values of keystone\/admin; they are kept in .*replaced/);
    expect(readdirSync(ben.state.root).filter((name) => name.includes('replaced'))).toHaveLength(1);
    await anna.apply();
    expect([await password(ben), (await anna.secrets()).get('bmc/ctl1')]).toEqual(['second', 'typed']);
  });

  it('takes an old secrets.yaml for old, but not a former value that was chosen again', async () => {
    const { anna, ben } = await shared();
    await anna.apply(rotates('second'));
    const old = readFileSync(anna.state.secrets);
    await anna.apply(rotates('third'));
    await ben.apply();
    writeFileSync(anna.state.secrets, old);
    await anna.apply();
    expect(await password(anna)).toBe('third');
    markEntered(anna.state.root, [ADMIN], Date.now());
    (await anna.secrets()).set(ADMIN, 'second');
    await anna.apply();
    await ben.apply();
    expect(await password(ben)).toBe('second');
  });
});

describe('controllers', () => {
  it('ignores the older copy of one that was down, and updates it', async () => {
    const { site, anna, ben } = await shared();
    site.transport.cut('ctl1');
    anna.spec = COURSE;
    await anna.apply(rotates('second'));
    site.transport.restore('ctl1');
    site.transport.cut('ctl2');
    await expect(ben.apply()).rejects.toThrow(STOPPED);
    site.transport.cut('ctl3');
    await ben.pull();
    expect(await password(ben)).toBe('second');
    site.transport.restore('ctl3');
    await anna.apply();
    expect(site.serials()).toEqual(['2', '2', '2']);
  });

  it('fails unless a majority takes the copy, and a second run finishes', async () => {
    const { site, anna } = await shared();
    anna.spec = COURSE;
    site.tamper = (host, text) => (host !== 'ctl1' && text.includes('HASTACK_STATE') ? 'exit 1' : text);
    await expect(anna.apply(rotates('second'))).rejects.toThrow(/only 1 of 3/);
    site.tamper = (_host, text) => text;
    site.transport.cut('ctl1');
    anna.spec += 'ntp: [a]\n';
    await anna.apply();
    expect([site.serials(), await password(anna)]).toEqual([['2', '3', '3'], 'second']);
  });

  it.each([1, 2])("prefers the majority's revision to those of %i runs that reached one controller", async (runs) => {
    const { site, anna, ben } = await shared();
    site.tamper = (host, text) => (host !== 'ctl1' && text.includes('HASTACK_STATE') ? 'exit 1' : text);
    for (let run = 1; run <= runs; run += 1)
      await expect(anna.apply(rotates(`killed ${run}`))).rejects.toThrow(/only 1 of 3/);
    site.tamper = (_host, text) => text;
    site.transport.cut('ctl1');
    ben.spec = COURSE;
    await ben.apply(rotates('applied'));
    site.transport.restore('ctl1');
    site.transport.cut('ctl2');
    await expect(anna.apply()).rejects.toThrow(/serial 2, ben@/);
    expect(await password(anna)).toBe('applied');
  });

  it('reads a copy whose writer was killed between its two files', async () => {
    const { site, anna, ben } = await shared();
    site.tamper = (_host, text) => text.replace(/^mv .*sum\.tmp.*$/m, 'exit 137');
    await expect(anna.apply(rotates('second'))).rejects.toThrow();
    expect(await ben.pull()).toMatchObject({ serial: 2 });
    site.tamper = (_host, text) => text.replace(/^mv .*age\.tmp.*$/m, 'exit 137');
    await expect(anna.apply(rotates('third'))).rejects.toThrow();
    expect(await ben.pull()).toMatchObject({ serial: 2 });
  });

  it('lets only a sole operator apply the cloud without them', async () => {
    const { anna, ben } = await shared();
    await anna.run('applies', {}, async (run) => recordSpec(run, new Map()));
    await expect(ben.run('applies', {}, async (run) => recordSpec(run, new Map()))).rejects.toThrow(/too few/);
  });
});

describe('an earlier release', () => {
  async function earlier() {
    const all = await shared();
    await all.anna.applyWithoutHistory();
    for (const { state } of [all.anna, all.ben]) rmSync(join(state.root, 'history.json'));
    return all;
  }

  it('is taken over by the operator who wrote its copy, with edits and secrets of a failed apply', async () => {
    const { site, anna } = await earlier();
    (await anna.secrets()).set(ADMIN, 'newer');
    anna.spec = COURSE;
    await anna.apply();
    expect([anna.said, site.serials(), await password(anna)]).toEqual([[], ['2', '2', '2'], 'newer']);
  });

  it('is taken over from the state directory that 79f3b233 wrote, with an edited spec', async () => {
    const site = new Site();
    const anna = await site.operator('anna');
    site.recipients.pop();
    cpSync(join(PROMISES, '79f3b233/state'), anna.state.root, { recursive: true });
    const before = await password(anna);
    await anna.copyWithoutHistory('2026-12-29T05:41:20.000Z');
    anna.spec = COURSE;
    await anna.apply();
    expect([anna.said, site.serials(), await password(anna)]).toEqual([[], ['2', '2', '2'], before]);
  });

  it("warns its deployer that a colleague's apply will drop her unlisted key", async () => {
    const { site, anna } = await earlier();
    const key = site.recipients.shift();
    await anna.applyWithoutHistory();
    await anna.apply();
    expect(anna.said).toEqual([expect.stringContaining(`add your own key ${key}`)]);
  });

  it("stops a colleague whose spec differs from its copy's", async () => {
    const { anna, ben } = await earlier();
    (await anna.secrets()).set(ADMIN, 'second');
    anna.spec = COURSE;
    await anna.applyWithoutHistory();
    await expect(ben.apply()).rejects.toThrow(/hastack 0\.2\.0 or older[^]*\+ cloud/);
    ben.spec = COURSE;
    await ben.apply();
    expect(await password(ben)).toBe('second');
  });

  it('is reported when it has reverted a change, whose secrets then return', async () => {
    const { site, anna, ben } = await earlier();
    await ben.applyWithoutHistory();
    anna.spec = OLD;
    await anna.apply();
    anna.spec = COURSE;
    await anna.apply(rotates('second'));
    await ben.applyWithoutHistory();
    await expect(anna.apply()).rejects.toThrow(/serial 4, somebody with hastack 0\.2\.0/);
    await anna.apply(undefined, { overwriteChanges: true });
    expect(anna.said[0]).toMatch(/has older values of keystone\/admin/);
    expect([site.serials(), await password(anna)]).toEqual([['5', '5', '5'], 'second']);
  });
});

describe('state pull', () => {
  it('updates an existing state, and shows what the spec lacks', async () => {
    const { anna, ben } = await shared();
    anna.spec = COURSE;
    await anna.apply(rotates('second'));
    const { files, notes } = await ben.pull();
    expect(files).toEqual([ben.state.secrets, join(ben.state.root, 'spec.yaml')]);
    expect(readFileSync(join(ben.state.root, 'spec.yaml'), 'utf8')).toBe(COURSE);
    expect(notes).toEqual([expect.stringContaining(ADMIN), expect.stringMatching(STOPPED)]);
    expect(notes.join()).not.toContain('second');
    expect(await ben.pull()).toMatchObject({ files: [] });
  });

  it('replaces damaged secrets and keeps them', async () => {
    const { anna, ben } = await shared();
    writeFileSync(ben.state.secrets, 'damaged');
    const { notes } = await ben.pull();
    expect(existsSync(notes[0]?.split(' ').at(-1) ?? '')).toBe(true);
    expect(await password(ben)).toBe(await password(anna));
  });

  it('keeps the secrets of a directory that lacks only the identity', async () => {
    const { ben } = await shared();
    (await ben.secrets()).set('bmc/ctl1', 'typed');
    rmSync(ben.state.identity);
    expect(await ben.pull()).toMatchObject({ files: [ben.state.identity], notes: [] });
    expect((await ben.secrets()).get('bmc/ctl1')).toBe('typed');
  });

  it("keeps secrets that were made under an identity which is no recipient's", async () => {
    const { site, anna } = await shared();
    const carol = await site.operator('carol');
    site.recipients.pop();
    (await carol.secrets()).set('bmc/ctl1', 'typed');
    await carol.pull(readFileSync(anna.state.identity, 'utf8'));
    expect([await password(carol), (await carol.secrets()).get('bmc/ctl1')]).toEqual([await password(anna), 'typed']);
  });
});
