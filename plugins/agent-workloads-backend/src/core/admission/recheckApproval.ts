import { PHRASES } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PolicyInput } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { canonicalJson } from '../domain/digest';
import { toLocalTime } from '../domain/workload/gates/buildPolicyInput';
import { computeFinalVerdict } from '../domain/gate/computeFinalVerdict';
import { POLICY_ACTOR } from '../domain/actions/actionRecords';
import {
  describeDenial,
  toFinalInput,
} from '../domain/workload/gates/finalSelection';
import { combinePolicyVerdicts } from '../domain/gate/joinVerdicts';
import type { GateFacts, JudgedGate } from '../domain/gate/GateFacts';
import { listManualReviewReasons } from '../domain/gate/listManualReviewReasons';
import type { IsolatedSteps } from '../domain/pipeline/network/isolation';
import type {
  PipelineId,
  SpotCheckState,
} from '../domain/rules/autoApprovalUsage';
import { POLICY_ERROR_CODE } from '../domain/rules/policyErrors';
import { readSelection } from '../domain/gate/selection';
import { withCurrentFloors } from '../domain/workload/gates/withCurrentFloors';
import type { OverruleContext } from '../domain/rules/overruleWithTeamRules';
import { RULE_REASON_PREFIX } from '../domain/rules/teamRule';
import { getErrorMessage } from '../domain/text';
import type { DomainSettings } from '../domain/workload/settings';
import type { StopTarget } from '../domain/workload/storedStops';
import { getClusterOrThrow, type Clusters } from '../kube/Clusters';
import type { ClusterStore } from '../kube/ClusterStore';
import { findPipelineTemplate } from '../kube/templates';
import type { Clock } from '../runtime/Clock';
import type { ApprovedGate, Denial } from './admission';
import { findRemoval } from './findRemoval';

export type PolicyVerdicts = Pick<
  OverruleContext,
  'platform' | 'pipelineVerdict'
>;

interface WaitedApproval extends ApprovedGate {
  /** True if it may have waited for the release of a stop, and not only for Continue. */
  wasHeld: boolean;
}

export interface RecheckPorts {
  clusters: Clusters;
  clock: Clock;
  settings: DomainSettings;
  gateEvaluations: {
    getRecorded(gate: ApprovedGate['gate']): Promise<
      | {
          input: PolicyInput;
          isolated?: IsolatedSteps;
          pipelineDigest?: string;
        }
      | undefined
    >;
  };
  autoApprovals: {
    spotChecks: {
      listPaused(pipeline: PipelineId): Promise<SpotCheckState['paused']>;
    };
  };
  readGateFacts(store: ClusterStore, gate: JudgedGate): Promise<GateFacts>;
  evaluate(target: StopTarget, input: PolicyInput): Promise<PolicyVerdicts>;
}

/**
 * Holds an approval that the current policies deny or can't evaluate, and an auto-approval that they would no longer
 * give. It writes nothing, so no outcome changes and no limit is counted twice.
 */
