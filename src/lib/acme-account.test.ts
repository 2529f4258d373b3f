import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { acmeAccount } from './acme-account.ts';

it('gives the thumbprint of the public key that openssl finds in the PEM', () => {
  const { key, thumbprint } = acmeAccount('secret');
  const der = execFileSync('openssl', ['pkey', '-check', '-pubout', '-outform', 'DER'], { input: key });
  const [x, y] = [der.subarray(-64, -32), der.subarray(-32)].map((part) => part.toString('base64url'));
  const jwk = `{"crv":"P-256","kty":"EC","x":"${x}","y":"${y}"}`;
  expect(thumbprint).toBe(createHash('sha256').update(jwk).digest('base64url'));
});

it('depends on the secret alone', () => {
  expect(acmeAccount('a')).toEqual(acmeAccount('a'));
  expect(acmeAccount('a').thumbprint).not.toBe(acmeAccount('b').thumbprint);
});
