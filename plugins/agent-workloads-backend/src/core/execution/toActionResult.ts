import type { ActionRecord } from '../domain/actions/actionRecords';
import { isRecord } from '../domain/isRecord';
import type { InvocationResult } from './BackstageActions';
import type { ActionResult } from '../storage/ActionStore';

const MAX_OUTPUT_BYTES = 16 * 1024;

/** Maps the result of an invocation to the action's next state. */
export function toActionResult(
  { action, by }: ActionRecord,
  invoked: InvocationResult,
): ActionResult {
  if (invoked.kind === 'done') {
    const { output } = invoked;
    if (action.template === undefined)
      return Buffer.byteLength(JSON.stringify(output) ?? '') > MAX_OUTPUT_BYTES
        ? { state: 'done', message: 'Its output is too large to store' }
        : { state: 'done', output };
    return isRecord(output) && typeof output.taskId === 'string'
      ? { state: 'running', task: output.taskId }
      : { state: 'perhapsDone', message: 'The scaffolder named no task' };
  }
  const { kind, message } = invoked;
  if (kind === 'failed') return { state: 'failed', message };
  if (kind === 'refused')
    return {
      state: 'waiting',
      message: `${by} doesn't have permission to run it: ${message}`,
    };
  return action.idempotent
    ? { state: 'waiting', message: `It returned no clear result: ${message}` }
    : { state: 'perhapsDone', message };
}
