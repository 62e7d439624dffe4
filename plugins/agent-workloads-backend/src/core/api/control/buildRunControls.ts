import {
  agentWorkloadDeletePermission,
  agentWorkloadRerunPermission,
  agentWorkloadStopPermission,
  type AgentWorkloadSpec,
  isFinalPhase,
  type RunControls,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  getNextAttemptSpec,
  evaluateRunAgain,
  evaluateStopRequest,
  type AttemptRequestOutcome,
  evaluateRetry,
  describeMissingWorkflow,
} from '../../domain/workload/runAgain';
import { diffSpecFields, computeSpecDigest } from '../../domain/workload/spec';
import { getStopIntent } from '../../domain/workload/stop';
import { findWriteRefusal } from '../../kube/namespaces/requireNamespace';
import { getConnection } from '../../kube/namespaces/getConnection';
import type { AllowedNamespaces } from '../permissions/NamespacePermissions';
import { findLaunchRefusal } from '../callers/assertLauncher';
import type { CallerWith } from '../callers/CallerResolver';
import { describeMissingPipeline } from '../read/describeMissingPipeline';
import type { LiveWorkload } from '../read/LiveWorkloads';
import type { WorkflowOperation } from '../../domain/pipeline/connected/readOnly';
import { isAwaitingStart } from '../../domain/run/start/suspension';

/** What people can do with a whole workload. */
export const CONTROL_PERMISSIONS = {
  runAgain: agentWorkloadRerunPermission,
  stop: agentWorkloadStopPermission,
  delete: agentWorkloadDeletePermission,
};

/** The same operations, as a refusal words them. */
export const CONTROL_VERBS: Record<keyof typeof CONTROL_PERMISSIONS, string> = {
  runAgain: 'repeat this run',
  stop: 'stop this run',
  delete: 'delete this run',
};

/**
 * Computes what the caller can do with a workload, with the denial reasons that the API would give.
 * `ran` is the spec that the attempt ran with.
 */
export function buildRunControls(
  live: LiveWorkload,
  caller: CallerWith<keyof typeof CONTROL_PERMISSIONS>,
  ran: AgentWorkloadSpec = live.spec,
): RunControls {
  const { store, stored, attempt, requests, stopRequest } = live;
  const { namespace } = stored.metadata;
  const refusal = findWriteRefusal(store, namespace);
  const findDenial = (
    action: keyof typeof CONTROL_PERMISSIONS,
    answer: AttemptRequestOutcome,
  ) => {
    if (refusal) return refusal.message;
    const missing = listRequiredPermissions(action, answer)
      .map(each => caller[each].findRefusal(live.resource, CONTROL_VERBS[each]))
      .find(Boolean);
    if (missing) return missing;
    return answer.kind === 'record'
      ? findWriteRefusal(store, namespace, getWorkflowOperation(live, action))
          ?.message
      : answer.message;
  };
  const findStartDenial = (answer: AttemptRequestOutcome) =>
    findDenial('runAgain', answer) ??
    store.manifestProblem ??
    (caller.person &&
      findLaunchRefusal(caller.roles, {
        cluster: store.name,
        namespace,
        template: stored.spec.orchestration.workflowTemplateRef,
      })) ??
    describeNewOwner(live) ??
    describeMissingPipeline(live);
  const runAgain = findStartDenial(
    evaluateRunAgain(stored, requests, attempt, live.retry),
  );
  const retry =
    live.kind.usesConnection &&
    (findStartDenial(evaluateRetry(live, attempt)) ??
      findWorkflowRefusal(live));
  const stop = findDenial(
    'stop',
    evaluateStopRequest(stored, requests, {
      expectedAttempt: attempt,
      strategy: 'Terminate',
      stop: getStopIntent(stored, attempt, stopRequest),
    }),
  );
  const remove = findDenial(
    'delete',
    stored.metadata.deletionTimestamp
      ? { kind: 'refused', message: 'The run is being deleted' }
      : { kind: 'record', attempt },
  );
  const next = getNextAttemptSpec(stored, requests);
  return {
    specDigest: computeSpecDigest(next),
    specChanges: diffSpecFields(ran, next),
    refusals: {
      ...(runAgain && { runAgain }),
      ...(retry && { retry }),
      ...(stop && { stop }),
      ...(remove && { delete: remove }),
    },
  };
}

/** The widest scope around a run that the caller may stop. */
export function findEmergencyStopScope(
  { resource, spec }: LiveWorkload,
  stoppable: AllowedNamespaces,
): RunControls['emergencyStopScope'] {
  const template = spec.orchestration.workflowTemplateRef;
  if (stoppable.includes(resource)) return 'namespace';
  return stoppable.includes({ ...resource, template }) ? 'pipeline' : undefined;
}

/** What an action does to the workload's Workflow, if anything. Deleting a launched workload would end its run. */
export function getWorkflowOperation(
  { stored, kind, workflow }: LiveWorkload,
  action: keyof typeof CONTROL_PERMISSIONS,
): WorkflowOperation | undefined {
  if (action === 'runAgain') return 'launch';
  if (kind.isLaunched && workflow && isAwaitingStart(workflow)) return 'start';
  if (action === 'stop') return 'stop';
  const { argoWorkflow, phase } = stored.status ?? {};
  return kind.isLaunched && argoWorkflow && !isFinalPhase(phase)
    ? 'delete'
    : undefined;
}

/** While its watch fails, the cache may lack a Workflow that exists. */
function findWorkflowRefusal({
  store,
  stored,
  workflow,
}: LiveWorkload): string | undefined {
  const isMissing = workflow
    ? workflow.metadata.deletionTimestamp
    : !store.resolve(stored.metadata.namespace, ['workflows']).problem;
  return isMissing ? describeMissingWorkflow(stored) : undefined;
}

/** A workload keeps its owner, so its next attempt would belong to a team that has left the namespace. */
function describeNewOwner({ store, stored }: LiveWorkload): string | undefined {
  const { metadata, spec } = stored;
  const owner = getConnection(store, metadata.namespace)?.owner;
  return owner && spec.owner && spec.owner.toLowerCase() !== owner.toLowerCase()
    ? `This run belongs to ${spec.owner}, but its namespace now belongs to ${owner}. Launch a new run`
    : undefined;
}

/** The permissions that an action with this outcome requires. */
export function listRequiredPermissions(
  action: keyof typeof CONTROL_PERMISSIONS,
  answer?: AttemptRequestOutcome,
): Array<keyof typeof CONTROL_PERMISSIONS> {
  const endsCurrent = answer?.kind === 'record' && answer.endsCurrent;
  return endsCurrent ? [action, 'stop'] : [action];
}
