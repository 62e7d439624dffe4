import { readTaskEnd, type TaskEnd } from '../../tasks/readTaskEnd';
import type { UpdateClients } from './useUpdateClients';

const POLL_MS = 1_000;
/** A backend that restarts doesn't answer for a moment. */
const MAX_FAILED_POLLS = 30;

/** Waits until a scaffolder task has ended. It polls, because a browser has only a few connections for streams. */
export async function waitForTask(
  clients: UpdateClients,
  taskId: string,
): Promise<TaskEnd & { status: string }> {
  for (let failures = 0; ;) {
    await new Promise(resolve => setTimeout(resolve, POLL_MS));
    try {
      const { status } = await clients.scaffolder.getTask(taskId);
      if (status === 'failed' || status === 'completed')
        return { status, ...(await readTaskEnd(clients.scaffolder, taskId)) };
      if (status !== 'open' && status !== 'processing')
        return { status, log: [] };
      failures = 0;
    } catch (error) {
      failures += 1;
      if (failures === MAX_FAILED_POLLS) throw error;
    }
  }
}
