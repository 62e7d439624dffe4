import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { expect, type Page } from '@playwright/test';
import { Person } from '../Person';
import { PORTAL } from './asking';

/** Visual analysis reads the shops in a Chrome that other tests use too. */
const RUN_SECONDS = 300;
const RUN_PATH = /\/embedded\/([^/]+)\/([^/?]+)/;

/** Waits for the run that the page shows. Returns its name. */
export async function waitForRun(
  page: Page,
  isReady: (run: WorkloadDetail) => boolean,
): Promise<string> {
  await expect(page).toHaveURL(RUN_PATH);
  const [, namespace = '', name = ''] = RUN_PATH.exec(page.url()) ?? [];
  // As an administrator, Petra sees the runs of every team.
  const petra = await Person.signIn(PORTAL, 'petra');
  await petra.until(
    { cluster: 'embedded', namespace, name },
    isReady,
    RUN_SECONDS,
  );
  return name;
}
