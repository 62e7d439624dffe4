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
import { POLICY_ERROR_CODE } from '../domain/rules/policyErrors';
import { readSelection } from '../domain/gate/selection';
import { withCurrentFloors } from '../domain/workload/gates/withCurrentFloors';
import type { OverruleContext } from '../domain/rules/overruleWithTeamRules';
import { RULE_REASON_PREFIX } from '../domain/rules/teamRule';
import { getErrorMessage } from '../domain/text';
import type { DomainSettings } from '../domain/workload/settings';
import type { StopTarget } from '../domain/workload/storedStops';
import { getClusterOrThrow, type Clusters } from '../kube/Clusters';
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
    getInput(gate: ApprovedGate['gate']): Promise<PolicyInput | undefined>;
  };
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
  const recorded = await gateEvaluations.getInput(gate);
  if (!recorded)
    return hold(
      'PolicyInputLost',
      "The policy can't check it again, because the database has lost the gate's input. Ask for a new approval",
    );
  const selection = readSelection(resolution ?? {});
  const proposed = {
    ...recorded,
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
    if (!wasHeld) return undefined;
    // A gate judges the whole proposal, including what an earlier attempt has done.
    const store = getClusterOrThrow(clusters, target.cluster);
    const current = withCurrentFloors(
      proposed,
      settings,
      findPipelineTemplate(store, target),
    );
    if (current.gate.terms.mode === 'Manual' && gate.terms.mode !== 'Manual')
      return holdForReview('the approval floor requires the mode Manual');
    const isSame = canonicalJson(current) === canonicalJson(input);
    return recheckAutoApproval(
      settings,
      current,
      isSame ? verdicts : await evaluate(target, current),
    );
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
function recheckAutoApproval(
  { unknownRequester }: DomainSettings,
  input: PolicyInput,
  verdicts: PolicyVerdicts,
): Denial | undefined {
  const { finalVerdict } = computeFinalVerdict({
    ...verdicts,
    input,
    openedAt: input.now.iso,
    usage: new Map(),
    isExempt: () => true,
    reviewReasons: [],
    allowUnknownRequester: unknownRequester === 'allow',
  });
  if (finalVerdict.verdict === 'allow') return undefined;
  const reason = finalVerdict.reasons.find(
    ({ code }) => !code.startsWith(RULE_REASON_PREFIX),
  );
  return holdForReview(reason?.message);
}

function holdForReview(reason: string | undefined): Denial {
  const why = reason ? `: ${reason.replace(/\.$/, '')}` : '';
  return hold(
    'ReviewRequired',
    `It was auto-approved, but the policy now asks for a person${why}. To go on, make a new request for people to decide, and delete this one.`,
  );
}

function hold(reason: string, why: string): Denial {
  return { result: 'hold', reason, message: `The approval is on hold. ${why}` };
}
