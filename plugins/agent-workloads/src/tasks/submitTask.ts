import type {
  ScaffolderApi,
  TaskSpec,
} from '@backstage/plugin-scaffolder-common';
import {
  isScaffolderResponseLost,
  OutcomeUnknownError,
} from '../shared/format/errors';
import { isEqual } from '../shared/isEqual';

type Scaffolder = Pick<ScaffolderApi, 'scaffold' | 'listTasks'>;

/** More than the page can have submitted since. */
const RECENT_TASKS = 20;

/** Tasks from a test of a template name none. */
function isOfTemplate({ templateInfo }: TaskSpec, ref: string): boolean {
  return (templateInfo?.entityRef ?? ref).toLowerCase() === ref.toLowerCase();
}

/** Starts a task. The scaffolder would start a repeated one twice, so after a lost response this looks for it among the user's tasks. */
export async function submitTask(
  scaffolder: Scaffolder,
  request: Parameters<Scaffolder['scaffold']>[0],
): Promise<{ taskId: string }> {
  try {
    return await scaffolder.scaffold(request);
  } catch (error) {
    if (!isScaffolderResponseLost(error)) throw error;
    const recent = await scaffolder
      .listTasks?.({ filterByOwnership: 'owned', limit: RECENT_TASKS })
      .catch(() => undefined);
    // A task that has ended may be from an earlier request with the same values.
    const task = recent?.tasks.find(
      ({ status, spec }) =>
        ['open', 'processing'].includes(status) &&
        isOfTemplate(spec, request.templateRef) &&
        Object.entries(request.values).every(([name, value]) =>
          isEqual(spec.parameters[name], value),
        ),
    );
    if (!task) throw new OutcomeUnknownError();
    return { taskId: task.id };
  }
}
