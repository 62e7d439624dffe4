import type {
  GateLink,
  PolicyDraft,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ConflictError } from '@backstage/errors';
import { getRuleVersion, upsertTeamRule } from './domain/editRules';
import type { PipelineRef, PolicyContext } from './authorizePipelineRead';
import { loadPolicy, writePolicy } from './policies';

/** A rule with its tests, and the gates that it was inferred from. */
export interface NewRule extends PolicyDraft {
  name: string;
  title: string;
  gates: GateLink[];
  /** Absent if the replay had no evidence. */
  acceptedRate?: number;
  /** The version of the rule that it replaces. Absent in requests that an earlier version stored. */
  base?: string;
  /** False in requests from releases up to 0.2.0, whose form could miss rejections. */
  isReviewed?: false;
}

/** Adds the rule to the policy and saves it with the caller's permissions. */
export async function addRule(
  context: PolicyContext,
  ref: PipelineRef,
  { rule, proposedBy }: { rule: NewRule; proposedBy?: string[] },
): Promise<void> {
  const saved = await loadPolicy(context, ref);
  const { version, problem } = saved;
  const { name, gates, acceptedRate, isReviewed } = rule;
  if (problem) throw new Error(problem);
  // A request can wait for days, and must not undo what somebody did to the rule meanwhile.
  const expected = [rule.base, getRuleVersion(rule.text, name)];
  if (rule.base && !expected.includes(getRuleVersion(saved.text, name)))
    throw new ConflictError(
      'Somebody changed the rule for these actions after this one was requested. Nothing was changed. Request it again',
    );
  await writePolicy(
    context,
    ref,
    { ...upsertTeamRule(saved, rule), version },
    {
      changedRule: { name, gates, acceptedRate, isReviewed },
      proposedBy,
      addsRule: true,
    },
  );
}
