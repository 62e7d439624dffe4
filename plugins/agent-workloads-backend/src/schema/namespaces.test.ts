import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { RegoEngine } from '../core/policy/RegoEngine';
import { RegoPolicyEvaluator } from '../core/policy/RegoPolicyEvaluator';
import { FRAME } from '../features/policies/__testUtils__/pastGates';
import { ACCESS_RULES } from './__testUtils__/accessRules';
import { allowIf, CREDENTIALS, type Policy } from './__testUtils__/callers';
import { listOperations, type Operation } from './__testUtils__/listOperations';
import {
  NAMESPACE_RULES,
  WITHOUT_NAMESPACE,
} from './__testUtils__/namespaceRules';
import {
  NAMESPACE_STATES,
  type NamespaceState,
  type StateName,
} from './__testUtils__/namespaceStates';
import { prepareCall } from './__testUtils__/prepareCall';
import { ADA, GRACE, startBusyPortal } from './__testUtils__/startBusyPortal';
import type { Call } from './__testUtils__/startPortal';

const OPERATIONS = listOperations();
const NAMESPACED = OPERATIONS.filter(({ id }) => id in NAMESPACE_RULES);
const TIMEOUT_MS = 120_000;
jest.setTimeout(TIMEOUT_MS);

const rego = new RegoEngine({ timeoutMs: TIMEOUT_MS });
const policy = new RegoPolicyEvaluator({
  settings: { teams_may_overrule: FRAME },
  timeoutMs: TIMEOUT_MS,
});
const engines = { policy, openRegoEngine: () => rego };
afterAll(() => Promise.all([rego.stop(), policy.stop()]));

/** What no answer may claim in a state. */
const FALSE_CLAIMS: Partial<Record<StateName, RegExp>> = {
  'pattern, not listed yet': /no longer connected|isn't connected|label/,
  'selector, not listed yet': /doesn't watch|no longer/,
  'being deleted': /RoleBinding/,
};
/** Their requests change the portal, so each needs a new one. */
const CHANGING = ['changeRule', 'retryRun'];
/** While the templates aren't listed, the portal's stop of another pipeline covers these in doubt, also after its release. */
const ADMITTED = ['decideGate', 'continueActions'];

it('has a rule for each operation that names a namespace', () => {
  expect(
    [...Object.keys(NAMESPACE_RULES), ...WITHOUT_NAMESPACE].sort(),
  ).toEqual(OPERATIONS.map(({ id }) => id).sort());
  expect(NAMESPACED).toEqual(
    expect.arrayContaining(
      OPERATIONS.filter(({ path }) => path.includes('{namespace}')),
    ),
  );
});

/** Prepares the requests while the namespace still works, and then puts it into its state. */
async function start(state: NamespaceState, operations: Operation[]) {
  const portal = await startBusyPortal(engines, state.connection);
  const calls = new Map<Operation, Call>();
  for (const operation of operations)
    calls.set(
      operation,
      await prepareCall(portal, operation, state.connection),
    );
  state.enter?.(portal.store);
  const send = (operation: Operation, permissions = allowIf(() => true)) =>
    portal.send(operation, calls.get(operation) ?? {}, {
      credentials: CREDENTIALS['a user'](
        ACCESS_RULES[operation.id]?.user ?? ADA,
      ),
      policy: permissions,
    });
  return { ...portal, calls, send };
}

