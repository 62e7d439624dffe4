import type { UpdateClients } from './loadTargets';

const POLL_MS = 1_000;
/** A backend that restarts doesn't answer for a moment. */
const MAX_FAILED_POLLS = 30;

export interface TaskEnd {
  status: string;
  error?: { name?: string; message?: string };
}

function readError(
  { scaffolder }: UpdateClients,
  taskId: string,
): Promise<TaskEnd['error']> {
  return new Promise(resolve => {
    const subscription = scaffolder.streamLogs({ taskId }).subscribe({
      next({ type, body }) {
        if (type !== 'completion') return;
        // Backstage's type of the event lacks this field.
        resolve((body as Pick<TaskEnd, 'error'>).error);
        subscription.unsubscribe();
      },
      error: () => resolve(undefined),
      complete: () => resolve(undefined),
    });
  });
}

/** Waits until a scaffolder task has ended. It polls, because a browser has only a few connections for streams. */
export async function waitForTask(
  clients: UpdateClients,
  taskId: string,
): Promise<TaskEnd> {
  for (let failures = 0; ; ) {
    await new Promise(resolve => setTimeout(resolve, POLL_MS));
    try {
      const { status } = await clients.scaffolder.getTask(taskId);
      if (status === 'failed')
        return { status, error: await readError(clients, taskId) };
      if (status !== 'open' && status !== 'processing') return { status };
      failures = 0;
    } catch (error) {
      failures += 1;
      if (failures === MAX_FAILED_POLLS) throw error;
    }
  }
}
