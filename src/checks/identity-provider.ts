// The OpenID Connect provider, seen from Keystone's hosts. What several hosts see alike is said once.
import { grouped } from '../lib/grouped.ts';
import { listed } from '../lib/text.ts';
import { OIDC_PATH } from '../model/oidc.ts';
import { hostCheck } from './check.ts';
import type { Outcome } from './check.ts';

export default hostCheck({
  id: 'host.identity-provider',
  severity: 'critical',
  impact: 'Nobody could log in through the provider. Local accounts would work.',
  source: 'https://openid.net/specs/openid-connect-discovery-1_0.html',
  check: ({ identityProvider = new Map<string, never>() }) => {
    const failed = [...identityProvider].filter(([, { state }]) => state !== 'answers');
    return [...grouped(failed, ([, { said }]) => said)].map(([said, seen]): Outcome => {
      const hosts = listed(seen.map(([host]) => host));
      if (seen[0]?.[1].state === 'untried') return { missing: `python3 on ${hosts}, to ask the identity provider` };
      return {
        path: [...OIDC_PATH, 'issuer'],
        message: `The identity provider cannot be used from ${hosts}: ${said}.`,
        remediation:
          "Write issuer exactly as in the provider's discovery document, set ca for a private CA, and let these hosts reach it without a proxy.",
      };
    });
  },
});
