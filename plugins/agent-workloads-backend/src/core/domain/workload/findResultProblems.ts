import type { StepReport } from '../contract/result';
import { truncate } from '../text';
import type { NewCondition } from './conditions';

const MAX_LISTED_IDS = 5;

/** Condition reason for when the steps stayed within the approval, but did not complete every action. */
export const ACTIONS_FAILED = 'ActionsFailed';

export interface ResultProblems {
  message: string;
  /** True if the steps are known to have stayed within the approval. */
  onlyFailures?: boolean;
}

/** How the results differ from what was approved. Undefined if they don't. */
export function findResultProblems(
  approved: ReadonlySet<string>,
  reports: readonly StepReport[],
): ResultProblems | undefined {
  const violations = findResultViolations(approved, reports);
  const message = [
    ...violations,
    ...describeFailedActions(approved, reports),
    ...reports.flatMap(({ perhapsDone }) =>
      perhapsDone
        ? `The outcome of these actions is unknown: ${formatIdList(
            new Set(perhapsDone),
          )}. Check whether they ran`
        : [],
    ),
  ].join('. ');
  return message ? { message, onlyFailures: !violations.length } : undefined;
}

/** A step can report a failed action and still succeed. */
function describeFailedActions(
  approved: ReadonlySet<string>,
  reports: readonly StepReport[],
): string[] {
  const all = reports.flatMap(({ result }) => result.done);
  const done = new Set(all.filter(({ ok }) => ok).map(({ id }) => id));
  const failed = new Set(
    all.map(({ id }) => id).filter(id => approved.has(id) && !done.has(id)),
  );
  const unreported = [...approved].filter(
    id => !done.has(id) && !failed.has(id),
  ).length;
  const rest =
    unreported > 0 ? `, and no step reported on ${unreported} more` : '';
  return failed.size > 0
    ? [`Approved actions failed: ${failed.size} of ${approved.size}${rest}`]
    : [];
}

/** Finds what the steps report but nobody approved, and what they did more than once. */
function findResultViolations(
  approved: ReadonlySet<string>,
  reports: readonly StepReport[],
): string[] {
  const done = new Set<string>();
  return reports.flatMap(({ step, result }) => {
    const unknown = new Set<string>();
    const repeated = new Set<string>();
    for (const { id, ok } of result.done) {
      if (!approved.has(id)) unknown.add(id);
      else if (ok && done.has(id)) repeated.add(id);
      // Steps may try an action again after it failed.
      if (ok) done.add(id);
    }
    return [
      'problem' in result &&
        `The file result.json of the step ${step} can't be read: ${result.problem}. Check what the step did, and fix the step`,
      unknown.size > 0 &&
        `The step ${step} ran actions that weren't approved, according to its result.json: ${formatIdList(
          unknown,
        )}. Undo them, and fix the step`,
      repeated.size > 0 &&
        `The step ${step} ran actions more than once, according to its result.json: ${formatIdList(
          repeated,
        )}. Undo the duplicates, and fix the step`,
    ].filter(problem => problem !== false);
  });
}

function formatIdList(ids: ReadonlySet<string>): string {
  const more = ids.size - MAX_LISTED_IDS;
  const names = [...ids].slice(0, MAX_LISTED_IDS).map(id => truncate(id, 64));
  return `${names.join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
}

/** The condition `ResultDiffers`. Only runs with a problem have it. */
export function buildResultDiffersCondition(
  problems?: ResultProblems,
): NewCondition[] {
  if (!problems) return [];
  const { message, onlyFailures } = problems;
  const reason = onlyFailures ? ACTIONS_FAILED : 'ResultDiffers';
  return [{ type: 'ResultDiffers', status: 'True', reason, message }];
}
