// The internal CA: issues an ECDSA P-256 certificate authority and leaf certificates with names and addresses.
// Pure but for key generation (WebCrypto); the clock is passed in. Nothing is stored here.
// Loading its library takes longer than many commands: import it where a certificate is made, not at the top.
// Manual: RFC 5280; https://www.openssl.org/docs/man3.0/man1/openssl-verify.html checks what this makes.
import 'reflect-metadata';
import { webcrypto } from 'node:crypto';
import * as x509 from '@peculiar/x509';

const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' } as const;
const DAY_MS = 86_400_000;
const CA_DAYS = 3650;
/** Leaf certificates live this long, or as long as the CA. */
const LEAF_DAYS = 825;

export interface PemPair {
  readonly certificate: string;
  readonly key: string;
}

export interface LeafRequest {
  readonly commonName: string;
  readonly dnsNames: readonly string[];
  readonly addresses: readonly string[];
}

export async function createCa(commonName: string, now: number): Promise<PemPair> {
  const keys = await generateKeys();
  const certificate = await authority({ name: `CN=${commonName}`, publicKey: keys.publicKey }, keys.privateKey, now);
  return { certificate, key: await exportKey(keys.privateKey) };
}

/**
 * The same name and key with a later end. What either of the two certificates signed is valid with the other, so nobody
 * has to get both at the same moment.
 */
export async function renewCa(ca: PemPair, now: number): Promise<PemPair> {
  const { subject, publicKey } = new x509.X509Certificate(ca.certificate);
  return { certificate: await authority({ name: subject, publicKey }, await importKey(ca.key), now), key: ca.key };
}

async function authority(
  { name, publicKey }: { readonly name: string; readonly publicKey: x509.PublicKeyType },
  signingKey: webcrypto.CryptoKey,
  now: number,
): Promise<string> {
  const certificate = await x509.X509CertificateGenerator.create({
    subject: name,
    issuer: name,
    notBefore: new Date(now - DAY_MS),
    notAfter: new Date(now + CA_DAYS * DAY_MS),
    signingAlgorithm: ALGORITHM,
    publicKey,
    signingKey,
    serialNumber: serialNumber(),
    extensions: [
      new x509.BasicConstraintsExtension(true, 0, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.keyCertSign | x509.KeyUsageFlags.cRLSign, true),
      await x509.SubjectKeyIdentifierExtension.create(publicKey),
    ],
  });
  return pem(certificate);
}

export async function issueLeaf(ca: PemPair, request: LeafRequest, now: number): Promise<PemPair> {
  const issuer = new x509.X509Certificate(ca.certificate);
  const signingKey = await importKey(ca.key);
  const keys = await generateKeys();
  const certificate = await x509.X509CertificateGenerator.create({
    subject: `CN=${request.commonName}`,
    issuer: issuer.subject,
    notBefore: new Date(now - DAY_MS),
    notAfter: new Date(Math.min(now + LEAF_DAYS * DAY_MS, issuer.notAfter.getTime())),
    signingAlgorithm: ALGORITHM,
    publicKey: keys.publicKey,
    signingKey,
    serialNumber: serialNumber(),
    extensions: [
      new x509.BasicConstraintsExtension(false, undefined, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
      new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.serverAuth, x509.ExtendedKeyUsage.clientAuth]),
      new x509.SubjectAlternativeNameExtension([
        ...request.dnsNames.map((value) => ({ type: 'dns' as const, value })),
        ...request.addresses.map((value) => ({ type: 'ip' as const, value })),
      ]),
      await x509.AuthorityKeyIdentifierExtension.create(issuer),
      await x509.SubjectKeyIdentifierExtension.create(keys.publicKey),
    ],
  });
  return { certificate: pem(certificate), key: await exportKey(keys.privateKey) };
}

async function generateKeys(): Promise<webcrypto.CryptoKeyPair> {
  return webcrypto.subtle.generateKey(ALGORITHM, true, ['sign', 'verify']);
}

async function exportKey(key: webcrypto.CryptoKey): Promise<string> {
  const der = await webcrypto.subtle.exportKey('pkcs8', key);
  return `${x509.PemConverter.encode(der, 'PRIVATE KEY')}\n`;
}

async function importKey(text: string): Promise<webcrypto.CryptoKey> {
  const [der] = x509.PemConverter.decode(text);
  if (der === undefined) throw new Error('the CA key is not PEM');
  return await webcrypto.subtle.importKey('pkcs8', der, ALGORITHM, false, ['sign']);
}

function pem(certificate: x509.X509Certificate): string {
  return `${certificate.toString('pem')}\n`;
}

/** Positive, 16 bytes, as RFC 5280 4.1.2.2 allows. */
function serialNumber(): string {
  const bytes = webcrypto.getRandomValues(new Uint8Array(16));
  bytes[0] = (bytes[0] ?? 0) & 0x7f;
  return Buffer.from(bytes).toString('hex');
}
