// What `check` says about `services.keystone.ldap`, the files it names, and its use in `cloud:`.
import { expect, it } from 'vitest';
import { fakeWorld } from '../../../src/cli/fake-world.ts';
import { specFileFindings, withSpecFiles } from '../../../src/cli/spec-files.ts';
import { checkSpec } from '../../../src/spec/check.ts';
import { checkCloud, parseCloudFile } from '../../../src/spec/cloud/check.ts';
import { SAMPLE_LDAP, clusterWithLdap, specWithLdap } from '../../support/sample-ldap.ts';

const { users, groups, bind } = SAMPLE_LDAP;
const COURSE = 'courses: { algo: { students: { group: g }, until: 2099-01-01 } }';

function problems(text: string): readonly string[] {
  return checkSpec(text, 'a.yaml')
    .findings.filter(({ severity }) => severity !== 'info')
    .map(({ at, message, remediation }) => `${at.line}: ${message} ${remediation}`);
}

function cloudProblems(text: string, ldap: object | null = {}): readonly string[] {
  const files = [parseCloudFile(text, 'cloud.yaml').file ?? expect.unreachable(text)];
  return checkCloud(files, clusterWithLdap(ldap)).map(({ severity, message }) => `${severity}: ${message}`);
}

it('accepts a directory, and a course from one of its groups', () => {
  expect(problems(specWithLdap({ users: { ...users, filter: '(&(a=1)(|(b=2)(c=3)))' } }))).toEqual([]);
  expect(cloudProblems(`${COURSE}\ngroups: { teachers: { domain: campus } }`)).toEqual([]);
});

it.each([
  [{ domain: 'heat' }, /own accounts/],
  [{ domain: "a'b" }, /domain/],
  [{ servers: ['ldaps://a'] }, /only one server/],
  [{ servers: ['a.example.org', 'ldaps://b'] }, /ldaps:\/\//],
  [{ timeout: '1min' }, /too long/],
  [{ users: { ...users, id: 'objectGUID' } }, /binary/],
  [{ users: { ...users, filter: '(a=1))(b=2)' } }, /parentheses/],
  [{ users: { ...users, filter: '((a=1)' } }, /parentheses/],
  [{ users: { ...users, id: 'entryUUID' }, groups: { ...groups, objectClass: 'posixGroup' } }, /id: uid/],
  [{ groups: { ...groups, nested: true } }, /Nested groups are not supported/],
])('reports %j with its line', (changes, says) => {
  expect(problems(specWithLdap(changes))).toEqual([expect.stringMatching(new RegExp(`^19: .*${says.source}`))]);
});

it.each(['ldap: { page_size: 1 }', 'identity: { domain_config_dir: /x }'])('refuses the override %s', (override) => {
  const text = specWithLdap().replace('token: { expiration: 7200 }', override);
  expect(problems(text)).toEqual([expect.stringMatching(/^21: .*Remove it/)]);
});

it.each([
  ['users: { anna: { domain: campus, email: a@b.c } }', /cannot set email/],
  ['groups: { g: { domain: campus, users: [anna] } }', /cannot create the membership/],
  ['users: { anna: { domain: campus } }\ngroups: { g: { users: [anna] } }', /cannot create the membership/],
  ['courses: { algo: { students: 3, domain: campus, until: 2099-01-01 } }', /numbered students/],
  [`${COURSE}\nprojects: { algo-lab: {} }`, /could be taken for a student's project/],
])('refuses %s', (text, says) => {
  expect(cloudProblems(text)).toEqual([expect.stringMatching(new RegExp(`^critical: .*${says.source}`))]);
});

it('refuses a course from a group without a directory', () => {
  expect(cloudProblems(COURSE, null)).toEqual([expect.stringMatching(/^critical: .*there is no directory/)]);
});

it('reads the password as it is, but for the line break', async () => {
  const world = fakeWorld();
  world.disk.set('/site/ldap.password', ' a$b \r\n');
  const { ldapPassword, cluster } = await withSpecFiles(clusterWithLdap(), world);
  expect(ldapPassword).toBe(' a$b ');
  expect(JSON.stringify(cluster)).not.toContain('a$b');
});

it('reports a bad CA, and a password in place of its path without repeating it', async () => {
  const world = fakeWorld();
  world.disk.set('/site/ca.pem', '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n');
  const text = specWithLdap({ ca: 'ca.pem', bind: { ...bind, password: 'hunter2' } });
  const findings = await specFileFindings(checkSpec(text, '/site/cluster.yaml'), world);
  expect(findings).toMatchObject([
    { severity: 'critical', at: { line: 19 }, message: expect.stringContaining('does not exist') },
    { severity: 'critical', at: { line: 19 }, message: expect.stringContaining('not a PEM certificate') },
  ]);
  expect(JSON.stringify(findings)).not.toContain('hunter2');
});
