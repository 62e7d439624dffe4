import { defineProject } from 'vitest/config';

// eslint-disable-next-line import/no-default-export -- vitest reads the default export
export default defineProject({
  test: {
    name: 'change-steps',
    isolate: false,
    include: [
      'src/**/*.test.ts',
      'test/**/*.test.ts',
      // These need large packages, so they run only on request.
      ...(process.env.CODING_AGENTS ? ['test/codingAgents.optin.ts'] : []),
      ...(process.env.LITELLM ? ['test/litellm.optin.ts'] : []),
    ],
    globalSetup: ['test/support/bundle.ts'],
    testTimeout: 180_000,
    hookTimeout: 180_000,
  },
});
