import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { openBrowser } from '../adapters/openBrowser';
import { readOptions, screenshotOptions, type Environment } from '../options';
import type { Log } from '../ports';
import { StepError } from '../StepError';
import { checkConnection, toAddress } from './connections';

const browserOptions = screenshotOptions.pick({
  BROWSERLESS_URL: true,
  BROWSERLESS_TOKEN: true,
  POD_IP: true,
  NO_PROXY: true,
});

/** Loads a page that this pod serves, because the browser must also be able to connect back to a step. */
export async function checkBrowser(
  environment: Environment,
  log: Log,
): Promise<void> {
  const options = readOptions(browserOptions, environment);
  const fix = 'that serviceNamespaces or browserlessCidrs covers it';
  await checkConnection(
    'the browser',
    toAddress(options.BROWSERLESS_URL),
    `Check browserlessUrl, and ${fix}`,
  );
  const site = createServer((_, response) =>
    response.setHeader('Content-Type', 'text/html').end('<h1>Trial run</h1>'),
  );
  await once(site.listen(0, '127.0.0.1'), 'listening');
  const host = `127.0.0.1:${(site.address() as AddressInfo).port}`;
  const browser = await openBrowser(
    { ...options, ALLOWED_HOSTS: [host], BROWSER_PATIENCE_SECONDS: 15 },
    log,
  );
  try {
    const result = await browser.render(`http://${host}/`, {
      maxLength: 100,
      waitMs: 0,
    });
    if (result.kind !== 'rendered')
      throw new StepError(
        `The browser couldn't load a page from the step. Check the Secret agent-workloads-browserless, that the browser can connect to pods, and ${fix}. ${result.message}`,
      );
  } finally {
    await browser.close();
    site.close();
  }
}
