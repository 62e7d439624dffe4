import type {
  PolicyInput,
  PolicyReason,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import {
  applyPolicyErrors,
  toErrorReason,
  type PolicyError,
} from '../domain/rules/policyErrors';
import { findVerdictErrors } from './findVerdictErrors';
import { parsePolicyDecision } from './parsePolicyDecision';

/** The value of a rule, and the functions that failed on the way to it. */
export interface RuleOutcome {
  value?: unknown;
  failures: PolicyError[];
}

/** What an engine found out about a policy for one input. It has the rules that it was asked for. */
export interface GateOutcomes {
  file: string;
  decision?: RuleOutcome;
  teamRules?: RuleOutcome;
  invalidConstants?: PolicyError[];
}

/** Turns the outcomes of any engine into a verdict that allows for their errors. Throws if there is no valid decision. */
export function readVerdict(
  outcomes: GateOutcomes,
  input: PolicyInput,
): PolicyVerdict {
  const { value } = outcomes.decision ?? {};
  const errors = listErrorReasons(outcomes, input);
  // Without a default, a failed function takes the whole decision with it.
  const isLost = value === undefined && errors.length > 0;
  return applyPolicyErrors(
    isLost ? { verdict: 'review', reasons: [] } : parsePolicyDecision(value),
    errors,
  );
}

export function listErrorReasons(
  outcomes: GateOutcomes,
  input: Partial<PolicyInput>,
): PolicyReason[] {
  const { file, decision, teamRules, invalidConstants = [] } = outcomes;
  return [
    ...invalidConstants,
    ...[decision, teamRules].flatMap(rule => rule?.failures ?? []),
    ...findVerdictErrors(decision?.value, input, file),
  ].map(toErrorReason);
}
