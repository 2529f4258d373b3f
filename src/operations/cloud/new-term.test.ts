// A course that had ended and is back, on the fake cloud. test/real/cloud-lifecycle.test.ts has it on a real one.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { parse } from 'yaml';
import { systemClock } from '../../lib/system-clock.ts';
import { systemRandom } from '../../lib/system-random.ts';
import { parseCloudFile } from '../../spec/cloud/check.ts';
import { courseDay } from '../../spec/cloud/courses.ts';
import { graceDaysOf, wantedObjects } from '../../spec/cloud/objects.ts';
import { userPasswordsFile } from '../../store/user-passwords.ts';
import type { FakeCloud } from '../testing/fake-cloud.ts';
import { objectCloud } from '../testing/fake-objects.ts';
import { insert, table } from '../testing/fake-state.ts';
import type { Row } from '../testing/fake-state.ts';
import { applyCloud, planCloud } from './cloud-objects.ts';
import type { CloudWork } from './cloud-objects.ts';
import type { Terms } from './new-term.ts';

vi.setConfig({ testTimeout: 120_000 });

const NEW_TERM = { newTerm: ['algo'] };
const course = (until: string, students = '2'): string =>
  `graceDays: 14\ncourses:\n  algo: { students: ${students}, until: ${until} }\n`;
const [SPRING, AUTUMN] = [course('2027-07-31'), course('2027-12-31')];

let cloud: FakeCloud;
let stateRoot = '';
let today = '';
let warnings: string[];
beforeEach(async () => {
  warnings = [];
  cloud = await objectCloud();
  today = '2027-03-01';
  stateRoot = mkdtempSync(join(tmpdir(), 'new-term-'));
});
afterEach(async () => {
  await cloud.close();
  rmSync(stateRoot, { recursive: true });
});

function work(text: string): CloudWork {
  const files = [parseCloudFile(text, 'cloud.yaml').file ?? expect.unreachable(text)];
  const now = Date.parse(`${today}T13:00:00Z`);
  return {
    login: { url: `${cloud.url}/identity/v3`, user: 'admin', password: 'secret', project: { name: 'admin' } },
    trust: {},
    owner: 'site',
    ldapDomain: row('domains', 'campus')?.name,
    wanted: wantedObjects({ files, networks: [], today: courseDay(now) }),
    graceDays: graceDaysOf(files),
    stateRoot,
    clock: {
      ...systemClock,
      now: () => now,
      sleep: async (ms, signal) => systemClock.sleep(ms < 30_000 ? 1 : ms, signal),
    },
    random: systemRandom,
    emit: (event) => void (event.event === 'warning' && warnings.push(event.message)),
  };
}

async function apply(text: string, on = today, terms: Terms = {}): Promise<number> {
  today = on;
  return applyCloud(work(text), async () => 'yes', terms);
}

const rows = (name: string): readonly Row[] => [...table(cloud.state, name).values()];
const row = (name: string, what: string): Row | undefined => rows(name).find((each) => each.name === what);
const accounts = (): readonly Row[] => [...rows('projects'), ...rows('users')].filter(({ name }) => name !== 'admin');
const enabled = (): readonly string[] => accounts().flatMap((each) => (each['enabled'] === false ? [] : each.id));
const passwords = (): readonly string[] =>
  Object.values(parse(readFileSync(userPasswordsFile(stateRoot), 'utf8')) as Record<string, string>);
const common = (a: readonly string[], b: readonly string[]): readonly string[] => a.filter((each) => b.includes(each));

/** As commit 5437aca7 wrote them. */
function useOldMarks(): void {
  for (const each of accounts()) {
    if (typeof each['description'] === 'string')
      each['description'] = each['description'].replace(/; until=[\d-]+/, '');
    if (Array.isArray(each['tags']))
      each['tags'] = each['tags'].filter((tag) => !/_(?:until|account)=/.test(String(tag)));
  }
}

const ENDINGS = {
  'was disabled': async () => apply(SPRING, '2027-08-02'),
  'was disabled by an earlier release': async () => apply(SPRING, '2027-08-02').then(useOldMarks),
  'ended without an apply': async () => undefined,
};
const EACH_ENDING = Object.entries(ENDINGS);

it.each(EACH_ENDING)('extends a course that %s in scripts, within the grace period', async (_how, end) => {
  await apply(SPRING);
  const before = [enabled(), passwords()];
  await end();
  await apply(AUTUMN, '2027-08-14');
  expect([enabled(), passwords()]).toEqual(before);
  expect(warnings).toEqual([expect.stringContaining('Extended with the same passwords')]);
  expect(await planCloud(work(AUTUMN))).toEqual({ changes: [], retained: [] });
});

