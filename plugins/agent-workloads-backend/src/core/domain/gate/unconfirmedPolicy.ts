import type { PolicyVerdict } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { truncate } from '../text';
import { withholdAutoApproval } from '../rules/withholdAutoApproval';

/** Why OPA may decide differently than the engine that a policy was written for. */
export interface UpgradeFinding {
  line?: number;
  message: string;
  /** True if OPA can't compile the policy, so that confirming it wouldn't help. */
  isError?: boolean;
}

export const UNCONFIRMED_POLICY_CODE = 'policy-unconfirmed';

/** The message of a reason has room for this many. */
const MAX_LINES = 10;

/** E.g. "refunds.rego may decide differently since the upgrade (lines 4, 9)". */
export function summarizeFindings(
  file: string,
  findings: readonly UpgradeFinding[],
): string {
  const lines = [...new Set(findings.flatMap(({ line }) => line ?? []))];
  const list = lines.slice(0, MAX_LINES).join(', ');
  const more = lines.length > MAX_LINES ? ' and more' : '';
  const place = ` (${lines.length === 1 ? 'line' : 'lines'} ${list}${more})`;
  const effect = findings.some(({ isError }) => isError)
    ? "doesn't compile"
    : 'may decide differently';
  return `${truncate(file, 64)} ${effect} since the upgrade${
    list ? place : ''
  }`;
}

/** A finding without a line names a gate, which not everybody who sees the policy may read. */
export function hideGates(
  findings: readonly UpgradeFinding[],
): UpgradeFinding[] {
  const inText = findings.filter(({ line, isError }) => line || isError);
  return inText.length === findings.length
    ? inText
    : [...inText, { message: 'It decides differently at a past gate.' }];
}

/** `policy.file` has no page of its own, so one text says everything. */
export function describePlatformFindings(
  { file, revision }: { file: string; revision: string },
  findings: readonly UpgradeFinding[],
): string {
  const summary = summarizeFindings(file, findings);
  return [
    `The platform policy ${summary}, so nothing is auto-approved.`,
    findings.some(({ isError }) => isError)
      ? 'Correct it.'
      : `Correct it, or confirm it: set agentWorkloads.policy.confirmedRevision to ${revision}.`,
    ...findings.map(({ line, message }) =>
      line ? `Line ${line}: ${message}` : message,
    ),
  ].join(' ');
}

/** Keeps the denials of a verdict, and leaves everything else to people. Without a verdict, that is everything. */
export function withholdApprovals(
  verdict: PolicyVerdict = { verdict: 'review', reasons: [] },
  { file, findings }: { file: string; findings: readonly UpgradeFinding[] },
): PolicyVerdict {
  const reason = {
    code: UNCONFIRMED_POLICY_CODE,
    message: `The policy ${summarizeFindings(
      file,
      findings,
    )}, so a denial may be missing.`,
    wouldPass: "The policy's owner confirms or corrects it.",
  };
  return withholdAutoApproval(verdict, [reason]);
}
