import type { NodeView } from './api';

/** Returns the failed tries of a step that is being retried, and an empty list for any other step. @public */
export function failedTries({
  phase,
  tries = [],
}: Pick<NodeView, 'phase' | 'tries'>): NonNullable<NodeView['tries']> {
  // Argo calls the step running, also while it waits for the next try.
  return phase === 'Running'
    ? tries.filter(one => one.phase === 'Failed' || one.phase === 'Error')
    : [];
}
