import type {
  BlockedStep,
  SetupLine,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { findPendingCause } from '../../core/domain/argo/pods/findPendingCause';
import {
  findPodStartProblem,
  formatBlockedStep,
} from '../../core/domain/argo/pods/findPodStartProblem';
import type { KubeEvent } from '../../core/domain/argo/pods/KubeEvent';
import type { Workflow } from '../../core/domain/argo/types';
import { truncate } from '../../core/domain/text';
import type { WorkflowPod } from '../../core/kube/KubeNetworkReader';

/** Argo gives a Workflow its phase within seconds. */
const PICKUP_TIMEOUT_MS = 45_000;
/** Long enough for a cluster to add a node and pull the image. */
export const TRIAL_TIMEOUT_SECONDS = 600;
/** Covers one retry of the kubelet. Only a pod that waits for capacity gets longer. */
const BLOCKED_TIMEOUT_MS = 20_000;
const WAITS_FOR_CAPACITY = /exceeded quota|Unschedulable/;
const STEP_LABEL = 'agent-workloads.io/trial';

export const STARTS = 'Argo starts the trial run';
const PODS = 'Pods start';
export const STORAGE = 'Steps reach DNS, the API server and S3';
const ISOLATION = 'The cluster enforces network policies';

/** The templates of `skeleton/trial.yaml` that each check needs. */
const CHECKS = [
  { what: STORAGE, steps: ['storage'] },
  { what: 'Steps reach PostgreSQL', steps: ['database'] },
  { what: 'Steps reach the browser', steps: ['browser'] },
  { what: 'Steps reach the model', steps: ['model'] },
  { what: 'Steps reach the Git server', steps: ['git'] },
  { what: ISOLATION, steps: ['blocked', 'allowed'] },
];

/** The fix for a problem of the containers that Argo adds. The trial's own has a user and a read-only root. */
const EXECUTOR_HINTS: ReadonlyArray<readonly [RegExp, string]> = [
  [
    /image may run as root/,
    "Argo's executor got no user ID. Set omitUserIds only on a cluster that assigns them, such as OpenShift",
  ],
  [
    /read.?only.?root/i,
    "Set executor.securityContext.readOnlyRootFilesystem in the ConfigMap of Argo's controller",
  ],
  [
    /argoexec/,
    "Check the executor's image in the settings of Argo's controller",
  ],
];

/** The platform's value for a refusal that matches the pattern. */
const VALUE_HINTS: ReadonlyArray<readonly [RegExp, string]> = [
  [/runAsUser|fsGroup|security context constraint/i, 'omitUserIds'],
  [/pull|image/i, 'agentImage and imagePullSecrets'],
  [/Unschedulable/, 'nodeSelector and tolerations'],
  [/quota/, 'quota'],
  [/label/i, 'labels'],
  [/annotation/i, 'annotations'],
];

export interface TrialFacts {
  workflow: Workflow;
  pods: readonly WorkflowPod[];
  /** About the pods that are pending. */
  events: readonly KubeEvent[];
  /** The names of the WorkflowTemplate's templates. */
  steps: readonly string[];
  ageMs: number;
}

export interface TrialOutcome {
  checks: SetupLine[];
  /** Undefined if the trial can't tell. */
  isEnforced?: boolean;
}

type StepState =
  | { kind: 'passed' }
  | { kind: 'waiting' }
  | { kind: 'failed' | 'unstarted'; reason: string };

export const failedCheck = (what: string, reason: string): SetupLine => ({
  what,
  healthy: false,
  reason: truncate(reason, 1500),
});

/** Anybody can put these labels on a pod, but the admission policy reserves the name. */
function findPod({ workflow, pods }: TrialFacts, step: string) {
  return pods.find(
    ({ metadata: { name, labels } }) =>
      name.startsWith(`${workflow.metadata.name}-`) &&
      labels?.[STEP_LABEL] === step,
  );
}

function findContainerFailure({ status }: WorkflowPod): string | undefined {
  // An eviction has its cause here, and not in the containers that it killed.
  if (status?.phase === 'Failed' && status.reason === 'Evicted')
    return `The pod was evicted: ${status.message}`;
  const failed = [
    ...(status?.initContainerStatuses ?? []),
    ...(status?.containerStatuses ?? []),
  ].filter(({ state }) => state?.terminated?.exitCode);
  const container = failed.find(({ name }) => name === 'main') ?? failed[0];
  if (!container?.state?.terminated)
    return status?.phase === 'Failed'
      ? `The pod failed: ${status.message ?? 'no reason given'}`
      : undefined;
  const { message, reason, exitCode } = container.state.terminated;
  const text =
    message?.trim() ||
    `The container ended with exit code ${exitCode} (${reason})`;
  if (container.name !== 'main')
    return `Argo's executor failed: ${text}. Check s3Endpoint, bucket and the S3 credentials, or apply the environment again`;
  return text.startsWith('Usage:')
    ? 'The image of the steps is too old for the trial run. Update agentImage'
    : text;
}

function explainExecutorProblem(
  { message }: BlockedStep,
  fullText = '',
): string | undefined {
  const [, fix] =
    EXECUTOR_HINTS.find(([pattern]) =>
      pattern.test(`${message} ${fullText}`),
    ) ?? [];
  return fix && `${message}. ${fix}`;
}

function explainRefusal(text: string): string | undefined {
  const problem = findPodStartProblem(text);
  if (!problem) return undefined;
  const explanation = explainExecutorProblem(problem, text);
  if (explanation) return explanation;
  const [, value] = VALUE_HINTS.find(([pattern]) => pattern.test(text)) ?? [];
  return value
    ? `${problem.message}. Check ${value} in the cluster's values, and change the environment`
    : formatBlockedStep(problem);
}

const isOver = ({ workflow, ageMs }: TrialFacts) =>
  Boolean(workflow.status?.finishedAt) || ageMs > TRIAL_TIMEOUT_SECONDS * 1000;

/** A step passes only by its pod's status, which the kubelet writes. Argo's node only explains a failure. */
function readStep(facts: TrialFacts, step: string): StepState {
  const pod = findPod(facts, step);
  if (pod?.status?.phase === 'Succeeded') return { kind: 'passed' };
  const failure = pod && findContainerFailure(pod);
  if (failure) return { kind: 'failed', reason: failure };

  const { metadata, status } = facts.workflow;
  const node = Object.values(status?.nodes ?? {}).find(
    ({ type, templateName }) => type === 'Pod' && templateName === step,
  );
  const { message = '', phase, startedAt } = node ?? {};
  const waitedMs =
    facts.ageMs -
    (Date.parse(startedAt ?? '') - Date.parse(metadata.creationTimestamp));
  const isStuck =
    isOver(facts) ||
    phase === 'Error' ||
    phase === 'Failed' ||
    (waitedMs > BLOCKED_TIMEOUT_MS && !WAITS_FOR_CAPACITY.test(message));
  if (!isStuck) return { kind: 'waiting' };
  // Argo doesn't report a volume that can't be mounted, such as a missing Secret for S3.
  const cause = findPendingCause(
    facts.events.filter(
      ({ involvedObject, reason }) =>
        involvedObject?.name === pod?.metadata.name &&
        (isOver(facts) || reason !== 'FailedScheduling'),
    ),
  );
  const reason =
    explainRefusal(message) ??
    (cause && (explainExecutorProblem(cause) ?? formatBlockedStep(cause)));
  return reason ? { kind: 'unstarted', reason } : { kind: 'waiting' };
}

function readCheck(facts: TrialFacts, steps: readonly string[]): StepState {
  const states = steps.map(step => readStep(facts, step));
  const state = states.find(({ kind }) => kind !== 'passed');
  if (!steps.includes('blocked')) return state ?? { kind: 'passed' };
  const listener = readStep(facts, 'listener');
  // Argo also stops the listener when the other steps have ended, so its failure only explains a step that didn't run.
  if (state?.kind === 'waiting' && 'reason' in listener)
    return { kind: 'unstarted', reason: listener.reason };
  if (state) return state;
  // Otherwise another pod could have taken its address between the two attempts.
  const pod = findPod(facts, 'listener');
  return pod && !pod.metadata.deletionTimestamp
    ? { kind: 'passed' }
    : { kind: 'unstarted', reason: 'The test pod was deleted. Test again' };
}

function describeUnfinished({ metadata, status }: Workflow): string {
  return status?.message
    ? `The Workflow ended early: ${status.message}`
    : `The step didn't finish. See the events in ${metadata.namespace}, and the log of Argo's controller`;
}

/** The outcome of a trial run. Undefined while it can still change. */
export function assessTrial(facts: TrialFacts): TrialOutcome | undefined {
  const { workflow, ageMs } = facts;
  if (!workflow.status?.phase) {
    const reason = `Argo's controller didn't pick up the Workflow. Check that it runs and watches all namespaces, and that the cluster's value instanceID matches its own`;
    return ageMs > PICKUP_TIMEOUT_MS
      ? { checks: [failedCheck(STARTS, reason)] }
      : undefined;
  }
  const started = { what: STARTS, healthy: true };
  // The other steps wait for this one, whose pod never ends if it can't reach the API server.
  const storage = readStep(facts, 'storage');
  if ('reason' in storage) {
    const what = storage.kind === 'failed' ? STORAGE : PODS;
    return { checks: [started, failedCheck(what, storage.reason)] };
  }
  const results = CHECKS.filter(
    ({ what, steps }) =>
      what === STORAGE || steps.every(step => facts.steps.includes(step)),
  ).map(({ what, steps }) => ({ what, state: readCheck(facts, steps) }));
  if (!isOver(facts) && results.some(({ state }) => state.kind === 'waiting'))
    return undefined;
  const checks = results.map(({ what, state }) => {
    if (state.kind === 'passed') return { what, healthy: true };
    return failedCheck(
      what,
      'reason' in state ? state.reason : describeUnfinished(workflow),
    );
  });
  const { kind } = results.find(({ what }) => what === ISOLATION)?.state ?? {};
  return {
    checks: [started, ...checks],
    isEnforced:
      readStep(facts, 'blocked').kind === 'failed'
        ? false
        : kind === 'passed' || undefined,
  };
}
