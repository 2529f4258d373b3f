// A CA that a component needs apart from the cluster's own. It is kept in the secrets and renewed like the cluster's.

export interface AuthorityContribution {
  readonly name: string;
  /** It also has one client certificate, which all hosts of the component share. */
  readonly client?: true;
}

/** Names of its secrets, each in PEM. `client` holds a certificate and its key. */
export function authoritySecrets({ name }: AuthorityContribution): Record<'certificate' | 'key' | 'client', string> {
  const prefix = `authority/${name}`;
  return { certificate: `${prefix}/certificate`, key: `${prefix}/key`, client: `${prefix}/client` };
}

export function secretsOfAuthority(authority: AuthorityContribution): readonly string[] {
  const { certificate, key, client } = authoritySecrets(authority);
  return [certificate, key, ...(authority.client === true ? [client] : [])];
}
