import type { AgentWorkloadStatus } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { sha256Hex } from '../digest';
import { recognizeMessage } from '../run/masking/redactText';
import { plain, type RunMessage } from '../run/masking/RunMessage';
import { STEP_RETRIED } from '../run/retriedStep';
import { truncate } from '../text';
import { STEP_BLOCKED } from './blockedStep';
import { DECISION_UNDONE, STEP_FAILED } from './standing';

/** What a status says about its messages. */
export type MessageSource = Pick<
  AgentWorkloadStatus,
  'messageKinds' | 'conditions'
>;

const MAX_MESSAGE_LENGTH = 1024;
const MAX_UNQUOTED_LENGTH = 300;

/** Reasons of the conditions that can repeat what a step said. */
const STEP_REASONS = [
  'RunFailed',
  STEP_BLOCKED,
  STEP_RETRIED,
  STEP_FAILED,
  DECISION_UNDONE,
];

/** The kinds of the messages in `status`. A condition that this reconcile hasn't `written` keeps the one that it had. */
export function buildMessageKinds(
  written: readonly RunMessage[],
  { message = '', conditions = [], messageKinds = [] }: AgentWorkloadStatus,
): AgentWorkloadStatus['messageKinds'] {
  const entries = written.map(each => ({
    digest: computeMessageDigest(truncate(each.message, MAX_MESSAGE_LENGTH)),
    kind: each.kind,
    ...(each.kind !== 'Plain' && {
      unquoted: truncate(each.unquoted, MAX_UNQUOTED_LENGTH),
    }),
  }));
  const aboutSteps = conditions
    .filter(({ type }) => type === 'Succeeded' || type === 'ResultDiffers')
    .map(condition => condition.message);
  return [...new Set([message, ...aboutSteps])]
    .map(computeMessageDigest)
    .flatMap(
      digest =>
        [...entries, ...messageKinds].find(each => each.digest === digest) ??
        [],
    );
}

/** Undefined if the message has changed since its kind was stored, as when a replica of 0.8.0 wrote it. */
export function findStoredMessage(
  { messageKinds }: MessageSource,
  message: string,
): RunMessage | undefined {
  const digest = computeMessageDigest(message);
  const entry = messageKinds?.find(each => each.digest === digest);
  return entry && { message, kind: entry.kind, unquoted: entry.unquoted ?? '' };
}

/** The message of a status or of one of its conditions, with its kind. If none is stored, a condition's reason serves as one. */
export function readStatusMessage(
  status: MessageSource,
  message: string,
): RunMessage {
  const stored = findStoredMessage(status, message);
  if (stored) return stored;
  const isPlain = status.conditions?.some(
    condition =>
      !STEP_REASONS.includes(condition.reason) &&
      (message === condition.message ||
        message.startsWith(`${condition.message.replace(/\.$/, '')}. `)),
  );
  return isPlain ? plain(message) : recognizeMessage(message);
}

function computeMessageDigest(message: string): string {
  return sha256Hex(message).slice(0, 16);
}
