import { getArchivedKind, redactText, type AttemptRecord } from '../../core';

/** The permissions of a recipient are unknown, so a notification quotes no value or log of a connected run. */
export function toPublicText(run: AttemptRecord, message: string): string {
  const isPublic = !getArchivedKind(run).usesConnection;
  return redactText(
    message,
    { values: isPublic, logs: isPublic },
    'open the run for details',
  );
}
