import type { GatePolicyReport } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PolicyInput } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { stringifyError } from '@backstage/errors';
import { computeDigest } from '../domain/digest';
import type { EvidenceCheck } from '../domain/gate/evidence';
import { toKubeTimestamp } from '../domain/time';
import {
  ENGINE_UNAVAILABLE_CODE,
  type PolicyEvaluationResult,
} from '../domain/gate/evaluateGate';
import {
  POLICY_ACTOR,
  canRunWithoutPeople,
} from '../domain/actions/actionRecords';
import { combinePolicyVerdicts } from '../domain/gate/joinVerdicts';
import { buildPolicyInput } from '../domain/workload/gates/buildPolicyInput';
import { listManualReviewReasons } from '../domain/gate/listManualReviewReasons';
import { getInitialPolicyRevision } from '../domain/gate/shippedPolicy';
import { truncate, getErrorMessage } from '../domain/text';
import type { IsolatedSteps } from '../domain/pipeline/network/isolation';
import type { SharedPolicyRead } from '../policy/PipelinePolicies';
import { findIsolatedSteps, withIsolationReason } from './checkIsolation';
import { findSelectionDenial } from './findSelectionDenial';
import type { ReconcilerPorts } from './ports';
import { readGateFacts } from './readGateFacts';
import { toObjectionScope } from './trackObjections';
import type { TeamRulesInput } from './applyTeamRules';
import type { RunContext } from './runContext';
import type { WaitingGate } from '../domain/gate/gateStates';
import type { ObservedWorkload } from '../domain/workload/observed';

type ReportBase = Omit<GatePolicyReport, 'verdict' | 'reasons'>;
type FailedEvaluation = Extract<PolicyEvaluationResult, { kind: 'failed' }>;

/** What the policies said at a gate. Team rules and daily limits make a verdict of it. */
export interface PolicyAnswers {
  kind: 'answered';
  rulesInput: TeamRulesInput;
  /** Why the policy denies the final selection. */
  deniedEdit: string | undefined;
  isolated: IsolatedSteps | undefined;
  report: ReportBase;
}

/** Asks the platform's and the pipeline's policy. Skips that if the evidence changed or is unreadable. */
export async function evaluateGatePolicy(
  ports: ReconcilerPorts,
  context: RunContext,
  gate: WaitingGate,
): Promise<PolicyAnswers | FailedEvaluation> {
  const { policy, pipelinePolicies, policyTimeoutMs } = ports;
  const { observed, run } = context;
  const { check } = gate;
  const base = {
    engine: truncate(policy.engine, 32),
    evaluatedAt: toKubeTimestamp(observed.now),
    inputDigest: computeDigest(null),
  };
  if (check?.kind !== 'same')
    return toFailedOutcome(gate, base, getSkipReason(check));
  const pipelineKey = {
    namespace: observed.seals.scope.namespace,
    pipeline: observed.spec.orchestration.workflowTemplateRef.name,
  };
  const isolated = findIsolatedSteps(run, gate.nodeId);
  const { input, isolationProblem, objected } = await readGateFacts(ports, {
    ...toObjectionScope(observed, gate.record),
    pipelineDigest: run.getStepsDigest(gate.record),
    input: buildPolicyInput({ observed, run, gate: gate.record, ...check }),
    isolated,
  });
  const baseReport = { ...base, inputDigest: computeDigest(input) };
  const read: SharedPolicyRead = {};
  const evaluate = async (policyInput: PolicyInput) => {
    const signal = AbortSignal.any([
      context.signal,
      AbortSignal.timeout(policyTimeoutMs),
    ]);
    const [platform, pipelineVerdict] = await Promise.all([
      policy.evaluate(policyInput, { signal }),
      pipelinePolicies.evaluate(pipelineKey, policyInput, { signal, read }),
    ]);
    return {
      platform: withIsolationReason(platform, isolationProblem),
      pipelineVerdict,
    };
  };
  try {
    const verdicts = await evaluate(input);
    const shipped = getInitialPolicyRevision(
      gate.record.policy,
      verdicts.platform,
    );
    const { proposal } = check.evidence;
    const reviewReasons = listManualReviewReasons({
      gate: gate.record,
      proposal:
        proposal && 'proposal' in proposal ? proposal.proposal : undefined,
      limitReached: observed.usage?.limitReached,
      isSentBack: await wasSentBack(ports, observed),
      isUpdated:
        verdicts.platform.shipped !== undefined &&
        shipped !== verdicts.platform.shipped,
      needsPerson: input.actions.some(
        action => !canRunWithoutPeople(action, observed.settings.withoutPeople),
      ),
    });
    const gateWithDecisions = { ...gate.record, decisions: gate.decisions };
    // No team rule changes a denial.
    const deniedEdit = await findSelectionDenial(context, gate, {
      input,
      verdict: combinePolicyVerdicts(input, verdicts),
      evaluate: async final =>
        combinePolicyVerdicts(final, await evaluate(final)),
    });
    return {
      kind: 'answered',
      deniedEdit,
      isolated,
      report: { ...baseReport, ...(shipped !== undefined && { shipped }) },
      rulesInput: {
        ...verdicts,
        input,
        reviewReasons,
        objected,
        gate: gateWithDecisions,
        isDenied: deniedEdit !== undefined,
        shared: new Set(
          gate.otherGates.flatMap(({ indexes }) => [...indexes.keys()]),
        ),
      },
    };
  } catch (error) {
    return toUnanswered(ports, gate, baseReport, error);
  }
}

