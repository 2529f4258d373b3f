// Lets the administrator into Keystone when it refuses the right password. `keystone-manage bootstrap` only mends a wrong one: over
// an account that is locked after failed log-ins, disabled, or whose password has expired it fails, each time again.
// So Keystone itself is asked why, and told to take the password anew: that ends all four.
// Options: https://docs.openstack.org/keystone/2025.1/admin/configuration.html#security-compliance-and-pci-dss
import source from '#programs/keystone/administrator.py';
import type { ClusterContext } from '../../model/component.ts';
import { sh } from '../../remote/shell.ts';
import { withInput } from '../../resources/script.ts';
import { ADMIN_SECRET, adminAuth } from '../oslo/admin.ts';
import { CA_FILE } from '../oslo/sections.ts';

/** Prints why the password does not fit, as the reason in a plan; with `mend` it fits afterwards. */
const PROGRAM = source;

/** For `unless` of a run: fails, and says why, when Keystone runs and refuses the administrator. */
export function letsAdministratorIn(ctx: ClusterContext): string {
  const { url, user, password, project, domain } = adminAuth(ctx);
  const of = { name: domain };
  const identity = { methods: ['password'], password: { user: { name: user, domain: of, password } } };
  const body = JSON.stringify({ auth: { identity, scope: { project: { name: project, domain: of } } } });
  const ask = sh`curl -s -m 10 -o /dev/null -w '%{http_code}' --cacert ${CA_FILE} -H 'Content-Type: application/json' --data-binary @- ${`${url}/auth/tokens`}`;
  return `[ "$(${withInput(ask, body)}\n)" != 401 ] || {
${administratorPassword(ctx)}
# Keystone also says 401 when its database is away, for which this would wait for ever.
export OS_DATABASE__MAX_RETRIES=1 OS_DATABASE__DB_MAX_RETRIES=1
${withInput(program('why'), PROGRAM, ' >&3')}
false
}`;
}

/** Also when it was never refused. The administrator must exist. */
export function letAdministratorIn(): string {
  return withInput(program('mend'), PROGRAM);
}

/**
 * In the environment, never in an argument list. It is no first password that somebody was handed: Keystone shall not want
 * another one at once.
 */
export function administratorPassword(ctx: ClusterContext): string {
  return sh`export OS_SECURITY_COMPLIANCE__CHANGE_PASSWORD_UPON_FIRST_USE=false OS_BOOTSTRAP_PASSWORD=${ctx.secret(ADMIN_SECRET)}`;
}

function program(mode: 'why' | 'mend'): string {
  return sh`runuser -u keystone -- timeout ${mode === 'why' ? 45 : 240} python3 -I - ${mode}`;
}
