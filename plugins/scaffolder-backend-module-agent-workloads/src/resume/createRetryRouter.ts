import type { HttpAuthService } from '@backstage/backend-plugin-api';
import { ConflictError } from '@backstage/errors';
import type { ScaffolderService } from '@backstage/plugin-scaffolder-node';
import express, { type Request } from 'express';
import Router from 'express-promise-router';
import { APPROVAL_ACTION } from './listSkippedApprovals';
import { RUNNING_STATUSES, type TaskTable } from './TaskTable';

export interface RetryOptions {
  httpAuth: HttpAuthService;
  scaffolder: Pick<ScaffolderService, 'getTask' | 'getLogs'>;
}

/**
 * Resets a task's approval steps before the scaffolder handles its Retry. Modules start before their plugin, so this
 * route comes first, and Express matches both alike. A reset only causes another check, so it needs no permission.
 */
export function createRetryRouter(
  options: RetryOptions,
  tasks: TaskTable,
): express.Router {
  const router = Router();
  router.post(
    '/v2/tasks/:taskId/retry',
    // The scaffolder's own parser. If the body came after the reset, another run could pass the approval in between.
    express.json({ limit: '10MB' }),
    async (req, res, next) => {
      const { taskId } = req.params;
      const task = await tasks.resetApprovalSteps(taskId);
      if (!task) {
        await assertNoApprovalPassed(
          options,
          req,
          taskId,
          'with a custom task broker',
        );
      } else if (RUNNING_STATUSES.includes(task.status)) {
        // The scaffolder says the same, unless the worker overwrites the reset and ends the task first.
        await readTaskAsCaller(options, req, taskId);
        throw new ConflictError(`Task with taskId ${taskId} cannot be retried`);
      } else if (task.status === 'completed' && task.skipsApproval) {
        // Only skipped steps are left. Backstage would evaluate their conditions again, and a reset would fail the task.
        await readTaskAsCaller(options, req, taskId);
        res.status(201).json({ id: taskId });
        return;
      } else if (!task.isStateKnown) {
        await assertNoApprovalPassed(
          options,
          req,
          taskId,
          'until Agent Workloads is upgraded for this version of Backstage',
        );
      }
      next();
    },
  );
  return router;
}

/** Throws unless the task exists, and the caller may read it. */
async function readTaskAsCaller(
  { httpAuth, scaffolder }: RetryOptions,
  req: Request,
  taskId: string,
) {
  const credentials = await httpAuth.credentials(req);
  return scaffolder.getTask({ taskId }, { credentials });
}

/** For a task whose completed steps can't be reset. Its log tells whether an approval step is among them. */
async function assertNoApprovalPassed(
  options: RetryOptions,
  req: Request,
  taskId: string,
  limitation: string,
): Promise<void> {
  const { spec } = await readTaskAsCaller(options, req, taskId);
  const approvals = spec.steps.filter(step => step.action === APPROVAL_ACTION);
  if (approvals.length === 0) return;
  const credentials = await options.httpAuth.credentials(req);
  const log = await options.scaffolder.getLogs({ taskId }, { credentials });
  const statuses = log
    .filter(({ body }) => approvals.some(({ id }) => id === body.stepId))
    .map(({ body }) => body.status);
  if (statuses.length === 0 || statuses.includes('completed'))
    throw new ConflictError(
      `This task may have passed its approval step, which can't be checked again ${limitation}. To ask again, select Start Over`,
    );
}
