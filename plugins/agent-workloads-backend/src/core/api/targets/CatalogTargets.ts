import {
  ENVIRONMENT_CONFIGMAP,
  isRepositoryAllowed,
  type GateTerms,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  ANNOTATION_SOURCE_LOCATION,
  getEntitySourceLocation,
  RELATION_OWNED_BY,
  type Entity,
} from '@backstage/catalog-model';
import type { GroupMembership } from '../permissions/roles/GroupMembership';
import { mayApprove } from '../../domain/gate/authors';
import type { Target } from '../../domain/pipeline/target';
import type {
  TargetProblem,
  TargetResolver,
} from '../../reconciler/resolveTarget';
import { type CatalogAccess, readEntity } from './readEntity';
import { parseSourceLocation } from './parseSourceLocation';

interface Options extends CatalogAccess {
  members: Pick<GroupMembership, 'expandToUsers'>;
}

/** Reads the owner and the repository of a component from the catalog. */
export class CatalogTargets implements TargetResolver {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  async resolve(
    entityRef: string,
    { environment, credentials }: Parameters<TargetResolver['resolve']>[1],
  ): Promise<Target | TargetProblem> {
    const target = await this.describe(entityRef, credentials);
    const allowed = environment?.allowed_repositories ?? '';
    if ('code' in target || isRepositoryAllowed(target.repository, allowed))
      return target;
    return {
      code: 'RepositoryNotAllowed',
      message: `This environment doesn't allow the repository ${target.repository} of ${entityRef}. Ask the environment's owner to add it to allowed_repositories in the ConfigMap ${ENVIRONMENT_CONFIGMAP}`,
    };
  }

  /** The target, whether or not an environment allows its repository. */
  async describe(
    entityRef: string,
    credentials: BackstageCredentials | undefined,
  ): Promise<Target | TargetProblem> {
    const entity = await readEntity(this.#options, entityRef, credentials);
    if (!entity)
      return {
        code: 'TargetNotFound',
        message: `${entityRef} is not in the catalog${
          credentials ? ", or you don't have permission to read it" : ''
        }`,
      };
    const owner = findOwner(entity);
    if (!owner)
      return {
        code: 'TargetWithoutOwner',
        message: `${entityRef} has no owner who could approve. Set spec.owner in its catalog entry`,
      };
    const source = findSource(entity);
    if ('problem' in source)
      return {
        code: 'TargetWithoutSource',
        message: `The source location of ${entityRef} ${source.problem}. Set the annotation ${ANNOTATION_SOURCE_LOCATION} to a value such as url:https://github.com/acme/shop/tree/main/`,
      };
    return { entityRef, owner, ...source };
  }

  async checkOwner(
    target: Target,
    terms: GateTerms,
    authors: readonly string[] = [],
  ): Promise<TargetProblem | undefined> {
    const check = async (fresh: boolean) =>
      describeOwnerProblem(
        target,
        terms,
        authors,
        await this.#options.members.expandToUsers(
          [target.owner, ...(terms.approvers ?? [])],
          fresh,
        ),
      );
    // Refusals bypass the cache, because somebody may just have joined the group.
    const reason = (await check(false)) && (await check(true));
    return reason
      ? {
          code: 'NoApprover',
          message: `The owner of ${target.entityRef} must approve, but ${reason}`,
        }
      : undefined;
  }
}

/** Processors can add more owners. The one in `spec.owner` comes first, and the choice is the same for each attempt. */
function findOwner({ relations = [], spec }: Entity): string | undefined {
  const owners = relations
    .filter(({ type }) => type === RELATION_OWNED_BY)
    .map(({ targetRef }) => targetRef.toLowerCase())
    .sort();
  const name = `${spec?.owner}`.toLowerCase().split(/[:/]/).at(-1);
  return owners.find(ref => ref.endsWith(`/${name}`)) ?? owners[0];
}

function findSource(entity: Entity): ReturnType<typeof parseSourceLocation> {
  try {
    const { type, target } = getEntitySourceLocation(entity);
    return type === 'url'
      ? parseSourceLocation(target)
      : { problem: 'does not start with "url:"' };
  } catch {
    return { problem: 'is missing or invalid' };
  }
}

function describeOwnerProblem(
  { owner }: Target,
  terms: GateTerms,
  authors: readonly string[],
  users: ReadonlyMap<string, ReadonlySet<string> | undefined>,
): string | undefined {
  const { approvers = [], requester } = terms;
  const members = users.get(owner);
  if (!members)
    return `${owner} is not in the catalog. Correct spec.owner in the catalog entry`;
  if (members.size === 0)
    return `${owner} has no members. Add them in the catalog`;
  const others = [...members].filter(user => mayApprove(terms, user));
  if (others.length === 0)
    return `${requester} is its only owner, and nobody can approve their own request. Ask someone else to launch it`;
  const eligible = others.filter(user => mayApprove(terms, user, authors));
  if (eligible.length === 0)
    return `${others.join(
      ' and ',
    )} wrote this change or has run it before, and nobody can approve their own change. Ask someone else to launch it anew, or give the component another owner`;
  return eligible.some(user => approvers.some(ref => users.get(ref)?.has(user)))
    ? undefined
    : `an approval floor allows only ${approvers.join(
        ', ',
      )} to approve, which leaves nobody from ${owner}. Ask an administrator or the pipeline's owner to change the floor`;
}
