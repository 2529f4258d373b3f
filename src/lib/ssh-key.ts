// Derives an Ed25519 key pair for OpenSSH from a random secret, so that the secret store needs no key format of its own.
// OpenSSH reads Ed25519 private keys in PKCS #8 since 9.6; Debian 13 has 10.0.
// Source: RFC 8410 (private key), RFC 8709 (public key).
import { createPrivateKey, createPublicKey } from 'node:crypto';
import { sha256Hex } from './hash.ts';

export interface SshKeyPair {
  readonly privateKey: string;
  /** `ssh-ed25519 AAAA…` */
  readonly publicKey: string;
}

const TYPE = 'ssh-ed25519';
const KEY_BYTES = 32;
/** The DER bytes that precede the seed. */
const PKCS8_PREFIX = '302e020100300506032b657004220420';

export function sshKeyPair(secret: string): SshKeyPair {
  const der = Buffer.from(PKCS8_PREFIX + sha256Hex(secret), 'hex');
  const key = createPrivateKey({ key: der, format: 'der', type: 'pkcs8' });
  const point = createPublicKey(key).export({ format: 'der', type: 'spki' }).subarray(-KEY_BYTES);
  const blob = Buffer.concat([Buffer.from(TYPE), point].flatMap((part) => [Buffer.of(0, 0, 0, part.length), part]));
  return {
    privateKey: key.export({ format: 'pem', type: 'pkcs8' }),
    publicKey: `${TYPE} ${blob.toString('base64')}`,
  };
}
