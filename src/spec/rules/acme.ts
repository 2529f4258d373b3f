// ACME settings that match the schema and cannot work. operations/check/acme-vips.ts refuses further VIPs that services use.
import type { Acme } from '../../model/acme.ts';
import { ACME_PATH, LETS_ENCRYPT } from '../acme.ts';
import type { Hit, RuleInput } from './rule.ts';
import { specRule } from './rule.ts';
import { knownInstead } from './wording.ts';

/** No public CA may issue for these: RFC 6761, 6762, 8375, and ICANN's reserved names. */
const PRIVATE_NAME = /^[^.]+$|\.(?:test|example|invalid|localhost|local|internal|lan|home|corp|arpa)$/i;

export default specRule({
  id: 'spec.acme',
  severity: 'critical',
  impact: 'No certificate can be ordered.',
  source: 'RFC 8555',
  reads: ['tls', 'vips', 'services'],
  check: (input) => {
    const { acme } = input.cluster.tls;
    if (acme === undefined) return [];
    const listed = input.spec.tls?.acme?.vips !== undefined;
    const vips = acme.vips.flatMap((name, index) =>
      vipHits(input, { acme, name, path: listed ? [...ACME_PATH, 'vips', index] : ACME_PATH }),
    );
    return [...terms(input), ...vips, ...staging(acme)];
  },
});

function terms({ spec }: RuleInput): readonly Hit[] {
  const accepted = spec.tls?.acme?.acceptTerms;
  if (accepted === true) return [];
  return [
    {
      ...(accepted === undefined ? { path: ACME_PATH, on: 'key' } : { path: [...ACME_PATH, 'acceptTerms'] }),
      message: "The CA's terms of service are not accepted.",
      remediation: "Read them (Let's Encrypt: https://letsencrypt.org/repository/), then write acceptTerms: true.",
    },
  ];
}

interface Listed {
  readonly acme: Acme;
  readonly name: string;
  readonly path: Hit['path'];
}

function vipHits({ spec, cluster }: RuleInput, { acme, name, path }: Listed): readonly Hit[] {
  const vip = cluster.vips.find((each) => each.name === name);
  const hit = (message: string, remediation: string, at = path): readonly Hit[] => [{ path: at, message, remediation }];
  if (vip === undefined) {
    const known = cluster.vips.map((each) => each.name);
    return hit(`There is no VIP named ${name}.`, knownInstead(name, known, 'VIP'));
  }
  if (vip.service !== undefined || !('haproxy' in cluster.services))
    return hit(`HAProxy does not serve the VIP ${name}.`, 'List only VIPs of the load balancers in tls.acme.vips.');
  if (name === 'internal')
    return hit('The services trust only the internal CA at the VIP internal.', 'Remove it from tls.acme.vips.');
  if (name === 'public' && spec.tls?.public !== undefined)
    return hit(
      'The public VIP has both your own certificate and ACME.',
      'Remove tls.public, or list only other VIPs in tls.acme.vips.',
    );
  if (vip.dnsName === undefined)
    return hit(`The VIP ${name} has no DNS name.`, `Add name: cloud.example.org to it.`, ['vips', name]);
  const at = ['vips', name, 'name'];
  if (/^[\d.]+$/.test(vip.dnsName)) return hit(`${vip.dnsName} is an address.`, 'Write the DNS name of the VIP.', at);
  if (!isLetsEncrypt(acme) || !PRIVATE_NAME.test(vip.dnsName)) return [];
  return hit(
    `Let's Encrypt does not issue certificates for ${vip.dnsName}, which is not a public name.`,
    "Use a name in your public DNS, or set tls.acme.directory to your own CA's.",
    at,
  );
}

function staging({ directory, ca }: Acme): readonly Hit[] {
  if (directory !== LETS_ENCRYPT.replace('acme-', 'acme-staging-') || ca !== undefined) return [];
  return [
    {
      path: [...ACME_PATH, 'directory'],
      severity: 'warning',
      impact: 'The certificates are ordered but not served.',
      message: "Nobody trusts Let's Encrypt's staging CA.",
      remediation:
        'After the trial, remove directory. To serve staging certificates, put their roots into tls.acme.ca.',
    },
  ];
}

function isLetsEncrypt({ directory }: Acme): boolean {
  return /^https:\/\/[^/]+\.letsencrypt\.org\//.test(directory);
}
