import { InputError } from '@backstage/errors';
import {
  agentWorkloadPipelineGovernPermission,
  proposalNotes,
  type PolicyDraft,
  type PolicyTrial,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PolicyReason } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import {
  assertNamespacesAllowed,
  getPolicyFileNames,
  isEmptyProposal,
  parseProposal,
  toLocalDay,
  toLocalTime,
  toPolicyActions,
  updateRuleOrigins,
  type ClusterStore,
  type PipelineId,
  type PolicyText,
} from '../../core';
import { describeTrialErrors } from './domain/describeTrialErrors';
import { readTeamRuleLimits, listPlatformRules } from './platformPolicy';
import { reevaluateGates, type TeamRuleContext } from './reevaluateGates';
import { replayPolicy } from './replayPolicy';
import { runTests } from './runTests';
import {
  authorizePipelineRead,
  getPolicyDraft,
  toPipelineKey,
  type PipelineRef,
  type PolicyContext,
} from './authorizePipelineRead';
import { collectWarnings, checkPolicy } from './policies';

/** How many past gates a trial evaluates by default. */
const DEFAULT_TRIAL_GATES = 200;

/** Runs the tests of a draft, and evaluates past gates or a pasted proposal against it. Changes nothing. */
export async function tryPolicy(
  context: PolicyContext,
  ref: PipelineRef,
  draft: PolicyDraft & { proposal?: string; gates?: number },
): Promise<PolicyTrial> {
  const { signal, rego, gateEvaluations, policy: platform } = context;
  const key = toPipelineKey(ref);
  const { store, editable } = await authorizePipelineRead(context, ref);
  assertNamespacesAllowed(
    [ref],
    editable,
    agentWorkloadPipelineGovernPermission,
  );
  const keys = getPolicyFileNames(ref.name);
  const policy = { name: keys.text, text: draft.text };
  const tests = { name: keys.tests, text: draft.tests };
  try {
    const inText = await collectWarnings(context, policy);
    const team = await loadTeamRuleContext(context, ref, draft, store);
    const errors: PolicyReason[] = [];
    const onErrors = (found: PolicyReason[]) => void errors.push(...found);
    const trial: PolicyTrial = {
      tests: draft.tests.trim()
        ? await runTests(rego, policy, tests, signal)
        : [],
      past: await replayPolicy(
        rego,
        policy,
        gateEvaluations.listRecent(
          store.clusterUid,
          key,
          draft.gates ?? DEFAULT_TRIAL_GATES,
        ),
        signal,
        { team, onErrors, platform: (await listPlatformRules(platform)).rules },
      ),
      ...(draft.proposal?.trim() && {
        proposed: await evaluateProposal(
          context,
          policy,
          draft.proposal,
          { clusterUid: store.clusterUid, ...key },
          { team, onErrors },
        ),
      }),
    };
    const warnings = [...inText, ...describeTrialErrors(errors, inText)];
    return warnings.length > 0 ? { warnings, ...trial } : trial;
  } catch (error) {
    signal.throwIfAborted();
    const problem = error instanceof Error ? error.message : String(error);
    return { tests: [], problem };
  }
}

/** Evaluates a proposal as if it were submitted to the most recent gate now. */
async function evaluateProposal(
  context: PolicyContext,
  policy: PolicyText,
  text: string,
  pipeline: PipelineId,
  {
    team,
    onErrors,
  }: { team?: TeamRuleContext; onErrors(errors: PolicyReason[]): void },
): Promise<PolicyTrial['proposed']> {
  const { signal, rego, policy: platform, gateEvaluations } = context;
  const { autoApprovals, clock, settings } = context;
  const reading = parseProposal(text);
  if ('problem' in reading) {
    throw new InputError(`The proposal is not valid: ${reading.problem}`);
  }
  const { actions, confidence, confidenceBasis } = reading.proposal;
  const last = gateEvaluations.listRecent(pipeline.clusterUid, pipeline, 1);
  const { value: [latest] = [] } = await last.next();
  if (!latest) {
    throw new InputError(
      'No gate of this pipeline has ended yet. Run it once, to get a sample input for the policy',
    );
  }
  const now = toLocalTime(clock.now(), settings.timeZone);
  const input = {
    ...latest.input,
    now,
    actions: toPolicyActions(actions),
    nothingProposed: isEmptyProposal(reading.proposal) || undefined,
    confidence,
    confidenceBasis,
  };
  const platformVerdict = await platform.evaluate(input, { signal });
  const gate = {
    ...latest,
    input,
    platform: platformVerdict,
    forPeople: [],
    at: now.iso,
  };
  const today = toLocalDay(now.iso, now.timeZone);
  const usage = await autoApprovals.getSpentBetween(
    { ...pipeline, countsAll: true },
    [today, today],
  );
  const results = reevaluateGates(rego, policy, [[gate]], {
    signal,
    team,
    usage,
  });
  const { value: result } = await results.next();
  if (!result) return undefined;
  onErrors(result.pipelineVerdict.errors ?? []);
  const { verdict, actionVerdicts = '', reasons } = result.finalVerdict;
  return { verdict, actionVerdicts, reasons, notes: proposalNotes(text) };
}

/** The context that a draft's team rules would have if the caller saved it. Undefined if none would apply. */
async function loadTeamRuleContext(
  context: PolicyContext,
  ref: PipelineRef,
  { text }: PolicyDraft,
  store: ClusterStore,
): Promise<TeamRuleContext | undefined> {
  const { credentials, signal, policy: platform, policyChanges } = context;
  const { callers, clock, settings } = context;
  const { timeZone, unknownRequester } = settings;
  const policy = { name: getPolicyFileNames(ref.name).text, text };
  const rules = await checkPolicy(context, policy);
  if (rules.length === 0) return undefined;
  const now = clock.now();
  const platformLimits = await readTeamRuleLimits(platform, ref, {
    now,
    timeZone,
    signal,
  });
  // A draft from a service comes from Git, and team rules from Git never apply.
  const { person } = await callers.resolve(credentials, {});
  if (!platformLimits || !person) return undefined;
  const { files } = await store.readPolicies(ref.namespace);
  const origins = updateRuleOrigins(
    await policyChanges.getLatest(store.clusterUid, toPipelineKey(ref)),
    {
      rules,
      before: getPolicyDraft(files, ref).text,
      after: text,
      people: [person.userEntityRef],
      at: now.toISOString(),
    },
  );
  return {
    frame: platformLimits,
    origins,
    allowUnknownRequester: unknownRequester === 'allow',
  };
}
