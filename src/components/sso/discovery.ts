// Asks the provider from a host, for `status` and `check --hosts`.
import program from '#programs/sso/discovery.py';
import { discoveryUrl } from '../../model/oidc.ts';
import type { Oidc } from '../../model/oidc.ts';
import { sh } from '../../remote/shell.ts';
import { withInput } from '../../resources/script.ts';

/** Prints one line; exit status 1 if no login could succeed. `ca`: PEM text, or the path of such a file on the host. */
export function discoveryScript(oidc: Oidc, ca: string | undefined): string {
  return withInput(sh`python3 -I - ${JSON.stringify({ url: discoveryUrl(oidc), issuer: oidc.issuer, ca })}`, program);
}
