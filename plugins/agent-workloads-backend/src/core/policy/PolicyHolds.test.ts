import type { PolicyInput } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { createMockDirectory } from '@backstage/backend-test-utils';
import {
  anEnvironment,
  FakeClock,
  InMemoryClusterStore,
} from '../../testUtils';
import { createMigratedDatabases } from '../storage/__testUtils__/createMigratedDatabases';
import { LegacyPolicyStore } from './LegacyPolicyStore';
import { PipelinePolicies } from './PipelinePolicies';
import { PolicyChangeStore } from './PolicyChangeStore';
import { PolicyHolds } from './PolicyHolds';
import { computePolicyRevision, RegoEngine } from './RegoEngine';
import { RegoPolicyEvaluator, SHIPPED_POLICY } from './RegoPolicyEvaluator';

const databases = createMigratedDatabases();
const KEY = { namespace: 'demo', pipeline: 'deploy' };
const { signal } = new AbortController();

const denyIf = (condition: string) => `package agent_workloads.gate

decision := {"verdict": "deny"} if {
	p := input.actions[_].parameters
	${condition}
} else := {"verdict": "allow", "actions": [{"id": "a", "verdict": "allow"}]}
`;
const OLD = denyIf('not p.env in {"dev"}');
const EDITED = `${OLD}# Edited`;
const CORRECTED = denyIf('object.get(p, "env", "") != "dev"');
const INVALID = denyIf('sum([1, "2"]) > p.max');

const inputOf = (parameters: object = { env: 'dev' }) =>
  ({
    workload: { namespace: 'demo', name: 'run' },
    gate: { attempt: 1, terms: { mode: 'PolicyThenManual' } },
    actions: [{ id: 'a', title: 'Deploy', parameters }],
  }) as unknown as PolicyInput;

const rego = new RegoEngine({ timeoutMs: 30_000 });
const running: Array<{ stop(): Promise<void> }> = [rego];
afterAll(() => Promise.all(running.map(part => part.stop())));

