// aodh.conf and its API. Options as in Aodh of OpenStack 2025.1.
// Manual: https://docs.openstack.org/aodh/2025.1/configuration/
import type { ConfigTree } from '../../formats/config-tree.ts';
import type { HostContext } from '../../model/component.ts';
import { TELEMETRY_USERS } from '../../model/telemetry.ts';
import { PURGE_AFTER_DAYS } from '../../spec/services/shared.ts';
import { databaseSection } from '../oslo/database.ts';
import { SERVICE_PROJECT, authtokenSection } from '../oslo/identity.ts';
import { transportUrl } from '../oslo/messaging.ts';
import { MIDDLEWARE } from '../oslo/sections.ts';
import { NOTIFICATIONS_ONLY, serviceCredentials } from '../shared/telemetry.ts';
import { wsgiEndpoint } from '../oslo/wsgi-api.ts';
import type { WsgiApi } from '../oslo/wsgi-api.ts';

export const NAME = 'aodh';
export const API = 'aodh-api';
/** Seconds. */
const EVALUATION_INTERVAL = 60;

const OWN_MEMBER = 'rule:context_is_admin or (role:member and project_id:%(project_id)s)';
/** The old defaults would let readers write. */
export const POLICY = `"telemetry:create_alarm": "role:member"
"telemetry:change_alarm": "${OWN_MEMBER}"
"telemetry:change_alarm_state": "${OWN_MEMBER}"
"telemetry:delete_alarm": "${OWN_MEMBER}"
`;

export const endpoint = wsgiEndpoint(API, {
  name: NAME,
  serviceType: 'alarming',
  port: 8042,
  authenticatedPath: '/v2/capabilities',
});

export const api: WsgiApi = {
  service: NAME,
  unit: API,
  endpoint,
  wsgiFile: '/usr/share/aodh-common/app.wsgi',
  modules: ['aodh.api.app'],
  messaging: true,
};

export function aodhConf(ctx: HostContext): ConfigTree {
  const days = Number(ctx.options(NAME)['purgeAfterDays'] ?? PURGE_AFTER_DAYS);
  return {
    DEFAULT: {
      transport_url: transportUrl(ctx, NAME),
      // The newest sample may be almost one polling interval old.
      additional_ingestion_lag: 60,
    },
    api: {
      paste_config: '/etc/aodh/api-paste.ini',
      gnocchi_external_project_owner: SERVICE_PROJECT,
      // With 15 s for a webhook, one project can occupy at most 30 of a notifier's 32 messages for an evaluation interval.
      project_alarm_quota: 30,
      alarm_max_actions: 4,
    },
    // No [coordination]: evaluators claim each alarm by a conditional update, so a lost one holds up nothing.
    evaluator: { evaluation_interval: EVALUATION_INTERVAL },
    database: { ...databaseSection(ctx, NAME), alarm_history_time_to_live: days * 86_400 },
    keystone_authtoken: authtokenSection(ctx, TELEMETRY_USERS.aodh, 'alarming'),
    service_credentials: serviceCredentials(ctx, TELEMETRY_USERS.aodh),
    // One slow webhook must not hold up the others.
    oslo_messaging_rabbit: { ...NOTIFICATIONS_ONLY, rabbit_qos_prefetch_count: 32 },
    oslo_middleware: MIDDLEWARE,
    // Aodh 20 checks its new rule for create_alarm against an empty target, which refuses everybody.
    oslo_policy: { enforce_new_defaults: false },
  };
}
