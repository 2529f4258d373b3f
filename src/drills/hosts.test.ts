// What people are told of a step that failed.
import { expect, it } from 'vitest';
import { mustRun } from './hosts.ts';
import { shellHosts } from './testing/shell-hosts.ts';

const failing = async (said: string) =>
  mustRun(shellHosts('', []), 'cmp3', { text: `cat >&2 <<'END'\n${said}\nEND\nexit 1` });

it('names the host, the status and the last line', async () => {
  await expect(failing('first\nlast')).rejects.toThrow('a step of the drill failed on cmp3 with status 1: last');
});

it("tells nft's complaint, not the marks under the rule", async () => {
  const said = [
    '/dev/stdin:2:9-15: Error: Could not process rule: No such file or directory',
    '  chain ingress {',
    '        ^^^^^^^',
  ];
  await expect(failing(said.join('\n'))).rejects.toThrow(/: Could not process rule: No such file or directory$/);
});