it.each(EACH_ENDING)('needs an answer for a course that %s, after the grace period', async (_how, end) => {
  await apply(SPRING);
  const before = enabled();
  await end();
  const ended = structuredClone(accounts());
  const more = `${course('2027-12-31', '3')}flavors: { small: { vcpus: 1, ram: 1G } }`;
  await expect(apply(more, '2027-09-01')).rejects.toMatchObject({
    code: 'refused',
    hint: expect.stringMatching(/--extend algo.*--new-term algo/),
  });
  expect(accounts()).toEqual(ended);
  expect(row('flavors', 'small')).toBeDefined();
  expect((await planCloud(work(AUTUMN))).warnings).toEqual([expect.stringContaining('no grace period left')]);
  await apply(AUTUMN, today, { extend: ['algo'] });
  expect(enabled()).toEqual(before);
});

it.each(EACH_ENDING)('gives a new term nothing of a course that %s', async (_how, end) => {
  await apply(course('2027-07-31', '3'));
  const [ids, secrets] = [enabled(), passwords().slice(0, 2)];
  await end();
  await apply(AUTUMN, '2027-08-10', { ask: async () => 'new-term' });
  expect([common(enabled(), ids), common(passwords(), secrets)]).toEqual([[], []]);
  expect(enabled()).toHaveLength(4);
  expect(cloud.changes.filter((each) => each.startsWith('DELETE'))).toEqual([]);
  expect(await apply(AUTUMN, today, NEW_TERM)).toBe(0);
  expect(warnings).toEqual([expect.stringContaining('replaces no password or project')]);
  await apply(course('2027-12-31', '3'));
  expect(common(enabled(), ids)).toEqual([]);
  await apply(course('2027-12-31', '3'), '2027-09-01');
  expect(accounts()).toHaveLength(6);
});

it('deletes the former class only after the question', async () => {
  await apply(SPRING);
  const ids = enabled();
  await apply(SPRING, '2027-08-02');
  today = '2027-09-01';
  await expect(applyCloud(work(AUTUMN), async () => 'not-asked', NEW_TERM)).rejects.toThrow(
    /not removed: project algo-1~/,
  );
  expect(
    common(
      accounts().map(({ id }) => id),
      ids,
    ),
  ).toEqual(ids);
  expect(enabled()).toHaveLength(4);
});

it('ends a running term on request only', async () => {
  await apply(SPRING);
  const ids = enabled();
  await apply(course('2027-08-31'), today, { ask: async () => expect.unreachable('a question') });
  expect(enabled()).toEqual(ids);
  await apply(AUTUMN, today, NEW_TERM);
  expect(common(enabled(), ids)).toEqual([]);
  await expect(apply(AUTUMN, today, { newTerm: ['alg'] })).rejects.toMatchObject({ code: 'usage' });
});

