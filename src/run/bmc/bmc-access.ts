// Passwords of the hosts' boards: twins have the lab's, for a real board it is the
// secret `bmc/HOST`, with `bmc/HOST/fingerprint` (SHA-256 of its certificate) where no known authority signed it.
// `hastack state bmc` keeps both.
import type { Bmc, Host } from '../../model/cluster.ts';
import type { SecretReader, Secrets } from '../../store/secrets.ts';

export interface BoardAccess {
  readonly password: string;
  readonly fingerprint256?: string;
}

export type HostWithBoard = Host & { readonly bmc: Bmc };

export function hasBoard(host: Host): host is HostWithBoard {
  return host.bmc !== undefined;
}

export function keptAccess(secrets: SecretReader | undefined, host: string): BoardAccess | undefined {
  const name = `bmc/${host}`;
  if (secrets?.has(name) !== true) return undefined;
  const pin = `${name}/fingerprint`;
  return { password: secrets.get(name), ...(secrets.has(pin) ? { fingerprint256: secrets.get(pin) } : {}) };
}

export function accessSecrets(host: string): readonly string[] {
  return [`bmc/${host}`, `bmc/${host}/fingerprint`];
}

export function keepAccess(secrets: Secrets, host: string, { password, fingerprint256 }: BoardAccess): void {
  const name = `bmc/${host}`;
  const pin = `${name}/fingerprint`;
  if (fingerprint256 !== undefined) secrets.set(pin, fingerprint256);
  else if (secrets.has(pin)) secrets.remove(pin);
  secrets.set(name, password);
}
