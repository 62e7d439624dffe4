import { requireChrome } from '@agent-workloads/dev-cluster/src/services/chrome/findChrome';
import { chromium } from '@playwright/test';
import config from '../browser/playwright.config';
import { signIn, USERS } from '../browser/portal';
import type { People } from '../Person';
import { scheduleInForm, type SentSchedule } from './formSchedule/story';
import { runGeneratedPipeline } from './generatedPipeline/story';

/** Rita fills in the forms in a browser, because they add values that a client of the API wouldn't send. */
export async function submitForms(
  people: People,
  baseURL: string,
): Promise<SentSchedule> {
  const browser = await chromium.launch({
    ...config.use?.launchOptions,
    executablePath: await requireChrome(),
  });
  try {
    const page = await signIn(browser, USERS.requester, {
      baseURL,
      timezoneId: 'Europe/Berlin',
    });
    await runGeneratedPipeline(people, page);
    return await scheduleInForm(people, page);
  } finally {
    await browser.close();
  }
}
