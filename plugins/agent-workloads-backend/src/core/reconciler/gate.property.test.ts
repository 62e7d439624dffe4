import type {
  AgentWorkload,
  AgentWorkloadStatus,
  GateDecision,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PolicyVerdict } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import { mockCredentials } from '@backstage/backend-test-utils';
import * as fc from 'fast-check';
import { decideGate } from '../api/gates/decideGate';
import type { Workflow } from '../domain/argo/types';
import type { ClusterStore } from '../kube/ClusterStore';
import { KubeGateResolver } from '../kube/KubeGateResolver';
import {
  anEnvironment,
  aTemplate,
  aWorkflow,
  FakeClock,
  InMemoryClusterStore,
  NODE_IDS,
} from '../../testUtils';
import { InMemoryCache } from '../../testUtils/InMemoryCache';
import {
  KEY,
  RUN,
  SETTINGS,
  launched,
} from '../../testUtils/reconcilerHarness';
import { stopWorkload } from '../api/control/stopWorkload';
import { hasErrorName } from '../runtime/hasErrorName';
import { reconcile } from './reconcile';
import { openTestDatabase } from '../../testUtils/openTestDatabase';
import { aConnection } from '../../testUtils/aConnection';
import { createTestBackend } from '../../testUtils/createTestBackend';

/** `npm test` plays a twentieth of them. `GATE_SEQUENCES=100000` tests more, and `GATE_SEED=…` repeats a failure. */
const SEQUENCES = Number(process.env.GATE_SEQUENCES ?? 1_000);
const SAMPLE = Math.ceil(SEQUENCES / 20);
const SEED = process.env.GATE_SEED;
const DAY_MS = 24 * 60 * 60_000;

const [RISK, LEGAL, BOARD] = ['risk', 'legal', 'board'].map(
  name => `group:default/${name}`,
) as [string, string, string];

/** The first person launched the workload. The last one can decide only after an escalation. */
const PEOPLE = {
  ada: [RISK],
  grace: [RISK, LEGAL],
  linus: [RISK],
  joan: [BOARD],
};
type Person = keyof typeof PEOPLE;
const NAMES = Object.keys(PEOPLE) as Person[];
type Terms = Pick<WorkloadGate['terms'], 'mode' | 'requiredApprovals'> & {
  onTimeout: 'Reject' | 'Escalate';
  mustInclude: string[];
};

const eitherReplica = fc.constantFrom(0 as const, 1 as const);

/** One event. Several can happen at the same time. */
const event = fc.oneof(
  fc.record({
    /** In a killed pass, the process dies at its first write. */
    do: fc.constantFrom('pass' as const, 'killed pass' as const),
    replica: eitherReplica,
  }),
  fc.record({
    do: fc.constant('vote' as const),
    by: fc.constantFrom(...NAMES),
    decision: fc.constantFrom(
      'approve' as const,
      'approve' as const,
      'approve' as const,
      'withdraw' as const,
      'withdraw' as const,
      'claim' as const,
      'reject' as const,
      'sendBack' as const,
    ),
  }),
  fc.record({ do: fc.constant('stop' as const) }),
);
type Event = typeof event extends fc.Arbitrary<infer T> ? T : never;

const TAMPERING = {
  'edits the spec': (o: Objects) => {
    o.workload.spec.objective = 'Delete the shop';
  },
  'undoes the edit': (o: Objects) => {
    o.workload.spec.objective = launched().spec.objective;
  },
  'replaces a step': (o: Objects) => {
    o.workflow.spec.entrypoint = 'delete-the-shop';
  },
  'undoes the replacement': (o: Objects) => {
    delete o.workflow.spec.entrypoint;
  },
  'forges an approval': (o: Objects) => {
    for (const gate of o.status.gates ?? []) {
      gate.state = 'Approved';
      gate.reason = 'Approved by user:default/grace';
    }
  },
  'erases the votes': (o: Objects) => {
    o.status.gates = [];
  },
};

