import assert from 'node:assert/strict';
import type { PolicyEngine } from './policyEngine';
import type { PolicyInput } from './policyEvaluator';

/**
 * The fixture to pass to the conformance tests in {@link policyEngineChecks}: your policy engine, with one input that
 * its policy allows and one that it denies.
 * @public
 */
export interface CheckedPolicyEngine {
  /** A running engine. The checks don't stop it. */
  engine: PolicyEngine;
  /** An input for which the engine's policy returns `allow`. */
  allowed: PolicyInput;
  /** An input for which the engine's policy returns `deny`, not `review`. */
  denied: PolicyInput;
}

/** One conformance test for a policy engine. `check` rejects if the engine fails it. @public */
export interface PolicyEngineCheck {
  /** The behavior that is checked, for use as a test's title. */
  name: string;
  /**
   * Runs the test. Resolves if the engine passes, and rejects with an assertion error or the engine's own error if
   * not.
   */
  check(checked: CheckedPolicyEngine): Promise<void>;
}

const { signal } = new AbortController();

/**
 * The conformance tests that every policy engine must pass. They work with any test runner, for example
 * `it.each(policyEngineChecks)('$name', ({ check }) => check(mine))`.
 * @public
 */
export const policyEngineChecks: readonly PolicyEngineCheck[] = [
  {
    name: 'answers each of many questions at the same time',
    async check({ engine, allowed, denied }) {
      const inputs = Array.from({ length: 20 }, (_, place) =>
        place % 2 ? denied : allowed,
      );
      const answers = await Promise.all(
        inputs.map(input => engine.evaluate(input, { signal })),
      );
      assert.deepEqual(
        answers.map(({ verdict }) => verdict),
        inputs.map(input => (input === denied ? 'deny' : 'allow')),
      );
    },
  },
  {
    name: 'gives the same answer again, and does not change the question',
    async check({ engine, allowed }) {
      const before = JSON.stringify(allowed);
      const ask = async () => {
        const { decisionId, ...answer } = await engine.evaluate(allowed, {
          signal,
        });
        return answer;
      };
      assert.deepEqual(await ask(), await ask());
      assert.equal(JSON.stringify(allowed), before);
    },
  },
  {
    name: 'judges 1,000 actions with nested parameters, and names only these',
    async check({ engine, allowed }) {
      const actions = Array.from({ length: 1000 }, (_, place) => ({
        id: `T-${place}`,
        title: 'Zahle {{amount}} für Ωmega',
        parameters: { lines: [{ price: 1.5, note: 'a "quote"\n' }] },
      }));
      const answer = await engine.evaluate({ ...allowed, actions }, { signal });
      const known = new Set(actions.map(({ id }) => id));
      assert.ok((answer.actions ?? []).every(({ id }) => known.has(id)));
    },
  },
  {
    name: 'rejects at once when nobody waits any more',
    async check({ engine, allowed }) {
      const reason = new Error('nobody waits');
      await assert.rejects(
        engine.evaluate(allowed, { signal: AbortSignal.abort(reason) }),
        error => error === reason,
      );
      const { verdict } = await engine.evaluate(allowed, { signal });
      assert.equal(verdict, 'allow', 'it must answer the next question');
    },
  },
];
