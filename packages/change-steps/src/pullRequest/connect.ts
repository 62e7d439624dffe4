import type { Environment } from '../environment';
import { assertAllowed, Git } from '../git/Git';
import { StepError } from '../StepError';
import { Forge } from './Forge';
import { createAppToken } from './githubApp';

/** Connects with the credential that can write. `forge` is undefined for the provider `git`. */
export async function connect(
  given: Environment,
  repository: string,
): Promise<{ git: Git; forge: Forge | undefined }> {
  assertAllowed(given, repository);
  const environment = given.GITHUB_APP_ID
    ? { ...given, GIT_TOKEN: await createAppToken(given, repository, 'write') }
    : given;
  const forge = Forge.create(environment, repository);
  if (await forge?.isArchived()) {
    throw new StepError(
      `${repository} is archived. Unarchive it, then run the workload again.`,
    );
  }
  return { git: await Git.init(environment, repository), forge };
}
