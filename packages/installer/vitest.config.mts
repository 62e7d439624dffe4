import { defineProject } from 'vitest/config';

// eslint-disable-next-line import/no-default-export -- vitest reads the default export
export default defineProject({
  test: {
    name: 'installer',
    isolate: false,
    include: ['src/**/*.test.ts', 'test/**/*.test.js'],
    globalSetup: ['test/support/buildForTests.js'],
    testTimeout: 180_000,
  },
});
