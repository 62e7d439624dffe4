import type { PolicyVerdict } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { ReconcilerPorts } from './ports';
import { StaleEvidenceError } from './EvidenceCache';
import type { EvaluatedWorkload } from './evaluateGates';
import type { ObservedWorkload } from '../domain/workload/observed';
import type { ObservedGate } from '../domain/gate/gateStates';
import { toUnanswered, type PolicyAnswers } from './evaluateGatePolicy';
import type { PolicyEvaluationResult } from '../domain/gate/evaluateGate';
import { applyTeamRules } from './applyTeamRules';
import { requireManualReview } from '../domain/gate/listManualReviewReasons';
import {
  type buildVerdictReport,
  MAX_REASONS,
} from '../domain/rules/actionVerdicts';
import { truncate } from '../domain/text';

/**
 * Gives each waiting gate its verdict. What that auto-approves is first counted against the daily limits, so a crash can
 * use up a limit, but never exceed one. This also starts spot checks.
 */
export async function reserveLimits(
  ports: ReconcilerPorts,
  { observed, answers }: EvaluatedWorkload,
): Promise<ObservedWorkload> {
  const gates: ObservedGate[] = [];
  for (const gate of observed.gates) {
    const answered = answers.get(gate.nodeId);
    if (gate.state !== 'waiting' || !answered) gates.push(gate);
    else {
      const verdict = await reserveForGate(ports, observed, answered).catch(
        error => {
          if (error instanceof StaleEvidenceError) throw error;
          return toUnanswered(ports, gate, answered.report, error);
        },
      );
      gates.push({ ...gate, verdict });
    }
  }
  return { ...observed, gates };
}

async function reserveForGate(
  ports: ReconcilerPorts,
  observed: ObservedWorkload,
  { rulesInput, deniedEdit, isolated, report }: PolicyAnswers,
): Promise<PolicyEvaluationResult> {
  const { finalVerdict, early, autoApprovals } = await applyTeamRules(
    ports,
    observed,
    rulesInput,
  );
  const { input, reviewReasons, objected } = rulesInput;
  const forPeople = [...reviewReasons, ...(objected ? [objected.reason] : [])];
  const platform = requireManualReview(rulesInput.platform, input, forPeople);
  return {
    kind: 'verdict',
    ...(deniedEdit !== undefined && { deniedEdit }),
    ...(early.length > 0 && { early }),
    ...(autoApprovals.length > 0 && { autoApprovals }),
    evaluation: { input, isolated, platform, forPeople },
    report: { ...report, ...toReportFields(finalVerdict, deniedEdit) },
  };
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
