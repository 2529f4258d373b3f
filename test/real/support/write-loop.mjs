// Numbered rows through the VIP of the database, one after the other: node write-loop.mjs ADDRESS USER PASSWORD-FILE [MS].
// A write has 2 s; after a failure it connects anew. On SIGTERM prints one JSON line: the rows that were acknowledged, and the
// pauses between two of them that were longer than a second.
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { createConnection } from 'mysql2/promise';

const [host, user, passwordFile, interval = 100] = process.argv.slice(2);
const options = { host, user, password: readFileSync(passwordFile, 'utf8'), database: user, connectTimeout: 2000 };
const acknowledged = [];
const pauses = [];
let last = Date.now();
let connection;

process.once('SIGTERM', () => {
  pauses.push((Date.now() - last) / 1000);
  const told = { acknowledged, pauses: pauses.filter((seconds) => seconds > 1) };
  process.stdout.write(`${JSON.stringify(told)}\n`, () => process.exit(0));
});

for (let number = Date.now(); ; number += 1) {
  try {
    connection ??= (await createConnection(options)).on('error', () => undefined);
    await connection.query({ sql: 'INSERT INTO numbers VALUES (?)', timeout: 2000 }, [number]);
    acknowledged.push(number);
    pauses.push((Date.now() - last) / 1000);
    last = Date.now();
  } catch {
    connection?.destroy();
    connection = undefined;
  }
  await sleep(Number(interval));
}
