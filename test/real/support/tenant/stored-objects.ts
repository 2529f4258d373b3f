// The resident tenant's container and object. They need no other service, so tests of an object store alone use them too.
import { createHash, randomBytes } from 'node:crypto';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Lab } from '../../../../src/lab/context.ts';
import { OBJECT_STORE } from '../../../../src/model/object-store.ts';
import type { StockClient } from '../stock-client.ts';

interface User {
  readonly lab: Lab;
  readonly client: StockClient;
}

export const CONTAINER = {
  name: 'documents',
  kind: 'container',
  services: [OBJECT_STORE],
  create: async (user: User) => {
    await user.client.run('container create documents');
    await withFile(user, async (file) => {
      await writeFile(file, randomBytes(2 ** 20));
      await user.client.run('object create --name thesis documents', file);
    });
    return { id: 'documents' };
  },
  // Its counters lag behind.
  fields: ['container'],
  contents: async (user: User, id: string) =>
    withFile(user, async (file) => {
      await user.client.run('object save --file', file, id, 'thesis');
      return createHash('sha256')
        .update(await readFile(file))
        .digest('hex');
    }),
};

async function withFile<T>({ lab }: User, use: (file: string) => Promise<T>): Promise<T> {
  const file = join(lab.stateDir, `object-${process.pid}`);
  try {
    return await use(file);
  } finally {
    await rm(file, { force: true });
  }
}
