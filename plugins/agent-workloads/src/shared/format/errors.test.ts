import { ApiError } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { asError, isSignedOut } from './errors';

const OFFLINE = 'does not answer at http://a/: TypeError: Failed to fetch';

it.each([
  [new ApiError(401, 'Invalid token'), /Sign in again/, true],
  [
    new ApiError(0, OFFLINE, 'ServiceUnavailableError'),
    /^Can’t reach Backstage\. Check your connection/,
    false,
  ],
  [new ApiError(409, 'It changed.'), /^It changed\.$/, false],
  ['no error', /^no error$/, false],
])('says %s in words for people', (cause, words, signedOut) => {
  const error = asError(cause);
  expect(error.message).toMatch(words);
  expect(isSignedOut(error)).toBe(signedOut);
});
