#!/usr/bin/env node
// @ts-check
'use strict';
/**
 * Tests the policy of a pipeline, and says what it would have done at past gates. For the pipeline's CI: the exit code
 * is 1 if the policy is not valid or a test fails.
 */
const { readFileSync } = require('node:fs');

const USAGE = `Usage: AGENT_WORKLOADS_TOKEN=… agent-workloads-policy BACKEND PIPELINE POLICY.rego [TESTS.rego]

  BACKEND   address of the portal's backend, e.g. https://portal.example
  PIPELINE  CLUSTER/NAMESPACE/NAME
  The token needs access to the plugin agent-workloads, see "externalAccess" in the documents of Backstage.`;

/**
 * @typedef {{ gates: number, automatic: number, verdicts: { allow: Record<'Approved' | 'Rejected' | 'TimedOut', number> } }} Past
 * @typedef {{ error?: Error, problem?: string, warnings?: string[], tests: { name: string, passed: boolean }[], past: Past }} Answer
 */

/** @param {Past} past */
function inWords({ gates, automatic, verdicts: { allow } }) {
  const now = allow.Approved + allow.Rejected + allow.TimedOut;
  return [
    `${now} of the last ${gates} gates would have passed without people. In fact, ${automatic} did.`,
    ...(allow.Rejected > 0
      ? [`People had rejected ${allow.Rejected} of them.`]
      : []),
  ].join(' ');
}

/**
 * Reads UTF-8, or UTF-16 with a byte-order mark. People copy this script, so it can't import `readText`.
 * @param {string} file
 */
function read(file) {
  const bytes = readFileSync(file);
  const mark = bytes.toString('hex', 0, 2);
  const encoding = { fffe: 'utf-16le', feff: 'utf-16be' }[mark] ?? 'utf-8';
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    throw new Error(`${file} is not UTF-8. Save it as UTF-8`);
  }
}

/** @param {string[]} args */
async function main([backend, pipeline, policy, tests]) {
  const token = process.env.AGENT_WORKLOADS_TOKEN;
  const place = /^[^/]+\/[^/]+\/[^/]+$/.test(pipeline ?? '');
  if (!backend || !place || !policy || !token) throw new Error(USAGE);
  const path = `/api/agent-workloads/pipelines/${pipeline}/policy/trials`;
  const response = await fetch(new URL(path, backend), {
    method: 'POST',
    headers: {
      authorization: `Bearer ${token}`,
      'content-type': 'application/json',
    },
    body: JSON.stringify({
      text: read(policy),
      tests: tests ? read(tests) : '',
    }),
  });
  const answer = /** @type {Answer} */ (
    await response.json().catch(() => ({}))
  );
  if (!response.ok)
    throw new Error(
      `The portal answered with status ${response.status}: ${
        answer.error?.message ?? 'no message'
      }`,
    );
  if (answer.problem) throw new Error(answer.problem);
  for (const warning of answer.warnings ?? [])
    process.stderr.write(`Warning: ${warning}\n`);
  for (const { name, passed } of answer.tests)
    process.stdout.write(`${passed ? '✔' : '✘'} ${name}\n`);
  process.stdout.write(`${inWords(answer.past)}\n`);
  const failed = answer.tests.filter(({ passed }) => !passed).length;
  if (failed > 0)
    throw new Error(`${failed} of ${answer.tests.length} tests failed`);
}

main(process.argv.slice(2)).catch(error => {
  const why = error.cause?.code ? ` (${error.cause.code})` : '';
  process.stderr.write(`${error.message}${why}\n`);
  process.exitCode = 1;
});
