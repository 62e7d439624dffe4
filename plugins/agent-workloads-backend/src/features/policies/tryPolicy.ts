import type {
  PolicyDraft,
  PolicyTrial,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PolicyReason } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import {
  updateRuleOrigins,
  type RuleOrigins,
} from '../../core/domain/rules/origins';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { getPolicyFileNames } from '../../core/policy/findPolicy';
import { describeTrialErrors } from './domain/describeTrialErrors';
import { readTeamRuleLimits, listPlatformRules } from './platformPolicy';
import type { TeamRuleContext } from './reevaluateGates';
import { replayPolicy } from './replayPolicy';
import { runTests } from './runTests';
import { tryProposal } from './tryProposal';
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
  editable.assertAllowed(ref, `try a policy for ${ref.name}`);
  const keys = getPolicyFileNames(ref.name);
  const policy = { name: keys.text, text: draft.text };
  const tests = { name: keys.tests, text: draft.tests };
  try {
    const inText = await collectWarnings(context, policy);
    const origins = await loadDraftOrigins(context, ref, draft, store);
    const team = origins && (await loadTeamRuleContext(context, ref, origins));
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
        proposed: await tryProposal(
          context,
          { cluster: ref.cluster, clusterUid: store.clusterUid, ...key },
          draft.proposal,
          { policy, origins, onErrors },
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

/** The authors that a draft's team rules would have if the caller saved it. Undefined if none would apply. */
async function loadDraftOrigins(
  context: PolicyContext,
  ref: PipelineRef,
  { text }: PolicyDraft,
  store: ClusterStore,
): Promise<RuleOrigins | undefined> {
  const { credentials, policyChanges, callers, clock } = context;
  const policy = { name: getPolicyFileNames(ref.name).text, text };
  const rules = await checkPolicy(context, policy);
  if (rules.length === 0) return undefined;
  // A draft from a service comes from Git, and team rules from Git never apply.
  const { person } = await callers.resolve(credentials, {});
  if (!person) return undefined;
  const { files } = await store.readPolicies(ref.namespace);
  return updateRuleOrigins(
    await policyChanges.getLatest(store.clusterUid, toPipelineKey(ref)),
    {
      rules,
      before: getPolicyDraft(files, ref).text,
      after: text,
      people: [person.userEntityRef],
      at: clock.now().toISOString(),
    },
  );
}

/** Undefined if the platform allows no team rules. */
async function loadTeamRuleContext(
  { signal, policy: platform, clock, settings }: PolicyContext,
  ref: PipelineRef,
  origins: RuleOrigins,
): Promise<TeamRuleContext | undefined> {
  const { timeZone, unknownRequester } = settings;
  const now = clock.now();
  const frame = await readTeamRuleLimits(platform, ref, {
    now,
    timeZone,
    signal,
  });
  const allowUnknownRequester = unknownRequester === 'allow';
  return frame && { frame, origins, allowUnknownRequester };
}
