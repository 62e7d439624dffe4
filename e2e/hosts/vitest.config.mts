import { defineConfig } from 'vitest/config';

// eslint-disable-next-line no-restricted-syntax -- vitest reads the default export
export default defineConfig({
  test: {
    root: import.meta.dirname,
    include: ['*.test.ts'],
    reporters: ['verbose'],
    // The hooks download and build everything.
    hookTimeout: 30 * 60_000,
    testTimeout: 5 * 60_000,
    expect: { poll: { timeout: 60_000, interval: 500 } },
  },
});