export async function recheckApproval(
  ports: RecheckPorts,
  target: StopTarget,
  { gate, actionRecords = [], wasHeld }: WaitedApproval,
): Promise<Denial | undefined> {
  const { clock, clusters, settings, gateEvaluations, evaluate } = ports;
  const { resolution, doneBefore } = gate;
  const recorded = await gateEvaluations.getRecorded(gate);
  if (!recorded)
    return hold(
      'PolicyInputLost',
      "The policy can't check it again, because the database has lost the gate's input. Ask for a new approval",
    );
  const selection = readSelection(resolution ?? {});
  const proposed = {
    ...recorded.input,
    now: toLocalTime(clock.now(), settings.timeZone),
  };
  const input = toFinalInput(proposed, {
    selection,
    doneBefore,
    actionVerdicts: resolution?.actionVerdicts,
  });
  const settled = new Set(
    actionRecords
      .filter(({ state }) => state !== 'queued' && state !== 'waiting')
      .map(({ action }) => action.id),
  );
  const pending = input.actions.filter(({ id }) => !settled.has(id));
  if (pending.length === 0 && settled.size > 0) return undefined;

  const askPolicies = async (): Promise<Denial | undefined> => {
    // The input keeps the settled actions, because a rule can be about their sum or their order.
    const verdicts = await evaluate(target, input);
    const verdict = combinePolicyVerdicts(input, verdicts);
    const denial = describeDenial(verdict, pending, selection);
    if (denial) return hold('PolicyDenied', denial);
    // People have already given the review that a policy may ask for.
    if (!resolution?.by.includes(POLICY_ACTOR)) return undefined;
    // An error can hide a denial.
    const failure = verdict.reasons.find(
      ({ code }) => code === POLICY_ERROR_CODE,
    );
    if (failure) return hold('PolicyError', failure.message);
    // A gate judges the whole proposal, including what an earlier attempt has done.
    return recheckAutoApproval(ports, target, {
      // The sealed digest also covers the run's images.
      gate: {
        ...gate,
        pipelineDigest: recorded.pipelineDigest ?? gate.pipelineDigest,
      },
      input: proposed,
      isolated: recorded.isolated,
      evaluate: async current =>
        canonicalJson(current) === canonicalJson(input)
          ? verdicts
          : evaluate(target, current),
    });
  };
  const denial = await askPolicies().catch(error =>
    hold(
      'PolicyUnavailable',
      `The policy must check it again, but didn't answer: ${getErrorMessage(
        error,
      )}`,
    ),
  );
  // After the policies, so that a removal can't take them away between the two reads.
  const removed = wasHeld && (await findRemoval(clusters, target, gate));
  return removed
    ? hold(
        'Removed',
        `The ${removed} was removed, so its policy can't check the approval again. To go on, make a new request.`,
      )
    : denial;
}

/** Holds what a gate that opened now would leave to people, apart from daily limits and spot checks. */
async function recheckAutoApproval(
  ports: RecheckPorts,
  target: StopTarget,
  approval: Pick<JudgedGate, 'input' | 'isolated'> & {
    gate: ApprovedGate['gate'];
    evaluate(input: PolicyInput): Promise<PolicyVerdicts>;
  },
): Promise<Denial | undefined> {
  const { clusters, settings, autoApprovals, readGateFacts } = ports;
  const { gate, isolated, evaluate } = approval;
  const store = getClusterOrThrow(clusters, target.cluster);
  const template = findPipelineTemplate(store, target);
  const floored = withCurrentFloors(approval.input, settings, template);
  const { terms } = floored.gate;
  if (terms.mode === 'Manual' && gate.terms.mode !== 'Manual')
    return holdForReview(
      'the minimum approval requirements set the mode Manual',
    );
  const opened = {
    ...gate,
    clusterUid: store.clusterUid,
    namespace: target.namespace,
    pipeline: floored.pipeline.name,
    openedAt: floored.now.iso,
    input: floored,
    isolated,
  };
  const { input, objected } = await readGateFacts(store, opened);
  const { finalVerdict } = computeFinalVerdict({
    ...(await evaluate(input)),
    input,
    objected,
    openedAt: opened.openedAt,
    usage: new Map(),
    isExempt: () => true,
    paused: await autoApprovals.spotChecks.listPaused(opened),
    // The reasons that are left out can't change after the approval, except that an action may need a person's
    // permissions by now. The action runner then pauses for an approver.
    reviewReasons: listManualReviewReasons({
      gate: { ...gate, terms },
      proposal: { actions: [...input.actions] },
      isSentBack: false,
      isUpdated: false,
    }),
    allowUnknownRequester: settings.unknownRequester === 'allow',
  });
  if (finalVerdict.verdict === 'allow') return undefined;
  const reason =
    objected?.reason ??
    finalVerdict.reasons.find(
      ({ code }) => !code.startsWith(RULE_REASON_PREFIX),
    );
  return holdForReview(reason?.message);
}

function holdForReview(reason: string | undefined): Denial {
  const framing = new RegExp(`^${PHRASES.needsApproval}: |\\.$`, 'g');
  const why = reason ? `: ${reason.replace(framing, '')}` : '';
  return hold(
    'ReviewRequired',
    `It was auto-approved, but the policy now asks for a person${why}. To go on, make a new request for people to decide, and delete this one.`,
  );
}

function hold(reason: string, why: string): Denial {
  return { result: 'hold', reason, message: `The approval is on hold. ${why}` };
}
