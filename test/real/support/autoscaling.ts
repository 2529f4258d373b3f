// The guide's autoscaling template, run as an ordinary member.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Session } from '../../../src/openstack/session.ts';
import { say, until } from './lab-tools.ts';

/** Idle for long enough that the alarm is `ok` first: a boot keeps an emulated guest busy too. */
const IDLE_THEN_BUSY = '#!/bin/sh\nsleep 420\nwhile :; do :; done\n';

interface Stack {
  readonly stack_status: string;
  readonly stack_status_reason: string;
  readonly outputs: readonly { readonly output_key: string; readonly output_value: unknown }[];
}

export async function autoscalingStack(member: Session, template: string, parameters: object) {
  const name = `scaling-${Date.now()}`;
  const { stack } = await member.request<{ stack: { id: string } }>('orchestration', {
    method: 'POST',
    path: '/stacks',
    body: { stack_name: name, template, parameters: { ...parameters, script: IDLE_THEN_BUSY } },
  });
  const path = `/stacks/${name}/${stack.id}`;
  const show = async () => (await member.request<{ stack: Stack }>('orchestration', { path })).stack;
  const output = async (key: string) => (await show()).outputs.find((each) => each.output_key === key)?.output_value;
  const slowly = async (what: string, look: () => Promise<boolean>): Promise<void> => {
    const began = Date.now();
    await until(what, 900, async () => sleep(5000).then(look));
    say(`${what}: after ${Math.round((Date.now() - began) / 1000)} s`);
  };
  const reaches = async (status: string) =>
    slowly(`the stack is ${status}`, async () => {
      const { stack_status: now, stack_status_reason: reason } = await show();
      if (now.endsWith('_FAILED')) throw new Error(`${now}: ${reason}`);
      return now === status;
    });
  const active = async (): Promise<number> => {
    const { servers } = await member.request<{ servers: { status: string; metadata: Record<string, string> }[] }>(
      'compute',
      { path: '/servers/detail' },
    );
    return servers.filter(
      ({ status, metadata }) => status === 'ACTIVE' && metadata['metering.server_group'] === stack.id,
    ).length;
  };
  return {
    active,
    created: async () => reaches('CREATE_COMPLETE'),
    alarmIs: async (state: string) => {
      const alarm = { path: `/v2/alarms/${String(await output('alarm'))}/state` };
      await slowly(`the alarm is ${state}`, async () => (await member.request('alarming', alarm)) === state);
    },
    grown: async () => slowly('two instances are active', async () => (await active()) === 2),
    delete: async () => {
      await member.request('orchestration', { method: 'DELETE', path });
      await reaches('DELETE_COMPLETE');
    },
  };
}

export function guideTemplate(root: string): string {
  return readFileSync(join(root, 'examples/heat/autoscaling.hot'), 'utf8');
}
