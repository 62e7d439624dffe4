import type {
  PolicyInput,
  PolicyReason,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import {
  applyPolicyErrors,
  isStrictSetting,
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
  strict?: RuleOutcome;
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
  const [cause] = errors;
  if (value === undefined && cause) {
    // Without a default, a failed function takes the whole decision with it.
    if (isStrict(outcomes))
      return applyPolicyErrors({ verdict: 'review', reasons: [] }, errors);
    throw new Error(
      `The policy has no decision for this input. ${cause.message}`,
    );
  }
  return applyPolicyErrors(parsePolicyDecision(value), errors);
}

export function listErrorReasons(
  outcomes: GateOutcomes,
  input: Partial<PolicyInput>,
): PolicyReason[] {
  const { file, strict, decision, teamRules, invalidConstants = [] } = outcomes;
  const errors = [
    ...[decision, teamRules, strict].flatMap(rule => rule?.failures ?? []),
    ...findVerdictErrors(decision?.value, input, file),
  ];
  return [
    ...invalidConstants.map(error => toErrorReason(error, { isStrict: true })),
    ...errors.map(error =>
      toErrorReason(error, { isStrict: isStrict(outcomes) }),
    ),
  ];
}

/** A setting that was lost to a failed function counts as on. */
function isStrict({ strict }: GateOutcomes): boolean {
  return strict?.value === undefined
    ? Boolean(strict?.failures.length)
    : isStrictSetting(strict.value);
}
