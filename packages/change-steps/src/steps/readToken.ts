import { writeFile } from 'node:fs/promises';
import { type Environment, getVariable } from '../environment';
import { readRequest } from '../files';
import { assertAllowed } from '../git/Git';
import { createAppToken } from '../pullRequest/githubApp';
import { keepTrying } from '../pullRequest/keepTrying';

/** Runs in an init container, so that the checkout gets a read-only token for one repository, and never the App's key. */
export async function readToken(environment: Environment): Promise<void> {
  const { repository } = (await readRequest(environment)).target;
  assertAllowed(environment, repository);
  const { token } = await keepTrying(2, () =>
    createAppToken(environment, repository, 'read'),
  );
  await writeFile(getVariable(environment, 'GIT_TOKEN_FILE'), token, {
    mode: 0o600,
  });
}
