import { SPOT_CHECK_REASON_CODE } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PolicyReason } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import {
  buildVerdictReport,
  isMoreLenient,
} from '../../domain/rules/actionVerdicts';
import { computeFinalVerdict } from '../../domain/gate/computeFinalVerdict';
import { requireManualReview } from '../../domain/gate/listManualReviewReasons';
import { findRuleOrigin } from '../../domain/rules/origins';
import type { History } from '../../storage/history/History';
import type { PipelineKey } from '../findPolicy';
import type { GateEvaluationStore } from '../GateEvaluationStore';
import type { PolicyChangeStore } from '../PolicyChangeStore';
import type { RecordedGate } from './checkLegacyPolicy';

export interface GateRecords {
  gateEvaluations: Pick<GateEvaluationStore, 'listRecent' | 'listNewest'>;
  policyChanges: Pick<PolicyChangeStore, 'getLatest'>;
  history: Pick<History, 'get'>;
}

/** A policy as the old engine evaluated it, until `at`. */
export interface LegacyRevision {
  text: string;
  revision: string;
  at: string;
}

/** As many as a trial replays. */
const MAX_GATES = 200;

const { signal } = new AbortController();

/** The last gates that a revision of the platform's policy evaluated. */
export async function* listPlatformGates(
  { gateEvaluations }: GateRecords,
  { revision, at }: LegacyRevision,
): AsyncGenerator<RecordedGate> {
  const evaluations = await gateEvaluations.listNewest(MAX_GATES, at);
  for (const { input, platform, forPeople = [] } of evaluations)
    if (platform.revision === revision)
      yield {
        workload: `${input.workload.namespace}/${input.workload.name}`,
        async isMoreLenient(rego, policy) {
          const verdict = await rego.decide(policy, input, signal);
          // The record includes the backend's own reasons for a review.
          const now = requireManualReview(verdict, input, [...forPeople]);
          return isMoreLenient(
            buildVerdictReport(input.actions, now),
            buildVerdictReport(input.actions, platform),
          );
        },
      };
}

/** The last gates that a revision of a pipeline's policy evaluated. Only the archive says which revision that was. */
export async function* listPipelineGates(
  { gateEvaluations, history, policyChanges }: GateRecords,
  { clusterUid, ...key }: PipelineKey & { clusterUid: string },
  legacy: LegacyRevision,
): AsyncGenerator<RecordedGate> {
  const last = await policyChanges.getLatest(clusterUid, key);
  const pages = gateEvaluations.listRecent(
    clusterUid,
    key,
    MAX_GATES,
    legacy.at,
  );
  for await (const page of pages)
    for (const evaluation of page) {
      const { input, workloadUid = '', nodeId, forPeople = [] } = evaluation;
      const { attempt } = input.gate;
      const archived = await history.get({ clusterUid, workloadUid, attempt });
      const recorded = archived?.status.gates?.find(
        gate => gate.nodeId === nodeId,
      )?.policy;
      if (!recorded?.revision?.endsWith(legacy.revision)) continue;
      yield {
        workload: input.workload.name,
        async isMoreLenient(rego, policy) {
          const verdict = await rego.decide(policy, input, signal);
          const rules = await rego.evaluateTeamRules(policy, input, signal);
          const { finalVerdict } = computeFinalVerdict({
            input,
            platform: evaluation.platform,
            usage: new Map(),
            openedAt: evaluation.openedAt,
            reviewReasons: forPeople,
            allowUnknownRequester: true,
            pipelineVerdict: {
              ...verdict,
              rules: rules.map(rule => ({
                ...rule,
                origin: findRuleOrigin(last, legacy.text, rule.name),
              })),
            },
          });
          const reasons = [...forPeople, ...(recorded.reasons ?? [])];
          const onlyDenials = reasons.some(dependsOnState);
          return isMoreLenient(finalVerdict, recorded, { onlyDenials });
        },
      };
    }
}

/** Limits, spot checks and objections depend on more than the input, so a replay can't repeat them. */
function dependsOnState({ code }: PolicyReason): boolean {
  return (
    /^(team-|objected$|objections-)/.test(code) ||
    code === SPOT_CHECK_REASON_CODE
  );
}
