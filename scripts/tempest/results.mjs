// Which tests of Tempest are run, and what their results add up to. Pure.

/** Share of the smoke set that must have been run. The other sets skip many tests of features that a cloud lacks. */
export const LEAST_SHARE = 0.95;

/** The sets of optional services, with the service's type in the catalog. */
const OPTIONAL = {
  object_storage: 'object-store',
  aodh: 'alarming',
  gnocchi: 'metric',
  octavia: 'load-balancer',
  barbican: 'key-manager',
};

const PLUGINS = {
  aodh: 'telemetry_tempest_plugin.aodh.api.',
  gnocchi: 'telemetry_tempest_plugin.scenario.test_gnocchi.',
  octavia: 'octavia_tempest_plugin.tests.api.',
  barbican: 'barbican_tempest_plugin.tests.api.',
};

/** In the order in which `--set all` runs them. */
export const SETS = ['compute', 'volume', 'image', 'network', 'identity', 'scenario', ...Object.keys(OPTIONAL)];

export function setOf(test) {
  const ofPlugin = Object.keys(PLUGINS).find((set) => test.startsWith(PLUGINS[set]));
  return ofPlugin ?? /^tempest\.(?:serial_tests\.)?(?:api\.)?(\w+)/.exec(test)?.[1];
}

/** Test ids of these sets, in their order and without attributes, from the output of `runner.py list`. */
export function listed(output, sets) {
  const all = output.split('\n').flatMap((line) => {
    const [, test, attributes = ''] = /^(\w*tempest[\w.]+\.test\w*)(?:\[(.*)\])?$/.exec(line.trim()) ?? [];
    return test === undefined ? [] : [{ test, smoke: attributes.split(',').includes('smoke') }];
  });
  const chosen = sets.flatMap((set) =>
    all.filter(({ test, smoke }) => (set === 'smoke' ? smoke : setOf(test) === set)),
  );
  return [...new Set(chosen.map(({ test }) => test))];
}

/** Without the tests of optional services that the cloud lacks; `services`: types of the catalog. */
export function ofCloud(tests, services) {
  return tests.filter((test) => !(setOf(test) in OPTIONAL) || services.includes(OPTIONAL[setOf(test)]));
}

/** Paragraphs of a reason in comments, followed by regular expressions. */
export function exclusionsIn(text, file) {
  let reason = '';
  return text.split('\n').flatMap((line, index) => {
    if (line.trim() === '') reason = '';
    else if (line.startsWith('#')) reason += line.slice(1);
    else if (reason.trim() === '') throw new Error(`${file}:${index + 1}: no reason; add a comment above this line`);
    else return [{ pattern: new RegExp(line.trim()), reason: reason.trim() }];
    return [];
  });
}

/** Lines of JSON. A line that a killed run cut off is ignored, so its test runs again. */
export function resultsIn(text) {
  return text.split('\n').flatMap((line) => {
    try {
      return line.startsWith('{"test"') ? [JSON.parse(line)] : [];
    } catch {
      return [];
    }
  });
}

/** One `{ test, result, reason }` per test: `excluded`, else its latest result, else `not run`. */
export function outcomes(tests, results, exclusions) {
  const latest = new Map(results.map((each) => [each.test, each]));
  return tests.map((test) => {
    const reason = exclusions.find(({ pattern }) => pattern.test(test))?.reason;
    if (reason !== undefined) return { test, result: 'excluded', reason };
    return latest.get(test) ?? { test, result: 'not run', reason: '' };
  });
}

/** The tests still to run, by class. */
export function queueOf(all, retryFailed) {
  const classes = new Map();
  for (const { test, result } of all) {
    if (result !== 'not run' && !(retryFailed && result === 'failed')) continue;
    const name = test.slice(0, test.lastIndexOf('.'));
    classes.set(name, [...(classes.get(name) ?? []), test]);
  }
  return [...classes.values()];
}

export function counts(all) {
  const kinds = ['passed', 'failed', 'skipped', 'excluded', 'not run'];
  return Object.fromEntries(kinds.map((kind) => [kind, all.filter(({ result }) => result === kind).length]));
}

/** 1: a test failed or too few passed. 3: none failed, and some are still to run. */
export function exitCode(all, leastShare) {
  const { passed, failed, 'not run': notRun } = counts(all);
  if (failed > 0) return 1;
  if (notRun > 0) return 3;
  return passed > 0 && passed / all.length >= leastShare ? 0 : 1;
}
