import { PHRASES } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { stringifyError } from '@backstage/errors';
import type { ActionContext } from '@backstage/plugin-scaffolder-node';
import { poll } from '../support';
import { cancelTask, type CancelOptions } from '../support/cancelTask';
import { listStepsAfter, readSteps, type TaskReader } from './readSteps';

/** What the step needs to cancel its own task. */
export type HoldOptions = TaskReader & CancelOptions;

type Context = Pick<ActionContext<{}>, 'task' | 'step' | 'logger' | 'signal'>;

/** After a failure, Backstage runs only the steps whose `if` calls one of these functions. */
const STATUS_CHECK = /\b(always|failure)\b/;
const TIMEOUT_SECONDS = 30;

/**
 * Keeps the steps with `always()` or `failure()` from running while the approval waits. To Backstage, the wait is a
 * failure. It starts no step of a cancelled task, though, and Retry continues such a task like a failed one.
 */
export async function holdLaterSteps(
  options: HoldOptions,
  ctx: Context,
  reason: Error,
): Promise<void> {
  // A task that can't be read may have such steps.
  if (!(await hasLaterStatusCheck(options, ctx).catch(() => true))) return;
  // Without `EXPERIMENTAL_recovery`, the task's page reads no further than the cancellation, so the reason comes first.
  ctx.logger.info(
    `${PHRASES.taskHeld} or failure() don't run now. ${reason.message}`,
  );
  try {
    await cancelTask(options, ctx.task.id);
    await waitForCancellation(ctx);
  } catch (error) {
    ctx.logger.warn(
      `Steps with always() or failure() may run without an approval, and Retry will not repeat them. Failed to cancel this task: ${stringifyError(
        error,
      )}. To prevent this, add "and steps.${
        ctx.step?.id
      }.output.decision" to their conditions`,
    );
  }
}

async function hasLaterStatusCheck(
  options: HoldOptions,
  ctx: Context,
): Promise<boolean> {
  const steps = listStepsAfter(await readSteps(options, ctx), ctx.step?.id);
  return steps.some(later => STATUS_CHECK.test(String(later.if)));
}

/** The task's worker polls for the cancellation. */
async function waitForCancellation({ logger, signal }: Context): Promise<void> {
  const isCancelled = await poll(
    async () => signal?.aborted || undefined,
    { logger },
    { seconds: TIMEOUT_SECONDS, backoff: { initialMs: 50, maxMs: 50 } },
  );
  if (!isCancelled) throw new Error('Its worker did not react in time');
}
