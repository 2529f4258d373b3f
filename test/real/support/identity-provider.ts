// Runs oidc-provider.mjs at the operator's address in a lab, with its files beside the spec.
import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Lab } from '../../../src/lab/context.ts';
import { inLab } from '../../../src/lab/namespace.ts';
import { SSO_CALLBACK } from '../../../src/model/oidc.ts';
import { run } from './lab-tools.ts';

const ADDRESS = '10.86.1.254';
const SECRET = 'a "secret" with ${signs} & spaces';

export const OIDC = {
  domain: 'campus',
  label: 'Campus login',
  issuer: `https://${ADDRESS}:9443`,
  clientId: 'cloud',
  clientSecret: 'oidc.secret',
  ca: 'provider.crt',
};

export async function identityProvider(lab: Lab, directory: string, origins: readonly string[]) {
  const [key, certificate] = [join(directory, 'provider.key'), join(directory, OIDC.ca)];
  const request = `req -x509 -newkey rsa:2048 -nodes -subj /CN=provider -addext subjectAltName=IP:${ADDRESS}`;
  if (!existsSync(certificate)) await run('openssl', [...request.split(' '), '-keyout', key, '-out', certificate]);
  writeFileSync(join(directory, OIDC.clientSecret), `${SECRET}\n`);
  const client = {
    client_id: OIDC.clientId,
    client_secret: SECRET,
    redirect_uris: origins.map((each) => each + SSO_CALLBACK),
  };
  let child: ChildProcess | undefined;
  return {
    /** Groups by user name. With `audience`, its ID tokens are for that client. */
    knows(groups: Readonly<Record<string, readonly string[]>>, audience?: string): void {
      const accounts = Object.fromEntries(
        Object.entries(groups).map(([name, each]) => [encodeURIComponent(name), each]),
      );
      writeFileSync(
        join(directory, 'provider.json'),
        JSON.stringify({ issuer: OIDC.issuer, client, accounts, audience }),
      );
    },
    async start(): Promise<void> {
      const [program, ...words] = inLab(lab.names, [
        process.execPath,
        join(import.meta.dirname, 'oidc-provider.mjs'),
        directory,
      ]);
      const started = spawn(program, words, { stdio: ['ignore', 'pipe', 'inherit'] });
      child = started;
      await new Promise((resolve, reject) => {
        started.stdout.on('data', (text: Buffer) => text.includes('listening') && resolve(text));
        started.on('exit', () => reject(new Error('the provider has exited')));
      });
    },
    async stop(): Promise<void> {
      if (child?.kill() === true) await once(child, 'exit');
      child = undefined;
    },
  };
}
