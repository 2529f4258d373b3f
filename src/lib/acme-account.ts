// The key of an ACME account, derived from a random secret, so that rendering stays pure. Source: RFC 7638 (thumbprint).
import { createECDH, createHash, createPrivateKey } from 'node:crypto';

export interface AcmeAccount {
  /** PEM. */
  readonly key: string;
  readonly thumbprint: string;
}

export function acmeAccount(secret: string): AcmeAccount {
  const scalar = createHash('sha256').update(secret).digest();
  const curve = createECDH('prime256v1');
  curve.setPrivateKey(scalar);
  const point = curve.getPublicKey();
  // The thumbprint needs the members in this order.
  const jwk = {
    crv: 'P-256',
    kty: 'EC',
    x: point.subarray(1, 33).toString('base64url'),
    y: point.subarray(33).toString('base64url'),
  };
  const key = createPrivateKey({ format: 'jwk', key: { ...jwk, d: scalar.toString('base64url') } });
  return {
    key: key.export({ format: 'pem', type: 'pkcs8' }),
    thumbprint: createHash('sha256').update(JSON.stringify(jwk)).digest('base64url'),
  };
}
