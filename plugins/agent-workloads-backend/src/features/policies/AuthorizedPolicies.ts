import { ConflictError, InputError } from '@backstage/errors';
import {
  agentWorkloadPipelineGovernPermission,
  proposalNotes,
  type PipelinePolicy,
  type PolicyDraft,
  type PolicyTrial,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PolicyEvaluator } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import {
  assertInteractive,
  assertNamespacesAllowed,
  assertValidLimits,
  computeDigest,
  getPolicyFileNames,
  hideGates,
  listMissingPipelines,
  parseProposal,
  readPolicy,
  toLocalDay,
  toLocalTime,
  toPolicyActions,
  updateRuleOrigins,
  type AutoApprovalStore,
  type CallerResolver,
  type Clock,
  type GateEvaluationStore,
  type OrphanedPolicies,
  type PipelineId,
  type PolicyChangeStore,
  type PolicyEdit,
  type PolicyText,
  type PolicyUpgrade,
  type RegoEngine,
  type TeamRule,
  type TermsSettings,
} from '../../core';
import { listPolicyWarnings } from './domain/listPolicyWarnings';
import { readTeamRuleLimits, listPlatformRules } from './platformPolicy';
import { reevaluateGates, type TeamRuleContext } from './reevaluateGates';
import { replayPolicy } from './replayPolicy';
import { runTests } from './runTests';
import { savePolicy } from './savePolicy';
import {
  authorizePipelineRead,
  getPolicyDraft,
  toPipelineKey,
  type PipelineAccess,
  type PipelineAccessOptions,
  type PipelineRef,
  type PolicyCallOptions,
} from './authorizePipelineRead';

/** How many past gates a trial evaluates by default. */
const DEFAULT_TRIAL_GATES = 200;

/** Dependencies shared by the classes of this feature. */
export interface PolicyOptions extends PipelineAccessOptions {
  callers: Pick<CallerResolver, 'assertPerson' | 'resolve'>;
  settings: Pick<TermsSettings, 'unknownRequester'> & { timeZone?: string };
  gateEvaluations: GateEvaluationStore;
  policyChanges: PolicyChangeStore;
  autoApprovalStore: Pick<
    AutoApprovalStore,
    'getSpentBetween' | 'listExamples' | 'spotChecks'
  >;
  orphanedPolicies: Pick<OrphanedPolicies, 'findPossiblePredecessors'>;
  policyUpgrade: Pick<PolicyUpgrade, 'listFindings' | 'confirm' | 'scan'>;
  /** Has its own thread, so that a trial never delays a gate. */
  rego: RegoEngine;
  platform: PolicyEvaluator;
  clock: Clock;
}

/** Reads, dry-runs and saves pipeline policies for a caller. */
export class AuthorizedPolicies {
  readonly #options: PolicyOptions;

  constructor(options: PolicyOptions) {
    this.#options = options;
  }

  async read(
    ref: PipelineRef,
    { credentials, signal }: PolicyCallOptions,
  ): Promise<PipelinePolicy> {
    const access = await authorizePipelineRead(this.#options, ref, credentials);
    return this.#read(ref, access, signal);
  }

  async #read(
    ref: PipelineRef,
    { store, editable }: PipelineAccess,
    signal: AbortSignal,
  ): Promise<PipelinePolicy> {
    const { policyChanges, orphanedPolicies, policyUpgrade, rego } =
      this.#options;
    const { policies, found } = await readPolicy(store, toPipelineKey(ref));
    const { text, tests } = getPolicyDraft(policies.files, ref);
    const pipelines = listMissingPipelines(store, ref.namespace, policies);
    const unanswered = found
      ? []
      : await orphanedPolicies.findPossiblePredecessors(
          store,
          toPipelineKey(ref),
          policies,
        );
    // People must be able to open an invalid policy to correct it. The list of rules reports the error.
    const decision =
      text &&
      (await rego.check({ name: ref.name, text }, signal).catch(() => {}));
    const mayEdit = editable.includes(ref);
    const findings =
      found && 'text' in found
        ? await policyUpgrade.listFindings(store, toPipelineKey(ref), found)
        : [];
    return {
      text,
      tests,
      ...(findings.length > 0 && {
        upgradeReview: { findings: mayEdit ? findings : hideGates(findings) },
      }),
      ...collectWarnings(text, decision),
      ...(found && 'problem' in found && { problem: found.problem }),
      ...(text !== '' && {
        revision: rego.getRevision({ name: ref.name, text }),
      }),
      version: computeDigest({ text, tests }),
      mayEdit,
      changes: await policyChanges.listRecent(
        store.clusterUid,
        toPipelineKey(ref),
      ),
      ...(pipelines.length > 0 && {
        leftOvers: pipelines.map(name => ({
          pipeline: name,
          ...getPolicyDraft(policies.files, { name }),
          isAsked: unanswered.includes(name),
        })),
      }),
    };
  }

