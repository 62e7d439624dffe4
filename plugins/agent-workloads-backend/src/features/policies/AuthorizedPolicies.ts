import { InputError } from '@backstage/errors';
import {
  agentWorkloadPipelineGovernPermission,
  proposalNotes,
  type PipelinePolicy,
  type PolicyDraft,
  type PolicyTrial,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PolicyEvaluator } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { Clock } from '../../core/runtime/Clock';
import { digestOf } from '../../core/domain/digest';
import { parseProposal } from '../../core/domain/contract/proposal';
import { localTime, policyActions } from '../../core/domain/gate/policyInput';
import type { TermsSettings } from '../../core/domain/gate/terms';
import { dayIn } from '../../core/domain/rules/days';
import { nextOrigins, type Edit } from '../../core/domain/rules/origins';
import { policyWarnings } from './domain/policyWarnings';
import { assertIn } from '../../core/api/permissions';
import type { RulePasses } from './RulePasses';
import {
  assertInteractive,
  type Callers,
} from '../../core/api/workloads/Callers';
import { frameOf, platformRules } from './askPlatform';
import type { GateCases } from '../../core/policy/GateCases';
import { policyKeys, readPolicy } from '../../core/policy/findPolicy';
import { judgeAgain, type TeamFacts } from './judgeAgain';
import {
  pipelinesGone,
  type LeftOverPolicies,
} from '../../core/policy/LeftOverPolicies';
import type { PolicyChanges } from '../../core/policy/PolicyChanges';
import type { PolicyText, RegoEngine } from '../../core/policy/RegoEngine';
import { replay } from './replay';
import { runTests } from './runTests';
import { savePolicy } from './savePolicy';
import {
  draftIn,
  keyOf,
  seePipeline,
  type Asked,
  type PipelineRef,
  type SeeOptions,
  type SeenPipeline,
} from './seePipeline';
import type { PipelineId } from '../../core/reconciler/AutoApprovalLedger';

/** Past gates that a trial judges if the caller asks for no number. */
const USUAL_GATES = 200;

/** What everything about the policies of pipelines needs. */
export interface PolicyOptions extends SeeOptions {
  callers: Pick<Callers, 'assertPerson' | 'resolve'>;
  settings: Pick<TermsSettings, 'unknownRequester'> & { timeZone?: string };
  cases: GateCases;
  changes: PolicyChanges;
  passes: Pick<RulePasses, 'spentBetween' | 'examples'>;
  leftOvers: Pick<LeftOverPolicies, 'perhapsFor'>;
  /** Has its own thread, so that a trial never delays a gate. */
  rego: RegoEngine;
  platform: PolicyEvaluator;
  clock: Clock;
}

/** Shows, tries and changes the policies of pipelines. */
export class AuthorizedPolicies {
  readonly #options: PolicyOptions;

  constructor(options: PolicyOptions) {
    this.#options = options;
  }

  async read(
    ref: PipelineRef,
    { credentials, signal }: Asked,
  ): Promise<PipelinePolicy> {
    const seen = await seePipeline(this.#options, ref, credentials);
    return this.#read(ref, seen, signal);
  }

  async #read(
    ref: PipelineRef,
    { store, editable }: SeenPipeline,
    signal: AbortSignal,
  ): Promise<PipelinePolicy> {
    const { changes, leftOvers, rego } = this.#options;
    const { policies, found } = await readPolicy(store, keyOf(ref));
    const { text, tests } = draftIn(policies.files, ref);
    const pipelines = pipelinesGone(store, ref.namespace, policies);
    const unanswered = found
      ? []
      : await leftOvers.perhapsFor(store, keyOf(ref), policies);
    // People must be able to open an invalid policy to correct it. The list of rules reports the error.
    const decision =
      text &&
      (await rego.check({ name: ref.name, text }, signal).catch(() => {}));
    return {
      text,
      tests,
      ...warningsAbout(text, decision),
      ...(found && 'problem' in found && { problem: found.problem }),
      ...(text !== '' && {
        revision: rego.revisionOf({ name: ref.name, text }),
      }),
      version: digestOf({ text, tests }),
      mayEdit: editable.includes(ref),
      changes: await changes.last(store.clusterUid, keyOf(ref)),
      ...(pipelines.length > 0 && {
        leftOvers: pipelines.map(name => ({
          pipeline: name,
          ...draftIn(policies.files, { name }),
          isAsked: unanswered.includes(name),
        })),
      }),
    };
  }

