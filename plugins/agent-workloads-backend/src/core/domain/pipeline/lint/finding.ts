import type { LintProblem } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** A problem whose rule is known, see `LintProblem`. */
export type LintFinding = LintProblem & { rule: string };

/** A problem that makes runs fail, or lets them go past a gate. */
export function error(
  rule: string,
  path: string,
  message: string,
): LintFinding {
  return { severity: 'error', rule, path, message };
}

/** Advice. */
export function warning(
  rule: string,
  path: string,
  message: string,
): LintFinding {
  return { severity: 'warning', rule, path, message };
}
