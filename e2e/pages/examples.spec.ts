import { test } from '@playwright/test';
import { createSchedules, installPipelines, launchAll } from './examples';

test('there are schedules, and runs in each state', async ({ baseURL }) => {
  const portal = baseURL ?? '';
  await installPipelines();
  await createSchedules(portal);
  await launchAll(portal);
});
