import { describe, expect, it } from 'vitest';
import { fakeIdentity } from '../../../test/support/fake-identity.ts';
import { runShell } from '../../../test/support/run-shell.ts';
import { cloudCluster } from '../../../test/support/sample-cluster.ts';
import type { HostView } from '../../model/recovery.ts';
import { clusterContext } from '../../run/context.ts';
import { clusterComponents } from '../../run/desired.ts';
import { COMPONENTS } from '../registry.gen.ts';
import { computeIdentity } from './identity.ts';
import type { ComputeEvidence } from './identity.ts';

const UUID = '1bb62a04-c576-402c-8147-9e89757a09e3';
const cluster = cloudCluster();
const deployed = clusterComponents(cluster, COMPONENTS);
const ctx = clusterContext({ cluster, deployed, identity: fakeIdentity(cluster, deployed) });
const recovery = computeIdentity(ctx, 'cmp1');

function decide(api: string, fresh = '', waited = 0) {
  const view = (host: string, output: string): HostView<ComputeEvidence> => ({
    host,
    read: true,
    view: recovery.parse(host, output),
  });
  return recovery.decide([view('ctl1', ''), view('ctl2', api), view('cmp1', fresh)], { without: ['cmp1'], waited });
}

describe('the identity of a lost compute host', () => {
  it('is given to the blank one, and what becomes of its instances is said', () => {
    const verdict = decide(`node ${UUID} down\ninstances 3\n`);
    expect(verdict).toMatchObject({
      kind: 'steps',
      steps: [{ host: 'cmp1' }],
      warnings: [expect.stringMatching(/^3 instances/)],
    });
    expect(verdict.kind === 'steps' && verdict.steps[0].script.text).toContain(UUID);
    expect(decide(`node ${UUID} down\ninstances 3\n`, 'identity\n').kind).toBe('nothing-to-do');
  });

  it('is not needed by a host that Nova never knew, and not guessed when Nova is silent', () => {
    expect(decide('instances 0\n').kind).toBe('nothing-to-do');
    expect(decide('')).toMatchObject({ kind: 'refuse', reason: expect.stringMatching(/Nova does not answer/) });
  });

  it('is refused while Nova hears of the old one: instances would run twice', () => {
    expect(decide(`node ${UUID} up\ninstances 3\n`).kind).toBe('wait');
    expect(decide(`node ${UUID} up\ninstances 3\n`, '', 70)).toMatchObject({
      kind: 'refuse',
      hint: expect.stringMatching(/never run twice/),
    });
  });

  it('is asked by a script that ends well also where there is no Nova', () => {
    expect(runShell(recovery.read('ctl1').text)).toMatchObject({ code: 0, stdout: '' });
    expect(runShell(recovery.read('cmp1').text)).toMatchObject({ code: 0, stdout: '' });
  });
});
