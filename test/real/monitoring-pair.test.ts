// Monitoring of two servers with mirrored disks: the one that waits raises nothing that stays, a disk that is not written to does.
// Needs root, the lab's packages and python3-aiosmtpd.
import { afterAll, beforeAll, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { MIRROR_FAULT } from './support/alert-faults.ts';
import { Deployment } from './support/deployment.ts';
import { MINUTES } from './support/lab-tools.ts';
import { campaignSpec } from './support/pair.ts';
import { Watched, monitoringFor } from './support/watched.ts';

const OPERATOR = '10.10.10.254';

let pair: Deployment;
let watched: Watched;

beforeAll(async () => {
  const spec = parse(await campaignSpec('pair')) as { readonly services?: object };
  const services = { ...spec.services, ...(parse(monitoringFor(OPERATOR)) as object) };
  pair = await Deployment.of('campus', stringify({ ...spec, services }));
  watched = new Watched(pair, OPERATOR);
  expect((await pair.apply()).failures).toEqual([]);
  expect((await pair.plan()).changes).toEqual([]);
}, 40 * MINUTES);

afterAll(async () => {
  watched.receivers.close();
  expect(await pair.remove()).toEqual([]);
}, 3 * MINUTES);

it('tells by mail whose copy is behind, and takes it back', { timeout: 25 * MINUTES }, async () => {
  await watched.silence(5);
  await watched.fire([MIRROR_FAULT]);
  expect(watched.receivers.mails().map(({ text }) => text)).toContainEqual(
    expect.stringContaining('DRBD replica on srv2'),
  );
  await watched.silence(8);
});