/** Logs the error, and leaves the gate without a verdict. */
export function toUnanswered(
  { logger }: ReconcilerPorts,
  gate: WaitingGate,
  base: ReportBase,
  error: unknown,
): FailedEvaluation {
  logger.warn('Failed to evaluate policy', {
    gate: gate.nodeId,
    error: stringifyError(error),
  });
  return toFailedOutcome(gate, base, {
    code: ENGINE_UNAVAILABLE_CODE,
    message: `The policy didn't answer: ${getErrorMessage(error)}`,
  });
}

/** True if the last proposal that people decided on was sent back. Later attempts may have failed before a decision. */
async function wasSentBack(
  { history }: ReconcilerPorts,
  { attempt, seals }: ObservedWorkload,
): Promise<boolean> {
  if (attempt === 1) return false;
  const earlier = (await history.listAttemptBriefs(seals.scope)).filter(
    record => record.attempt < attempt,
  );
  const [last] = earlier
    .flatMap(({ status }) => status.gates ?? [])
    .flatMap(({ resolution }) => resolution ?? [])
    .filter(({ by }) => !by.includes(POLICY_ACTOR))
    .sort((a, b) => b.at.localeCompare(a.at));
  return last?.sentBack ?? false;
}

function getSkipReason(check: EvidenceCheck | undefined) {
  if (check?.kind === 'invalid')
    return { code: 'proposal-invalid', message: check.problem };
  return check?.kind === 'unreadable'
    ? {
        code: 'evidence-unreadable',
        message: `The policy wasn't evaluated because the evidence can't be read: ${check.problem}`,
      }
    : {
        code: 'evidence-changed',
        message:
          "The policy wasn't evaluated because the evidence changed after the gate opened",
      };
}

/** Carries the recorded revision of the shipped policy over, so that a failed evaluation does not erase it. */
function toFailedOutcome(
  gate: WaitingGate,
  base: ReportBase,
  { code, message }: { code: string; message: string },
): FailedEvaluation {
  const reasons = [{ code, message: truncate(message, 256) }];
  const shipped = getInitialPolicyRevision(gate.record.policy);
  const kept = shipped === undefined ? {} : { shipped };
  return {
    kind: 'failed',
    report: { ...kept, ...base, verdict: 'review', reasons },
  };
}
