// Deletes the certificate and keys of a VIP that has left the spec. Nothing renews them, so they would expire and fail the
// host's health check. Only files of the cluster's CA go, and only once haproxy.cfg no longer names them.
import type { Resource } from '../../model/resource.ts';
import { sh } from '../../remote/shell.ts';
import { runOnce } from '../../resources/run.ts';
import type { RunDesired } from '../../resources/run.ts';
import { TLS_DIRECTORY } from '../oslo/sections.ts';

interface Places {
  readonly directory: string;
  readonly config: string;
}

const ON_HOSTS: Places = { directory: TLS_DIRECTORY, config: '/etc/haproxy/haproxy.cfg' };

/** `wanted`: names of certificates. The .crt goes last, so an interrupted run finds the rest again. */
export function oldCertificates(wanted: readonly string[], { directory, config }: Places = ON_HOSTS): Resource<RunDesired> {
  const forEach = (action: string): string => `${sh`cd ${directory} 2>/dev/null || exit 0
for file in haproxy-*.crt; do
  name=$(basename -- "$file" .crt)
  printf '%s\\n' ${wanted} | grep -qxF -- "$name" && continue
  [ -s ${config} ] && ! grep -qF -- "/$name." ${config} || continue
  openssl verify -no_check_time -no-CApath -no-CAstore -CAfile ca.crt "$file" >/dev/null 2>&1 || continue`}
  ${action}
done`;
  return runOnce({
    name: 'haproxy-old-certificates',
    unless: forEach('echo "deletes $name, whose VIP has left the spec" >&3; exit 1'),
    script: forEach('rm -f -- "$name.pem" "$name.key" "$file"'),
  });
}
