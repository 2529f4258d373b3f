// The configuration files of the notification agent and the compute agent.
// Manual: https://docs.openstack.org/ceilometer/2025.1/configuration/
import { stringify } from 'yaml';
import { managedHeader } from '../../formats/managed-header.ts';
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { TELEMETRY_USERS } from '../../model/telemetry.ts';
import { configFile } from '../../resources/config-file.ts';
import { file } from '../../resources/file.ts';
import { transportUrl } from '../oslo/messaging.ts';
import { NOTIFICATIONS_ONLY, serviceCredentials } from '../shared/telemetry.ts';

export const NAME = 'ceilometer';
export const NOTIFICATION_AGENT = 'ceilometer-agent-notification';
export const COMPUTE_AGENT = 'ceilometer-agent-compute';

/** Each agent has its own: a host may run both. */
export function ceilometerConf(ctx: HostContext, agent: string, path: string): Resource {
  const listens = agent === NOTIFICATION_AGENT;
  const notification = {
    // Nova publishes in its own virtual host, over the connection that it has anyway.
    messaging_urls: [transportUrl(ctx, NAME), transportUrl(ctx, 'nova')],
    notification_control_exchanges: [NAME, 'nova'],
  };
  return configFile(ctx, {
    path,
    overrideAs: 'ceilometer.conf',
    format: 'ini',
    tree: {
      DEFAULT: { host: ctx.host.name, transport_url: transportUrl(ctx, NAME) },
      ...(listens ? { notification } : {}),
      service_credentials: serviceCredentials(ctx, TELEMETRY_USERS.ceilometer),
      oslo_messaging_rabbit: NOTIFICATIONS_ONLY,
    },
    mode: '0640',
    group: NAME,
    secrets: ['ceilometer/keystone', 'ceilometer/messaging', 'nova/messaging'].map((name) => ctx.secret(name)),
    notifies: [`unit:${agent}`],
  });
}

export function yamlFile(path: string, content: object, agent: string): Resource {
  const text = stringify(content, { aliasDuplicateObjects: false, lineWidth: 0, version: '1.1' });
  return file({ path, content: `${managedHeader('#')}${text}`, notifies: [`unit:${agent}`] });
}
