import type { AuthService } from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
import type {
  ActionContext,
  ScaffolderService,
} from '@backstage/plugin-scaffolder-node';
import { UndecidedError } from '../support';
import { escapeMarkdown } from './escapeMarkdown';
import { formatRetryLink } from './formatRetryLink';

type Task = Awaited<ReturnType<ScaffolderService['getTask']>>;
export type TaskStep = Task['spec']['steps'][number];

export interface TaskReader {
  auth: AuthService;
  scaffolder: Pick<ScaffolderService, 'getTask'>;
}

/** The steps that the task started with, before their expressions are rendered. */
export async function readSteps(
  reader: TaskReader,
  ctx: Pick<ActionContext<{}>, 'task'>,
): Promise<TaskStep[]> {
  return (await readTaskSpec(reader, ctx)).steps;
}

export async function readTaskSpec(
  { auth, scaffolder }: TaskReader,
  { task }: Pick<ActionContext<{}>, 'task'>,
): Promise<Task['spec']> {
  try {
    const { spec } = await scaffolder.getTask(
      { taskId: task.id },
      { credentials: await auth.getOwnServiceCredentials() },
    );
    return spec;
  } catch (error) {
    // Retry may still continue the task, so the steps that handle a failure must not run yet.
    throw new UndecidedError(
      `The steps of this task can't be read: ${escapeMarkdown(
        toError(error).message,
      )}. To try again, ${formatRetryLink({ task })}`,
    );
  }
}

export function listStepsAfter(
  steps: readonly TaskStep[],
  stepId: string | undefined,
): TaskStep[] {
  return steps.slice(steps.findIndex(({ id }) => id === stepId) + 1);
}
