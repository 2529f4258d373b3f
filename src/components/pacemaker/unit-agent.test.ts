// The real unit-agent.sh, with a shell function in place of systemctl. test/real/pacemaker.test.ts runs it against systemd.
import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import agent from '#programs/pacemaker/unit-agent.sh';
import { AGENTS, STARTED_HERE } from '../shared/unit-agent.ts';

it.each([
  { action: 'monitor', state: 'ActiveState=inactive', code: 7 },
  { action: 'monitor', state: 'ActiveState=inactive Job=12', code: 0 },
  { action: 'monitor', state: 'ActiveState=inactive Result=exec-condition', code: 0 },
  { action: 'monitor', state: 'ActiveState=inactive Job=12', type: AGENTS.moving, code: 7 },
  { action: 'monitor', state: 'ActiveState=failed', code: 1 },
  { action: 'monitor', state: 'ActiveState=failed', interval: '0', code: 7 },
  { action: 'start', state: 'ActiveState=activating', code: 0 },
  { action: 'start', state: 'ActiveState=failed', code: 1 },
  { action: 'validate-all', state: 'not-found', code: 5 },
  { action: 'promote', state: '', code: 3 },
])('$action exits $code with $state', ({ action, state, code, type = AGENTS.everywhere, interval = '20000' }) => {
  const env = {
    STATE: state,
    OCF_RESKEY_unit: 'hastack-test',
    OCF_RESOURCE_TYPE: type,
    OCF_RESKEY_CRM_meta_interval: interval,
  };
  expect(
    spawnSync('/bin/sh', ['-c', `systemctl() { echo "$STATE"; }\n${agent}`, 'agent', action], { env }).status,
  ).toBe(code);
});

it.each([
  ['monitor', 7],
  ['stop', 0],
])('%s of a resource that has left the configuration exits %i', (action, code) => {
  const script = `systemctl() { return 1; }\n${agent}`;
  expect(spawnSync('/bin/sh', ['-c', script, 'agent', action], { env: {} }).status).toBe(code);
});

it('marks started units where their start condition looks', () => {
  expect(agent).toContain(`started_here=${STARTED_HERE}\n`);
});
