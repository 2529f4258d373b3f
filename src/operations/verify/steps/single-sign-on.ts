// The start of a single sign-on: a login page sends the browser on to the provider. A person has to do the rest.
import { SSO_START } from '../../../model/oidc.ts';
import { notHere } from '../step.ts';
import type { VerifyStep } from '../step.ts';

export const singleSignOnStep: VerifyStep = {
  name: 'single-sign-on',
  services: ['horizon'],
  after: [],
  deadlineSeconds: 60,
  act: async ({ settings: { dashboardUrl, clientId }, tools }, signal) => {
    if (clientId === undefined || dashboardUrl === undefined) return notHere('the spec has no services.keystone.oidc');
    const url = new URL(SSO_START, dashboardUrl).href;
    const headers = { accept: 'text/html' };
    const answer = await tools.client.request({ method: 'GET', url, headers, deadlineMs: 45_000, signal });
    const next = URL.parse(answer.headers['location'] ?? '');
    if (next?.searchParams.get('client_id') !== clientId)
      throw new Error(
        `${url} answers ${answer.status}, and does not lead to the provider; see journalctl -t hastack-sso`,
      );
    return `leads to ${next.origin}, which must allow the redirect URI ${next.searchParams.get('redirect_uri')}`;
  },
};
