import { expect, it } from 'vitest';
import type { Difference } from './differences.ts';
import { keyDifferences } from './volume-keys.ts';

const RECORDED = new Map(
  Object.entries({ plain: '-', sealed: 'a', rekeyed: 'b', decrypted: 'c', encrypted: '-', gone: 'd' }),
);

it('refuses exactly the volumes whose key the backup does not record', () => {
  const present = {
    plain: '-',
    sealed: 'a',
    rekeyed: 'x',
    decrypted: '-',
    encrypted: 'y',
    newPlain: '-',
    newSealed: 'z',
  };
  const found = keyDifferences(RECORDED, new Map(Object.entries(present)), []);
  expect(found.map(({ id, uncorrected }) => [id, uncorrected])).toEqual(
    ['rekeyed', 'decrypted', 'encrypted', 'newSealed'].map((id) => [id, true]),
  );
});

it("refuses every new volume that today's database does not know", () => {
  const others = (['created', 'resized'] as const).map((change): Difference => {
    return { subject: 'volume', id: change, name: '', change, detail: '' };
  });
  expect(keyDifferences(RECORDED, new Map(), others)).toMatchObject([{ id: 'created', uncorrected: true }]);
});