  /**
   * Saves a valid policy. Without text, the pipeline has none any more. `replaces` names a pipeline that is gone, whose
   * policy this is from now on.
   */
  async write(
    ref: PipelineRef,
    {
      text,
      tests,
      version,
      replaces,
    }: PolicyDraft & { version: string; replaces?: string },
    asked: Asked,
    {
      only,
      proposedBy = [],
    }: Pick<Edit, 'only'> & { proposedBy?: string[] } = {},
  ): Promise<PipelinePolicy> {
    const { callers, rego, clock, changes } = this.#options;
    const { credentials, signal } = asked;
    const person = await callers.assertPerson(
      credentials,
      'Only people may change policies',
    );
    assertInteractive(person, 'save policies or team rules');
    const { userEntityRef } = person;
    const seen = await seePipeline(this.#options, ref, credentials);
    const { store } = seen;
    assertIn([ref], seen.editable, agentWorkloadPipelineGovernPermission);
    const keys = policyKeys(ref.name);
    const names = await this.#check({ name: keys.text, text }, signal).catch(
      (error: Error) => {
        throw new InputError(error.message);
      },
    );
    if (text.trim() !== '' && tests.trim() !== '') {
      await this.#assertTested(keys, { text, tests }, signal);
    }
    const before = await savePolicy(store, ref, {
      text,
      tests,
      version,
      replaces,
    });
    const at = clock.now().toISOString();
    const origins = nextOrigins(
      await changes.newest(store.clusterUid, keyOf(ref)),
      {
        ...{ names, at, only, after: text },
        before: before.text,
        people: [
          userEntityRef,
          ...proposedBy,
          ...(await this.#peopleOf(seen, ref, replaces)),
        ],
      },
    );
    const revision =
      text.trim() === '' ? '' : rego.revisionOf({ name: keys.text, text });
    await changes.add(
      store.clusterUid,
      keyOf(ref),
      { at, author: userEntityRef, revision, policy: text },
      origins,
    );
    return this.#read(ref, seen, signal);
  }

  /** Who is behind the rules of a pipeline that is gone. They stay behind them in the new one. */
  async #peopleOf(
    { store }: SeenPipeline,
    { namespace }: PipelineRef,
    pipeline: string | undefined,
  ): Promise<string[]> {
    if (pipeline === undefined) return [];
    const { changes } = this.#options;
    const last = await changes.newest(store.clusterUid, {
      namespace,
      pipeline,
    });
    return Object.values(last?.origins ?? {}).flatMap(({ people }) => people);
  }

