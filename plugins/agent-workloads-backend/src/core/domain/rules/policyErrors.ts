import type {
  PolicyReason,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { truncate } from '../text';
import { withholdAutoApproval } from './withholdAutoApproval';

/** Something went wrong in a policy, but it still had a verdict. A denial may be missing from that. */
export interface PolicyError {
  file: string;
  line?: number;
  column?: number;
  message: string;
}

/** The reason code of an error, which stops auto-approval. */
export const POLICY_ERROR_CODE = 'policy-error';

/** A gate has room for only eight reasons. */
export const MAX_POLICY_ERRORS = 3;
const MAX_MESSAGE_LENGTH = 256;

const PLACE_PATTERN = /^Error in .+?, line \d+/;

/** Gates that ended up to 0.8.0 can have an error that changed no verdict. */
export function isPolicyError({ code }: Pick<PolicyReason, 'code'>): boolean {
  return code === POLICY_ERROR_CODE || code === 'policy-error-ignored';
}

export function toErrorReason({
  file,
  line,
  column = 1,
  message,
}: PolicyError): PolicyReason {
  const place = line ? `${file}, line ${line}, column ${column}` : file;
  const text = `Error in ${place}: ${message}`;
  return {
    code: POLICY_ERROR_CODE,
    // Functions quote their arguments, and PostgreSQL refuses some control characters.
    message: truncate(
      `${text.replace(/\p{Cc}+/gu, ' ').replace(/\.$/, '')}.`,
      MAX_MESSAGE_LENGTH,
    ),
  };
}

/** Keeps the first error of each line. */
export function dedupeErrors(errors: readonly PolicyReason[]): PolicyReason[] {
  const byPlace = new Map<string, PolicyReason>();
  for (const error of errors) {
    const [key = error.message] = PLACE_PATTERN.exec(error.message) ?? [];
    if (!byPlace.has(key)) byPlace.set(key, error);
  }
  return [...byPlace.values()];
}

/** Adds errors to a verdict. It then keeps only its denials, because an error may hide another one. */
export function applyPolicyErrors(
  verdict: PolicyVerdict,
  added: readonly PolicyReason[],
): PolicyVerdict {
  if (added.length === 0) return verdict;
  const errors = dedupeErrors([...(verdict.errors ?? []), ...added]).slice(
    0,
    MAX_POLICY_ERRORS,
  );
  return withholdAutoApproval({ ...verdict, errors }, errors);
}

/** What a gate waits for if an error stops auto-approval, and no person can decide instead. */
export function describeErrorBlock(
  { mode }: { mode: string },
  { reasons = [] }: { reasons?: readonly PolicyReason[] } = {},
): string | undefined {
  const error = reasons.find(({ code }) => code === POLICY_ERROR_CODE);
  return mode === 'Policy' && error
    ? `the policy’s approval, which it can't give after an error. ${error.message}`
    : undefined;
}
