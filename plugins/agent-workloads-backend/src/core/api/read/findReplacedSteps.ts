import type { AttemptRecord } from '../../storage/history/records';

type Attempt = Pick<AttemptRecord, 'workflow' | 'nodes' | 'replacedSteps'>;

/** The steps of an attempt whose logs and files the `next` one overwrites, whether Backstage or Argo retried it. */
export function findReplacedSteps(
  attempt: Attempt,
  next: Attempt | undefined,
): AttemptRecord['replacedSteps'] {
  if (!next?.workflow) return attempt.replacedSteps;
  // A retry stores its steps before it resets the Workflow, which can fail. Run again may have followed instead.
  if (next.workflow.uid !== attempt.workflow?.uid) return undefined;
  if (attempt.replacedSteps) return attempt.replacedSteps;
  const starts = new Map(
    listTries(next).map(({ id, startedAt }) => [id, startedAt]),
  );
  return Object.fromEntries(
    listTries(attempt)
      .filter(({ id, startedAt }) => starts.get(id) !== startedAt)
      .map(({ id }) => [id, {}]),
  );
}

function listTries({
  nodes,
}: Attempt): Array<{ id: string; startedAt?: string }> {
  return nodes.flatMap(node => [node, ...(node.tries ?? [])]);
}
