import { expect, it } from 'vitest';
import { isDatabaseUnavailable } from '../src/adapters/databaseErrors';

const failure = (message: string, code: string) =>
  Object.assign(new Error(message), { code });

it.each([
  ['no such database: missing', false],
  ['password authentication failed for user "a"', false],
  ['server conn crashed?', true],
])('tells a refusal of PgBouncer from an outage: %s', (message, isAway) => {
  expect(isDatabaseUnavailable(failure(message, '08P01'))).toBe(isAway);
});