function toAnswer({ status, text }: { status: number; text: string }) {
  if (status >= 300) return status;
  return /"incomplete":\[\{|"problems":\[\{"cluster"|"healthy":false,"message"/.test(
    text,
  )
    ? 'gap'
    : 'ok';
}

describe.each(Object.keys(NAMESPACE_STATES) as StateName[])('%s', name => {
  const state: NamespaceState = NAMESPACE_STATES[name];
  const shared = NAMESPACED.filter(({ id }) => !CHANGING.includes(id));
  let portal: Awaited<ReturnType<typeof start>> | undefined;
  const discard = async () => {
    await portal?.stop();
    portal = undefined;
  };
  afterAll(discard);

  NAMESPACED.forEach(operation => {
    const answer = NAMESPACE_RULES[operation.id]?.[name];
    const isShared = shared.includes(operation);
    // After a write, the portal must be built again.
    const isSlow = !isShared || (answer === 'ok' && operation.method !== 'get');

    it(`${operation.id}: ${answer}${
      isSlow ? ' @exhaustive' : ''
    }`, async () => {
      if (!portal?.calls.has(operation)) await discard();
      portal ??= await start(state, isShared ? shared : [operation]);
      const dropsStop = answer === 'ok' && ADMITTED.includes(operation.id);
      for (const lease of dropsStop ? portal.backend.services.stops.leases : [])
        await lease.update(() => []);
      const before = await portal.readState();
      const response = await portal.send(operation);
      const hasChanged = (await portal.readState()) !== before;
      if (hasChanged || dropsStop) await discard();

      expect({ ...response, answer: toAnswer(response) }).toMatchObject({
        answer,
        text: expect.not.stringMatching(FALSE_CLAIMS[name] ?? /^$/),
      });
      // A removal first advances the restore marker.
      const mayChange =
        response.status < 300 || operation.id === 'deleteEnvironment';
      expect(hasChanged && !mayChange).toBe(false);
    });
  });
});

it.each<StateName>([
  'environment, forbidden',
  'without its label',
  'without its RoleBinding',
  'being deleted',
])('tells a caller without permissions nothing about it: %s', async name => {
  const state: NamespaceState = NAMESPACE_STATES[name];
  const operations = NAMESPACED.filter(({ id }) => !CHANGING.includes(id));
  const listAnswers = async (which: NamespaceState) => {
    const portal = await start(which, operations);
    const answers = [];
    for (const operation of operations)
      answers.push(
        await portal.send(
          operation,
          allowIf(() => false),
        ),
      );
    await portal.stop();
    return answers;
  };
  expect(await listAnswers(state)).toEqual(
    await listAnswers({ connection: state.connection }),
  );
});

it("refuses an approval under another pipeline's stop while the templates aren't listed", async () => {
  const operations = NAMESPACED.filter(({ id }) => id === 'decideGate');
  const state = NAMESPACE_STATES['environment, not listed yet'];
  const portal = await start(state, operations);
  const responses = await Promise.all(operations.map(one => portal.send(one)));
  await portal.stop();
  expect(responses).toMatchObject([
    { status: 409, text: expect.stringContaining('may call that pipeline') },
  ]);
});

it.each<[StateName, boolean]>([
  ['environment', false],
  ['environment, not listed yet', true],
  ['environment, forbidden', true],
])(
  'warns before a removal only if the runs are unknown: %s',
  async (name, isWarned) => {
    const portal = await start(NAMESPACE_STATES[name], []);
    const { dataLoss } = await portal.call('getEnvironment');
    await portal.stop();
    expect(dataLoss.join().includes('some may be unfinished')).toBe(isWarned);
  },
);

it.each<[StateName, RegExp]>([
  ['environment, not listed yet', /hasn't read this namespace yet/],
  ['pattern, not listed yet', /hasn't read this namespace yet/],
  ['without its label', /no longer connected/],
  ['without its RoleBinding', /no access/],
  ['being deleted', /deleting the namespace/],
])(
  'offers no decision at a waiting gate, and says why: %s',
  async (name, why) => {
    const portal = await start(NAMESPACE_STATES[name], []);
    const run = await portal.call(
      'getWorkload',
      { path: { name: 'waiting' } },
      GRACE,
    );
    await portal.stop();
    const reason = expect.stringMatching(why);
    expect(run).toMatchObject({
      writeProblem: reason,
      gateHistory: [{ viewer: { mayDecide: false, reason } }],
    });
  },
);

it.each<StateName>(['pattern, not listed yet', 'environment, not listed yet'])(
  "doesn't tell an owner that a permission is missing while the owner is unknown: %s",
  async name => {
    const ownersOnly: Policy = permission => {
      if (permission.type !== 'resource')
        return { result: AuthorizeResult.DENY };
      const { resourceType } = permission;
      const rule =
        resourceType === 'agent-workload' ? 'IS_OWNER' : 'IS_ENVIRONMENT_OWNER';
      const params = { owners: [ADA, 'group:default/platform'] };
      return {
        result: AuthorizeResult.CONDITIONAL,
        pluginId: 'agent-workloads',
        resourceType,
        conditions: { rule, resourceType, params },
      };
    };
    const operations = NAMESPACED.filter(({ id }) =>
      /^(createWorkload|createSchedule|listPipelineContainers|lintPipeline|getPolicy|getEnvironmentTrial)$/.test(
        id,
      ),
    );
    const portal = await start(NAMESPACE_STATES[name], operations);
    const statuses = [];
    for (const operation of operations)
      statuses.push((await portal.send(operation, ownersOnly)).status);
    await portal.stop();
    expect(statuses).toEqual(Array(6).fill(503));
  },
);
