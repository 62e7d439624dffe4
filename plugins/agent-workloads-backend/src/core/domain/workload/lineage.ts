import { listChangedValues, type AttemptValues } from './attemptValues';

/** Who chose some values. */
export interface Authorship {
  /** Who launched or scheduled them, or ran them again. Like an attempt's requester, they can't approve it. */
  authors: string[];
  /** Set if one of them is unknown, and so may be one of the approvers. */
  hasUnknownAuthor?: true;
}

/**
 * What an attempt inherits from its schedule and from the earlier attempts with the same values, whichever button or field
 * started them. It is derived when the attempt starts, and sealed with it.
 */
export interface Lineage extends Authorship {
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
  /** Undefined for a first attempt that inherits nothing, and for one that 0.7.0 or an earlier release started. */
  lineage?: Lineage;
}

/** What is known of a workload's attempts. */
export interface AttemptHistory {
  /** Newest first. */
  attempts: readonly KnownAttempt[];
  /** Of the workload. */
  createdAt: string;
  isConnected: boolean;
  /** What the first attempt inherits from its schedule. */
  scheduled?: Authorship;
}

/** The lineage of an attempt, from the attempts before it. */
export function deriveLineage(
  current: AttemptValues & { attempt: number },
  history: AttemptHistory,
): Lineage {
  const { attempts, isConnected, scheduled } = history;
  if (current.attempt === 1) return scheduled ?? { authors: [] };
  const earlier = attempts.filter(each => each.attempt < current.attempt);
  const [last] = earlier;
  // Values that are changed back get their authors again.
  const same = earlier.filter(each => keepsValues(each, current, isConnected));
  const lineage = addAuthors(
    last && last === same[0] ? inheritLineage(last, history) : { authors: [] },
    joinAuthors(same.flatMap(each => listAuthorships(each, history))),
  );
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

/** What the next attempt takes from `last` if it repeats its values, apart from the requester. */
function inheritLineage(last: KnownAttempt, history: AttemptHistory): Lineage {
  const { isCompleted, beganAt } = last;
  const lineage = resolveLineage(last, history);
  // A completed attempt has replaced the work of the runs before it.
  const since = isCompleted ? beganAt : (lineage.since ?? beganAt);
  return { ...lineage, since };
}

/** A retry can't change any value, so its requester has chosen none. */
function listAuthorships(
  { attempt, lineage, requester, isRetry }: KnownAttempt,
  { scheduled }: AttemptHistory,
): Array<Authorship | undefined> {
  return [
    attempt === 1 ? scheduled : undefined,
    lineage,
    isRetry ? undefined : toAuthorship(requester),
  ];
}

/** Makes a requester an author. Undefined stands for somebody unknown. */
export function toAuthorship(requester: string | undefined): Authorship {
  return requester === undefined
    ? { authors: [], hasUnknownAuthor: true }
    : { authors: [requester] };
}

export function joinAuthors(
  all: ReadonlyArray<Authorship | undefined>,
): Authorship {
  return {
    authors: [...new Set(all.flatMap(each => each?.authors ?? []))],
    ...(all.some(each => each?.hasUnknownAuthor) && { hasUnknownAuthor: true }),
  };
}

function addAuthors(lineage: Lineage, other: Authorship | undefined): Lineage {
  return { ...lineage, ...joinAuthors([lineage, other]) };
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
