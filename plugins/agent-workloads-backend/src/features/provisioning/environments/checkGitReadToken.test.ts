import { findSecretReferences } from '../../../core/domain/pipeline/lint/secrets';
import { checkGitReadToken } from './checkGitReadToken';

const READ = 'agent-workloads-git-read';

function check(keys: string[], isWriteOptional = false) {
  const env = [
    { name: READ, key: 'token', optional: true },
    {
      name: 'agent-workloads-git-write',
      key: 'token',
      optional: isWriteOptional,
    },
  ].map(secretKeyRef => ({ valueFrom: { secretKeyRef } }));
  return checkGitReadToken(
    { namespace: 'shop', secrets: new Map([[READ, keys]]) },
    [{ secrets: findSecretReferences({ env }, '') }],
  );
}

it('names the missing read token, unless the server needs no tokens', () => {
  expect(check([])).toMatchObject([
    {
      healthy: true,
      warning: true,
      cure: [expect.stringContaining(`${READ} --from-literal=token=`)],
    },
  ]);
  expect(check(['token'])).toEqual([]);
  expect(check([], true)).toEqual([]);
});
