// What needs no libguestfs. With it: test/real/backup-files.test.ts.
import { expect, it } from 'vitest';
import { extractedText, fileListingText } from '../../render/backup-files.ts';
import { fakeWorld } from '../fake-world.ts';
import { runCli } from '../run.ts';

it.each([
  ['files', 'give one of --instance and --volume'],
  ['files --instance a --volume b', 'give one of --instance and --volume'],
  ['files --volume a --disk vda', '--disk does not apply'],
  ['files --instance a --path C:\\Users', 'does not begin with /'],
  ['files --instance a --before 2027-02-30', 'is not a time'],
  ['extract --instance a --path /etc', '--to'],
  ['extract --instance a --to found', '--path'],
])('refuses backups %s', async (words, message) => {
  const world = fakeWorld();
  expect(await runCli(['backups', ...words.split(' ')], world)).toBe(2);
  expect(world.printed.err).toContain(message);
});

it("shows a tenant's names as text on one line", () => {
  const name = 'a\n\u001B[2J\u009B\u202Eü';
  const common = { backup: 'b', filesystems: [{ device: name, type: 'btrfs', mountedAt: name }] };
  const text =
    fileListingText({ ...common, path: name, entries: [{ name, type: 'file', bytes: 0, modified: null }] }) +
    extractedText({ ...common, to: '/x', files: 1, bytes: 0, leftOut: [{ path: name, reason: '' }], errors: [name] });
  expect(text.split(String.raw`a\u000a\u001b[2J\u009b\u202eü`)).toHaveLength(7);
});
