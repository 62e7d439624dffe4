import type {
  GatePolicyReport,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  PolicyInput,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { stringifyError } from '@backstage/errors';
import { digestOf } from '../domain/digest';
import { isDenied, MAX_REASONS, reportOn } from '../domain/gate/actionVerdicts';
import type { EvidenceCheck } from '../domain/gate/evidence';
import { toSeconds } from '../domain/time';
import {
  NO_ANSWER,
  POLICY,
  standingVotes,
  type VerdictOutcome,
  type VotedGate,
} from '../domain/gate/judgeGate';
import { jointVerdict } from '../domain/gate/joinVerdicts';
import { policyActions, policyInput } from '../domain/gate/policyInput';
import {
  leftToPeople,
  reasonsForPeople,
} from '../domain/gate/reasonsForPeople';
import { firstShipped } from '../domain/gate/shippedPolicy';
import type { OtherGate } from '../domain/gate/sharedActions';
import { readSelection, selectedActions } from '../domain/gate/selection';
import { runsWithoutPeople } from '../domain/portalActions/work';
import { fit } from '../domain/text';
import type { PipelineKey } from '../policy/findPolicy';
import { applyTeamRules } from './applyTeamRules';
import type { GateInPass } from './gateEvidence';
import { messageOf } from '../domain/text';
import type { ReconcilerPorts } from './ports';
import { findObjectedActions } from './trackObjections';

/** Asks the policy for a verdict on a gate. Doesn't ask if the evidence changed or is not readable. */
export async function askPolicy(
  ports: ReconcilerPorts,
  seen: GateInPass & {
    check: EvidenceCheck;
    otherGates: readonly OtherGate[];
  },
): Promise<VerdictOutcome> {
  const { policy, pipelinePolicies, policyTimeoutMs, logger } = ports;
  const { observed, run, gate, check } = seen;
  const base = {
    engine: fit(policy.engine, 32),
    evaluatedAt: toSeconds(observed.now),
    inputDigest: digestOf(null),
    ...shippedIn(gate.record?.policy),
  };
  if (!gate.record || check.kind !== 'same')
    return failed(base, reasonWithout(check));
  const place = {
    namespace: observed.seals.place.namespace,
    pipeline: observed.spec.orchestration.workflowTemplateRef.name,
  };
  const approvedBefore = await isApproved(ports, observed, place, gate.record);
  const input = policyInput({
    observed,
    run,
    gate: gate.record,
    ...check,
    approvedBefore,
  });
  const asked = { ...base, inputDigest: digestOf(input) };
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
    const shipped = firstShipped(gate.record.policy, said.platform);
    const { proposal } = check.evidence;
    const forPeople = reasonsForPeople({
      gate: gate.record,
      proposal:
        proposal && 'proposal' in proposal ? proposal.proposal : undefined,
      isSentBack: await wasSentBack(ports, observed),
      isUpdated:
        said.platform.shipped !== undefined &&
        shipped !== said.platform.shipped,
      needsPerson: input.actions.some(
        action => !runsWithoutPeople(action, observed.settings.withoutPeople),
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
    const deniedEdit = await askAboutSelection(
      async question => jointVerdict(question, await ask(question)),
      input,
      voted,
      reportOn(input.actions, jointVerdict(input, said)).actionVerdicts,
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
    const platform = leftToPeople(said.platform, input, reasons);
    return {
      kind: 'verdict',
      ...(deniedEdit !== undefined && { deniedEdit }),
      ...(early.length > 0 && { early }),
      ...(passes.length > 0 && { passes }),
      seen: { input, platform, forPeople: reasons },
      report: {
        ...asked,
        ...reported(joined, deniedEdit),
        ...(shipped !== undefined && { shipped }),
      },
    };
  } catch (error) {
    logger.warn('policy did not answer', {
      gate: gate.nodeId,
      error: stringifyError(error),
    });
    return failed(asked, {
      code: NO_ANSWER,
      message: `The policy gave no answer: ${messageOf(error)}`,
    });
  }
}

/** A policy that does not answer must not take away what the gate knows. */
function shippedIn(
  before: GatePolicyReport | undefined,
): Pick<GatePolicyReport, 'shipped'> {
  const shipped = firstShipped(before);
  return shipped === undefined ? {} : { shipped };
}

/** True if people have approved a run with these steps before. */
async function isApproved(
  { gateCases, logger }: ReconcilerPorts,
  { seals }: GateInPass['observed'],
  pipeline: PipelineKey,
  { pipelineDigest }: WorkloadGate,
): Promise<boolean> {
  if (pipelineDigest === undefined) return false;
  try {
    return await gateCases.hasApproved(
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
  { attempt, seals }: GateInPass['observed'],
): Promise<boolean> {
  if (attempt === 1) return false;
  const earlier = (await history.attemptsOf(seals.place)).filter(
    record => record.attempt < attempt,
  );
  const [last] = earlier
    .flatMap(({ status }) => status.gates ?? [])
    .flatMap(({ resolution }) => resolution ?? [])
    .filter(({ by }) => !by.includes(POLICY))
    .sort((a, b) => b.at.localeCompare(a.at));
  return last?.sentBack ?? false;
}

/** The policy also judges what runs after approvers changed the proposal. Returns why it denies that. */
async function askAboutSelection(
  ask: (input: PolicyInput) => Promise<PolicyVerdict>,
  input: PolicyInput,
  gate: VotedGate & Pick<WorkloadGate, 'doneBefore'>,
  actionVerdicts: string | undefined,
): Promise<string | undefined> {
  const selection = readSelection(standingVotes(gate).approvals[0] ?? {});
  const { edited = {}, excluded = [], included = [] } = selection;
  const changes = [...Object.keys(edited), ...excluded, ...included];
  if (changes.length === 0 && !gate.doneBefore) return undefined;
  const actions = selectedActions(input.actions, selection, gate.doneBefore)
    .filter(({ place }) => !isDenied(actionVerdicts, place))
    .map(({ action }) => action);
  if (actions.length === 0) return undefined;
  const verdict = await ask({
    ...input,
    actions: policyActions(actions),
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

function reasonWithout(check: EvidenceCheck) {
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

function failed(
  base: Omit<GatePolicyReport, 'verdict' | 'reasons'>,
  { code, message }: { code: string; message: string },
): VerdictOutcome {
  const reasons = [{ code, message: fit(message, 256) }];
  return { kind: 'failed', report: { ...base, verdict: 'review', reasons } };
}

/** Cuts the verdict to the limits of the CRD's schema. */
function reported(
  {
    verdict,
    reasons,
    revision,
    decisionId,
    actionVerdicts,
    actionReasons,
  }: PolicyVerdict & ReturnType<typeof reportOn>,
  deniedEdit: string | undefined,
) {
  return {
    verdict,
    ...(actionVerdicts !== undefined && { actionVerdicts, actionReasons }),
    ...(revision !== undefined && { revision: fit(revision, 128) }),
    ...(decisionId !== undefined && { decisionId: fit(decisionId, 128) }),
    ...(deniedEdit !== undefined && { deniedEdit: fit(deniedEdit, 512) }),
    reasons: reasons
      .slice(0, MAX_REASONS)
      .map(({ code, message, wouldPass }) => ({
        code: fit(code, 64),
        message: fit(message, 256),
        ...(wouldPass !== undefined && { wouldPass: fit(wouldPass, 256) }),
      })),
  };
}