  /**
   * Saves a valid policy. Empty text removes the pipeline's policy. `replaces` names a deleted pipeline whose policy
   * this one takes over.
   */
  async write(
    ref: PipelineRef,
    {
      text,
      tests,
      version,
      replaces,
    }: PolicyDraft & { version: string; replaces?: string },
    options: PolicyCallOptions,
    {
      changedRule,
      proposedBy = [],
    }: Pick<PolicyEdit, 'changedRule'> & { proposedBy?: string[] } = {},
  ): Promise<PipelinePolicy> {
    const { rego, clock, policyChanges, policyUpgrade } = this.#options;
    const { signal } = options;
    const { access, userEntityRef } = await this.#authorizeChange(ref, options);
    const { store } = access;
    const keys = getPolicyFileNames(ref.name);
    const rules = await this.#check({ name: keys.text, text }, signal).catch(
      (error: Error) => {
        throw new InputError(error.message);
      },
    );
    if (text.trim() !== '' && tests.trim() !== '') {
      await this.#assertTestsPass(keys, { text, tests }, signal);
    }
    // Otherwise the new text would be taken for one from before the upgrade.
    await policyUpgrade.scan(store, ref.namespace);
    const before = await savePolicy(store, ref, {
      text,
      tests,
      version,
      replaces,
    });
    const at = clock.now().toISOString();
    const origins = updateRuleOrigins(
      await policyChanges.getLatest(store.clusterUid, toPipelineKey(ref)),
      {
        ...{ rules, at, changedRule, after: text },
        before: before.text,
        people: [
          userEntityRef,
          ...proposedBy,
          ...(await this.#listRuleAuthors(access, ref, replaces)),
        ],
      },
    );
    const revision =
      text.trim() === '' ? '' : rego.getRevision({ name: keys.text, text });
    await policyChanges.add(
      store.clusterUid,
      toPipelineKey(ref),
      { at, author: userEntityRef, revision, policy: text },
      origins,
    );
    return this.#read(ref, access, signal);
  }

