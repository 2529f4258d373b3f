// Which tests a run of Tempest selects, resumes and counts.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

// The script has no type declarations.
const MODULE = '../../scripts/tempest/results.mjs';
const { LEAST_SHARE, counts, exclusionsIn, exitCode, listed, ofCloud, outcomes, queueOf, resultsIn } = await import(
  MODULE
);

const A = 'tempest.api.compute.servers.test_create_server.ServersTestJSON.test_list_servers';
const B = `${A}_with_detail`;
const C = 'tempest.serial_tests.scenario.test_aggregates_basic_ops.TestAggregatesBasicOps.test_aggregate_basic_ops';
const LIST = `some warning\n${A}[id-9a438d88,smoke]\n${B}\n${C}[id-7fff3fb3,slow,smoke]\n`;
const line = (test: string, result: string): string => `${JSON.stringify({ test, result, reason: '' })}\n`;
const after = (text: string, excluded = ''): unknown => outcomes([A, B, C], resultsIn(text), exclusionsIn(excluded));

it('selects sets in the order given, each test once', () => {
  expect(listed(LIST, ['smoke'])).toEqual([A, C]);
  expect(listed(LIST, ['scenario', 'compute', 'smoke'])).toEqual([C, A, B]);
});

it.each([
  ['passed', LEAST_SHARE, 0],
  ['failed', 0, 1],
  ['skipped', 0, 0],
  ['skipped', LEAST_SHARE, 1],
])('with one test %s and a required share of %s, exits %s', (result: string, share: number, code: number) => {
  expect(exitCode(after(line(A, 'passed') + line(B, 'passed') + line(C, result)), share)).toBe(code);
});

it('does not pass when tests are still to run, or all were skipped', () => {
  expect(exitCode(after(line(A, 'passed')), 0)).toBe(3);
  expect(exitCode(after([A, B, C].map((test) => line(test, 'skipped')).join('')), 0)).toBe(1);
});

it('resumes after a line that was cut off, and repeats failures on request', () => {
  const all = after(line(A, 'failed') + line(B, 'passed').slice(0, -9));
  expect(queueOf(all, false)).toEqual([[B], [C]]);
  expect(queueOf(all, true)).toEqual([[A, B], [C]]);
});

it('counts the latest result, and exclusions apart', () => {
  const all = after(line(A, 'failed') + line(A, 'passed') + line(C, 'failed'), '# A bug.\naggregate\n');
  expect(counts(all)).toEqual({ passed: 1, failed: 0, skipped: 0, excluded: 1, 'not run': 1 });
});

it('wants a reason for every exclusion', () => {
  expect(() => exclusionsIn('# Heading\n\ntest_a\n', 'list.txt')).toThrow('list.txt:3: no reason');
  for (const file of ['exclude.txt', 'exclude-lab-guest.txt', 'exclude-radosgw.txt'])
    expect(exclusionsIn(readFileSync(`scripts/tempest/${file}`, 'utf8'), file)).not.toEqual([]);
});

it('does not want the tests of an object store where there is none', () => {
  const tests = ['tempest.api.object_storage.test_x.X.test_a', A];
  expect([ofCloud(tests, ['image']), ofCloud(tests, ['object-store'])]).toEqual([[A], tests]);
});

it("finds the plugins' API tests, and no scenario that needs a guest", () => {
  const alarm = 'telemetry_tempest_plugin.aodh.api.test_alarming_api.TelemetryAlarmingAPITest.test_alarm_list';
  const pool = 'octavia_tempest_plugin.tests.api.v2.test_pool.PoolAPITest.test_TCP_SIP_pool_create';
  const scaling = 'telemetry_tempest_plugin.scenario.test_telemetry_integration.Test.test_autoscaling';
  const tests = listed(`${pool}[id-1]\n${scaling}\n${alarm}`, ['scenario', 'aodh', 'gnocchi', 'octavia']);
  expect([tests, ofCloud(tests, ['alarming'])]).toEqual([[alarm, pool], [alarm]]);
});