  /** Rejects if the text is not valid. Returns the names of its team rules. */
  async #check(policy: PolicyText, signal: AbortSignal): Promise<string[]> {
    const { rego } = this.#options;
    if (policy.text.trim() === '') return [];
    await rego.check(policy, signal);
    return (await rego.teamRules(policy, {}, signal)).map(({ name }) => name);
  }

  /** What the team rules of a draft would need if the caller saved it. Undefined if none would count. */
  async teamFacts(
    ref: PipelineRef,
    { text, only }: Pick<PolicyDraft, 'text'> & Pick<Edit, 'only'>,
    { store, credentials, signal }: Asked & Pick<SeenPipeline, 'store'>,
  ): Promise<TeamFacts | undefined> {
    const { platform, changes, callers, clock, settings } = this.#options;
    const { timeZone = 'UTC', unknownRequester } = settings;
    const policy = { name: policyKeys(ref.name).text, text };
    const names = await this.#check(policy, signal);
    if (names.length === 0) return undefined;
    const now = clock.now();
    const frame = await frameOf(platform, ref, { now, timeZone, signal });
    // What a program tries comes from Git, and such rules never count.
    const { person } = await callers.resolve(credentials, {});
    if (!frame || !person) return undefined;
    const { files } = await store.readPolicies(ref.namespace);
    const origins = nextOrigins(
      await changes.newest(store.clusterUid, keyOf(ref)),
      {
        ...{ names, only, before: draftIn(files, ref).text, after: text },
        people: [person.userEntityRef],
        at: now.toISOString(),
      },
    );
    return { frame, origins, trustsUnknown: unknownRequester === 'allow' };
  }

  async #assertTested(
    keys: ReturnType<typeof policyKeys>,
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

  /** Runs the tests of a draft, and judges past gates or a pasted proposal with it. Changes nothing. */
  async try(
    ref: PipelineRef,
    draft: PolicyDraft & { proposal?: string; gates?: number },
    asked: Asked,
  ): Promise<PolicyTrial> {
    const { credentials, signal } = asked;
    const { rego, cases, platform } = this.#options;
    const { store, editable } = await seePipeline(
      this.#options,
      ref,
      credentials,
    );
    assertIn([ref], editable, agentWorkloadPipelineGovernPermission);
    const keys = policyKeys(ref.name);
    const policy = { name: keys.text, text: draft.text };
    const tests = { name: keys.tests, text: draft.tests };
    try {
      const decision = await rego.check(policy, signal);
      const team = await this.teamFacts(ref, draft, { ...asked, store });
      return {
        ...warningsAbout(draft.text, decision),
        tests: draft.tests.trim()
          ? await runTests(rego, policy, tests, signal)
          : [],
        past: await replay(
          rego,
          policy,
          cases.newest(
            store.clusterUid,
            keyOf(ref),
            draft.gates ?? USUAL_GATES,
          ),
          signal,
          { team, platform: (await platformRules(platform)).rules },
        ),
        ...(draft.proposal?.trim() && {
          proposed: await this.#judge(policy, draft.proposal, {
            pipeline: { clusterUid: store.clusterUid, ...keyOf(ref) },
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

  /** Judges a proposal as if the last gate had it now. */
  async #judge(
    policy: PolicyText,
    text: string,
    {
      pipeline,
      signal,
      team,
    }: { pipeline: PipelineId; signal: AbortSignal; team?: TeamFacts },
  ): Promise<PolicyTrial['proposed']> {
    const reading = parseProposal(text);
    if ('problem' in reading) {
      throw new InputError(`The proposal is not valid: ${reading.problem}`);
    }
    const { actions, confidence, confidenceBasis } = reading.proposal;
    const { rego, platform, cases, passes, clock, settings } = this.#options;
    const last = cases.newest(pipeline.clusterUid, pipeline, 1);
    const { value: [known] = [] } = await last.next();
    if (!known) {
      throw new InputError(
        'No gate of this pipeline has ended yet. Run it once, so that the portal knows what a policy sees',
      );
    }
    const now = localTime(clock.now(), settings.timeZone ?? 'UTC');
    const input = {
      ...known.input,
      now,
      actions: policyActions(actions),
      confidence,
      confidenceBasis,
    };
    const said = await platform.evaluate(input, { signal });
    const gate = {
      ...known,
      input,
      platform: said,
      forPeople: [],
      at: now.iso,
    };
    const today = dayIn(now.iso, now.timeZone);
    const spent = team && (await passes.spentBetween(pipeline, [today, today]));
    const again = judgeAgain(rego, policy, [[gate]], { signal, team, spent });
    const { value: judged } = await again.next();
    if (!judged) return undefined;
    const { verdict, actionVerdicts = '', reasons } = judged.joined;
    return { verdict, actionVerdicts, reasons, notes: proposalNotes(text) };
  }
}

function warningsAbout(
  text: string,
  decision: unknown,
): Pick<PolicyTrial, 'warnings'> {
  const warnings = policyWarnings(text, decision);
  return warnings.length > 0 ? { warnings } : {};
}
