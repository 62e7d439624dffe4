import { defineConfig } from '@playwright/test';

/** Runs against `npm start`. It is not part of `npm test`, because installing and loading the libraries takes minutes. */
export default defineConfig({
  timeout: 180_000,
  expect: { timeout: 30_000 },
  workers: 1,
  outputDir: '../../.agent-workloads/e2e-results',
});