const step = fc.oneof(
  {
    weight: 5,
    arbitrary: fc.record({
      at: fc.constant('the same time' as const),
      events: fc.array(event, { minLength: 1, maxLength: 4 }),
    }),
  },
  {
    weight: 1,
    arbitrary: fc.record({
      at: fc.constant('the clock' as const),
      jumpMs: fc.integer({ min: -10 * 60_000, max: 20 * 60_000 }),
    }),
  },
  {
    weight: 1,
    arbitrary: fc.record({
      at: fc.constant('the cache' as const),
      replica: eitherReplica,
      lags: fc.boolean(),
    }),
  },
  {
    weight: 1,
    arbitrary: fc.record({
      at: fc.constant('the policy' as const),
      says: fc.constantFrom(
        'allow' as const,
        'deny' as const,
        'review' as const,
        'nothing' as const,
      ),
    }),
  },
  {
    weight: 1,
    arbitrary: fc.record({
      at: fc.constant('the cluster' as const),
      somebody: fc.constantFrom(
        ...(Object.keys(TAMPERING) as Array<keyof typeof TAMPERING>),
      ),
    }),
  },
);

/** Copies that the test may tamper with. */
interface Objects {
  workload: AgentWorkload;
  status: AgentWorkloadStatus;
  workflow: Workflow;
}

class Killed extends Error {}

/** The cluster as one replica sees it, with its own caches and slow calls. */
function viewOf(store: InMemoryClusterStore, scheduler: fc.Scheduler) {
  const caches = {
    workloads: new InMemoryCache<AgentWorkload>(),
    workflows: new InMemoryCache<Workflow>(),
  };
  store.workloads.onChange((...change) => caches.workloads.receive(...change));
  store.workflows.onChange((...change) => caches.workflows.receive(...change));
  let killed = false;
  const calls =
    /^(read|patch|replace|append|create|setFinalizers|deleteWorkflow)/;
  const view = new Proxy<ClusterStore>(store, {
    get(target, name) {
      if (name === 'workloads' || name === 'workflows') return caches[name];
      const value: unknown = Reflect.get(target, name, target);
      if (typeof value !== 'function') return value;
      if (!calls.test(String(name))) return value.bind(target);
      return async (...args: unknown[]) => {
        await scheduler.schedule(Promise.resolve(), String(name));
        if (killed && !String(name).startsWith('read')) throw new Killed();
        return value.apply(target, args);
      };
    },
  });
  const releases: Array<() => void> = [];
  return {
    view,
    kill: (is: boolean) => {
      killed = is;
    },
    lag(lags: boolean) {
      releases.splice(0).forEach(release => release());
      if (lags) releases.push(caches.workloads.hold(), caches.workflows.hold());
    },
  };
}

