import type { ResultReading } from '../contract/result';
import { fit } from '../text';
import type { NewCondition } from './conditions';

/** What a step says in its file `result.json`. */
export interface StepReport {
  nodeId: string;
  step: string;
  result: ResultReading;
  /** Only of the portal itself: ids of actions that may have run. */
  perhapsDone?: string[];
}

const MAX_NAMED = 5;

const FAILED = 'Approved actions failed';
const PERHAPS_DONE = 'The portal does not know how these actions ended';

/** The reason of the condition if the steps did nothing wrong, but could not do everything. */
export const ACTIONS_FAILED = 'ActionsFailed';

/** How the results differ from what was approved. */
export function resultProblems(
  approved: ReadonlySet<string>,
  reports: readonly StepReport[],
): string[] {
  return [
    ...forbiddenResults(approved, reports),
    ...failedActions(approved, reports),
    ...reports.flatMap(({ perhapsDone }) =>
      perhapsDone
        ? `${PERHAPS_DONE}: ${named(
            new Set(perhapsDone),
          )}. Check whether they ran`
        : [],
    ),
  ];
}

/** A step can report that an action failed, and still end well. */
function failedActions(
  approved: ReadonlySet<string>,
  reports: readonly StepReport[],
): string[] {
  const all = reports.flatMap(({ result }) => result.done);
  const done = new Set(all.filter(({ ok }) => ok).map(({ id }) => id));
  const failed = new Set(
    all.map(({ id }) => id).filter(id => approved.has(id) && !done.has(id)),
  );
  const silent = [...approved].filter(
    id => !done.has(id) && !failed.has(id),
  ).length;
  const rest = silent > 0 ? `, and no step reported on ${silent} more` : '';
  return failed.size > 0
    ? [`${FAILED}: ${failed.size} of ${approved.size}${rest}`]
    : [];
}

/** Finds what the steps report but nobody approved, and what they did more than once. */
function forbiddenResults(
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
      ...('problem' in result
        ? [
            `The file result.json of the step ${step} can't be read: ${result.problem}. Check what the step did, and correct its program`,
          ]
        : []),
      ...(unknown.size > 0
        ? [
            `The step ${step} did what nobody approved, as its result.json says: ${named(
              unknown,
            )}. Undo it, and correct the program of the step`,
          ]
        : []),
      ...(repeated.size > 0
        ? [
            `The step ${step} did actions more than once, as its result.json says: ${named(
              repeated,
            )}. Undo what is too much, and correct the program of the step`,
          ]
        : []),
    ];
  });
}

function named(ids: ReadonlySet<string>): string {
  const more = ids.size - MAX_NAMED;
  const names = [...ids].slice(0, MAX_NAMED).map(id => fit(id, 64));
  return `${names.join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
}

/** The condition `ResultDiffers`. Only runs with a problem have it. */
export function resultDiffers(
  problems: readonly string[] = [],
): NewCondition[] {
  return problems.length === 0
    ? []
    : [
        {
          type: 'ResultDiffers',
          status: 'True',
          reason: problems.every(problem =>
            [FAILED, PERHAPS_DONE].some(start => problem.startsWith(start)),
          )
            ? ACTIONS_FAILED
            : 'ResultDiffers',
          message: problems.join('. '),
        },
      ];
}
