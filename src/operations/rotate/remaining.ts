// What `rotate --all` cannot replace: the secrets of other systems, and a few of the cluster's own. Pure.
import { secretsOfAuthority } from '../../model/authority.ts';
import { sanBackends } from '../../model/storage-tiers.ts';
import { hasBoard } from '../../run/bmc/bmc-access.ts';
import { contributionsOf } from '../../run/context.ts';
import { authoritiesOf } from '../../run/identity/authorities.ts';
import { publicAuthorities } from '../../run/identity/public-trust.ts';
import type { Run } from '../../run/run.ts';

export function remainingWork(run: Pick<Run, 'input' | 'context'>): readonly string[] {
  const { cluster, deployed } = run.context;
  const elsewhere: readonly (readonly [boolean, string])[] = [
    [true, `the keys that may log in to the hosts as ${cluster.ssh.user}`],
    [cluster.hosts.some(hasBoard), 'the BMC passwords; then run `hastack state bmc` and `hastack apply`'],
    [cluster.ldap !== undefined, "the directory's bind password, and its file"],
    [cluster.oidc !== undefined, 'the OpenID Connect client secret, and its file'],
    [cluster.alertReceivers?.mail?.password !== undefined, "the mail server's password, and its file"],
    [cluster.alertReceivers !== undefined, 'tokens in the URLs of alert receivers'],
    [cluster.existingCeph !== undefined, "the keys of the external Ceph's users, and their files"],
    [sanBackends(cluster).some(({ secrets }) => secrets !== undefined), "the SAN's credentials, and their files"],
    [cluster.backups !== undefined, "the backup repository's key and credentials, and their files"],
    [cluster.tls.publicCertificate !== undefined, 'your own certificate and its key (`tls.public`)'],
    [cluster.tls.acme !== undefined, 'the old ACME account and its certificates, which the CA has not revoked'],
    [run.input.cloud !== undefined, 'initial passwords in credentials/users.yaml that their users still have'],
    [publicAuthorities(run) !== undefined, 'every copy of credentials/ca.crt that clients have'],
  ];
  const kept = contributionsOf('secret', cluster, deployed).flatMap(({ name, kept: why }) =>
    why === undefined || why === '' ? [] : [`${name}: ${why}`],
  );
  const authorities = authoritiesOf(deployed).map(
    (each) => `${secretsOfAuthority(each)[1]}: what it has signed is in running instances`,
  );
  return [
    ...elsewhere.flatMap(([applies, what]) => (applies ? [`change yourself: ${what}`] : [])),
    ...[...new Set([...kept, ...authorities])].map((what) => `not replaced: ${what}`),
  ];
}
