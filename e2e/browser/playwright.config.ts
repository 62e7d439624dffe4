import { availableParallelism } from 'node:os';
import { defineConfig } from '@playwright/test';

// The pages need the examples, so these start first, beside the journeys.
const TESTS = [
  { name: 'examples', testDir: '../pages', testMatch: 'examples.spec.ts' },
  { name: 'journeys', testDir: '.' },
  {
    name: 'pages',
    testDir: '../pages',
    testMatch: 'pages.spec.ts',
    dependencies: ['examples'],
  },
];

/** `npm run screenshots` runs no tests beside these, because their data would appear in the images. */
const SCREENSHOTS = [
  {
    name: 'screenshots',
    testDir: '../pages',
    testMatch: 'screenshots.spec.ts',
  },
];

/**
 * Journeys in a real browser against a running product. `scripts/test.js` starts the product on its own ports and sets
 * PORTAL_URL and CHROME_PATH. If you started it with `npm start`, set them yourself.
 */
export default defineConfig({
  projects: process.env.DOCS_IMAGES ? SCREENSHOTS : TESTS,
  fullyParallel: true,
  timeout: 180_000,
  expect: { timeout: 30_000 },
  // Each worker's Chrome keeps a core busy. More than three would only wait for the one portal.
  workers: Math.min(3, availableParallelism()),
  retries: 0,
  forbidOnly: true,
  // `list` prints the errors last, where a shortened log still has them.
  reporter: process.env.PLAYWRIGHT_JSON_OUTPUT_NAME
    ? [['list'], ['json']]
    : [['list']],
  outputDir: '../../.agent-workloads/e2e-results',
  use: {
    baseURL: process.env.PORTAL_URL ?? 'http://localhost:7007',
    viewport: { width: 1440, height: 900 },
    screenshot: 'only-on-failure',
    // Recording takes a tenth of the time. For a trace of a failure, set 'retain-on-failure'.
    trace: 'off',
    launchOptions: {
      executablePath: process.env.CHROME_PATH,
      args: [
        '--no-sandbox',
        '--disable-gpu',
        '--disable-quic',
        '--no-first-run',
        '--disable-background-networking',
        '--disable-component-update',
        '--disable-sync',
      ],
    },
  },
});
