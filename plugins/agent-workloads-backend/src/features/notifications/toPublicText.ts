import type { AgentWorkloadStatus } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { redactText } from '../../core/domain/run/masking/redactText';
import { plain } from '../../core/domain/run/masking/RunMessage';
import { getArchivedKind } from '../../core/domain/run/runKind';
import { readStatusMessage } from '../../core/domain/workload/messageKinds';
import { describeCauseKind } from '../../core/domain/workload/stepCause';
import type { AttemptRecord } from '../../core/storage/history/records';

/** A message about these that quotes nothing needs no addition. */
const SELF_EXPLAINING_KINDS = ['ExitCode', 'MissingTemplate'];
const NOTHING_DISCLOSED = { values: false, logs: false };
const HINT = 'open the run for details';

/**
 * The permissions of a recipient are unknown, so a notification quotes no value or log of a connected run. If `message`
 * says why the run failed or a step is blocked, the kind of cause takes their place.
 */
export function toPublicText(
  run: AttemptRecord,
  message: string,
  status: AgentWorkloadStatus = run.status,
): string {
  if (!getArchivedKind(run).usesConnection) return message;
  const isAboutCause =
    status.phase === 'Failed'
      ? message === status.message
      : message.startsWith('Step ');
  const kind = isAboutCause ? describeCauseKind(status) : undefined;
  const hint = kind ?? HINT;
  const text = redactText(
    readStatusMessage(status, message),
    NOTHING_DISCLOSED,
    hint,
  );
  const isClear =
    text.endsWith(hint) ||
    SELF_EXPLAINING_KINDS.includes(status.causeKind ?? '');
  return kind && !isClear ? `${text} (${kind})` : text;
}

/** Like {@link toPublicText}, for the reason why a gate ended. */
export function toPublicReason(run: AttemptRecord, reason: string): string {
  return getArchivedKind(run).usesConnection
    ? redactText(plain(reason), NOTHING_DISCLOSED, HINT)
    : reason;
}
