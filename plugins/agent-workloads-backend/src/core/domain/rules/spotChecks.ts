import type { GateLink } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { AutoApproval, TeamRule } from './teamRule';

/** The actions of one rule at a gate that people decide instead of the rule. */
export interface SpotCheck {
  rule: string;
  acceptedRate: number;
  link: GateLink;
  actionIds: readonly string[];
  /** How many of them people rejected, sent back, excluded or edited. */
  rejected: number;
}

const GATES_PER_SPOT_CHECK = 10;
/** A rule is judged by this many of its newest spot checks. */
export const SPOT_CHECK_WINDOW = 30;
/** At a steady 2%, one or two of 30 fail by chance too often to mean anything. */
const MIN_FAILED_CHECKS = 3;

export function isDrawnForSpotCheck(draw: number): boolean {
  return draw % GATES_PER_SPOT_CHECK === 0;
}

/** An action counts for every rule that matches it. Otherwise, an overlapping rule would take over from a paused one. */
export function listSpotChecks(facts: {
  rules: readonly TeamRule[];
  actions: ReadonlyArray<{ id: string }>;
  autoApprovals: readonly AutoApproval[];
  link: GateLink;
  paused?: { has(rule: string): boolean };
}): SpotCheck[] {
  const { actions, autoApprovals, link, paused } = facts;
  const rules = facts.rules.filter(
    ({ name, origin }) =>
      origin?.acceptedRate !== undefined && !paused?.has(name),
  );
  const ids = autoApprovals
    .filter(({ rule }) => rules.some(({ name }) => name === rule))
    .flatMap(({ index }) => actions[index]?.id ?? []);
  return rules
    .map(rule => ({
      rule: rule.name,
      acceptedRate: rule.origin?.acceptedRate ?? 0,
      link,
      actionIds: ids.filter(id => rule.actions.includes(id)),
      rejected: 0,
    }))
    .filter(({ actionIds }) => actionIds.length > 0);
}

export function summarizeSpotChecks(checks: readonly SpotCheck[]): {
  actions: number;
  rejected: number;
  failed: SpotCheck[];
} {
  return {
    actions: checks.reduce((sum, check) => sum + check.actionIds.length, 0),
    rejected: checks.reduce((sum, check) => sum + check.rejected, 0),
    failed: checks.filter(check => check.rejected > 0),
  };
}

/** True if people object clearly more often than the rule's authors accepted. */
export function shouldPause(
  checks: readonly SpotCheck[],
  acceptedRate: number,
): boolean {
  const { actions, rejected, failed } = summarizeSpotChecks(checks);
  // Three times a high rate could never be reached.
  const tolerated = Math.min(3 * acceptedRate, (1 + acceptedRate) / 2);
  return failed.length >= MIN_FAILED_CHECKS && rejected >= tolerated * actions;
}
