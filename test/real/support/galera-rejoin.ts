// Once all members are back from a power cut, galera-rejoin bootstraps them. Tests of `recover` suspend it.
import { sh } from '../../../src/remote/shell.ts';

const PATH = '/etc/systemd/system/hastack-galera-rejoin.service.d/test.conf';
const DROP_IN = '[Service]\nExecStart=\nExecStart=/bin/true\n';

/** Takes effect at the next boot. Returns the function that ends it. */
export async function suspendAutomaticBootstrap(
  onAll: (script: string) => Promise<unknown>,
): Promise<() => Promise<void>> {
  await onAll(sh`printf %s ${DROP_IN} | install -Dm644 /dev/stdin ${PATH}`);
  return async () => void (await onAll(`rm -f ${PATH}; systemctl daemon-reload`));
}
