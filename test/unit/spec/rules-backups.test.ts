// What `check` says about `backups` and the files that it names.
import { expect, it } from 'vitest';
import { readBackupFiles } from '../../../src/cli/backup-files.ts';
import { specFileFindings } from '../../../src/cli/spec-files.ts';
import type { World } from '../../../src/cli/world.ts';
import { fakeClock } from '../../../src/lib/fake-clock.ts';
import { checkSpec, requireCluster } from '../../../src/spec/check.ts';
import { GOOD, expectFound, expectMended } from '../../support/spec-rules.ts';
import type { RuleCase } from '../../support/spec-rules.ts';

const REST = 'rest:https://vault.example.org/campus';
const SFTP = 'sftp:u@vault.example.org:/campus';
const backups = (repository: string, more = ''): string => `backups:\n  key: k\n  repository: ${repository}\n${more}`;

// prettier-ignore
const CASES: readonly Omit<RuleCase, 'rule'>[] = [
  { why: 'a login in the address', edits: [['', backups('rest:https://u:pw@vault.example.org/a')]], line: 'u:pw', says: /holds a login/, follow: [['u:pw@', '']] },
  { why: 'S3 without keys', edits: [['', backups('s3:https://s3.example.org/a')]], line: 's3:', says: /needs backups.credentials/, follow: [['  key: k', '  key: k\n  credentials: c']] },
  { why: 'SFTP without host keys', edits: [['', backups(SFTP, '  identity: i\n')]], line: 'sftp:', says: /knownHosts/, follow: [['  key: k', '  key: k\n  knownHosts: h']] },
  { why: 'a key without effect', edits: [['', backups('/mnt/vault', '  identity: i\n')]], line: 'identity', says: /does not apply/, follow: [['  identity: i\n', '']] },
  { why: 'append-only on a path', edits: [['', backups('/mnt/vault', '  appendOnly: true\n')]], line: 'appendOnly', says: /Only a REST server/, follow: [['  appendOnly: true\n', '']] },
  { why: 'a repository in the cluster', edits: [['', backups('rest:http://ctl2:8000/a')]], line: 'rest:', says: /belongs to this cluster/, follow: [['//ctl2', '//vault']] },
];

it.each(CASES)('finds $why', (each) => {
  expectFound({ rule: 'backups', ...each });
  expectMended({ rule: 'backups', ...each });
});

it.each([
  [backups('vault/campus'), /absolute path/],
  [backups(REST, '  times: [2am]\n'), /HH:MM/],
  [backups(REST, '  keep: { daily: -1 }\n'), /from 0/],
])('refuses %j', (text, says) => {
  const { findings, cluster } = checkSpec(GOOD + text, 'a.yaml');
  expect(cluster).toBeUndefined();
  expect(findings.map(({ message, remediation }) => message + remediation).join()).toMatch(says);
});

it.each([
  backups('https://u:hunter2@vault/a'),
  backups(`rst:https://u:hunter2${'x'.repeat(60)}@vault/a`),
  backups('rest:https://u:a/hunter2@vault/a'),
  backups('s3:htps://u:hunter2@vault/a', '  credentials: c\n'),
  backups('rest: https://u:hunter2@vault/a'),
  backups('"rest:https://u:hunter2@vault/a'),
  'backups: rest:https://u:hunter2@vault/a\n',
  'backups: { key: k, repository rest:https://u:hunter2@vault/a }\n',
  'backups:\n  key: k\n  repository rest:https://u:hunter2@vault/a\n',
  'backups:\n  key: k\n  repository:rest:https://u:hunter2@vault/a\n',
  'backups:\n  key: k\n  repository=rest:https://u:hunter2@vault/a\n',
])('refuses %j without quoting the password', (text) => {
  const { findings } = checkSpec(GOOD + text, 'a.yaml');
  expect(findings.map(({ severity }) => severity)).toContain('critical');
  expect(JSON.stringify(findings)).not.toContain('hunter2');
});

it.each(['vault', 'vault:8000', '[2001:db8::1]:8000'])('accepts an @ in a path on %s', (server) => {
  const address = `rest:https://${server}/ops@example.org`;
  expect(requireCluster(checkSpec(GOOD + backups(address), 'a.yaml')).backups?.repository).toBe(address);
});

it('always keeps one backup', () => {
  const { backups: read } = requireCluster(checkSpec(GOOD + backups(REST, '  keep: { last: 0 }\n'), 'a.yaml'));
  expect(read?.keep).toEqual({ hours: 48, last: 1, daily: 0, weekly: 0, monthly: 0 });
});

it.each([
  ['', 48],
  ['  keep: { daily: 3 }\n', 48],
  ['  keep: { hours: 0 }\n', 0],
])('keeps every backup of two days unless told otherwise: %j', (keep, hours) => {
  expect(requireCluster(checkSpec(GOOD + backups(REST, keep), 'a.yaml')).backups?.keep).toMatchObject({ hours });
});

function worldWith(texts: Readonly<Record<string, string>>): Pick<World, 'files' | 'clock'> {
  const readIfThere = async (path: string) => texts[path.replace(/.*\//, '')];
  return { clock: fakeClock(), files: { readIfThere } as World['files'] };
}

it('reads files from Windows, and lines from a shell', async () => {
  const cluster = requireCluster(checkSpec(GOOD + backups(REST, '  credentials: c\n'), 'a.yaml'));
  const c = '\uFEFF# vault\r\nexport RESTIC_REST_USERNAME = me\r\nRESTIC_REST_PASSWORD="a=b \'c"\r\n';
  const { backupSecrets = [] } = await readBackupFiles(cluster, worldWith({ k: '\uFEFFopen sesame\r\n', c }));
  expect(Object.fromEntries(backupSecrets)).toEqual({
    'backups/key': 'open sesame',
    'backups/credentials': JSON.stringify({ RESTIC_REST_USERNAME: 'me', RESTIC_REST_PASSWORD: "a=b 'c" }),
  });
});

it.each([
  [backups(REST), {}, /backups.key does not exist/],
  [backups(REST), { k: ' \n' }, /not one line/],
  [backups(REST, '  credentials: c\n'), { k: 'k', c: '\nsesame' }, /in line 2/],
  [
    backups('s3:https://s3.example.org/a', '  credentials: c\n'),
    { k: 'k', c: 'AWS_SECRET_ACCESS_KEY=sesame' },
    /lacks AWS_ACCESS_KEY_ID\./,
  ],
  [
    backups(SFTP, '  identity: i\n  knownHosts: h\n'),
    { k: 'k', i: 'ssh-ed25519 sesame', h: '' },
    /private key.*no host key/,
  ],
])('names what is wrong with a file, without quoting it: %j %j', async (text, texts, says) => {
  const said = JSON.stringify(await specFileFindings(checkSpec(GOOD + text, 'a.yaml'), worldWith(texts)));
  expect(said).toMatch(says);
  expect(said).not.toContain('sesame');
});
