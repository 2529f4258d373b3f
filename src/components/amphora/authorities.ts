// The two CAs of amphorae. Workers sign each amphora's certificate, so they hold the key of the server CA. Amphorae obey
// whoever has a certificate of the client CA, whose key stays in the operator's secrets. Neither is the cluster's CA.
// Manual: https://docs.openstack.org/octavia/2025.1/admin/guides/certificates.html
import { authoritySecrets } from '../../model/authority.ts';
import type { AuthorityContribution } from '../../model/authority.ts';
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { file } from '../../resources/file.ts';
import { TLS_FILES } from '../octavia/amphora-provider.ts';

const SERVER: AuthorityContribution = { name: 'amphora-server' };
const CLIENT: AuthorityContribution = { name: 'amphora-client', client: true };
export const AUTHORITIES = [SERVER, CLIENT];

/** Octavia reads them at each use, so a renewal restarts nothing. */
export function authorityFiles(ctx: HostContext): readonly Resource[] {
  const [server, client] = [authoritySecrets(SERVER), authoritySecrets(CLIENT)];
  const key = { group: 'octavia', mode: '0640', secret: true };
  return [
    file({ path: TLS_FILES.serverCa, content: ctx.secret(server.certificate) }),
    file({ path: TLS_FILES.serverCaKey, content: ctx.secret(server.key), ...key }),
    file({ path: TLS_FILES.clientCa, content: ctx.secret(client.certificate) }),
    file({ path: TLS_FILES.client, content: ctx.secret(client.client), ...key }),
  ];
}
