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

/** The rule that makes a policy strict. */
export const STRICT_ERRORS_RULE = 'strict_errors';

/** An error that stops auto-approval. */
export const POLICY_ERROR_CODE = 'policy-error';
/** An error in a policy that isn't strict. It changes no verdict. */
export const IGNORED_ERROR_CODE = 'policy-error-ignored';

/** A gate has room for only eight reasons. */
export const MAX_POLICY_ERRORS = 3;
const MAX_MESSAGE_LENGTH = 256;

const PLACE_PATTERN =
  /^(?:Error|Ignored an error) in (.+?)(?:, line (\d+), column \d+)?: /;

/** A mistake such as `"true"` must not turn the setting off. */
export function isStrictSetting(value: unknown): boolean {
  return value !== undefined && value !== false;
}

export function isPolicyError({ code }: Pick<PolicyReason, 'code'>): boolean {
  return code === POLICY_ERROR_CODE || code === IGNORED_ERROR_CODE;
}

export function toErrorReason(
  { file, line, column = 1, message }: PolicyError,
  { isStrict }: { isStrict: boolean },
): PolicyReason {
  const place = line ? `${file}, line ${line}, column ${column}` : file;
  const text = `${
    isStrict ? 'Error' : 'Ignored an error'
  } in ${place}: ${message}`;
  return {
    code: isStrict ? POLICY_ERROR_CODE : IGNORED_ERROR_CODE,
    // Functions quote their arguments, and PostgreSQL refuses some control characters.
    message: truncate(
      `${text.replace(/\p{Cc}+/gu, ' ').replace(/\.$/, '')}.`,
      MAX_MESSAGE_LENGTH,
    ),
  };
}

/** A gate stores only the code and the message of a reason, so this reads back what `toErrorReason` wrote. */
export function getErrorPlace({
  message,
}: PolicyReason): Pick<PolicyError, 'file' | 'line'> {
  const [, file = '', line] = PLACE_PATTERN.exec(message) ?? [];
  return { file, line: line ? Number(line) : undefined };
}

/** Keeps the first error of each line. */
export function dedupeErrors(errors: readonly PolicyReason[]): PolicyReason[] {
  const byPlace = new Map<string, PolicyReason>();
  for (const error of errors) {
    const { file, line } = getErrorPlace(error);
    const key = line ? `${file}:${line}` : error.message;
    if (!byPlace.has(key)) byPlace.set(key, error);
  }
  return [...byPlace.values()];
}

/** Adds errors to a verdict. Unless all of them are ignored, the verdict keeps only its denials. */
export function applyPolicyErrors(
  verdict: PolicyVerdict,
  added: readonly PolicyReason[],
): PolicyVerdict {
  if (added.length === 0) return verdict;
  const all = [...(verdict.errors ?? []), ...added];
  const isBlocking = ({ code }: PolicyReason) => code === POLICY_ERROR_CODE;
  const errors = dedupeErrors([...all.filter(isBlocking), ...all]).slice(
    0,
    MAX_POLICY_ERRORS,
  );
  const blocking = errors.filter(isBlocking);
  return blocking.length > 0
    ? withholdAutoApproval({ ...verdict, errors }, blocking)
    : { ...verdict, errors };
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
