import type {
  GatePolicyReport,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  PolicyInput,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { stringifyError } from '@backstage/errors';
import { computeDigest } from '../domain/digest';
import {
  isDenied,
  MAX_REASONS,
  buildVerdictReport,
} from '../domain/gate/actionVerdicts';
import type { EvidenceCheck } from '../domain/gate/evidence';
import { toKubeTimestamp } from '../domain/time';
import {
  ENGINE_UNAVAILABLE_CODE,
  getEffectiveVotes,
  POLICY_ACTOR,
  type GateWithDecisions,
  type PolicyEvaluationResult,
} from '../domain/gate/evaluateGate';
import { combinePolicyVerdicts } from '../domain/gate/joinVerdicts';
import {
  toPolicyActions,
  buildPolicyInput,
} from '../domain/gate/buildPolicyInput';
import {
  requireManualReview,
  listManualReviewReasons,
} from '../domain/gate/listManualReviewReasons';
import { getInitialPolicyRevision } from '../domain/gate/shippedPolicy';
import type { OtherGate } from '../domain/gate/sharedActions';
import { readSelection, applySelection } from '../domain/gate/selection';
import { canRunWithoutPeople } from '../domain/actions/actionRecords';
import { truncate, getErrorMessage } from '../domain/text';
import type { PipelineKey } from '../policy/findPolicy';
import { applyTeamRules } from './applyTeamRules';
import type { GateReconcileContext } from './gateEvidence';
import type { ReconcilerPorts } from './ports';
import { findObjectedActions } from './trackObjections';

/** Evaluates the policy for a gate. Skips the evaluation if the evidence changed or is unreadable. */
export async function evaluateGatePolicy(
  ports: ReconcilerPorts,
  context: GateReconcileContext & {
    check: EvidenceCheck;
    otherGates: readonly OtherGate[];
  },
): Promise<PolicyEvaluationResult> {
  const { policy, pipelinePolicies, policyTimeoutMs, logger } = ports;
  const { observed, run, gate, check } = context;
  const base = {
    engine: truncate(policy.engine, 32),
    evaluatedAt: toKubeTimestamp(observed.now),
    inputDigest: computeDigest(null),
    ...getShippedRevision(gate.record?.policy),
  };
  if (!gate.record || check.kind !== 'same')
    return toFailedOutcome(base, getSkipReason(check));
  const pipelineKey = {
    namespace: observed.seals.scope.namespace,
    pipeline: observed.spec.orchestration.workflowTemplateRef.name,
  };
  const approvedBefore = await wasPipelineApproved(
    ports,
    observed,
    pipelineKey,
    gate.record,
  );
  const input = buildPolicyInput({
    observed,
    run,
    gate: gate.record,
    ...check,
    approvedBefore,
  });
  const baseReport = { ...base, inputDigest: computeDigest(input) };
  const evaluate = async (policyInput: PolicyInput) => {
    const signal = AbortSignal.any([
      context.signal,
      AbortSignal.timeout(policyTimeoutMs),
    ]);
    const [platform, pipelineVerdict] = await Promise.all([
      policy.evaluate(policyInput, { signal }),
      pipelinePolicies.evaluate(pipelineKey, policyInput, { signal }),
    ]);
    return { platform, pipelineVerdict };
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
    const objected = await findObjectedActions(
      ports,
      observed,
      gate.record,
      input.actions,
    );
    const gateWithDecisions = { ...gate.record, decisions: gate.decisions };
    // No team rule changes a denial.
    const deniedEdit = await findSelectionDenial(
      async policyInput =>
        combinePolicyVerdicts(policyInput, await evaluate(policyInput)),
      input,
      gateWithDecisions,
      buildVerdictReport(input.actions, combinePolicyVerdicts(input, verdicts))
        .actionVerdicts,
    );
    const { finalVerdict, early, autoApprovals } = await applyTeamRules(
      ports,
      observed,
      {
        ...{ ...verdicts, input, reviewReasons, objected },
        gate: gateWithDecisions,
        isDenied: deniedEdit !== undefined,
        shared: new Set(
          context.otherGates.flatMap(({ indexes }) => [...indexes.keys()]),
        ),
      },
    );
    const reasons = [...reviewReasons, ...(objected ? [objected.reason] : [])];
    const platform = requireManualReview(verdicts.platform, input, reasons);
    return {
      kind: 'verdict',
      ...(deniedEdit !== undefined && { deniedEdit }),
      ...(early.length > 0 && { early }),
      ...(autoApprovals.length > 0 && { autoApprovals }),
      evaluation: { input, platform, forPeople: reasons },
      report: {
        ...baseReport,
        ...toReportFields(finalVerdict, deniedEdit),
        ...(shipped !== undefined && { shipped }),
      },
    };
  } catch (error) {
    logger.warn('Failed to evaluate policy', {
      gate: gate.nodeId,
      error: stringifyError(error),
    });
    return toFailedOutcome(baseReport, {
      code: ENGINE_UNAVAILABLE_CODE,
      message: `The policy didn't answer: ${getErrorMessage(error)}`,
    });
  }
}

/** Carries the recorded revision of the shipped policy over, so that a failed evaluation does not erase it. */
function getShippedRevision(
  before: GatePolicyReport | undefined,
): Pick<GatePolicyReport, 'shipped'> {
  const shipped = getInitialPolicyRevision(before);
  return shipped === undefined ? {} : { shipped };
}

/** True if people have approved a run with these steps before. */
async function wasPipelineApproved(
  { gateEvaluations, logger }: ReconcilerPorts,
  { seals }: GateReconcileContext['observed'],
  pipeline: PipelineKey,
  { pipelineDigest }: WorkloadGate,
): Promise<boolean> {
  if (pipelineDigest === undefined) return false;
  try {
    return await gateEvaluations.hasApproved(
      seals.scope.clusterUid,
      pipeline,
      pipelineDigest,
    );
  } catch (error) {
    logger.warn('Failed to read past approvals', {
      error: stringifyError(error),
    });
    return false;
  }
}

/** True if the last proposal that people decided on was sent back. Later attempts may have failed before a decision. */
async function wasSentBack(
  { history }: ReconcilerPorts,
  { attempt, seals }: GateReconcileContext['observed'],
): Promise<boolean> {
  if (attempt === 1) return false;
  const earlier = (await history.listAttempts(seals.scope)).filter(
    record => record.attempt < attempt,
  );
  const [last] = earlier
    .flatMap(({ status }) => status.gates ?? [])
    .flatMap(({ resolution }) => resolution ?? [])
    .filter(({ by }) => !by.includes(POLICY_ACTOR))
    .sort((a, b) => b.at.localeCompare(a.at));
  return last?.sentBack ?? false;
}

/**
 * Evaluates the policy again on the actions that remain after approvers' changes. Returns the denial message, if any.
 */
async function findSelectionDenial(
  evaluate: (input: PolicyInput) => Promise<PolicyVerdict>,
  input: PolicyInput,
  gate: GateWithDecisions & Pick<WorkloadGate, 'doneBefore'>,
  actionVerdicts: string | undefined,
): Promise<string | undefined> {
  const selection = readSelection(getEffectiveVotes(gate).approvals[0] ?? {});
  const { edited = {}, excluded = [], included = [] } = selection;
  const changes = [...Object.keys(edited), ...excluded, ...included];
  if (changes.length === 0 && !gate.doneBefore) return undefined;
  const actions = applySelection(input.actions, selection, gate.doneBefore)
    .filter(({ index }) => !isDenied(actionVerdicts, index))
    .map(({ action }) => action);
  if (actions.length === 0) return undefined;
  const verdict = await evaluate({
    ...input,
    actions: toPolicyActions(actions),
  });
  const denyReasons = verdict.verdict === 'deny' ? verdict.reasons : undefined;
  const denied = (verdict.actions ?? []).find(
    actionVerdict =>
      actionVerdict.verdict === 'deny' &&
      actions.some(({ id }) => id === actionVerdict.id),
  );
  if (!denyReasons && !denied) return undefined;
  const [reason] = denied?.reasons ?? denyReasons ?? [];
  const kind = denied && Object.hasOwn(edited, denied.id) ? 'edited ' : '';
  const subject = denied ? `the ${kind}action ${denied.id}` : 'these actions';
  return `The policy denies ${subject}: ${
    reason?.message ?? 'no reason given'
  }`;
}

function getSkipReason(check: EvidenceCheck) {
  if (check.kind === 'invalid')
    return { code: 'proposal-invalid', message: check.problem };
  return check.kind === 'unreadable'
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

function toFailedOutcome(
  base: Omit<GatePolicyReport, 'verdict' | 'reasons'>,
  { code, message }: { code: string; message: string },
): PolicyEvaluationResult {
  const reasons = [{ code, message: truncate(message, 256) }];
  return { kind: 'failed', report: { ...base, verdict: 'review', reasons } };
}

/** Truncates the verdict to the limits of the CRD's schema. */
function toReportFields(
  {
    verdict,
    reasons,
    revision,
    decisionId,
    actionVerdicts,
    actionReasons,
  }: PolicyVerdict & ReturnType<typeof buildVerdictReport>,
  deniedEdit: string | undefined,
) {
  return {
    verdict,
    ...(actionVerdicts !== undefined && { actionVerdicts, actionReasons }),
    ...(revision !== undefined && { revision: truncate(revision, 128) }),
    ...(decisionId !== undefined && { decisionId: truncate(decisionId, 128) }),
    ...(deniedEdit !== undefined && { deniedEdit: truncate(deniedEdit, 512) }),
    reasons: reasons
      .slice(0, MAX_REASONS)
      .map(({ code, message, wouldPass }) => ({
        code: truncate(code, 64),
        message: truncate(message, 256),
        ...(wouldPass !== undefined && { wouldPass: truncate(wouldPass, 256) }),
      })),
  };
}
