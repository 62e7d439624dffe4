import { defineConfig } from 'vitest/config';
import { WORKERS } from './scripts/lib/workers.js';

/** The tests outside of Backstage, whose packages Jest can't load. `npx vitest run FILE` runs one file. */
// eslint-disable-next-line no-restricted-syntax -- vitest reads the default export
export default defineConfig({
  test: {
    maxWorkers: WORKERS,
    projects: [
      'packages/agent-steps',
      'packages/change-steps',
      'packages/dev-cluster',
      'packages/installer',
      'e2e/contract',
      'e2e/install',
      'e2e/upgrade',
    ],
  },
});
