import type { PolicyInput } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { createMockDirectory } from '@backstage/backend-test-utils';
import {
  anEnvironment,
  FakeClock,
  InMemoryClusterStore,
} from '../../../testUtils';
import { GateEvaluationStore } from '../GateEvaluationStore';
import { PipelinePolicies } from '../PipelinePolicies';
import { PolicyChangeStore } from '../PolicyChangeStore';
import { computePolicyRevision, RegoEngine } from '../RegoEngine';
import { RegoPolicyEvaluator } from '../RegoPolicyEvaluator';
import { LegacyPolicyStore } from './LegacyPolicyStore';
import { PolicyUpgrade } from './PolicyUpgrade';
import { createMigratedDatabases } from '../../storage/__testUtils__/createMigratedDatabases';

const databases = createMigratedDatabases();
const KEY = { namespace: 'demo', pipeline: 'deploy' };
const { signal } = new AbortController();

const denyIf = (condition: string) => `package agent_workloads.gate

decision := {"verdict": "deny"} if {
	p := input.actions[_].parameters
	${condition}
} else := {"verdict": "allow", "actions": [{"id": "a", "verdict": "allow"}]}
`;
const AFFECTED = denyIf('not p.env in {"dev"}');
const CORRECTED = denyIf('not object.get(p, "env", "") in {"dev"}');
const ESCAPED = denyIf('not p.env in {"dev"}; contains(json.marshal(p), "&&")');
const INVALID = denyIf('sum([1, "2"]) > p.max');
/** No form gives this one away. The old engine computed 100.05000000000001. */
const ROUNDING = denyIf('p.price * 3 > 100.05');

