import { defineProject } from 'vitest/config';

// eslint-disable-next-line no-restricted-syntax -- vitest reads the default export
export default defineProject({
  test: {
    name: 'install',
    include: ['*.test.ts'],
    // Enough for a busy machine, and for the download of Node.js. Each test takes about 10 s.
    testTimeout: 300_000,
    hookTimeout: 300_000,
  },
});
