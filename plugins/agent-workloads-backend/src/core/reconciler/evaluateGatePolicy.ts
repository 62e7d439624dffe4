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
  POLICY_ACTOR,
  getEffectiveVotes,
  type PolicyEvaluationResult,
  type GateWithDecisions,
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
import { truncate } from '../domain/text';
import type { PipelineKey } from '../policy/findPolicy';
import { applyTeamRules } from './applyTeamRules';
import type { GateReconcileContext } from './gateEvidence';
import { getErrorMessage } from '../domain/text';
import type { ReconcilerPorts } from './ports';
import { findObjectedActions } from './trackObjections';

/** Asks the policy for a verdict on a gate. Doesn't ask if the evidence changed or is not readable. */
export async function evaluateGatePolicy(
  ports: ReconcilerPorts,
  seen: GateReconcileContext & {
    check: EvidenceCheck;
    otherGates: readonly OtherGate[];
  },
): Promise<PolicyEvaluationResult> {
  const { policy, pipelinePolicies, policyTimeoutMs, logger } = ports;
  const { observed, run, gate, check } = seen;
  const base = {
    engine: truncate(policy.engine, 32),
    evaluatedAt: toKubeTimestamp(observed.now),
    inputDigest: computeDigest(null),
    ...getShippedRevision(gate.record?.policy),
  };
  if (!gate.record || check.kind !== 'same')
    return toFailedOutcome(base, getSkipReason(check));
  const place = {
    namespace: observed.seals.place.namespace,
    pipeline: observed.spec.orchestration.workflowTemplateRef.name,
  };
  const approvedBefore = await wasPipelineApproved(
    ports,
    observed,
    place,
    gate.record,
  );
  const input = buildPolicyInput({
    observed,
    run,
    gate: gate.record,
    ...check,
    approvedBefore,
  });
  const asked = { ...base, inputDigest: computeDigest(input) };
  const ask = async (question: PolicyInput) => {
    const signal = AbortSignal.any([
      seen.signal,
      AbortSignal.timeout(policyTimeoutMs),
    ]);
    const [platform, own] = await Promise.all([
      policy.evaluate(question, { signal }),
      pipelinePolicies?.evaluate(place, question, { signal }),
    ]);
    return { platform, own };
  };
  try {
    const said = await ask(input);
    const shipped = getInitialPolicyRevision(gate.record.policy, said.platform);
    const { proposal } = check.evidence;
    const forPeople = listManualReviewReasons({
      gate: gate.record,
      proposal:
        proposal && 'proposal' in proposal ? proposal.proposal : undefined,
      isSentBack: await wasSentBack(ports, observed),
      isUpdated:
        said.platform.shipped !== undefined &&
        shipped !== said.platform.shipped,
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
    const voted = { ...gate.record, decisions: gate.decisions };
    // No team rule changes a denial.
    const deniedEdit = await findSelectionDenial(
      async question => combinePolicyVerdicts(question, await ask(question)),
      input,
      voted,
      buildVerdictReport(input.actions, combinePolicyVerdicts(input, said))
        .actionVerdicts,
    );
    const { joined, early, passes } = await applyTeamRules(ports, observed, {
      ...{ ...said, input, forPeople, objected },
      gate: voted,
      isDenied: deniedEdit !== undefined,
      shared: new Set(
        seen.otherGates.flatMap(({ indexes }) => [...indexes.keys()]),
      ),
    });
    const reasons = [...forPeople, ...(objected ? [objected.reason] : [])];
    const platform = requireManualReview(said.platform, input, reasons);
    return {
      kind: 'verdict',
      ...(deniedEdit !== undefined && { deniedEdit }),
      ...(early.length > 0 && { early }),
      ...(passes.length > 0 && { passes }),
      seen: { input, platform, forPeople: reasons },
      report: {
        ...asked,
        ...toReportFields(joined, deniedEdit),
        ...(shipped !== undefined && { shipped }),
      },
    };
  } catch (error) {
    logger.warn('policy did not answer', {
      gate: gate.nodeId,
      error: stringifyError(error),
    });
    return toFailedOutcome(asked, {
      code: ENGINE_UNAVAILABLE_CODE,
      message: `The policy gave no answer: ${getErrorMessage(error)}`,
    });
  }
}

/** A policy that does not answer must not take away what the gate knows. */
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
      seals.place.clusterUid,
      pipeline,
      pipelineDigest,
    );
  } catch (error) {
    logger.warn('past approvals are not readable', {
      error: stringifyError(error),
    });
    return false;
  }
}

/** True if a person sent the last proposal back that people decided about. Later attempts can have failed before. */
async function wasSentBack(
  { history }: ReconcilerPorts,
  { attempt, seals }: GateReconcileContext['observed'],
): Promise<boolean> {
  if (attempt === 1) return false;
  const earlier = (await history.listAttempts(seals.place)).filter(
    record => record.attempt < attempt,
  );
  const [last] = earlier
    .flatMap(({ status }) => status.gates ?? [])
    .flatMap(({ resolution }) => resolution ?? [])
    .filter(({ by }) => !by.includes(POLICY_ACTOR))
    .sort((a, b) => b.at.localeCompare(a.at));
  return last?.sentBack ?? false;
}

/** The policy also judges what runs after approvers changed the proposal. Returns why it denies that. */
async function findSelectionDenial(
  ask: (input: PolicyInput) => Promise<PolicyVerdict>,
  input: PolicyInput,
  gate: GateWithDecisions & Pick<WorkloadGate, 'doneBefore'>,
  actionVerdicts: string | undefined,
): Promise<string | undefined> {
  const selection = readSelection(getEffectiveVotes(gate).approvals[0] ?? {});
  const { edited = {}, excluded = [], included = [] } = selection;
  const changes = [...Object.keys(edited), ...excluded, ...included];
  if (changes.length === 0 && !gate.doneBefore) return undefined;
  const actions = applySelection(input.actions, selection, gate.doneBefore)
    .filter(({ place }) => !isDenied(actionVerdicts, place))
    .map(({ action }) => action);
  if (actions.length === 0) return undefined;
  const verdict = await ask({
    ...input,
    actions: toPolicyActions(actions),
  });
  const said = verdict.verdict === 'deny' ? verdict.reasons : undefined;
  const denied = (verdict.actions ?? []).find(
    one => one.verdict === 'deny' && actions.some(({ id }) => id === one.id),
  );
  if (!said && !denied) return undefined;
  const [reason] = denied?.reasons ?? said ?? [];
  const kind = denied && Object.hasOwn(edited, denied.id) ? 'edited ' : '';
  const what = denied ? `the ${kind}action ${denied.id}` : 'these actions';
  return `The policy denies ${what}: ${
    reason?.message ?? 'it gives no reason'
  }`;
}

function getSkipReason(check: EvidenceCheck) {
  if (check.kind === 'invalid')
    return { code: 'proposal-invalid', message: check.problem };
  return check.kind === 'unreadable'
    ? {
        code: 'evidence-unreadable',
        message: `The policy was not asked: the evidence is not readable: ${check.problem}`,
      }
    : {
        code: 'evidence-changed',
        message:
          'The policy was not asked: the evidence is not what it was when the gate opened',
      };
}

function toFailedOutcome(
  base: Omit<GatePolicyReport, 'verdict' | 'reasons'>,
  { code, message }: { code: string; message: string },
): PolicyEvaluationResult {
  const reasons = [{ code, message: truncate(message, 256) }];
  return { kind: 'failed', report: { ...base, verdict: 'review', reasons } };
}

/** Cuts the verdict to the limits of the CRD's schema. */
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
