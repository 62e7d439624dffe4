import type {
  AgentWorkload,
  RunChanges,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  ArtifactStore,
  PolicyEvaluator,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { listEvaluations } from './listEvaluations';
import type { Workflow } from '../core/domain/argo/types';
import type { DomainSettings } from '../core/domain/workload/settings';
import {
  computeSpecDigest,
  applyRunChanges,
} from '../core/domain/workload/spec';
import { sealLaunch } from '../core/domain/workload/seals/launch';
import { hasErrorName } from '../core/runtime/hasErrorName';
import {
  aDecision,
  anEnvironment,
  aTemplate,
  aWorkflow,
  aWorkload,
  FakeClock,
  InMemoryClusterStore,
  NODE_IDS,
  TEST_SEALER,
  TEST_SEALS,
  type RunStage,
} from './index';
import type { ReconcilerPorts } from '../core/reconciler/ports';
import { reconcile } from '../core/reconciler/reconcile';
import {
  type TestBackendOptions,
  createTestBackend,
} from './createTestBackend';

/** The workload of `aWorkload()`, and the Workflow of its first attempt. */
export const KEY = { namespace: 'demo', name: 'competitors' };
export const RUN = { namespace: 'demo', name: 'competitors-1' };
const AT = '2026-11-23T12:00:00Z';
/** The gate of `aWorkflow('waiting')` opens at 12:05, and people have half an hour by default. */
const GATE_DEADLINE = '2026-11-23T12:35:00Z';

export const SETTINGS: DomainSettings = {
  instance: 'default',
  approvalFloor: {},
  defaultApprovers: [],
  unknownRequester: 'allow',
  longestHoldSeconds: 604_800,
  timeZone: 'UTC',
};

const REVIEW: PolicyVerdict = {
  verdict: 'review',
  reasons: [{ code: 'confidence', message: 'confidence 0.93 is below 0.95' }],
};

/** A cluster with a template, an environment and a policy. */
export function aCluster(
  options: {
    settings?: Partial<DomainSettings>;
    /** Replaces the policy that answers `answers.verdict`. */
    policy?: PolicyEvaluator;
    /** The pipeline has none by default. */
    ownPolicy?: () => Promise<PolicyVerdict>;
    metrics?: ReconcilerPorts['metrics'];
  } & Pick<
    TestBackendOptions,
    'backstage' | 'config' | 'connection' | 'db' | 'pluginSources'
  > = {},
) {
  const clock = new FakeClock(AT);
  const store = new InMemoryClusterStore({ now: () => clock.now() });
  const answers: { verdict: PolicyVerdict | Error; asked: number } = {
    verdict: REVIEW,
    asked: 0,
  };
  const policy: PolicyEvaluator = {
    engine: 'test',
    async evaluate() {
      answers.asked += 1;
      if (answers.verdict instanceof Error) throw answers.verdict;
      return answers.verdict;
    },
  };
  const artifacts: { store?: ArtifactStore } = {};
  store.put(aTemplate());
  store.put(anEnvironment());
  const backend = createTestBackend({
    ...options,
    clock,
    connection: { store, ...options.connection },
    policy: options.policy ?? policy,
    settings: { ...SETTINGS, ...options.settings },
    config: {
      policy: { timeoutMs: 1000 },
      artifacts: { timeoutMs: 1000 },
      ...options.config,
    },
  });
  const { ports, services } = backend;
  // The action runner reads the evidence too.
  const { getArtifactStore } = services;
  services.getArtifactStore = ref => artifacts.store ?? getArtifactStore(ref);
  const { history } = services;
  if (options.ownPolicy)
    ports.pipelinePolicies = { evaluate: options.ownPolicy };
  if (options.metrics) ports.metrics = options.metrics;
  const { signal } = new AbortController();
  const status = () => store.workloads.get(KEY)?.status;
  const gate = () => status()?.gates?.[0];
  /** Moves the clock to the deadline of the gate. Nobody looks at the gate meanwhile, as if the portal were down. */
  const skipToDeadline = async () => {
    const { escalation, deadline = GATE_DEADLINE } = gate() ?? {};
    const end = Date.parse(escalation?.deadline ?? deadline);
    await clock.advance(end - clock.now().getTime());
  };
  const pass = () =>
    reconcile({ ...ports, artifacts: artifacts.store }, KEY, signal);
  /** Runs passes until one writes nothing. */
  const settle = async () => {
    for (let turn = 0; turn < 20; turn += 1) {
      const before = store.writes.length;
      try {
        await pass();
      } catch (error) {
        if (!hasErrorName(error, 'ConflictError')) throw error;
        continue;
      }
      if (store.writes.length === before) return;
    }
    throw new Error(
      `the reconciler does not come to rest: ${store.writes.join()} ${JSON.stringify(
        store.workloads.get(KEY),
      )}`,
    );
  };
  return {
    backend,
    ports,
    clock,
    store,
    history,
    answers,
    artifacts,
    /** Ended gates, as trials of policies see them. */
    cases: () => listEvaluations(services.db),
    status,
    gate,
    condition: (type: string) =>
      status()?.conditions?.find(condition => condition.type === type),
    settle,
    skipToDeadline,
    /** Lets the time for the gate end. */
    async expire() {
      await skipToDeadline();
      await settle();
    },
    pass,
    /** Writes a status as Argo would. Keeps the reconciler's changes to the Workflow. */
    argo(stage: RunStage, ref = RUN) {
      const now = store.workflows.get(ref);
      if (!now) throw new Error('there is no Workflow');
      const next = aWorkflow(stage);
      const rename = (text: string) =>
        text.replaceAll('workflow-uid-1', now.metadata.uid);
      return store.put<Workflow>({
        ...now,
        status: JSON.parse(rename(JSON.stringify(next.status ?? {}))),
      });
    },
    decide(overrides: Parameters<typeof aDecision>[1] = {}) {
      const workload = store.workloads.get(KEY);
      const open = gate();
      if (!workload || !open) throw new Error('there is no gate');
      return store.appendDecision(workload, open, aDecision(open, overrides));
    },
    node: () => store.workflows.get(RUN)?.status?.nodes?.[NODE_IDS.gate],
  };
}

type Cluster = Pick<ReturnType<typeof aCluster>, 'store'>;

export function workloadOf({ store }: Cluster) {
  const workload = store.workloads.get(KEY);
  if (!workload) throw new Error('there is no workload');
  return workload;
}

/** Records that grace asks for an attempt, as the API does. */
export function runAgain(cluster: Cluster, attempt = 2, changes?: RunChanges) {
  const workload = workloadOf(cluster);
  const request = TEST_SEALS.sealRunRequest({
    id: `r${attempt}`,
    attempt,
    ...(changes && { changes }),
    specDigest: computeSpecDigest(applyRunChanges(workload.spec, changes)),
    by: 'user:default/grace',
    at: AT,
  });
  return cluster.store.replaceStatus(workload, {
    ...workload.status,
    runRequests: [request],
  });
}

export const launched = (
  overrides: Parameters<typeof aWorkload>[0] = {},
): AgentWorkload => {
  const workload = aWorkload(overrides);
  const annotation = sealLaunch(TEST_SEALER, {
    clusterUid: 'cluster-uid-1',
    namespace: 'demo',
    name: 'competitors',
    spec: workload.spec,
    by: 'user:default/ada',
    at: AT,
  });
  const annotations = { 'agent-workloads.io/requested-by': annotation };
  return { ...workload, metadata: { ...workload.metadata, annotations } };
};

/** A cluster whose gate waits. It opened at 12:05, its deadline is 12:35, and the clock says 12:00. */
export async function waitingCluster(
  workload: AgentWorkload = launched(),
  options: Parameters<typeof aCluster>[0] = {},
) {
  const cluster = aCluster(options);
  cluster.store.put(workload);
  await cluster.settle();
  cluster.argo('waiting');
  await cluster.settle();
  return cluster;
}
