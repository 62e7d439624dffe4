import type { AuthService } from '@backstage/backend-plugin-api';
import {
  isGroupEntity,
  isUserEntity,
  parseEntityRef,
  RELATION_CHILD_OF,
  RELATION_HAS_MEMBER,
  RELATION_MEMBER_OF,
  RELATION_PARENT_OF,
  type Entity,
} from '@backstage/catalog-model';
import type { CatalogService } from '@backstage/plugin-catalog-node';
import type { Clock } from '../../../runtime/Clock';
import { raceWithTimeout } from '../../../runtime/raceWithTimeout';

/** Deeper nesting of groups is assumed to be a mistake. */
const MAX_GROUP_DEPTH = 8;
/** How stale the catalog data on pages may be. Decisions and denials bypass the cache. */
const CACHE_TTL_MS = 60_000;
const MAX_CACHE_ENTRIES = 20_000;
/** The longest that a request waits for the catalog. */
const CATALOG_TIMEOUT_MS = 2_000;

const SLACK_ANNOTATION = 'slack.com/bot-notify';

interface Options {
  catalog: Pick<CatalogService, 'getEntitiesByRefs'>;
  auth: AuthService;
  clock: Clock;
}

interface CacheEntry {
  /** Undefined if the catalog does not have it. Concurrent callers share one request. */
  entity: Promise<Entity | undefined>;
  /** Expiry time, in epoch milliseconds. */
  until: number;
  /** The newest entry that the catalog answered. It returns if this one fails, so that a page still offers a vote that got 503. */
  answered?: CacheEntry;
}

/** The catalog stores refs in lower case. */
const lower = (ref: string) => ref.toLocaleLowerCase('en-US');

const getRelationTargets = (entity: Entity | undefined, type: string) =>
  (entity?.relations ?? [])
    .filter(relation => relation.type === type)
    .map(({ targetRef }) => lower(targetRef));

const isUser = (ref: string) => parseEntityRef(ref).kind === 'user';

/**
 * Resolves group membership from the catalog, including parent groups. Launch checks,
 * notifications, pages and decisions all use it, so that they agree.
 */
export class GroupMembership {
  readonly #options: Options;
  readonly #cache = new Map<string, CacheEntry>();

  constructor(options: Options) {
    this.#options = options;
  }

  /**
   * Expands each ref to its users, or to undefined if the catalog does not have it. Rejects if the
   * catalog is unavailable. `fresh` bypasses the cache.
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
          (ref, index, all) => !entities.has(ref) && all.indexOf(ref) === index,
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
   * The user's ownership refs from sign-in and from the catalog, with all parent groups. Undefined
   * if neither knows the user. `fresh` bypasses the cache.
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
      const parents = [...entities.values()].flatMap(entity => [
        ...getRelationTargets(entity, RELATION_MEMBER_OF),
        ...getRelationTargets(entity, RELATION_CHILD_OF),
      ]);
      next = [...new Set(parents)].filter(ref => !found.has(ref));
      next.forEach(ref => found.add(ref));
    }
    return [...found];
  }

  /** The refs that the catalog doesn't have. Rejects if it is unavailable. `fresh` bypasses the cache. */
  async listMissing(refs: readonly string[], fresh = false): Promise<string[]> {
    const found = await this.#read([...new Set(refs.map(lower))], fresh);
    return refs.filter(ref => !found.get(lower(ref)));
  }

  /** Whether Backstage's Slack module has a channel for this group. Rejects if the catalog is unavailable. */
  async hasSlackChannel(group: string): Promise<boolean> {
    const entity = (await this.#read([lower(group)])).get(lower(group));
    return Boolean(entity?.metadata.annotations?.[SLACK_ANNOTATION]);
  }

  /** Loads display names. Falls back to the last part of the ref if the catalog has none. */
  async loadDisplayNames(
    people: readonly string[],
  ): Promise<(ref: string) => string> {
    const found = await this.#read([...new Set(people.map(lower))]);
    return ref => {
      const person = found.get(lower(ref));
      const profile =
        person && (isUserEntity(person) || isGroupEntity(person))
          ? person.spec?.profile
          : undefined;
      return profile?.displayName ?? ref.split('/').at(-1) ?? ref;
    };
  }

  async #read(
    refs: readonly string[],
    fresh = false,
  ): Promise<Map<string, Entity | undefined>> {
    if (this.#cache.size > MAX_CACHE_ENTRIES) this.#cache.clear();
    const now = this.#options.clock.now().getTime();
    const uncached = refs.filter(ref => {
      const cached = this.#cache.get(ref);
      return fresh || !cached || cached.until <= now;
    });
    if (uncached.length > 0) {
      const pending = this.#fetchEntities(uncached);
      uncached.forEach((ref, index) => {
        const earlier = this.#cache.get(ref)?.answered;
        const entry: CacheEntry = {
          entity: pending.then(items => items[index]),
          until: now + CACHE_TTL_MS,
          answered: earlier,
        };
        this.#cache.set(ref, entry);
        pending.then(
          () => {
            entry.answered = entry;
          },
          () =>
            earlier ? this.#cache.set(ref, earlier) : this.#cache.delete(ref),
        );
      });
    }
    return new Map(
      await Promise.all(
        refs.map(
          async ref => [ref, await this.#cache.get(ref)?.entity] as const,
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
      `metadata.annotations.${SLACK_ANNOTATION}`,
      'relations',
      'spec.profile.displayName',
    ];
    const response = catalog.getEntitiesByRefs(
      { entityRefs, fields },
      { credentials },
    );
    return (await raceWithTimeout(response, CATALOG_TIMEOUT_MS, clock)).items;
  }
}

/** A group can still name people who have left. They are not in the catalog. */
function collectUsers(
  ref: string,
  entities: ReadonlyMap<string, Entity | undefined>,
): Set<string> {
  const users = new Set<string>();
  const visited = new Set([ref]);
  for (const current of visited) {
    const entity = entities.get(current);
    if (entity && isUser(current)) users.add(current);
    getRelationTargets(entity, RELATION_HAS_MEMBER).forEach(user =>
      visited.add(user),
    );
    getRelationTargets(entity, RELATION_PARENT_OF).forEach(group =>
      visited.add(group),
    );
  }
  return users;
}