it.each([/PATCH .*\/users\//, /POST .*\/projects$/, /POST .*\/users$/])(
  'finishes a new term that stopped at %s, without being told again',
  async (request) => {
    await apply(SPRING);
    const ids = enabled();
    await apply(SPRING, '2027-08-02');
    cloud.fail(request, 1);
    await expect(apply(AUTUMN, today, NEW_TERM)).rejects.toThrow('answered 500');
    await apply(AUTUMN);
    expect(common(enabled(), ids)).toEqual([]);
    expect(enabled()).toHaveLength(4);
    expect(await apply(AUTUMN)).toBe(0);
  },
);

it('keeps the account of a student whose other course goes on', async () => {
  const db = '  db: { students: [anna], until: 2027-11-30 }\n';
  await apply(course('2027-07-31', '[anna, ben, cleo]') + db);
  const [anna, ben, cleo] = ['anna', 'ben', 'cleo'].map((name) => row('users', name)?.id);
  const autumn = course('2027-12-31', '[anna, ben]') + db;
  await apply(autumn, '2027-08-02', NEW_TERM);
  expect(row('users', 'anna')?.id).toBe(anna);
  expect(row('users', 'ben')?.id).not.toBe(ben);
  expect(enabled()).not.toContain(cleo);
});

it('asks before a course takes the user of a course that has ended', async () => {
  const spring = course('2027-07-31', '[cleo]');
  await apply(spring);
  await apply(spring, '2027-08-02');
  const other = `${spring}  db: { students: [cleo], until: 2027-11-30 }\n`;
  await expect(apply(other, '2027-09-01')).rejects.toThrow('db has user cleo from an earlier class');
  expect(enabled()).toEqual([]);
});

it.each(EACH_ENDING)('gives a late name on the list nothing of a course that %s', async (_how, end) => {
  const other = '  algo-2: { students: [anna], until: 2027-07-31 }\n';
  await apply(course('2027-07-31', '[ben, cleo]') + other);
  const ids = enabled();
  await end();
  await apply(course('2027-12-31', '[dora]'), '2027-08-03', NEW_TERM);
  await apply(course('2027-12-31', '[cleo, dora]'));
  expect([enabled().length, common(enabled(), ids)]).toEqual([4, []]);
  expect(row('projects', 'algo-2-anna')).toBeDefined();
});

it.each([
  ['a course with marks of 79f3b233', '2027-07-01'],
  ['a course with marks of 79f3b233 that is extended in the same run', '2027-09-01'],
])('records the term of %s, and changes nothing else', async (_what, day) => {
  await apply(SPRING);
  for (const each of rows('projects')) if (each.name !== 'admin') each['tags'] = ['hastack:site'];
  for (const each of rows('users')) if (each.name !== 'admin') each['description'] = 'Made by hastack for site';
  const before = [enabled(), passwords()];
  expect(await apply(AUTUMN, day)).toBe(4);
  expect([enabled(), passwords(), warnings]).toEqual([...before, []]);
  await expect(apply(course('2028-07-31'), '2028-03-01')).rejects.toThrow('from an earlier class');
});

const GROUP = '{ group: class }';

/** Names that are in `fresh` get a new account, as with `users.id: entryUUID`. */
function enrol(names: readonly string[], fresh: readonly string[] = []): void {
  const domain = row('domains', 'campus') ?? insert(cloud.state, 'domains', { name: 'campus' });
  const group = row('groups', 'class') ?? insert(cloud.state, 'groups', { name: 'class', domain_id: domain.id });
  table(cloud.state, 'members').clear();
  for (const name of fresh) table(cloud.state, 'users').delete(row('users', name)?.id ?? '');
  for (const name of names) {
    const user = row('users', name) ?? insert(cloud.state, 'users', { name, domain_id: domain.id });
    insert(cloud.state, 'members', { name: user.id, group: group.id });
  }
}

it.each([
  ['a group', GROUP, () => undefined],
  ['a group with old marks', GROUP, useOldMarks],
  ['a list', '[anna, ben], domain: campus', () => undefined],
])('gives a reused login name of %s an empty project, and deletes nothing', async (_what, students, age) => {
  const text = course('2027-07-31', students).replace('14', '0');
  enrol(['anna', 'ben']);
  await apply(text);
  age();
  const [anna, ben] = ['algo-anna', 'algo-ben'].map((name) => row('projects', name));
  enrol(['anna', 'ben'], ['ben']);
  const roles = rows('assignments').length;
  await expect(applyCloud(work(text), async () => 'not-asked')).rejects.toThrow('the login name has a new owner');
  expect(rows('assignments')).toHaveLength(roles);
  await apply(text);
  expect(row('projects', 'algo-anna')?.id).toBe(anna?.id);
  expect(row('projects', 'algo-ben')?.id).not.toBe(ben?.id);
  expect(await apply(text, '2027-07-01')).toBe(0);
  expect(rows('projects').find(({ id }) => id === ben?.id)).toMatchObject({ enabled: false });
});

it('gives a name that joins a group in the new term nothing of the last one', async () => {
  enrol(['anna', 'ben']);
  await apply(course('2027-07-31', GROUP));
  const ids = rows('projects')
    .filter(({ name }) => name !== 'admin')
    .map(({ id }) => id);
  await apply(course('2027-07-31', GROUP), '2027-08-02');
  useOldMarks();
  enrol(['cleo']);
  const autumn = course('2027-12-31', GROUP);
  await apply(autumn, today, { ask: async () => 'new-term' });
  enrol(['ben', 'cleo']);
  await apply(autumn);
  expect(common(enabled(), ids)).toEqual([]);
  await apply(autumn, '2027-09-01');
  expect(
    rows('projects')
      .map(({ name }) => name)
      .toSorted(),
  ).toEqual(['admin', 'algo-ben', 'algo-cleo']);
});

it.each([
  ['a seat', '1', '2'],
  ['a group member', GROUP, GROUP],
])('gives %s back without a question, in a course that was extended meanwhile', async (_what, fewer, all) => {
  enrol(['anna', 'ben']);
  await apply(course('2027-07-31', all));
  const before = enabled();
  enrol(['anna']);
  await apply(course('2027-07-31', fewer));
  await apply(course('2027-12-31', fewer), '2027-07-01');
  enrol(['anna', 'ben']);
  await apply(course('2027-12-31', all), '2027-09-01');
  expect([enabled(), warnings]).toEqual([before, []]);
});
