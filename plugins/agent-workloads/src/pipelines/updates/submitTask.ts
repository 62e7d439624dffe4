import {
  isScaffolderResponseLost,
  OutcomeUnknownError,
} from '../../shared/format/errors';
import { isEqual } from '../../shared/isEqual';
import type { UpdateClients } from './useUpdateClients';

type Scaffolder = UpdateClients['scaffolder'];

/** More than the page can have submitted since. */
const RECENT_TASKS = 20;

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
    // A task that has ended may be from an earlier update with the same values.
    const task = recent?.tasks.find(
      ({ status, spec }) =>
        ['open', 'processing'].includes(status) &&
        Object.entries(request.values).every(([name, value]) =>
          isEqual(spec.parameters[name], value),
        ),
    );
    if (!task) throw new OutcomeUnknownError();
    return { taskId: task.id };
  }
}
