// What apply says last, for the clusters of the examples.
import { expect, it } from 'vitest';

import { requireCoherent } from '../spec/check.ts';
import { loadSpec } from '../spec/load.ts';
import { labOpenText, logInText } from './log-in.ts';

const cluster = async (example: string) => requireCoherent(await loadSpec(`examples/${example}.yaml`));

it('names the dashboard, and the file to source as it can be typed', async () => {
  const text = logInText({ cluster: await cluster('five-servers'), stateRoot: 'our specs/.hastack/cloud' }, false);
  expect(text).toContain('https://cloud.example.org/ ');
  expect(text).toContain("source 'our specs/.hastack/cloud/credentials/openrc'\n");
});

it('names no dashboard where there is none, and nothing that only the lab reaches', async () => {
  const place = { cluster: await cluster('three-controllers'), stateRoot: '.hastack/campus' };
  expect(logInText(place, false)).toBe('Log in:\n  command line  source .hastack/campus/credentials/openrc\n');
  expect(logInText(place, true)).not.toContain('https://');
  expect(logInText(place, true)).not.toContain('lab open');
});

it('names `lab open` for twins with a dashboard', async () => {
  const place = { cluster: await cluster('five-servers'), stateRoot: '.hastack/cloud/lab' };
  expect(logInText(place, true)).toContain('in your browser: hastack lab open\n');
  expect(labOpenText(place.cluster, ['my cloud.yaml'])).toContain("hastack lab open 'my cloud.yaml'\n");
});
