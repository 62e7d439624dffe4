import { ConflictError, InputError } from '@backstage/errors';
import type {
  PipelinePolicy,
  PolicyDraft,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { assertInteractive } from '../../core/api/callers/CallerResolver';
import { computeDigest } from '../../core/domain/digest';
import {
  updateRuleOrigins,
  type PolicyEdit,
} from '../../core/domain/rules/origins';
import type { TeamRule } from '../../core/domain/rules/teamRule';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { getPolicyFileNames, readPolicy } from '../../core/policy/findPolicy';
import type { PolicyText } from '../../core/policy/formatRegoErrors';
import { listRegoWarnings } from '../../core/policy/listRegoWarnings';
import { listMissingPipelines } from '../../core/policy/OrphanedPolicies';
import { assertValidLimits } from '../../core/policy/parsePolicyDecision';
import { retryOnConflict } from '../../core/runtime/retryOnConflict';
import { listPolicyWarnings } from './domain/listPolicyWarnings';
import { authorizePolicyRead, getRuleAcceptance } from './policyAccess';
import { runTests } from './runTests';
import {
  authorizePipelineRead,
  getPolicyDraft,
  toPipelineKey,
  type PipelineAccess,
  type PipelineRef,
  type PolicyContext,
} from './authorizePipelineRead';

export async function getPolicy(
  context: PolicyContext,
  ref: PipelineRef,
): Promise<PipelinePolicy> {
  const access = await authorizePolicyRead(context, ref);
  return toPolicyView(context, ref, access);
}

/** The policy that a rule would be added to. The caller may only have decided at one of the pipeline's gates. */
export async function loadPolicy(
  context: PolicyContext,
  ref: PipelineRef,
): Promise<PipelinePolicy> {
  const access = await authorizePipelineRead(context, ref);
  return toPolicyView(context, ref, access);
}

async function toPolicyView(
  context: PolicyContext,
  ref: PipelineRef,
  { store, editable }: PipelineAccess,
): Promise<PipelinePolicy> {
  const { rego, policyChanges, policyHolds } = context;
  const key = toPipelineKey(ref);
  const { policies, found } = await readPolicy(store, key);
  const { text, tests } = getPolicyDraft(policies.files, ref);
  const pipelines = listMissingPipelines(store, ref.namespace, policies);
  const unanswered = found
    ? []
    : await context.orphanedPolicies.findPossiblePredecessors(
        store,
        key,
        policies,
      );
  // People must be able to open an invalid policy to correct it. The list of rules reports the error.
  const policy = { name: getPolicyFileNames(ref.name).text, text };
  const warnings = text
    ? await collectWarnings(context, policy).catch(() =>
        listPolicyWarnings(text, undefined),
      )
    : [];
  const editRefusal = editable.findRefusal(ref, 'change this policy');
  const mayEdit = !editRefusal;
  const isHeld =
    found &&
    'text' in found &&
    (await policyHolds.isHeld(store, key, found.text));
  return {
    text,
    tests,
    ...(isHeld && { upgradeReview: await getUpgradeReview(context, policy) }),
    ...(warnings.length > 0 && { warnings }),
    ...(found && 'problem' in found && { problem: found.problem }),
    ...(text !== '' && {
      revision: rego.getRevision({ name: ref.name, text }),
    }),
    version: computeDigest({ text, tests }),
    mayEdit,
    ...(editRefusal && { editRefusal }),
    changes: await policyChanges.listRecent(store.clusterUid, key),
    ...(pipelines.length > 0 && {
      leftOvers: pipelines.map(name => ({
        pipeline: name,
        ...getPolicyDraft(policies.files, { name }),
        isAsked: unanswered.includes(name),
      })),
    }),
  };
}

async function getUpgradeReview(
  { rego, signal }: PolicyContext,
  policy: PolicyText,
): Promise<PipelinePolicy['upgradeReview']> {
  const error = await rego.findCompileError(policy, signal);
  if (!error) return { findings: [] };
  const { message, problems } = error;
  return { findings: [{ line: problems[0]?.line, message, isError: true }] };
}

/**
 * Saves a valid policy. Empty text removes the pipeline's policy. `replaces` names a deleted pipeline whose policy
 * this one takes over.
 */
export async function writePolicy(
  context: PolicyContext,
  ref: PipelineRef,
  draft: PolicyDraft & { version: string; replaces?: string },
  {
    changedRule,
    proposedBy = [],
    addsRule,
  }: Pick<PolicyEdit, 'changedRule'> & {
    proposedBy?: string[];
    /** Set if the only change is a rule that Backstage has generated. */
    addsRule?: true;
  } = {},
): Promise<PipelinePolicy> {
  const { rego, clock, policyChanges, policyHolds } = context;
  const key = toPipelineKey(ref);
  const { text, tests, replaces } = draft;
  const { access, userEntityRef } = await authorizeChange(
    context,
    ref,
    addsRule,
  );
  const { store } = access;
  const keys = getPolicyFileNames(ref.name);
  const rules = await checkPolicy(context, { name: keys.text, text }).catch(
    (error: Error) => {
      throw new InputError(error.message);
    },
  );
  if (text.trim() !== '' && tests.trim() !== '') {
    await assertTestsPass(context, keys, { text, tests });
  }
  // Otherwise the new text would be taken for one from before the upgrade.
  await policyHolds.scanNamespace(store, ref.namespace);
  const before = await savePolicy(store, ref, draft);
  // Whoever changes one rule, or takes over a deleted pipeline's policy, hasn't reviewed the whole text.
  if (!changedRule && replaces === undefined)
    await policyHolds.release(store, key, { before: before.text, after: text });
  const at = clock.now().toISOString();
  const origins = updateRuleOrigins(
    await policyChanges.getLatest(store.clusterUid, key),
    {
      rules,
      at,
      changedRule,
      after: text,
      before: before.text,
      people: [
        userEntityRef,
        ...proposedBy,
        ...(await listRuleAuthors(context, access, ref, replaces)),
      ],
    },
  );
  const revision =
    text.trim() === '' ? '' : rego.getRevision({ name: keys.text, text });
  await policyChanges.add(
    store.clusterUid,
    key,
    { at, author: userEntityRef, revision, policy: text, tests },
    origins,
  );
  await context.execution.wakeUps.add('pipeline', ref);
  return toPolicyView(context, ref, access);
}

/** Lets a policy from before OPA auto-approve again, with the meaning that it has now. */
export async function confirmPolicy(
  context: PolicyContext,
  ref: PipelineRef,
  { version }: { version: string },
): Promise<PipelinePolicy> {
  const { access } = await authorizeChange(context, ref);
  const policy = await toPolicyView(context, ref, access);
  if (policy.version !== version)
    throw new ConflictError(
      `Somebody changed the policy of ${ref.name}. Reload the page, and check it again`,
    );
  const { upgradeReview, ...confirmed } = policy;
  if (upgradeReview?.findings.some(({ isError }) => isError))
    throw new ConflictError(
      `The policy of ${ref.name} doesn't compile, so it can't be confirmed. Correct it, and save it`,
    );
  if (!upgradeReview) return confirmed;
  await context.policyHolds.release(access.store, toPipelineKey(ref), {
    before: policy.text,
    after: policy.text,
  });
  await context.execution.wakeUps.add('pipeline', ref);
  return confirmed;
}

async function authorizeChange(
  context: PolicyContext,
  ref: PipelineRef,
  addsRule = false,
): Promise<{ access: PipelineAccess; userEntityRef: string }> {
  const { credentials } = context;
  const person = await context.callers.assertPerson(
    credentials,
    'Only users can change policies',
  );
  assertInteractive(person, 'save policies or team rules');
  const access = await authorizePipelineRead(context, ref, { fresh: true });
  const allowed = addsRule
    ? getRuleAcceptance(context, access)
    : access.editable;
  allowed.assertAllowed(ref, `change the policy of ${ref.name}`);
  return { access, userEntityRef: person.userEntityRef };
}

/** The authors of a deleted pipeline's rules. They remain the authors in the pipeline that replaces it. */
async function listRuleAuthors(
  { policyChanges }: PolicyContext,
  { store }: PipelineAccess,
  { namespace }: PipelineRef,
  pipeline: string | undefined,
): Promise<string[]> {
  if (pipeline === undefined) return [];
  const last = await policyChanges.getLatest(store.clusterUid, {
    namespace,
    pipeline,
  });
  return Object.values(last?.origins ?? {}).flatMap(({ people }) => people);
}

/** Rejects if the text is not valid. Returns its team rules. */
export async function checkPolicy(
  { signal, rego }: PolicyContext,
  policy: PolicyText,
): Promise<TeamRule[]> {
  if (policy.text.trim() === '') return [];
  assertValidLimits(await rego.check(policy, signal));
  return rego.evaluateTeamRules(policy, {}, signal);
}

async function assertTestsPass(
  context: PolicyContext,
  keys: ReturnType<typeof getPolicyFileNames>,
  { text, tests }: PolicyDraft,
): Promise<void> {
  const { signal } = context;
  const results = await runTests(
    context.rego,
    { name: keys.text, text },
    { name: keys.tests, text: tests },
    signal,
  ).catch((error: Error) => {
    throw new InputError(error.message);
  });
  const failed = results.filter(({ passed }) => !passed);
  if (failed.length > 0) {
    const names = failed.map(({ name }) => name).join(', ');
    throw new InputError(
      `These tests fail: ${names}. Correct the policy or the tests`,
    );
  }
}

/** Rejects if the text is not valid. */
export async function collectWarnings(
  { rego, signal }: PolicyContext,
  policy: PolicyText,
): Promise<string[]> {
  const decision = await rego.check(policy, signal);
  return [
    ...(await listRegoWarnings(rego, policy, signal)),
    ...listPolicyWarnings(policy.text, decision),
  ];
}

/** All pipelines of an environment share one ConfigMap. Each conflict means that another save has completed. */
const MAX_TRIES = 20;

/** Writes the policy of a pipeline into its environment, unless somebody has changed this policy. Returns the old one. */
async function savePolicy(
  store: ClusterStore,
  ref: PipelineRef,
  draft: PolicyDraft & { version: string; replaces?: string },
): Promise<PolicyDraft> {
  const { text, tests, version, replaces } = draft;
  const keys = getPolicyFileNames(ref.name);
  const old = replaces === undefined ? undefined : getPolicyFileNames(replaces);
  const changed = {
    ...(old && { [old.text]: null, [old.tests]: null }),
    [keys.text]: text.trim() === '' ? null : text,
    [keys.tests]: tests.trim() === '' ? null : tests,
  };
  return retryOnConflict(MAX_TRIES, async () => {
    const policies = await store.readPolicies(ref.namespace);
    const before = getPolicyDraft(policies.files, ref);
    if (computeDigest(before) !== version) {
      throw new ConflictError(
        `Somebody changed the policy of ${ref.name}. Reload the page, and make your change again`,
      );
    }
    if (
      replaces !== undefined &&
      !listMissingPipelines(store, ref.namespace, policies).includes(replaces)
    ) {
      throw new ConflictError(
        `The pipeline ${replaces} exists, or it has no policy. Reload the page`,
      );
    }
    return async () => {
      await store.changePolicies(ref.namespace, changed, policies.version);
      return before;
    };
  });
}
