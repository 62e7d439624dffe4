import type { Environment } from '../environment';
import type { Request } from '../files';
import type { Source } from '../source/source';

/** Tells a script what it works on, because its checkout has neither a remote nor the repository's name. */
export function getTargetVariables(
  { entityRef, owner = '' }: Request['target'],
  { repository, baseBranch, folder }: Source,
): Environment {
  return {
    COMPONENT_REF: entityRef,
    COMPONENT_NAME: entityRef.replace(/.*\//, ''),
    COMPONENT_OWNER: owner,
    COMPONENT_FOLDER: folder || '.',
    REPOSITORY_URL: repository,
    REPOSITORY_NAME: repository.replace(/.*\//, ''),
    BASE_BRANCH: baseBranch,
  };
}
