// The spec of spec-rules.ts with a directory.
import type { Cluster } from '../../src/model/cluster.ts';
import { checkSpec, requireCluster } from '../../src/spec/check.ts';
import { GOOD } from './spec-rules.ts';

export const SAMPLE_LDAP = {
  domain: 'campus',
  servers: ['ldaps://a.example.org', 'ldap://b.example.org'],
  bind: { dn: 'cn=keystone,dc=example,dc=org', password: 'ldap.password' },
  users: { base: 'ou=people,dc=example,dc=org' },
  groups: { base: 'ou=groups,dc=example,dc=org' },
};

/** `changes` replace keys of SAMPLE_LDAP; null leaves the directory out. */
export function specWithLdap(changes: object | null = {}): string {
  if (changes === null) return GOOD;
  return GOOD.replace('mode: active-active', () => `ldap: ${JSON.stringify({ ...SAMPLE_LDAP, ...changes })}`);
}

export function clusterWithLdap(changes: object | null = {}): Cluster {
  return requireCluster(checkSpec(specWithLdap(changes), '/site/cluster.yaml'));
}
