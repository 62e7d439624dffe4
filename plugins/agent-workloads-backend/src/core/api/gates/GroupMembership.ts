import type { AuthService } from '@backstage/backend-plugin-api';
import {
  isUserEntity,
  parseEntityRef,
  RELATION_CHILD_OF,
  RELATION_HAS_MEMBER,
  RELATION_MEMBER_OF,
  RELATION_PARENT_OF,
  type Entity,
} from '@backstage/catalog-model';
import type { CatalogService } from '@backstage/plugin-catalog-node';
import type { Clock } from '../../runtime/Clock';

/** Groups of groups of groups. More levels are a mistake. */
const MAX_GROUP_DEPTH = 8;
/** Pages may know a change of the catalog this much later. Decisions and refusals ask again. */
const CACHE_TTL_MS = 60_000;
const MAX_CACHE_ENTRIES = 20_000;
/** Nobody should wait longer for the catalog. */
const CATALOG_TIMEOUT_MS = 2_000;

interface Options {
  catalog: Pick<CatalogService, 'getEntitiesByRefs'>;
  auth: AuthService;
  clock: Clock;
}

interface CacheEntry {
  /** Undefined if the catalog does not have it. All who ask meanwhile wait for the same answer. */
  entity: Promise<Entity | undefined>;
  /** In milliseconds of the clock. */
  until: number;
}

/** The catalog stores refs in lower case. */
const lower = (ref: string) => ref.toLocaleLowerCase('en-US');

const getRelationTargets = (entity: Entity | undefined, type: string) =>
  (entity?.relations ?? [])
    .filter(relation => relation.type === type)
    .map(({ targetRef }) => lower(targetRef));

const isUser = (ref: string) => parseEntityRef(ref).kind === 'user';

/**
 * Who belongs to which group, as the catalog says. A member of a group also belongs to the groups above it. Checks before
 * a launch, notifications, pages and decisions all ask here, so that they agree.
 */
export class GroupMembership {
  readonly #options: Options;
  readonly #known = new Map<string, CacheEntry>();

  constructor(options: Options) {
    this.#options = options;
  }

  /**
   * The users behind each ref. Undefined for a ref that the catalog does not know. Rejects if it does not answer. `fresh`
   * asks it in any case.
   */
  async expandToUsers(
    refs: readonly string[],
    fresh = false,
  ): Promise<Map<string, Set<string> | undefined>> {
    const entities = new Map<string, Entity | undefined>();
    let next = [...new Set(refs.map(lower))];
    for (
      let level = 0;
      next.length > 0 && level <= MAX_GROUP_DEPTH;
      level += 1
    ) {
      const found = await this.#read(next, fresh);
      found.forEach((entity, ref) => entities.set(ref, entity));
      next = [...found.values()]
        .flatMap(entity => [
          ...getRelationTargets(entity, RELATION_HAS_MEMBER),
          ...getRelationTargets(entity, RELATION_PARENT_OF),
        ])
        .filter(
          (ref, at, all) => !entities.has(ref) && all.indexOf(ref) === at,
        );
    }
    return new Map(
      refs.map(ref => [
        ref,
        entities.get(lower(ref)) && collectUsers(lower(ref), entities),
      ]),
    );
  }

  /**
   * Everything to which a person belongs: what the sign-in and the catalog say, and all groups above. Undefined if neither
   * knows the person. `fresh` asks the catalog in any case.
   */
  async getOwnershipRefs(
    user: string,
    {
      signedIn,
      fresh = false,
    }: { signedIn?: readonly string[]; fresh?: boolean },
  ): Promise<string[] | undefined> {
    const found = new Set([user, ...(signedIn ?? [])].map(lower));
    let next = [...found];
    for (
      let level = 0;
      next.length > 0 && level <= MAX_GROUP_DEPTH;
      level += 1
    ) {
      const entities = await this.#read(next, fresh);
      if (level === 0 && !signedIn && !entities.get(lower(user)))
        return undefined;
      const above = [...entities.values()].flatMap(entity => [
        ...getRelationTargets(entity, RELATION_MEMBER_OF),
        ...getRelationTargets(entity, RELATION_CHILD_OF),
      ]);
      next = [...new Set(above)].filter(ref => !found.has(ref));
      next.forEach(ref => found.add(ref));
    }
    return [...found];
  }

  /** What people call a person. Without a name in the catalog, the last part of the ref. */
  async loadDisplayNames(
    people: readonly string[],
  ): Promise<(ref: string) => string> {
    const found = await this.#read([...new Set(people.map(lower))]);
    return ref => {
      const person = found.get(lower(ref));
      const profile =
        person && isUserEntity(person) ? person.spec?.profile : undefined;
      return profile?.displayName ?? ref.split('/').at(-1) ?? ref;
    };
  }

  async #read(
    refs: readonly string[],
    fresh = false,
  ): Promise<Map<string, Entity | undefined>> {
    if (this.#known.size > MAX_CACHE_ENTRIES) this.#known.clear();
    const now = this.#options.clock.now().getTime();
    const unknown = refs.filter(ref => {
      const known = this.#known.get(ref);
      return fresh || !known || known.until <= now;
    });
    if (unknown.length > 0) {
      const asking = this.#fetchEntities(unknown);
      unknown.forEach((ref, at) =>
        this.#known.set(ref, {
          entity: asking.then(items => items[at]),
          until: now + CACHE_TTL_MS,
        }),
      );
      asking.catch(() => unknown.forEach(ref => this.#known.delete(ref)));
    }
    return new Map(
      await Promise.all(
        refs.map(
          async ref => [ref, await this.#known.get(ref)?.entity] as const,
        ),
      ),
    );
  }

  async #fetchEntities(
    entityRefs: string[],
  ): Promise<Array<Entity | undefined>> {
    const { catalog, auth, clock } = this.#options;
    const credentials = await auth.getOwnServiceCredentials();
    const fields = [
      'kind',
      'metadata.name',
      'relations',
      'spec.profile.displayName',
    ];
    let stop = () => {};
    const late = new Promise<never>((_, reject) => {
      const error = new Error(`no answer within ${CATALOG_TIMEOUT_MS} ms`);
      stop = clock.schedule(() => reject(error), CATALOG_TIMEOUT_MS);
    });
    const answer = catalog.getEntitiesByRefs(
      { entityRefs, fields },
      { credentials },
    );
    try {
      return (await Promise.race([answer, late])).items;
    } finally {
      stop();
    }
  }
}

/** A group can still name people who have left. They are not in the catalog. */
function collectUsers(
  ref: string,
  entities: ReadonlyMap<string, Entity | undefined>,
): Set<string> {
  const users = new Set<string>();
  const seen = new Set([ref]);
  for (const one of seen) {
    const entity = entities.get(one);
    if (entity && isUser(one)) users.add(one);
    getRelationTargets(entity, RELATION_HAS_MEMBER).forEach(user =>
      seen.add(user),
    );
    getRelationTargets(entity, RELATION_PARENT_OF).forEach(group =>
      seen.add(group),
    );
  }
  return users;
}