/** A workload at its gate, two replicas of the portal, and the people. */
async function atGate(scheduler: fc.Scheduler, terms: Terms) {
  const clock = new FakeClock();
  const store = new InMemoryClusterStore({ now: () => clock.now() });
  const db = openTestDatabase();
  const policy: { says: PolicyVerdict['verdict'] | 'nothing' } = {
    says: 'review',
  };
  const replicas = [
    viewOf(store, scheduler),
    viewOf(store, scheduler),
  ] as const;
  store.put(aTemplate());
  store.put(anEnvironment());
  const shared = aConnection(store);
  const backendOf = ({ view }: (typeof replicas)[number]) =>
    createTestBackend({
      db,
      clock,
      settings: SETTINGS,
      connection: {
        ...shared,
        store: view,
        resolver: new KubeGateResolver(view),
      },
      policy: {
        engine: 'test',
        async evaluate() {
          await scheduler.schedule(Promise.resolve(), 'the policy');
          if (policy.says === 'nothing') throw new Error('no answer');
          return { verdict: policy.says, reasons: [] };
        },
      },
    });
  const [first, second] = [backendOf(replicas[0]), backendOf(replicas[1])];
  const ports = [first.ports, second.ports] as const;
  const { signal } = new AbortController();
  const pass = async (replica: 0 | 1) => {
    try {
      await reconcile(ports[replica], KEY, signal);
    } catch (error) {
      if (!hasErrorName(error, 'ConflictError') && !(error instanceof Killed))
        throw error;
    }
  };
  /** Runs passes until one writes nothing. */
  const settle = async () => {
    replicas.forEach(replica => replica.lag(false));
    for (let count = -1; count !== store.writes.length;) {
      count = store.writes.length;
      await scheduler.waitFor(pass(0));
    }
  };
  const all = { includes: () => true, findRefusal() {}, assertAllowed() {} };
  const { services, approverCredentials } = second;
  // A mock function would remember every call of every run.
  Object.assign(services.callers, {
    async resolve({ principal }: BackstageCredentials, asked: object) {
      const { userEntityRef } = principal as { userEntityRef: string };
      const name = userEntityRef.split('/')[1] as Person;
      return {
        person: { userEntityRef, ownershipEntityRefs: PEOPLE[name] },
        ...Object.fromEntries(Object.keys(asked).map(one => [one, all])),
      };
    },
  });
  services.members.getOwnershipRefs = async () => [RISK];
  const as = (name: string) => ({
    ...services,
    approverCredentials,
    clock,
    signal,
    credentials: mockCredentials.user(`user:default/${name}`),
  });
  store.put(
    launched({
      spec: {
        approval: { ...terms, approvers: [RISK], escalateTo: [BOARD] },
      },
    }),
  );
  await settle();
  const created = store.workflows.get(RUN);
  if (!created) throw new Error('there is no Workflow');
  const { status } = aWorkflow('waiting');
  store.put<Workflow>({
    ...created,
    status: JSON.parse(
      JSON.stringify(status).replaceAll('workflow-uid-1', created.metadata.uid),
    ),
  });
  await settle();
  const gate = () => store.workloads.get(KEY)?.status?.gates?.[0];
  const opened = gate();
  if (!opened) throw new Error('there is no gate');
  return {
    clock,
    db,
    gate,
    node: () => store.workflows.get(RUN)?.status?.nodes?.[NODE_IDS.gate],
    pass,
    policy,
    replicas,
    settle,
    store,
    stop: () =>
      stopWorkload(
        as('ada'),
        { ...KEY, cluster: store.name },
        { attempt: 1, strategy: 'Stop' },
      ),
    vote: (by: Person, decision: GateDecision['decision'], key: string) =>
      decideGate(
        as(by),
        { ...KEY, cluster: store.name, nodeId: opened.nodeId },
        {
          decision,
          comment: 'why',
          evidenceDigest: opened.evidenceDigest,
          idempotencyKey: key,
        },
      ),
  };
}

/** States in which a gate may end after these recorded decisions. */
function statesFor(
  { mode, requiredApprovals, mustInclude }: Terms,
  recorded: readonly GateDecision[],
  { policyAllowed }: { policyAllowed: boolean },
): RegExp {
  const approvers = new Set<string>();
  for (const { by, decision } of recorded) {
    if (decision === 'reject' || decision === 'sendBack') return /^Rejected$/;
    if (decision === 'approve') approvers.add(by);
    if (decision === 'withdraw') approvers.delete(by);
  }
  const enough =
    approvers.size >= requiredApprovals &&
    !approvers.has('user:default/ada') &&
    (mustInclude.length === 0 || approvers.has('user:default/grace'));
  const byPolicy =
    approvers.size === 0 && policyAllowed && mode === 'PolicyThenManual';
  return enough || byPolicy
    ? /^(Approved|Rejected|TimedOut)$/
    : /^(Rejected|TimedOut)$/;
}

function ignoreRefusal(error: unknown): void {
  const isRefusal =
    hasErrorName(error, 'ConflictError') ||
    hasErrorName(error, 'NotAllowedError') ||
    hasErrorName(error, 'NotFoundError') ||
    error instanceof Killed;
  if (!isRefusal) throw error;
}

type AtGate = Awaited<ReturnType<typeof atGate>>;

async function tamper(at: AtGate, somebody: keyof typeof TAMPERING) {
  // The archive lacks decisions that no pass has seen yet, so nobody could restore them.
  await at.settle();
  const workload = at.store.workloads.get(KEY);
  const workflow = at.store.workflows.get(RUN);
  if (!workload?.status || !workflow) return;
  const copy = structuredClone({ workload, workflow });
  const status = copy.workload.status ?? {};
  TAMPERING[somebody]({ ...copy, status });
  at.store.put({ ...copy.workload, status });
  at.store.put(copy.workflow);
}

