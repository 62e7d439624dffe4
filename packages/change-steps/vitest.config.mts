import { defineProject } from 'vitest/config';

// eslint-disable-next-line import/no-default-export -- vitest reads the default export
export default defineProject({
  test: {
    name: 'change-steps',
    isolate: false,
    include: [
      'src/**/*.test.ts',
      'test/**/*.test.ts',
      // Installs large packages, so it runs only on request.
      ...(process.env.CODING_AGENTS ? ['test/*.optin.ts'] : []),
    ],
    globalSetup: ['test/support/bundle.ts'],
    testTimeout: 180_000,
    hookTimeout: 180_000,
  },
});
