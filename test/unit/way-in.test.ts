// A spec that would give a bridge the interface by which ssh comes: `apply` says so with file and line, and touches nothing.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { applyFlow } from '../../src/operations/apply/flow.ts';
import { fakeClock } from '../../src/lib/fake-clock.ts';
import { systemRandom } from '../../src/lib/system-random.ts';
import { FakeTransport } from '../../src/remote/fake.ts';
import { requireCluster } from '../../src/spec/check.ts';
import { loadSpec } from '../../src/spec/load.ts';

const SPEC = new URL('../../examples/five-servers.yaml', import.meta.url).pathname;

it('is refused before anything is changed', async () => {
  const spec = await loadSpec(SPEC);
  const cluster = requireCluster(spec);
  const scripts: string[] = [];
  const answer = ({ text }: { readonly text: string }) => {
    scripts.push(text);
    const stdout = text.includes('echo end-of-facts') ? 'address eno3 192.0.2.7/24\nssh eno3\nend-of-facts\n' : '';
    return { code: 0, stdout, stderr: '' };
  };
  const root = mkdtempSync(join(tmpdir(), 'hastack-way-in-'));
  const line = readFileSync(SPEC, 'utf8')
    .split('\n')
    .findIndex((each) => each.trim().startsWith('external:'));
  try {
    const applied = applyFlow({
      cluster,
      command: 'apply',
      stateRoot: join(root, 'state'),
      clock: fakeClock(),
      random: systemRandom,
      emit: () => undefined,
      transport: new FakeTransport(new Map(cluster.hosts.map(({ name }) => [name, answer]))),
      positionOf: spec.positionOf,
    });
    await expect(applied).rejects.toMatchObject({
      code: 'refused',
      at: { file: SPEC, line: line + 1 },
      message: expect.stringMatching(
        /^eno3 of ctl1 carries the address 192\.0\.2\.7\/24, the connection of ssh; .* The same on /,
      ),
      hint: expect.stringContaining('networks: { external: { interface: NAME } }'),
    });
    // The last thing hosts were asked is what their interfaces carry: no lock, no change.
    expect(scripts.at(-1)).toContain('end-of-facts');
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
});