const inputOf = (parameters: object) =>
  ({
    workload: { namespace: 'demo', name: 'earlier' },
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
    const gateEvaluations = new GateEvaluationStore(knex);
    const policyChanges = new PolicyChangeStore(knex);
    const history = { get: jest.fn() };
    const restart = (confirmedRevision?: string) =>
      new PolicyUpgrade({
        gateEvaluations,
        policyChanges,
        history,
        file,
        confirmedRevision,
        legacyPolicies: new LegacyPolicyStore(knex, clock),
      });
    const policyUpgrade = restart();
    const policies = new PipelinePolicies({
      store,
      policyChanges,
      policyUpgrade,
      clock,
      orphanedPolicies: { findPossiblePredecessors: async () => [] },
      openEngine: () => rego,
    });
    /** Records a gate at which the old engine denied with this text. */
    async function recordDenial(
      parameters: object,
      by: 'platform' | 'pipeline',
      policy: string,
    ) {
      const revision = computePolicyRevision(policy);
      const denial = { verdict: 'deny' as const, reasons: [], revision };
      await gateEvaluations.add(store.clusterUid, KEY, {
        workloadUid: 'uid',
        workflowUid: 'run',
        nodeId: 'gate',
        rule: '',
        openedAt: '2026-11-01T00:00:00Z',
        at: '2026-11-01T00:00:00Z',
        outcome: 'Rejected',
        by: ['policy'],
        byPolicy: true,
        input: inputOf(parameters),
        platform:
          by === 'platform' ? denial : { verdict: 'allow', reasons: [] },
      });
      const gates = [
        { nodeId: 'gate', policy: { ...denial, actionVerdicts: 'd' } },
      ];
      history.get.mockResolvedValue({ status: { gates } });
    }
    const decide = (parameters = {}, key = KEY) =>
      policies.evaluate(key, inputOf(parameters), { signal });
    const verdict = async (parameters = {}, key = KEY) =>
      (await decide(parameters, key))?.verdict;
    /** Leaves the policies as the last release did if it found nothing, or after a confirmation. */
    const settleByOldCheck = () =>
      knex('legacy_policies').update({
        state: 'settled',
        check_version: 1,
        findings: '[]',
      });
    return {
      settleByOldCheck,
      store,
      policyUpgrade,
      restart,
      write,
      recordDenial,
      decide,
      verdict,
    };
  }

  it('keeps the denials of an affected policy, and leaves the rest to people until it is confirmed', async () => {
    const { decide, verdict, policyUpgrade, store } = await upgrade(AFFECTED);
    expect(await verdict({ env: 'prod' })).toBe('deny');
    expect(await decide()).toMatchObject({
      verdict: 'review',
      actions: [{ id: 'a', verdict: 'review' }],
      reasons: [
        {
          message:
            'The policy deploy.rego may decide differently since the upgrade (line 5), so a denial may be missing.',
        },
      ],
    });
    await policyUpgrade.confirm(store, KEY, { text: AFFECTED });
    expect(await verdict()).toBe('allow');
  });

  it('holds through edits and a rename, ends with a correction, and holds again if the old text returns', async () => {
    const { verdict, write } = await upgrade(AFFECTED);
    const dev = { env: 'dev' };
    expect(await verdict(dev)).toBe('review');
    const renamed = { ...KEY, pipeline: 'release' };
    await write(AFFECTED, renamed);
    expect(await verdict(dev, renamed)).toBe('review');
    for (const [text, expected] of [
      [`${AFFECTED}# later`, 'review'],
      [denyIf('not p.env in {"dev", "test"}'), 'review'],
      [CORRECTED, 'allow'],
      [denyIf('not p.team in {"written for OPA"}'), 'allow'],
      [`${AFFECTED}# from Git`, 'review'],
      [CORRECTED, 'allow'],
      [AFFECTED, 'review'],
    ] as const) {
      await write(text);
      expect(await verdict(dev)).toBe(expected);
    }
  });

  it('lets people decide while a policy does not compile, but not if it breaks after its correction', async () => {
    const { decide, verdict, write } = await upgrade(INVALID);
    expect((await decide())?.reasons[0]?.message).toContain(
      "doesn't compile since the upgrade (line 5)",
    );
    await write(CORRECTED);
    expect(await verdict({ env: 'dev' })).toBe('allow');
    await write(denyIf('nothing()'));
    await expect(decide()).rejects.toThrow('undefined function nothing');
  });

  it.each([
    ['this text', ROUNDING, 'review'],
    ['another text', CORRECTED, 'allow'],
  ])('compares with a denial that %s gave', async (_, text, expected) => {
    const { verdict, recordDenial } = await upgrade(ROUNDING);
    await recordDenial({ price: 33.35 }, 'pipeline', text);
    expect(await verdict({ price: 1 })).toBe(expected);
  });

  it('tells an owner once, and leaves alone what is written after the upgrade', async () => {
    const { policyUpgrade, restart, store, write, verdict } =
      await upgrade(AFFECTED);
    const notify = jest.fn().mockRejectedValueOnce(new Error('unavailable'));
    await expect(policyUpgrade.announce(store, notify)).rejects.toThrow(
      'unavailable',
    );
    for (const key of [
      { ...KEY, pipeline: 'later' },
      { ...KEY, namespace: 'later' },
    ]) {
      await write(`${AFFECTED}# for OPA`, key);
      expect(await verdict({}, key)).toBe('allow');
    }
    await policyUpgrade.announce(store, notify);
    await restart().announce(store, notify);
    expect(notify.mock.calls.map(([key]) => key)).toEqual([KEY, KEY]);
  });

  it('checks a settled policy again, only for what the last release could not find', async () => {
    const { policyUpgrade, store, verdict, write, settleByOldCheck } =
      await upgrade(ESCAPED);
    await verdict();
    await settleByOldCheck();
    const notify = jest.fn();
    await policyUpgrade.announce(store, notify);
    expect(notify.mock.calls).toEqual([
      [KEY, [{ line: 5, message: expect.stringContaining('escapes them') }]],
    ]);
    expect(await verdict()).toBe('review');
    await write(ESCAPED.replace('json.marshal(p)', 'sprintf("%v", [p])'));
    expect(await verdict()).toBe('allow');
    expect(await verdict({ env: 'prod', run: 'a && b' })).toBe('deny');
    await write(ESCAPED);
    expect(await verdict()).toBe('review');
    await policyUpgrade.confirm(store, KEY, { text: ESCAPED });
    expect(await verdict()).toBe('allow');
  });

  it('lists other differences while a policy is unchanged, without holding it', async () => {
    const text = denyIf('to_number(lower(upper(p.size))) > count(p)');
    const { policyUpgrade, store, verdict } = await upgrade(text);
    expect(await verdict()).toBe('allow');
    expect(await policyUpgrade.listDifferences(store, KEY, text)).toEqual([
      expect.stringMatching(/^to_number .*line 5/),
    ]);
    expect(
      await policyUpgrade.listDifferences(store, KEY, `${text}# Checked`),
    ).toEqual([]);
  });

  it('checks nothing in a new installation', async () => {
    const { verdict } = await upgrade(AFFECTED, { isNew: true });
    expect(await verdict()).toBe('allow');
  });

  describe('policy.file', () => {
    const folder = createMockDirectory();
    const file = folder.resolve('gate.rego');
    const open = async (policyUpgrade: PolicyUpgrade) => {
      const engine = new RegoPolicyEvaluator({ file, timeoutMs: 30_000 });
      await engine.start(policyUpgrade);
      running.push(engine);
      return engine;
    };

    it('is confirmed with the revision that the problem names', async () => {
      folder.setContent({ 'gate.rego': ROUNDING });
      const { policyUpgrade, restart, recordDenial } = await upgrade('', {
        file,
      });
      await recordDenial({ price: 33.35 }, 'platform', ROUNDING);
      const input = inputOf({ price: 1 });
      expect(
        await (await open(restart('sha256:other'))).evaluate(input, { signal }),
      ).toMatchObject({ verdict: 'review' });
      expect(await policyUpgrade.describePlatformProblem()).not.toContain(
        'earlier',
      );
      const problem =
        (await policyUpgrade.describePlatformProblem({ forOwners: true })) ??
        '';
      expect(problem).toContain(
        'allows more than it did at the gate of demo/earlier',
      );
      await restart(/sha256:\w+/.exec(problem)?.[0]).describePlatformProblem();
      expect(
        await (await open(restart())).evaluate(input, { signal }),
      ).toMatchObject({
        verdict: 'allow',
      });
    });

    it('needs a new confirmation for what the last release could not find', async () => {
      folder.setContent({ 'gate.rego': ESCAPED });
      const { restart, settleByOldCheck } = await upgrade('', { file });
      await restart().describePlatformProblem();
      await settleByOldCheck();
      const problem = await restart(
        computePolicyRevision(ESCAPED),
      ).describePlatformProblem();
      expect(problem).toContain('json.marshal');
      const revision = problem?.match(/sha256:\w+/)?.[0];
      expect(await restart(revision).describePlatformProblem()).toBeUndefined();
    });

    it("can't be confirmed while it does not compile, and the backend stays ready", async () => {
      folder.setContent({ 'gate.rego': INVALID });
      const { restart } = await upgrade('', { file });
      const engine = await open(restart(computePolicyRevision(INVALID)));
      await engine.probe({ signal });
      expect(await engine.evaluate(inputOf({}), { signal })).toMatchObject({
        verdict: 'review',
        reasons: [{ code: 'policy-unconfirmed' }],
      });
    });
  });
});
