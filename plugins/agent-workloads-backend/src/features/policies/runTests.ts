import type { PolicyTrial } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PolicyText } from '../../core/policy/formatRegoErrors';
import type { RegoEngine } from '../../core/policy/RegoEngine';

const RUNNER_PACKAGE = 'agent_workloads.tests_runner';

/** Defines the result also for a text without tests. */
const EMPTY_RESULT_RULE = 'passed contains "" if false';

/** Runs the rules `test_…` of a Rego text, as `opa test` does. */
export async function runTests(
  rego: RegoEngine,
  policy: PolicyText,
  tests: PolicyText,
  signal: AbortSignal,
): Promise<PolicyTrial['tests']> {
  const testPackage = /^\s*package\s+([\w.]+)/m.exec(tests.text)?.[1];
  const names = [
    ...new Set(
      [...tests.text.matchAll(/^(test_\w+)/gm)].map(([, name]) => name ?? ''),
    ),
  ];
  const rules = names.map(
    name => `passed contains "${name}" if data.${testPackage}.${name}`,
  );
  const runner = {
    name: 'tests_runner.rego',
    text: [`package ${RUNNER_PACKAGE}`, EMPTY_RESULT_RULE, ...rules].join(
      '\n\n',
    ),
  };
  const passed = await rego.query(
    [policy, tests, runner],
    `data.${RUNNER_PACKAGE}.passed`,
    {},
    signal,
  );
  const passedNames = new Set(Array.isArray(passed) ? passed : []);
  return names.map(name => ({ name, passed: passedNames.has(name) }));
}
