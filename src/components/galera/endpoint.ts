// How the database is offered: all clients on one member, found by galera-check (check.py). The balancers ask it, or
// Keepalived where the members hold a VIP of their own.
import type { ClusterContext, EndpointContribution } from '../../model/component.ts';
import { ownVip } from '../shared/vips.ts';
import { CHECK_PORT } from './settings.ts';

/** Seconds a member must have been down before the sessions that it still has are cut (haproxy/stale-sessions.ts). */
export const CUT_SESSIONS_AFTER = 2;

export const endpoint: EndpointContribution = {
  name: 'galera',
  port: 3306,
  path: '',
  mode: 'tcp',
  vips: ['internal'],
  backendUse: 'internal',
  tls: false,
  balance: 'first-is-writer',
  check: { kind: 'http', path: '/', port: CHECK_PORT, expect: '200' },
  timeouts: { client: 3600, server: 3600 },
  cutSessionsAfter: CUT_SESSIONS_AFTER,
};

/** The balancers list the last member first and keep to it (haproxy/config.ts); else it is who holds the database's own VIP. */
export function preferredWriter(ctx: Pick<ClusterContext, 'members' | 'cluster'>): string | undefined {
  return ownVip(ctx, 'galera')?.hosts[0] ?? ctx.members('galera').at(-1)?.name;
}
