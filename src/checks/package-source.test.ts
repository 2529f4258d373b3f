import { expect, it } from 'vitest';
import { sampleCluster } from '../../test/support/sample-cluster.ts';
import { packageSource } from '../facts/package-source.ts';
import { END } from '../facts/gatherer.ts';
import type { CheckInput } from './check.ts';
import check, { KEY_PACKAGES } from './package-source.ts';

it('warns of firmware packages that no source updates', () => {
  const policy = KEY_PACKAGES.map((name) => `policy ${name}:\npolicy   Candidate: 1\n`).join('');
  const state = packageSource.parse(`lists yes\nfirmware intel-microcode\n${policy}${END}\n`);
  const facts = new Map([['ctl2', { packages: { known: true, state } }]]);
  expect(check.check({ cluster: sampleCluster(), facts } as unknown as CheckInput)).toMatchObject([
    { severity: 'warning', message: expect.stringContaining('non-free-firmware, which intel-microcode') },
  ]);
});
