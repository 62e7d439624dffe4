import type { Approval } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { canonicalJson } from '../../core/domain/digest';

/** The first of these states that any gate has is the state of the request. */
const PRECEDENCE: ReadonlyArray<Approval['state']> = [
  'Rejected',
  'SentBack',
  'Expired',
  'Failed',
  'Waiting',
  'Pending',
];

/** Joins the answers of parallel gates that show one proposal. The caller gets only what all of them approved in the same form. */
export function mergeApprovals(
  first: Approval,
  others: readonly Approval[],
): Approval {
  const all = [first, ...others];
  const comments = all.flatMap(answer => answer.comments);
  const [blocking] = PRECEDENCE.flatMap(state =>
    all.filter(answer => answer.state === state),
  );
  if (blocking) return { ...blocking, comments };
  const serialize = ({ id, parameters }: Approval['actions'][number]) =>
    canonicalJson({ id, parameters });
  const forms = others.map(({ actions }) => new Set(actions.map(serialize)));
  const isAgreed = (action: Approval['actions'][number]) =>
    forms.every(approved => approved.has(serialize(action)));
  const disputed = first.actions.filter(action => !isAgreed(action));
  return {
    ...first,
    mayProceed: all.every(({ mayProceed }) => mayProceed),
    by: [...new Set(all.flatMap(({ by }) => by))],
    comments,
    actions: first.actions.filter(isAgreed),
    excluded: [...(first.excluded ?? []), ...disputed.map(({ id }) => id)],
  };
}