  /** Lets a policy from before the upgrade auto-approve again, with the meaning that it has in OPA. */
  async confirm(
    ref: PipelineRef,
    { version }: { version: string },
    options: PolicyCallOptions,
  ): Promise<PipelinePolicy> {
    const { access } = await this.#authorizeChange(ref, options);
    const policy = await this.#read(ref, access, options.signal);
    if (policy.version !== version)
      throw new ConflictError(
        `Somebody changed the policy of ${ref.name}. Reload the page, and check it again`,
      );
    const { upgradeReview, ...confirmed } = policy;
    if (upgradeReview?.findings.some(({ isError }) => isError))
      throw new ConflictError(
        `The policy of ${ref.name} doesn't compile, so it can't be confirmed. Correct it, and save it`,
      );
    if (upgradeReview)
      await this.#options.policyUpgrade.confirm(
        access.store,
        toPipelineKey(ref),
        policy,
      );
    return confirmed;
  }

  async #authorizeChange(
    ref: PipelineRef,
    { credentials }: PolicyCallOptions,
  ): Promise<{ access: PipelineAccess; userEntityRef: string }> {
    const person = await this.#options.callers.assertPerson(
      credentials,
      'Only users can change policies',
    );
    assertInteractive(person, 'save policies or team rules');
    const access = await authorizePipelineRead(this.#options, ref, credentials);
    assertNamespacesAllowed(
      [ref],
      access.editable,
      agentWorkloadPipelineGovernPermission,
    );
    return { access, userEntityRef: person.userEntityRef };
  }

  /** The authors of a deleted pipeline's rules. They remain the authors in the pipeline that replaces it. */
  async #listRuleAuthors(
    { store }: PipelineAccess,
    { namespace }: PipelineRef,
    pipeline: string | undefined,
  ): Promise<string[]> {
    if (pipeline === undefined) return [];
    const { policyChanges } = this.#options;
    const last = await policyChanges.getLatest(store.clusterUid, {
      namespace,
      pipeline,
    });
    return Object.values(last?.origins ?? {}).flatMap(({ people }) => people);
  }

  /** Rejects if the text is not valid. Returns its team rules. */
  async #check(policy: PolicyText, signal: AbortSignal): Promise<TeamRule[]> {
    const { rego } = this.#options;
    if (policy.text.trim() === '') return [];
    assertValidLimits(await rego.check(policy, signal));
    return rego.evaluateTeamRules(policy, {}, signal);
  }

  /** The context that a draft's team rules would have if the caller saved it. Undefined if none would apply. */
  async #loadTeamRuleContext(
    ref: PipelineRef,
    { text }: PolicyDraft,
    {
      store,
      credentials,
      signal,
    }: PolicyCallOptions & Pick<PipelineAccess, 'store'>,
  ): Promise<TeamRuleContext | undefined> {
    const { platform, policyChanges, callers, clock, settings } = this.#options;
    const { timeZone = 'UTC', unknownRequester } = settings;
    const policy = { name: getPolicyFileNames(ref.name).text, text };
    const rules = await this.#check(policy, signal);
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
        ...{ rules, before: getPolicyDraft(files, ref).text, after: text },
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

  async #assertTestsPass(
    keys: ReturnType<typeof getPolicyFileNames>,
    { text, tests }: PolicyDraft,
    signal: AbortSignal,
  ): Promise<void> {
    const results = await runTests(
      this.#options.rego,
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

  /** Runs the tests of a draft, and evaluates past gates or a pasted proposal against it. Changes nothing. */
  async dryRun(
    ref: PipelineRef,
    draft: PolicyDraft & { proposal?: string; gates?: number },
    options: PolicyCallOptions,
  ): Promise<PolicyTrial> {
    const { credentials, signal } = options;
    const { rego, gateEvaluations, platform } = this.#options;
    const { store, editable } = await authorizePipelineRead(
      this.#options,
      ref,
      credentials,
    );
    assertNamespacesAllowed(
      [ref],
      editable,
      agentWorkloadPipelineGovernPermission,
    );
    const keys = getPolicyFileNames(ref.name);
    const policy = { name: keys.text, text: draft.text };
    const tests = { name: keys.tests, text: draft.tests };
    try {
      const decision = await rego.check(policy, signal);
      const team = await this.#loadTeamRuleContext(ref, draft, {
        ...options,
        store,
      });
      return {
        ...collectWarnings(draft.text, decision),
        tests: draft.tests.trim()
          ? await runTests(rego, policy, tests, signal)
          : [],
        past: await replayPolicy(
          rego,
          policy,
          gateEvaluations.listRecent(
            store.clusterUid,
            toPipelineKey(ref),
            draft.gates ?? DEFAULT_TRIAL_GATES,
          ),
          signal,
          { team, platform: (await listPlatformRules(platform)).rules },
        ),
        ...(draft.proposal?.trim() && {
          proposed: await this.#evaluateProposal(policy, draft.proposal, {
            pipeline: { clusterUid: store.clusterUid, ...toPipelineKey(ref) },
            signal,
            team,
          }),
        }),
      };
    } catch (error) {
      signal.throwIfAborted();
      const problem = error instanceof Error ? error.message : String(error);
      return { tests: [], problem };
    }
  }

  /** Evaluates a proposal as if it were submitted to the most recent gate now. */
  async #evaluateProposal(
    policy: PolicyText,
    text: string,
    {
      pipeline,
      signal,
      team,
    }: { pipeline: PipelineId; signal: AbortSignal; team?: TeamRuleContext },
  ): Promise<PolicyTrial['proposed']> {
    const reading = parseProposal(text);
    if ('problem' in reading) {
      throw new InputError(`The proposal is not valid: ${reading.problem}`);
    }
    const { actions, confidence, confidenceBasis } = reading.proposal;
    const {
      rego,
      platform,
      gateEvaluations,
      autoApprovalStore,
      clock,
      settings,
    } = this.#options;
    const last = gateEvaluations.listRecent(pipeline.clusterUid, pipeline, 1);
    const { value: [latest] = [] } = await last.next();
    if (!latest) {
      throw new InputError(
        'No gate of this pipeline has ended yet. Run it once, to get a sample input for the policy',
      );
    }
    const now = toLocalTime(clock.now(), settings.timeZone ?? 'UTC');
    const input = {
      ...latest.input,
      now,
      actions: toPolicyActions(actions),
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
    const usage = await autoApprovalStore.getSpentBetween(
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
    const { verdict, actionVerdicts = '', reasons } = result.finalVerdict;
    return { verdict, actionVerdicts, reasons, notes: proposalNotes(text) };
  }
}

function collectWarnings(
  text: string,
  decision: unknown,
): Pick<PolicyTrial, 'warnings'> {
  const warnings = listPolicyWarnings(text, decision);
  return warnings.length > 0 ? { warnings } : {};
}
