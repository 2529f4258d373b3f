// With `manage_etc_hosts`, which Proxmox VE sets for every VM, cloud-init replaces /etc/hosts at each boot, and the host no
// longer finds its peers. Hosts without cloud-init are not changed.
// Source: cloud-init 25.1, cc_update_etc_hosts.py and cc_update_hostname.py.
import program from '#programs/base/cloud-init.py';
import type { Resource } from '../../model/resource.ts';
import { sh } from '../../remote/shell.ts';
import { runOnce } from '../../resources/run.ts';

const REASON = 'cloud-init may rewrite /etc/hosts and the host name at boot';

export function cloudInitDropIn(): Resource {
  const run = (action: string): string =>
    sh`! command -v cloud-init >/dev/null || [ ! -f /etc/cloud/cloud.cfg ] || /usr/bin/python3 -c ${program} ${action} /etc/cloud/`;
  return runOnce({
    name: 'cloud-init',
    unless: `${run('check')} || ${sh`{ echo ${REASON} >&3; false; }`}`,
    script: run('write'),
  });
}
