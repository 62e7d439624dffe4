import { expect, it } from 'vitest';
import type { Environment } from '../environment';
import { checkSignatures } from './checkSignatures';

const check = (rules: Record<string, boolean>, environment: Environment = {}) =>
  checkSignatures(
    environment,
    { requiresSignatures: async branch => rules[branch] },
    { repository: 'shop', baseBranch: 'main', newBranch: 'bot' },
  );

it('refuses an unsigned push, and warns of rules that it could not read', async () => {
  await expect(check({ bot: true })).rejects.toThrow(/requires signed commits/);
  expect(await check({ bot: false })).toMatch(/Couldn't read/);
  expect(await check({ bot: false, main: false })).toBeUndefined();
});

it("warns that a signature with an App's address can't be verified", async () => {
  const signAs = (name: string) =>
    check(
      { bot: false, main: true },
      {
        COMMIT_SIGNING_KEY: 'key',
        COMMIT_AUTHOR_EMAIL: `1+${name}@users.noreply.github.com`,
      },
    );
  expect(await signAs('shop[bot]')).toMatch(/belongs to a GitHub App/);
  expect(await signAs('shop')).toBeUndefined();
});
