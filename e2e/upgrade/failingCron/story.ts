import { setTimeout as sleep } from 'node:timers/promises';
import type { EmbeddedApi } from '../../browser/EmbeddedApi';
import type { People, Person } from '../../Person';
import { CONNECTED, CONNECTED_ARGO } from '../connectedRuns/story';

export const FAILING_CRON = { ...CONNECTED, name: 'leap-day-export' };
export const MISSING_TEMPLATE = 'export';

/** Returns what a person was told about the CronWorkflow. */
export async function listCronNotifications(person: Person): Promise<object[]> {
  const response = await person.ask(
    `/notifications/notifications?search=${FAILING_CRON.name}`,
  );
  if (!response.ok) throw new Error(await response.text());
  return (await response.json()).notifications;
}

/** Leaves a CronWorkflow whose template doesn't exist. Its owner, Petra's group, has been notified. */
export async function breakCronWorkflow(
  { petra }: People,
  cluster: EmbeddedApi,
): Promise<void> {
  await cluster.create(`${CONNECTED_ARGO}/cronworkflows`, {
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'CronWorkflow',
    metadata: { name: FAILING_CRON.name },
    spec: {
      schedules: ['0 6 29 2 *'],
      timezone: 'Etc/UTC',
      workflowSpec: { workflowTemplateRef: { name: MISSING_TEMPLATE } },
    },
  });
  while ((await listCronNotifications(petra)).length === 0) await sleep(2_000);
}
