import type {
  HttpAuthService,
  PermissionsService,
  UserInfoService,
} from '@backstage/backend-plugin-api';
import {
  AuthorizeResult,
  type PolicyDecision,
  type QueryPermissionRequest,
} from '@backstage/plugin-permission-common';
import DataLoader from 'dataloader';
import { LRUCache } from 'lru-cache';
import type { Clock } from '../../runtime/Clock';
import { timedBy } from '../../runtime/timedBy';
import { computeDigest } from '../../domain/digest';

/** A user who loses a permission can still read for this long. */
const CACHE_TTL_MS = 10_000;
const MAX_TOKENS = 10_000;

const DENIED = { result: AuthorizeResult.DENY } as const;

/** The cached results for one token. */
interface TokenCacheEntry {
  /** By permission. Concurrent questions go out as one call. */
  decisions?: DataLoader<QueryPermissionRequest, PolicyDecision, string>;
  user?: ReturnType<UserInfoService['getUserInfo']>;
}

interface Services {
  httpAuth: Pick<HttpAuthService, 'credentials'>;
  permissions: PermissionsService;
  userInfo: UserInfoService;
}

/**
 * Wraps the services so that GET requests with the same token share results for a few seconds,
 * because a page makes many requests. Other requests are not cached. Each request's token is
 * verified first, so a result never outlives it.
 */
export function withReadAuthCache({
  httpAuth,
  permissions,
  userInfo,
  clock,
}: Services & { clock: Clock }): Services {
  const cacheKeys = new WeakMap<object, string>();
  const cache = new LRUCache<string, TokenCacheEntry>({
    max: MAX_TOKENS,
    ...timedBy(clock, CACHE_TTL_MS),
  });

  function getCacheEntry(
    credentials: object | undefined,
  ): TokenCacheEntry | undefined {
    const cacheKey = credentials && cacheKeys.get(credentials);
    if (cacheKey === undefined) return undefined;
    if (!cache.has(cacheKey)) {
      // Expired entries hold credentials.
      cache.purgeStale();
      cache.set(cacheKey, {});
    }
    return cache.get(cacheKey);
  }

  return {
    httpAuth: {
      async credentials(req, options) {
        const credentials = await httpAuth.credentials(req, options);
        const { authorization, cookie } = req.headers;
        if (req.method === 'GET')
          cacheKeys.set(
            credentials,
            computeDigest([credentials.principal, authorization, cookie]),
          );
        return credentials;
      },
    },
    permissions: {
      authorize: (requests, options) =>
        permissions.authorize(requests, options),
      async authorizeConditional(requests, options) {
        const entry = getCacheEntry(options?.credentials);
        if (!entry) return permissions.authorizeConditional(requests, options);
        const decisions = (entry.decisions ??= new DataLoader(
          async batch => {
            const answers = await permissions.authorizeConditional(
              [...batch],
              options,
            );
            return batch.map((_, index) => answers[index] ?? DENIED);
          },
          { cacheKeyFn: request => request.permission.name },
        ));
        return Promise.all(requests.map(request => decisions.load(request)));
      },
    },
    userInfo: {
      async getUserInfo(credentials) {
        const answers = getCacheEntry(credentials);
        if (!answers) return userInfo.getUserInfo(credentials);
        answers.user ??= userInfo.getUserInfo(credentials);
        answers.user.catch(() => delete answers.user);
        return answers.user;
      },
    },
  };
}
