// Images of `cloud:` are converted to raw on upload. Adds to the spec's own `cloud:`, on deployed twins with Glance in Ceph:
//   HASTACK_TWINS=examples/five-servers.yaml npm run real -- test/real/cloud-images.test.ts
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { list } from './support/cloud-contents.ts';
import { run } from './support/lab-tools.ts';
import { TWINS, twinCloud } from './support/twin-cloud.ts';

const BYTES = 2 ** 26;
const FORMATS = ['qcow2', 'vmdk', 'vhdx', 'vdi'];

it.skipIf(TWINS === undefined)('reports a wrong format, then stores every format as raw', async () => {
  const twins = await twinCloud();
  const { cloud = {}, ...spec } = parse(await readFile(TWINS ?? '', 'utf8')) as {
    readonly cloud?: { readonly images?: object };
  };
  const apply = async (images: object): Promise<string> => {
    await writeFile(
      join(twins.directory, 'cluster.yaml'),
      stringify({ ...spec, cloud: { ...cloud, images: { ...cloud.images, ...images } } }),
    );
    return twins.hastack('apply', '--cloud');
  };
  try {
    for (const format of FORMATS)
      await run('qemu-img', ['create', '-f', format, join(twins.directory, format), String(BYTES)]);
    await expect(apply({ 'import-qcow2': { file: 'vdi' } })).rejects.toThrow(/image import-qcow2: .*format/i);
    await apply(Object.fromEntries(FORMATS.map((format) => [`import-${format}`, { file: format, format }])));
    const images = await list(twins.admin, ['image', '/images', 'images']);
    expect(images.filter(({ name }) => name.startsWith('import-'))).toMatchObject(
      FORMATS.map(() => ({ status: 'active', disk_format: 'raw', size: BYTES })),
    );
    expect(await twins.hastack('plan', '--cloud')).toContain('nothing to change');
  } finally {
    await apply({});
    await twins.close();
  }
});
