// Running twins (HASTACK_TWINS) with Pebble on ctl1: hastack with and without tls.acme, and what the VIP presents.
import { X509Certificate } from 'node:crypto';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { Status } from '../../../src/operations/status/flow.ts';
import { consoleRun } from '../../../src/lab/console.ts';
import { inLab } from '../../../src/lab/namespace.ts';
import { sh } from '../../../src/remote/shell.ts';
import { withInput } from '../../../src/resources/script.ts';
import { run, say } from './lab-tools.ts';
import { HASTACK, SPEC } from './running-twins.ts';
import { labOf } from './stock-client.ts';

export const NAME = 'cloud.example.org';
export const VIP = '10.78.1.10';
export const CTL1 = '10.78.1.11';
/** Galera's port for state transfers: the firewall lets the other hosts in, and a single member never uses it. */
const PORT = 4444;
const ACME = `tls: { acme: { acceptTerms: true, email: ops@example.org, directory: "https://${CTL1}:${PORT}/dir", ca: pebble.pem } }\n`;
const VARIANT = join(dirname(SPEC), 'with-acme.yaml');
const CA = join(dirname(SPEC), 'pebble.pem');

export type AcmeCloud = Awaited<ReturnType<typeof acmeCloud>>;

export async function acmeCloud() {
  const lab = await labOf(SPEC);
  await writeFile(VARIANT, (await readFile(SPEC, 'utf8')) + ACME);
  const on = async (host: string, text: string): Promise<string> => {
    const { code, stdout, stderr } = await consoleRun(lab, host, { text, timeout: 300 });
    if (code !== 0) throw new Error(`${host}: exit status ${code}: ${stderr}${stdout}`);
    return stdout.trim();
  };
  /** Where the operator is. */
  const outside = async (script: string): Promise<string> => {
    const [program, ...words] = inLab(lab.names, ['sh', '-c', script]);
    return (await run(program, words)).stdout;
  };
  return {
    lab,
    on,
    outside,
    status: async () => JSON.parse(await hastack('status --json', { exitCodes: [1] })) as Status,
    presented: async () =>
      new X509Certificate(await outside(`timeout 10 openssl s_client -connect ${VIP}:5000 </dev/null | openssl x509`)),
    /** Serial number of the certificate in a host's running HAProxy. */
    loaded: async (host: string) =>
      on(
        host,
        `echo show ssl cert /etc/hastack/tls/haproxy-public.pem | socat - /run/haproxy/admin.sock | sed -n 's/^Serial: //p'`,
      ),
    async startPebble(lifetime: number): Promise<void> {
      const script = await readFile(new URL('pebble.sh', import.meta.url), 'utf8');
      await on('ctl1', `mkdir -p /srv/pebble\n${withInput('cat >/srv/pebble/start', script)}`);
      await writeFile(CA, await on('ctl1', sh`sh /srv/pebble/start ${CTL1} ${PORT} ${lifetime} </dev/null`));
    },
    issued: async () => Number(await on('ctl1', `journalctl -u pebble | grep -c 'Issued certificate' || :`)),
    async close(): Promise<void> {
      await on('ctl1', 'systemctl stop pebble || :');
      await Promise.all([VARIANT, CA].map(async (path) => rm(path, { force: true })));
    },
  };
}

interface Options {
  /** The spec without ACME. */
  readonly original?: boolean;
  /** Words after the spec. */
  readonly after?: readonly string[];
  readonly exitCodes?: readonly number[];
}

export async function hastack(
  command: string,
  { original, after = [], exitCodes = [] }: Options = {},
): Promise<string> {
  const started = performance.now();
  const words = [...command.split(' '), '--lab', original === true ? SPEC : VARIANT, ...after];
  const { stdout } = await run(HASTACK, words, { maxBuffer: 2 ** 26 }).catch(
    (failure: { code: number; stdout: string; stderr: string }) => {
      if (exitCodes.includes(failure.code)) return failure;
      throw new Error(`hastack ${command}: exit ${failure.code}\n${failure.stdout}${failure.stderr}`);
    },
  );
  say(`hastack ${command}: ${((performance.now() - started) / 1000).toFixed(1)} s`);
  return stdout;
}
