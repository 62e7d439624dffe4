import type {
  DatabaseService,
  HttpRouterService,
  LoggerService,
  SchedulerService,
} from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
import type { EventsService } from '@backstage/plugin-events-node';
import { readEarlierRuns } from '../approval';
import { poll } from '../support';
import { cancelTask, type CancelOptions } from '../support/cancelTask';
import { toJsonObject } from '../support/jsonObject';
import { createRetryRouter, type RetryOptions } from './createRetryRouter';
import { isKnownTaskState } from './isKnownTaskState';
import { APPROVAL_ACTION, listSkippedApprovals } from './listSkippedApprovals';
import { TaskTable } from './TaskTable';

interface ResumeOptions extends RetryOptions, CancelOptions {
  database: DatabaseService;
  events: EventsService;
  httpRouter: HttpRouterService;
  logger: LoggerService;
  scheduler: SchedulerService;
}

/** Well below the 30 seconds without a heartbeat after which Backstage recovers a task by default. */
const RESET_INTERVAL = { seconds: 5 };

/**
 * Makes the approval steps run again whenever a task resumes, because an approval may since be held or revoked.
 *
 * With task recovery, Backstage skips completed steps. Its only hooks before a run are the task broker and the workspace
 * provider, and an app has just one of each. So this removes the approval steps from the task's stored state.
 */
export async function recheckApprovalsOnResume(
  options: ResumeOptions,
): Promise<void> {
  const { database, events, httpRouter, logger, scheduler } = options;
  const tasks = new TaskTable(database);
  httpRouter.use(createRetryRouter(options, tasks));

  // Any replica may recover a task without notice, and a worker writes its whole state back after each step.
  const resetRunningTasks = async () => {
    for (const id of await tasks.listRunning())
      await tasks
        .resetApprovalSteps(id)
        .catch(error =>
          logger.warn(
            `Failed to reset the approval steps of task ${id}`,
            toError(error),
          ),
        );
  };
  // Workers claim the queued tasks as soon as the backend has started.
  await resetRunningTasks();
  await scheduler.scheduleTask({
    id: 'agent-workloads-reset-approval-steps',
    scope: 'local',
    frequency: RESET_INTERVAL,
    initialDelay: RESET_INTERVAL,
    timeout: { minutes: 1 },
    fn: resetRunningTasks,
  });

  await events.subscribe({
    id: 'agent-workloads-unchecked-tasks',
    topics: ['scaffolder.task'],
    async onEvent({ eventPayload }) {
      const { id, status, spec, state } = toJsonObject(eventPayload);
      if (
        status === 'processing' &&
        (await maySkipApproval(database, { id: String(id), spec, state }))
      )
        await cancelUncheckedTask(options, String(id));
    },
  });
}

async function maySkipApproval(
  database: DatabaseService,
  task: { id: string; spec: unknown; state: unknown },
): Promise<boolean> {
  if (listSkippedApprovals(task).length > 0) return true;
  if (isKnownTaskState(task.state)) return false;
  const { steps } = toJsonObject(task.spec);
  const approvals = (Array.isArray(steps) ? steps : [])
    .map(toJsonObject)
    .filter(({ action }) => action === APPROVAL_ACTION);
  if (approvals.length === 0) return false;
  const runs = await readEarlierRuns(database, task.id);
  return runs.some(run =>
    approvals.some(({ id }) => run.get(String(id)) === 'completed'),
  );
}

/** The last resort for a task that was claimed before its reset. Its worker takes up to a second to notice. */
async function cancelUncheckedTask(
  options: ResumeOptions,
  taskId: string,
): Promise<void> {
  const { logger } = options;
  logger.warn(
    `Cancelling task ${taskId}, because it resumed without checking its approval. Check which steps ran, and select Retry to continue it`,
  );
  // The scaffolder fails to cancel a run whose log names no step yet.
  const isCancelled = await poll(
    () =>
      cancelTask(options, taskId).then(
        () => true,
        () => undefined,
      ),
    { logger },
    { seconds: 30, backoff: { initialMs: 50, maxMs: 1000 } },
  );
  if (!isCancelled)
    logger.error(`Failed to cancel task ${taskId}. Cancel it on its page`);
}
