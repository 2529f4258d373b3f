// What an operator does to a cloud in use, each with its expected outcome. For the specs in test/real/specs.
import { expect } from 'vitest';
import type { VerifyReport } from '../../../src/operations/verify/report.ts';
import { list } from './cloud-contents.ts';
import type { TestCloud } from './test-cloud.ts';
import { apiOf } from './twin-cloud.ts';

const COURSE = ['cloud', 'courses', 'algo'];

export async function verify(cloud: TestCloud): Promise<void> {
  const report = JSON.parse(await cloud.hastack('verify --json', { exitCodes: [1] })) as VerifyReport;
  const failed = report.steps?.filter(({ ok }) => !ok);
  expect({ ...report, failed }, JSON.stringify(report)).toMatchObject({ ok: true, failed: [], leftBehind: [] });
  expect(report.steps.map(({ name }) => name)).toEqual(
    expect.arrayContaining(['instances', 'live-migration', 'resize', 'snapshot', 'volume-attached', 'stack']),
  );
}

export async function growCourse(cloud: TestCloud): Promise<void> {
  // On reused twins the tenth student of an earlier run still exists, disabled.
  const enabled = async (): Promise<string[]> => (await accounts(cloud)).filter((each) => each.endsWith(' enabled'));
  const before = await enabled();
  // Each has a project and a user.
  const students = before.filter(isStudent).length / 2;
  expect(students).toBeGreaterThanOrEqual(9);
  await cloud.change((spec) => spec.setIn([...COURSE, 'students'], students + 1));
  const after = await enabled();
  expect(after).toEqual(expect.arrayContaining(before));
  expect(after.filter(isStudent)).toHaveLength(2 * (students + 1));
}

export async function endCourse(cloud: TestCloud): Promise<void> {
  const before = await accounts(cloud);
  expect(before.filter(isStudent)).not.toEqual([]);
  await cloud.change((spec) => spec.setIn([...COURSE, 'until'], '2020-01-31'));
  expect(await accounts(cloud)).toEqual(before.filter((each) => !isStudent(each)));
}

export async function removeProject(cloud: TestCloud, name: string): Promise<void> {
  const { admin } = await apiOf(await cloud.lab());
  const [project] = await list(admin, ['identity', `/projects?name=${name}`, 'projects']);
  const owned = async (): Promise<readonly string[]> =>
    [
      ...(await list(admin, ['compute', `/servers?all_tenants=1&project_id=${project?.id}`, 'servers'])),
      ...(await list(admin, ['network', `/networks?project_id=${project?.id}`, 'networks'])),
    ].map((each) => each.name);
  expect(await owned()).not.toEqual([]);
  const before = await accounts(cloud);
  await cloud.change((spec) => spec.deleteIn(['cloud', 'projects', name]));
  expect(await owned()).toEqual([]);
  expect(await accounts(cloud)).toEqual(before.filter((each) => !each.startsWith(`projects ${name} `)));
}

export async function applyAgain(cloud: TestCloud): Promise<void> {
  await cloud.hastack('plan --detailed-exitcode');
  expect(await cloud.hastack('apply --json')).toMatch(/"run-finished".*"changed":0\b/);
}

/** `projects NAME ID enabled`, for all projects and users. */
export async function accounts(cloud: TestCloud): Promise<string[]> {
  const { admin } = await apiOf(await cloud.lab());
  const found: string[] = [];
  for (const kind of ['projects', 'users'])
    for (const { id, name, enabled } of await list(admin, ['identity', `/${kind}`, kind]))
      found.push(`${kind} ${name} ${id} ${enabled === true ? 'enabled' : 'disabled'}`);
  return found.toSorted();
}

function isStudent(account: string): boolean {
  return /^\w+ algo/.test(account);
}
