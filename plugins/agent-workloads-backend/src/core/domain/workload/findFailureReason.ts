import type {
  Phase,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { findProposalError, INVALID_PROPOSAL } from './gates/invalidProposal';
import { describeChangeAfterApproval } from './gates/changedEvidence';
import { describeGateEnd } from '../gate/resolution';
import { isEndedByDeletion } from './deletion';
import type { ObservedWorkload } from './observed';
import type { Problem } from '../pipeline/problem';
import { REQUEST_LOST_MESSAGE } from '../gate/restore/lostActions';
import { describeEndingSteps } from '../run/describeStepFailures';
import { findRetryProblem } from '../run/findRetryProblem';
import { recognizeMessage } from '../run/masking/redactText';
import { plain, quote, type RunMessage } from '../run/masking/RunMessage';
import { hasExceededTimeout } from '../run/runTime';
import { describeEmergencyStop } from './stop';
import {
  hasChangedAfterApproval,
  listChangesAfterApproval,
} from '../gate/gateStates';
import { formatNames } from '../formatNames';
import { listFailuresAfterDecision } from '../run/listFailuresAfterDecision';
import { wasStoppedOutside } from './phase';

/** Why a run failed. `code` becomes the reason of the condition `Succeeded`. */
export type Failure = Problem & RunMessage;

/** Returns why the run failed. Undefined if it did not. */
export function findFailureReason(
  observed: ObservedWorkload,
  { phase, gates }: { phase: Phase; gates: readonly WorkloadGate[] },
): Failure | undefined {
  if (phase !== 'Failed') return undefined;
  const problem = (code: string, message: string): Failure => ({
    code,
    field: '',
    ...plain(message),
  });
  if (observed.stage === 'lost')
    return problem(
      'WorkflowLost',
      observed.lostReason ??
        `The Workflow ${
          observed.workload.status?.argoWorkflow?.name ?? ''
        } was deleted during the run. It won't be restarted. Check what the run has done, and run it again`,
    );
  if (isEndedByDeletion(observed))
    return problem(
      'Deleted',
      observed.removedBy
        ? `${observed.removedBy} removed the environment during the run`
        : 'Somebody deleted the workload during the run',
    );
  const proposalError = findProposalError(observed);
  if (proposalError) return problem(INVALID_PROPOSAL, proposalError);
  const refused = gates.find(
    ({ state }) => state === 'Rejected' || state === 'TimedOut',
  );
  if (refused)
    return problem(
      refused.state === 'Rejected' ? 'GateRejected' : 'GateTimedOut',
      describeRefusal(observed, refused),
    );
  if (observed.isRequestLost)
    return problem('RequestLost', REQUEST_LOST_MESSAGE);
  const { kind } = observed;
  if (kind.allowsArgoCommands && wasStoppedOutside(observed))
    return problem('Stopped', 'The run was stopped outside Backstage');
  const replaced = listChangesAfterApproval(observed).find(
    ({ what }) => what === 'steps',
  );
  if (replaced && kind.hasFixedSteps)
    return problem(
      'PipelineChanged',
      `The run was stopped because its steps changed after the approval at the gate ${replaced.gate.name}`,
    );
  const changed = gates.find(hasChangedAfterApproval);
  if (changed)
    return problem(
      'EvidenceChanged',
      observed.run?.shutdown
        ? `The run was stopped because its evidence changed after the approval at the gate ${changed.name}`
        : describeChangeAfterApproval(changed),
    );
  const retryProblem =
    observed.kind.enforcesLimits && observed.run?.shutdown && !observed.stop
      ? findRetryProblem(observed.run)
      : undefined;
  // It can start with a step's error.
  if (retryProblem) return { ...retryProblem, kind: 'Log', unquoted: '' };
  const emergency = describeEmergencyStop(observed.stop, observed.stops);
  if (observed.run?.shutdown && emergency) return problem('Stopped', emergency);
  const limit = observed.spec.timeouts.execution;
  if (observed.run?.shutdown && observed.stop)
    return problem(
      'Stopped',
      observed.stop.by
        ? `${
            observed.stop.strategy === 'Terminate' ? 'Terminated' : 'Stopped'
          } by ${observed.stop.by}`
        : `The run stopped, because spec.shutdown is ${observed.run.shutdown}`,
    );
  if (
    kind.enforcesLimits &&
    observed.run &&
    hasExceededTimeout(observed.run, limit, observed.now)
  )
    return problem(
      'ExecutionTimeout',
      `The run was stopped because its steps took longer than ${limit} s`,
    );
  return { code: 'RunFailed', field: '', ...describeRunFailure(observed) };
}

function describeRefusal(
  { gates }: ObservedWorkload,
  record: WorkloadGate,
): string {
  const end = describeGateEnd(record);
  return gates.some(gate => gate.nodeId === record.nodeId && gate.inherited)
    ? `${end.replace(/\.$/, '')}. A ${describePlainRetry(record.nodeId)}`
    : end;
}

function describePlainRetry(nodeId: string): string {
  return `plain retry doesn't open it again. Run argo retry with --restart-successful --node-field-selector id=${nodeId}`;
}

function describeRunFailure({
  run,
  kind,
  attempt,
}: ObservedWorkload): RunMessage {
  if (!run) return plain('The run failed');
  const step = run.graph.find(({ id }) => id === run.endedBy[0]);
  if (!kind.isLaunched && attempt > 1 && step?.suspend?.isGate)
    return plain(
      `The gate ${step.displayName} has failed, and a ${describePlainRetry(step.id)}`,
    );
  const steps = describeEndingSteps(run);
  if (steps) return steps;
  if (run.message) return explainArgoMessage(run.message);
  return plain(run.shutdown ? 'The run was stopped in Argo' : 'The run failed');
}

/** Argo quotes the name of a missing template, which a notification would take for a value and leave out. */
function explainArgoMessage(message: string): RunMessage {
  const [, cluster, name] =
    /^(cluster)?workflowtemplates?\.argoproj\.io "([a-z0-9.-]+)" not found$/.exec(
      message,
    ) ?? [];
  if (name)
    return plain(
      `The ${cluster ? 'Cluster' : ''}WorkflowTemplate ${name} doesn't exist`,
    );
  const known = recognizeMessage(message);
  return { ...known, unquoted: known.unquoted || 'The run failed' };
}

/** The failures that a rejection, a successful rollback or another waiting gate would hide from the run's message. */
export function describeLaterFailures(
  { run, kind }: ObservedWorkload,
  gates: readonly WorkloadGate[],
  failure: Problem | undefined,
): RunMessage | undefined {
  if (!run || !kind.allowsRollback) return undefined;
  const steps = listFailuresAfterDecision(run.graph, gates);
  const named = new Set(failure?.code === 'RunFailed' ? run.endedBy : []);
  const hidden = steps.find(({ id }) => !named.has(id));
  if (!hidden) return undefined;
  const names = formatNames(steps.map(({ displayName }) => displayName));
  return quote(
    `After the decision, ${names} failed. Step ${hidden.displayName}`,
    'Log',
    hidden.message ?? hidden.phase,
  );
}
