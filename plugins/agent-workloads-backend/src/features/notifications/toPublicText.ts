import { redactText } from '../../core/domain/run/masking/redactText';
import { getArchivedKind } from '../../core/domain/run/runKind';
import type { AttemptRecord } from '../../core/storage/history/records';

/** The permissions of a recipient are unknown, so a notification quotes no value or log of a connected run. */
export function toPublicText(run: AttemptRecord, message: string): string {
  const isPublic = !getArchivedKind(run).usesConnection;
  return redactText(
    message,
    { values: isPublic, logs: isPublic },
    'open the run for details',
  );
}
