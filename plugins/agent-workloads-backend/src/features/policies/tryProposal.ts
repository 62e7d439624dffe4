import { InputError } from '@backstage/errors';
import {
  proposalNotes,
  type PolicyTrial,
  type Proposal,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  PolicyInput,
  PolicyReason,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { canRunWithoutPeople } from '../../core/domain/actions/actionRecords';
import { parseProposal } from '../../core/domain/contract/proposal';
import { computeFinalVerdict } from '../../core/domain/gate/computeFinalVerdict';
import { listManualReviewReasons } from '../../core/domain/gate/listManualReviewReasons';
import type { PipelineId } from '../../core/domain/rules/autoApprovalUsage';
import { toLocalDay } from '../../core/domain/rules/days';
import type { RuleOrigins } from '../../core/domain/rules/origins';
import {
  toLocalTime,
  toProposalInput,
} from '../../core/domain/workload/gates/buildPolicyInput';
import { withCurrentFloors } from '../../core/domain/workload/gates/withCurrentFloors';
import { resolveActionDescriptors } from '../../core/execution/resolveActionDescriptors';
import { getClusterOrThrow } from '../../core/kube/Clusters';
import { findPipelineTemplate } from '../../core/kube/templates';
import type { PolicyText } from '../../core/policy/formatRegoErrors';
import { findObjectedActions } from '../../core/reconciler/trackObjections';
import type { PolicyContext } from './authorizePipelineRead';
import { withBackdatedRules } from './reevaluateGates';

/** No real gate has these IDs, so the stores answer as for a new one. */
const NEW_GATE = { workflowUid: '', nodeId: '' };

const MANUAL_MODE_NOTE =
  "This used the Manual mode of the pipeline's last gate or approval floor. In that mode, people also decide what the policy allows, and no auto-approval rule or daily limit applies.";

/** The verdict of a gate that opens now with this proposal, and is otherwise like the pipeline's last one. */
export async function tryProposal(
  context: PolicyContext,
  pipeline: PipelineId & { cluster: string },
  text: string,
  draft: {
    policy: PolicyText;
    origins: RuleOrigins | undefined;
    onErrors(errors: PolicyReason[]): void;
  },
): Promise<PolicyTrial['proposed']> {
  const { signal, rego, autoApprovals, settings } = context;
  const reading = parseProposal(text);
  if ('problem' in reading) throw toInvalidProposalError(reading);
  const input = await buildTrialInput(context, pipeline, reading.proposal);
  const { gate, actions, now } = input;
  const [answer] = await rego.decideAll(draft.policy, [{ input }], signal);
  draft.onErrors(answer?.verdict.errors ?? []);
  const day = toLocalDay(now.iso, now.timeZone);
  const scope = { ...pipeline, ...NEW_GATE, day, openedAt: now.iso };
  const { usage, restoredAt } = await autoApprovals.getUsage({
    ...scope,
    countsAll: true,
  });
  const { finalVerdict } = computeFinalVerdict({
    input,
    usage,
    openedAt: now.iso,
    platform: await context.policy.evaluate(input, { signal }),
    pipelineVerdict: answer && withBackdatedRules(answer, draft.origins),
    reviewReasons: listManualReviewReasons({
      gate,
      proposal: reading.proposal,
      limitReached: input.usage?.limitReached,
      isSentBack: false,
      isUpdated: false,
      needsPerson: actions.some(
        action => !canRunWithoutPeople(action, settings.withoutPeople),
      ),
    }),
    objected: await findObjectedActions(context, scope, gate, actions),
    paused: await autoApprovals.spotChecks.listPaused(pipeline),
    isRestored:
      restoredAt !== undefined && toLocalDay(restoredAt, now.timeZone) === day,
    allowUnknownRequester: settings.unknownRequester === 'allow',
  });
  const { verdict, actionVerdicts = '', reasons } = finalVerdict;
  const notes = [
    ...proposalNotes(text),
    ...(gate.terms.mode === 'Manual' ? [MANUAL_MODE_NOTE] : []),
  ];
  return { verdict, actionVerdicts, reasons, notes };
}

async function buildTrialInput(
  { clusters, gateEvaluations, execution, clock, settings }: PolicyContext,
  id: PipelineId & { cluster: string },
  proposal: Proposal,
): Promise<PolicyInput> {
  const described = await resolveActionDescriptors(
    proposal,
    execution.registry,
  );
  if ('problem' in described) throw toInvalidProposalError(described);
  const pages = gateEvaluations.listRecent(id.clusterUid, id, 1);
  const { value: [latest] = [] } = await pages.next();
  if (!latest) {
    throw new InputError(
      'No gate of this pipeline has ended yet. Run it once, to get a sample input for the policy',
    );
  }
  const store = getClusterOrThrow(clusters, id.cluster);
  const input = withCurrentFloors(
    latest.input,
    settings,
    findPipelineTemplate(store, id),
  );
  return {
    ...input,
    nothingProposed: undefined,
    confidence: undefined,
    confidenceBasis: undefined,
    ...toProposalInput(proposal, described.uses),
    gate: { ...input.gate, attempt: 1 },
    now: toLocalTime(clock.now(), settings.timeZone),
  };
}

function toInvalidProposalError({ problem }: { problem: string }): InputError {
  return new InputError(`The proposal is not valid: ${problem}`);
}
