import type { StepReport } from '../contract/result';
import { truncate } from '../text';
import type { NewCondition } from './conditions';

const MAX_LISTED_IDS = 5;

const ACTIONS_FAILED_MESSAGE = 'Approved actions failed';
const OUTCOME_UNKNOWN_MESSAGE = 'The outcome of these actions is unknown';

/** Condition reason for when the steps stayed within the approval, but did not complete every action. */
export const ACTIONS_FAILED = 'ActionsFailed';

/** How the results differ from what was approved. */
export function findResultProblems(
  approved: ReadonlySet<string>,
  reports: readonly StepReport[],
): string[] {
  return [
    ...findResultViolations(approved, reports),
    ...describeFailedActions(approved, reports),
    ...reports.flatMap(({ perhapsDone }) =>
      perhapsDone
        ? `${OUTCOME_UNKNOWN_MESSAGE}: ${formatIdList(
            new Set(perhapsDone),
          )}. Check whether they ran`
        : [],
    ),
  ];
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
    ? [`${ACTIONS_FAILED_MESSAGE}: ${failed.size} of ${approved.size}${rest}`]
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
  problems: readonly string[] = [],
): NewCondition[] {
  if (problems.length === 0) return [];
  const onlyFailures = problems.every(problem =>
    [ACTIONS_FAILED_MESSAGE, OUTCOME_UNKNOWN_MESSAGE].some(start =>
      problem.startsWith(start),
    ),
  );
  const reason = onlyFailures ? ACTIONS_FAILED : 'ResultDiffers';
  const message = problems.join('. ');
  return [{ type: 'ResultDiffers', status: 'True', reason, message }];
}
