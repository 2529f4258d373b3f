// A vitest reporter that appends a line of JSON to $HASTACK_TEST_REPORT as each file ends. Vitest's JSON reporter writes
// only at the end of a run, which can be hours later.
import { appendFileSync } from 'node:fs';
import { relative } from 'node:path';
import process from 'node:process';

// oxlint-disable-next-line import/no-default-export
export default class FileReporter {
  onTestModuleEnd(module) {
    const tests = (state) => [...module.children.allTests(state)];
    // A failed import or hook is an error of the module or suite, not of a test.
    const errors = [module, ...module.children.allSuites()].flatMap((suite) => suite.errors());
    const report = {
      file: relative('.', module.moduleId),
      seconds: module.diagnostic().duration / 1000,
      passed: tests('passed').length,
      skipped: [...tests('skipped'), ...tests('pending')].map(({ fullName }) => fullName),
      failures: [
        ...errors.map(({ message }) => message),
        ...tests('failed').map((test) => `${test.name}: ${test.result().errors[0]?.message}`),
      ],
    };
    append(report);
  }

  onTestRunEnd(_modules, unhandled) {
    for (const { message } of unhandled) append({ unhandled: message });
  }
}

function append(line) {
  appendFileSync(process.env.HASTACK_TEST_REPORT, `${JSON.stringify(line)}\n`);
}
