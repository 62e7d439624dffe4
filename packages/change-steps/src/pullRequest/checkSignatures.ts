import type { Environment } from '../environment';
import { StepError } from '../StepError';
import type { Forge } from './Forge';

const APP_EMAIL = /\[bot\]@users\.noreply\./;

/** Throws if the server would refuse the push. A rule that only affects the merge gives a warning, because people may be allowed to bypass it. */
export async function checkSignatures(
  environment: Environment,
  forge: Pick<Forge, 'requiresSignatures'>,
  target: { repository: string; baseBranch: string; newBranch: string },
): Promise<string | undefined> {
  const { COMMIT_SIGNING_KEY: key, COMMIT_AUTHOR_EMAIL: email } = environment;
  if (key && !APP_EMAIL.test(email ?? '')) return undefined;
  const advice = key
    ? "The commit email belongs to a GitHub App, which can't have a signing key. Ask the environment's owner to use the address of the user account that has the key."
    : `Ask the environment's owner to select "Sign commits with an SSH key".`;
  const forPush = await forge.requiresSignatures(target.newBranch);
  if (forPush && !key) {
    throw new StepError(
      `A rule of ${target.repository} requires signed commits. ${advice}`,
    );
  }
  if (forPush)
    return `A rule requires verified signatures, so the push may be refused. ${advice}`;
  const forMerge = await forge.requiresSignatures(target.baseBranch);
  if (forMerge)
    return `The base branch requires verified signatures, so the merge may be blocked. ${advice}`;
  return forPush === undefined || forMerge === undefined
    ? "Couldn't read the repository's rules. If they require verified signatures, the push or the merge will be refused."
    : undefined;
}
