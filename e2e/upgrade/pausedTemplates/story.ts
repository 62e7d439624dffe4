import { setTimeout as sleep } from 'node:timers/promises';
import type { People, Person } from '../../Person';
import { submitRequest, waitForApproval } from '../requests';

const TEMPLATE = 'template:default/cleanup';

interface Task {
  id: string;
  status: string;
  spec: { templateInfo: { entityRef: string } };
}

export async function readCleanupTask(
  petra: Person,
): Promise<Task | undefined> {
  const response = await petra.ask(
    '/scaffolder/v2/tasks?createdBy=user:default/petra',
  );
  const { tasks }: { tasks: Task[] } = await response.json();
  return tasks.find(({ spec }) => spec.templateInfo.entityRef === TEMPLATE);
}

/** Leaves a template that waits at its approval step, and an approved one that waits for Continue. */
export async function pauseTemplates({
  rita,
  adam,
  petra,
}: People): Promise<void> {
  for (const name of ['cleanup', 'download', 'database'])
    await petra.untilTemplate(name);
  const response = await petra.ask('/scaffolder/v2/tasks', {
    templateRef: TEMPLATE,
    values: {},
  });
  if (!response.ok) throw new Error(await response.text());
  const isActive = (task?: Task) =>
    task?.status === 'open' || task?.status === 'processing';
  while (isActive(await readCleanupTask(petra))) await sleep(500);

  const id = await submitRequest(rita, 'paused');
  await adam.decide(id, { decision: 'approve' });
  await waitForApproval(
    rita,
    id,
    ({ actions }) => actions[1]?.result?.state === 'waiting',
  );
}
