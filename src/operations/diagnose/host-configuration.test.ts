// What a host packs up for the audit, by the script itself where it can run: on the machine of this test.
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';

import { cloudCluster } from '../../../test/support/sample-cluster.ts';
import { kindOf } from '../../audit/kinds.ts';
import { CONFIGURATION, configurationOf } from './host-configuration.ts';
import { renderedFiles } from '../check/rendered-files.ts';

const EMPTY_TAR = gzipSync(Buffer.alloc(1024)).toString('base64');

describe('the configuration of a host', () => {
  it('is packed up by a script that every Debian runs, without private keys', () => {
    const output = execFileSync('sh', ['-c', CONFIGURATION.text], { encoding: 'utf8', maxBuffer: 64 * 1024 * 1024 });
    const { files } = configurationOf('here', output);
    expect(files.map(({ path }) => path)).toContain('here/etc/hosts');
    expect(files.filter(({ path }) => /\.key$|\/private\//.test(path))).toEqual([]);
    expect(files.filter(({ text }) => text.includes('PRIVATE KEY')).map(({ path }) => path)).toEqual([]);
  });

  it('has of a file with a private key its certificates only', () => {
    const root = mkdtempSync(join(tmpdir(), 'hastack-host-'));
    try {
      const certificate = '-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n';
      const key = '-----BEGIN EC PRIVATE KEY-----\nsecret\n-----END EC PRIVATE KEY-----\n';
      for (const [name, text] of [
        ['etc/haproxy/site one.pem', certificate + key],
        ['etc/haproxy/haproxy.cfg', 'global\n'],
        ['etc/hastack/tls/ctl1', key],
      ] as const) {
        mkdirSync(dirname(join(root, name)), { recursive: true });
        writeFileSync(join(root, name), text);
      }
      const script = CONFIGURATION.text.replace('cd /\n', `cd '${root}'\n`);
      const { files } = configurationOf('ctl1', execFileSync('sh', ['-c', script], { encoding: 'utf8' }));
      expect(files.map(({ path, text }) => [path, text]).slice(0, -1)).toEqual([
        ['ctl1/etc/haproxy/haproxy.cfg', 'global\n'],
        ['ctl1/etc/haproxy/site one.pem', certificate],
      ]);
    } finally {
      rmSync(root, { recursive: true, force: true });
    }
  });

  it('has digests in place of what is secret, and versions', () => {
    const digest = 'a'.repeat(64);
    const output = `${EMPTY_TAR}\n== digests\n${digest}  etc/keystone/fernet-keys/0\n== packages\nPackage: haproxy\nVersion: 3.0.11-1\n\nend-of-facts\n`;
    const { files } = configurationOf('ctl1', output);
    expect(files.map(({ path, text }) => [path, text.trim()])).toEqual([
      ['ctl1/etc/keystone/fernet-keys/0', digest],
      ['ctl1/var/lib/dpkg/status', 'Package: haproxy\nVersion: 3.0.11-1'],
    ]);
  });

  it('has the files of every service that rules read', () => {
    const read = renderedFiles(cloudCluster())
      .files.filter(({ location, text }) => kindOf(location, text) !== undefined)
      .map(({ path }) => path.replace(/^[^/]+/, ''));
    const places = CONFIGURATION.text.match(/\betc\/[^ ]+/g) ?? [];
    const packed = (path: string): boolean => places.some((place) => `${path}/`.startsWith(`/${place}/`));
    const left = read.filter((path) => path.startsWith('/etc/') && !packed(path));
    expect([...new Set(left)]).toEqual([]);
  });

  it('is refused when the script did not run to its end', () => {
    expect(() => configurationOf('ctl1', `${EMPTY_TAR}\n== digests\n`)).toThrow('did not run to its end');
  });
});
