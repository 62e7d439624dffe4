import type {
  GateLink,
  PolicyDraft,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { upsertTeamRule } from './domain/editRules';
import type { AuthorizedPolicies } from './AuthorizedPolicies';
import type { PolicyCallOptions, PipelineRef } from './authorizePipelineRead';

/** A rule with its tests, and the gates that it was inferred from. */
export interface NewRule extends PolicyDraft {
  name: string;
  title: string;
  gates: GateLink[];
  /** Absent in requests that an earlier version stored. */
  acceptedRate?: number;
}

/** Adds the rule to the policy and saves it with the caller's permissions. */
export async function addRule(
  policies: Pick<AuthorizedPolicies, 'read' | 'write'>,
  ref: PipelineRef,
  { rule, proposedBy }: { rule: NewRule; proposedBy?: string[] },
  options: PolicyCallOptions,
): Promise<void> {
  const saved = await policies.read(ref, options);
  const { version, problem } = saved;
  const { name, gates, acceptedRate } = rule;
  if (problem) throw new Error(problem);
  await policies.write(
    ref,
    { ...upsertTeamRule(saved, rule), version },
    options,
    {
      changedRule: { name, gates, acceptedRate },
      proposedBy,
    },
  );
}
