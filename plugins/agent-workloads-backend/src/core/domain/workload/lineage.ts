import { listChangedValues, type AttemptValues } from './attemptValues';

/**
 * What an attempt inherits from the earlier attempts with the same values, whichever button or field started them. It is
 * derived when the attempt starts, and sealed with it.
 */
export interface Lineage {
  /** Who launched these values or ran them again. Like the attempt's requester, they can't approve it. */
  authors: string[];
  /** Set if one of them is unknown, and so may be one of the approvers. */
  hasUnknownAuthor?: true;
  /** When the values first started, or were last put into effect. Absent if this attempt is the first to start them. */
  since?: string;
  /** Set if earlier attempts were missing or weren't read. `since` is then the workload's creation. */
  isIncomplete?: true;
}

/** An attempt, as far as the archive or the cluster still tells. */
export interface KnownAttempt extends AttemptValues {
  attempt: number;
  /** Undefined if unknown. */
  requester?: string;
  isRetry?: boolean;
  /** True if it is known to have got a Workflow. */
  hasStarted?: boolean;
  /** When it got its Workflow or was retried. If that is unknown, a time before it. */
  beganAt: string;
  isCompleted?: boolean;
  /** Undefined for a first attempt, and for one that 0.7.0 or an earlier release started. */
  lineage?: Lineage;
}

/** What is known of a workload's attempts. */
export interface AttemptHistory {
  /** Newest first. */
  attempts: readonly KnownAttempt[];
  /** Of the workload. */
  createdAt: string;
  isConnected: boolean;
}

/** The lineage of an attempt, from the attempts before it. */
export function deriveLineage(
  current: AttemptValues & { attempt: number },
  history: AttemptHistory,
): Lineage {
  const last = history.attempts.find(each => each.attempt < current.attempt);
  const lineage =
    last && keepsValues(last, current, history.isConnected)
      ? inheritLineage(last, history)
      : { authors: [] };
  if ((last?.attempt ?? 0) === current.attempt - 1) return lineage;
  // Whoever asked for a missing attempt may have chosen the values.
  return {
    ...lineage,
    hasUnknownAuthor: true,
    since: history.createdAt,
    isIncomplete: true,
  };
}

/** The lineage of an attempt that has started. It is derived again if the sealed one is missing or incomplete. */
export function resolveLineage(
  known: KnownAttempt,
  history: AttemptHistory,
): Lineage {
  const sealed = known.lineage;
  if (sealed && !sealed.isIncomplete) return sealed;
  return addAuthors(deriveLineage(known, history), sealed);
}

/** The lineage of the attempt that repeats the values of `last`. */
function inheritLineage(last: KnownAttempt, history: AttemptHistory): Lineage {
  const { requester, isRetry, isCompleted, beganAt } = last;
  const lineage = resolveLineage(last, history);
  // A completed attempt has replaced the work of the runs before it.
  const since = isCompleted ? beganAt : lineage.since ?? beganAt;
  // A retry can't change any value, so its requester has chosen none.
  return addAuthors(
    { ...lineage, since },
    isRetry ? undefined : toAuthorship(requester),
  );
}

/** Makes a requester an author. Undefined stands for somebody unknown. */
export function toAuthorship(requester: string | undefined): Lineage {
  return requester === undefined
    ? { authors: [], hasUnknownAuthor: true }
    : { authors: [requester] };
}

function addAuthors(lineage: Lineage, other: Lineage | undefined): Lineage {
  return {
    ...lineage,
    authors: [...new Set([...lineage.authors, ...(other?.authors ?? [])])],
    ...(other?.hasUnknownAuthor && { hasUnknownAuthor: true }),
  };
}

/** True unless somebody chose another value. An edit of the pipeline's own values is nobody's choice for this run. */
function keepsValues(
  earlier: AttemptValues,
  later: AttemptValues,
  isConnected: boolean,
): boolean {
  const [before, after] = [earlier, later].map(
    ({ spec }) => spec.orchestration.workflowTemplateRef.name,
  );
  return (
    before === after &&
    !listChangedValues(earlier, later, isConnected).some(
      ({ isChosen }) => isChosen,
    )
  );
}
