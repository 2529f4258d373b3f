// A stalled broker's receive buffer fills, so a TCP_USER_TIMEOUT would end one of its connections before net_ticktime does.
// On deployed twins with the members ctl1 to ctl3:
//   HASTACK_TWINS=examples/three-controllers.yaml npx vitest run --project real test/real/rabbitmq-stall.test.ts
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { consoleRun } from '../../src/lab/console.ts';
import { sh } from '../../src/remote/shell.ts';
import { MINUTES } from './support/lab-tools.ts';
import { SPEC, TWINS, healthy } from './support/running-twins.ts';
import { labOf } from './support/stock-client.ts';

/** Up to 6 MB/s for at least 30 s on the connection that a queue leader replicates over. The receiver discards it. */
const TRAFFIC = `spawn(fun() ->
  [begin {nobody, 'rabbit@ctl3'} ! <<0:600000/unit:8>>, timer:sleep(100) end || _ <- lists:seq(1, 300)]
end), ok.`;
/** A pause restarts the application, and with it this process. */
const SUPERVISOR = "rabbitmqctl eval 'pid_to_list(whereis(rabbit_sup)).'";

it.skipIf(TWINS === undefined)('a 6 s stall under load pauses no other broker', { timeout: 15 * MINUTES }, async () => {
  const lab = await labOf(SPEC);
  const on = async (host: string, script: string): Promise<string> => {
    const { code, stdout, stderr } = await consoleRun(lab, host, script);
    expect(code, `${host}: ${stderr}`).toBe(0);
    return stdout;
  };
  const supervisors = async () => Promise.all(['ctl1', 'ctl2'].map(async (host) => on(host, SUPERVISOR)));
  await healthy();
  const before = await supervisors();
  await on('ctl1', sh`rabbitmqctl eval ${TRAFFIC}`);
  await on('ctl3', 'systemctl kill -s STOP rabbitmq-server; sleep 6; systemctl kill -s CONT rabbitmq-server');
  await sleep(30_000);
  await healthy();
  expect(await supervisors()).toEqual(before);
});
