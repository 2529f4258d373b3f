// Our user reads a measure of its instance from Gnocchi, and has Aodh raise an alarm on it. The measure is `vcpus`,
// which comes from Nova's notification of the boot: polled ones take minutes.
import { isStatus } from '../../../openstack/api-error.ts';
import { removeOwned } from '../../../openstack/owned.ts';
import { awaitState, need } from '../bench.ts';
import type { VerifyStep } from '../step.ts';

const GRANULARITY = 300;

export const measureStep: VerifyStep = {
  name: 'measure',
  services: ['ceilometer'],
  after: ['instances'],
  deadlineSeconds: 150,
  act: async (bench, signal) => {
    const user = need(bench, 'user');
    const id = need(bench, 'instances')[0]?.id;
    const path = `/v1/resource/instance/${id}/metric/vcpus/measures?granularity=${GRANULARITY}`;
    await awaitState(bench, {
      what: 'a measure of the instance',
      seconds: 120,
      signal,
      look: async () =>
        user.request<readonly unknown[]>('metric', { path, signal }).catch((error: unknown) => {
          if (isStatus(error, 404)) return [];
          throw error;
        }),
      until: (measures) => measures.length > 0 || 'Gnocchi has none',
    });
    return "the instance's vCPUs, from Nova through Ceilometer";
  },
};

export const alarmStep: VerifyStep = {
  name: 'alarm',
  services: ['aodh'],
  after: ['measure'],
  deadlineSeconds: 210,
  act: async (bench, signal) => {
    const user = need(bench, 'user');
    const instance = need(bench, 'instances')[0]?.id;
    const rule = {
      metric: 'vcpus',
      resource_id: instance,
      resource_type: 'instance',
      aggregation_method: 'mean',
      granularity: 3600,
      comparison_operator: 'gt',
      threshold: 0,
    };
    const type = 'gnocchi_resources_threshold';
    const { alarm_id: id } = await user.request<{ readonly alarm_id: string }>('alarming', {
      method: 'POST',
      path: '/v2/alarms',
      body: { name: bench.name('alarm'), type, [`${type}_rule`]: rule },
      signal,
    });
    await awaitState(bench, {
      what: 'the alarm to be raised',
      seconds: 180,
      signal,
      look: async () => user.request<string>('alarming', { path: `/v2/alarms/${id}/state`, signal }),
      until: (state) => state === 'alarm' || `its state is ${state}`,
    });
    await removeOwned(user, { kind: 'alarm', id, owner: { project: user.projectId }, signal });
    return 'raised by an evaluator';
  },
};