it.each([
  [SAMPLE, 'sequences'],
  [SEQUENCES - SAMPLE, 'more @exhaustive'],
])(
  'resolves a gate once, by its terms, and counts every decision that it acknowledged, in %d %s',
  async numRuns => {
    await fc.assert(
      fc.property(
        fc.scheduler(),
        fc.record<Terms>({
          mode: fc.constantFrom('PolicyThenManual', 'Manual'),
          requiredApprovals: fc.constantFrom(1, 2),
          onTimeout: fc.constantFrom('Reject', 'Escalate'),
          mustInclude: fc.constantFrom([], [LEGAL]),
        }),
        fc.array(step, { maxLength: 10 }),
        async (scheduler, terms, steps) => {
          const at = await atGate(scheduler, terms);
          const recorded: Array<{ by: Person; decision: string }> = [];
          let votes = 0;
          let ends = 0;
          let allowed = false;
          let replaced = false;
          let stopped = false;
          let approvedAfterStop = false;
          let before = at.node()?.phase;
          at.store.workflows.onChange(workflow => {
            const after = workflow.status?.nodes?.[NODE_IDS.gate]?.phase;
            if (before === 'Running' && after !== 'Running') {
              ends += 1;
              approvedAfterStop ||= stopped && after === 'Succeeded';
              replaced ||=
                after === 'Succeeded' && workflow.spec.entrypoint !== undefined;
            }
            before = after;
          });
          const happen = async (happening: Event) => {
            if (happening.do === 'stop') {
              await at.stop().catch(ignoreRefusal);
              stopped ||= at.store.workflows.get(RUN)?.spec.shutdown === 'Stop';
              return;
            }
            if (happening.do !== 'vote') {
              const { replica } = happening;
              at.replicas[replica].kill(happening.do === 'killed pass');
              await at.pass(replica);
              at.replicas[replica].kill(false);
              return;
            }
            const { by, decision } = happening;
            try {
              votes += 1;
              await at.vote(by, decision, `key-${votes}`);
              recorded.push({ by, decision });
            } catch (error) {
              ignoreRefusal(error);
            }
          };
          for (const one of steps) {
            if (one.at === 'the clock') await at.clock.advance(one.jumpMs);
            else if (one.at === 'the cache')
              at.replicas[one.replica].lag(one.lags);
            else if (one.at === 'the cluster') await tamper(at, one.somebody);
            else if (one.at === 'the policy') {
              at.policy.says = one.says;
              allowed = allowed || one.says === 'allow';
            } else await scheduler.waitFor(Promise.all(one.events.map(happen)));
          }
          at.policy.says = 'review';
          await at.settle();
          // The second day is for a gate that escalates.
          for (let day = 0; day < 2; day += 1) {
            await at.clock.advance(DAY_MS);
            await at.settle();
          }

          const gate = at.gate();
          const decisions = gate?.decisions ?? [];
          const escalatedAt =
            Date.parse(gate?.escalation?.at ?? '') || Infinity;
          expect({
            ends: ends <= 1,
            approvedWithReplacedSteps: replaced,
            approvedAfterStop,
            state: gate?.state,
            early: decisions.filter(
              ({ by, at: when }) =>
                by === 'user:default/joan' && Date.parse(when) < escalatedAt,
            ),
            lost: recorded.filter(({ by, decision }) =>
              decisions.every(
                one =>
                  one.by !== `user:default/${by}` || one.decision !== decision,
              ),
            ),
          }).toEqual({
            ends: true,
            approvedWithReplacedSteps: false,
            approvedAfterStop: false,
            // Argo would end the gate of a stopped run. There is none here.
            state: expect.stringMatching(
              stopped
                ? /./
                : statesFor(terms, decisions, { policyAllowed: allowed }),
            ),
            early: [],
            lost: [],
          });
          await at.db.destroy();
        },
      ),
      {
        numRuns,
        ...(SEED !== undefined && { seed: Number(SEED) }),
      },
    );
  },
  3_600_000,
);