describe.each([
  ['SQLITE_3', ''],
  ['POSTGRES_18', ' @exhaustive'],
] as const)('on %s%s', (id, _tag) => {
  /** A backend that finds `text` at its first start after the upgrade. */
  async function upgrade(
    text: string,
    { isNew = false, file = undefined as string | undefined } = {},
  ) {
    const knex = await databases.init(id);
    if (!isNew) await knex('legacy_policy_scans').delete();
    const clock = new FakeClock('2026-12-01T00:00:00Z');
    const store = new InMemoryClusterStore();
    store.put(anEnvironment());
    const write = async (policy: string, { namespace, pipeline } = KEY) =>
      store.changePolicies(
        namespace,
        { [`${pipeline}.rego`]: policy },
        (await store.readPolicies(namespace)).version,
      );
    await write(text);
    const holds = new PolicyHolds(new LegacyPolicyStore(knex, clock), file);
    await holds.scanCluster(store);
    await holds.scanPlatform();
    const policies = new PipelinePolicies({
      store,
      clock,
      policyHolds: holds,
      policyChanges: new PolicyChangeStore(knex),
      orphanedPolicies: { findPossiblePredecessors: async () => [] },
      openEngine: () => rego,
    });
    const decide = (parameters?: object, key = KEY) =>
      policies.evaluate(key, inputOf(parameters), { signal });
    /** The verdict after Git has applied a text. */
    async function apply(policy: string, key = KEY) {
      await write(policy, key);
      return (await decide(undefined, key))?.verdict;
    }
    const release = (before: string, after = before, key = KEY) =>
      holds.release(store, key, { before, after });
    return { knex, holds, decide, apply, release };
  }

  it('keeps the denials of an old policy, and leaves the rest to people until it is confirmed', async () => {
    const { decide, release } = await upgrade(OLD);
    expect(await decide({ env: 'prod' })).toMatchObject({ verdict: 'deny' });
    expect(await decide()).toMatchObject({
      verdict: 'review',
      actions: [{ id: 'a', verdict: 'review' }],
      reasons: [
        {
          code: 'policy-unconfirmed',
          message:
            "The policy deploy.rego predates the OPA engine, so a denial may be missing. An administrator can confirm it on the pipeline's Policy tab.",
        },
      ],
    });
    await release(OLD);
    expect(await decide()).toMatchObject({ verdict: 'allow' });
  });

  it('holds through changes in Git, ends with a save, and holds again if Git undoes the save', async () => {
    const { apply, release } = await upgrade(OLD);
    expect(await apply(EDITED)).toBe('review');
    await release(EDITED, CORRECTED);
    expect(await apply(CORRECTED)).toBe('allow');
    expect(await apply(`${CORRECTED}# From Git`)).toBe('allow');
    expect(await apply(EDITED)).toBe('review');
    expect(await apply(`${EDITED} again`)).toBe('review');
  });

  it('follows the text to another pipeline, which is confirmed on its own', async () => {
    const { apply, release } = await upgrade(OLD);
    const renamed = { ...KEY, pipeline: 'release' };
    expect(await apply(OLD, renamed)).toBe('review');
    expect(await apply(EDITED, renamed)).toBe('review');
    await release(EDITED, EDITED, renamed);
    expect(await apply(EDITED, renamed)).toBe('allow');
    expect(await apply(OLD)).toBe('review');
  });

  it('lets people decide while an old policy does not compile, but not if it breaks after its correction', async () => {
    const { apply, release } = await upgrade(INVALID);
    expect(await apply(INVALID)).toBe('review');
    await release(INVALID, CORRECTED);
    await expect(apply(denyIf('nothing()'))).rejects.toThrow(
      'undefined function nothing',
    );
  });

  const FOUND = '[{"line":5,"message":"It is no longer true."}]';
  it.each([
    ['open', null, OLD, 'review'],
    ['open', FOUND, EDITED, 'review'],
    ['corrected', FOUND, EDITED, 'review'],
    ['reopened', FOUND, EDITED, 'review'],
    ['corrected', '[]', OLD, 'review'],
    ['corrected', '[]', CORRECTED, 'allow'],
    ['reopened', '[]', CORRECTED, 'allow'],
    ['settled', '[]', OLD, 'allow'],
    ['settled', FOUND, OLD, 'allow'],
  ])(
    'keeps what 0.8.0 stored as %s with the findings %s (%#)',
    async (state, findings, text, verdict) => {
      const { knex, apply } = await upgrade(OLD);
      await knex('legacy_policies').update({ state, findings });
      expect(await apply(text)).toBe(verdict);
    },
  );

  it('does not hold what is written after the upgrade', async () => {
    const { apply } = await upgrade(OLD);
    expect(await apply(EDITED, { ...KEY, pipeline: 'later' })).toBe('allow');
    expect(await apply(OLD, { ...KEY, namespace: 'later' })).toBe('allow');
  });

  describe('policy.file', () => {
    const folder = createMockDirectory();
    const file = folder.resolve('gate.rego');
    async function open(holds: PolicyHolds, options: object = {}) {
      const engine = new RegoPolicyEvaluator({
        file,
        timeoutMs: 30_000,
        ...options,
      });
      running.push(engine);
      await engine.start(holds);
      return engine;
    }
    const evaluate = (engine: RegoPolicyEvaluator) =>
      engine.evaluate(inputOf(), { signal });

    it('is held until the config has the revision that Setup names, once', async () => {
      folder.setContent({ 'gate.rego': OLD });
      const { holds } = await upgrade('', { file });
      const held = await open(holds, {
        confirmedRevision: computePolicyRevision(CORRECTED),
      });
      folder.setContent({ 'gate.rego': EDITED });
      expect(await evaluate(held)).toMatchObject({
        verdict: 'review',
        reasons: [{ message: expect.stringContaining('The Setup page') }],
      });
      const confirmedRevision = computePolicyRevision(EDITED);
      expect(await held.describeHold()).toContain(
        `set agentWorkloads.policy.confirmedRevision to ${confirmedRevision}.`,
      );
      await open(holds, { confirmedRevision });
      expect(await evaluate(held)).toMatchObject({ verdict: 'allow' });
      expect(await held.describeHold()).toBeUndefined();
    });

    it("doesn't accept a confirmation from 0.3.0 if it uses json.marshal", async () => {
      const text = denyIf('contains(json.marshal(p), "&&")');
      folder.setContent({ 'gate.rego': text });
      const { holds } = await upgrade('', { file });
      const engine = await open(holds, {
        confirmedRevision: computePolicyRevision(text),
      });
      expect(await engine.describeHold()).toContain(
        computePolicyRevision(text, { form: 'marshal' }),
      );
    });

    it("can't be confirmed while it does not compile, and the backend stays ready", async () => {
      folder.setContent({ 'gate.rego': INVALID });
      const { holds } = await upgrade('', { file });
      const engine = await open(holds, {
        confirmedRevision: computePolicyRevision(INVALID),
      });
      await engine.probe({ signal });
      expect(await engine.describeHold()).toContain('gate.rego, line 5');
      expect(await evaluate(engine)).toMatchObject({
        verdict: 'review',
        reasons: [{ code: 'policy-unconfirmed' }],
      });
    });

    it('is not held if it is the shipped one, or is added after the upgrade', async () => {
      folder.setContent({ 'gate.rego': OLD });
      const named = await upgrade('', { file: SHIPPED_POLICY });
      const shipped = await open(named.holds, { file: SHIPPED_POLICY });
      expect(await shipped.describeHold()).toBeUndefined();
      const { holds } = await upgrade('');
      expect(await holds.isPlatformHeld(OLD)).toBe(false);
    });

    it('holds nothing in a new installation', async () => {
      folder.setContent({ 'gate.rego': OLD });
      const { holds, apply } = await upgrade(OLD, { isNew: true, file });
      expect(await apply(OLD)).toBe('allow');
      expect(await holds.isPlatformHeld(OLD)).toBe(false);
    });
  });
});
