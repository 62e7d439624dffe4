import type {
  HttpAuthService,
  PermissionsService,
  UserInfoService,
} from '@backstage/backend-plugin-api';
import {
  AuthorizeResult,
  type PolicyDecision,
} from '@backstage/plugin-permission-common';
import type { Clock } from '../../runtime/Clock';
import { computeDigest } from '../../domain/digest';

/** Who loses a right can still read for this long. */
const CACHE_TTL_MS = 10_000;
const MAX_TOKENS = 10_000;

const DENIED = { result: AuthorizeResult.DENY } as const;

/** What Backstage answered about one token. */
interface TokenCacheEntry {
  /** In milliseconds of the clock. */
  until: number;
  /** By permission. */
  decisions: Map<string, Promise<PolicyDecision>>;
  user?: ReturnType<UserInfoService['getUserInfo']>;
}

interface Services {
  httpAuth: Pick<HttpAuthService, 'credentials'>;
  permissions: PermissionsService;
  userInfo: UserInfoService;
}

/**
 * The same services, but GET requests with the same token share the answers of some seconds: a page asks many times.
 * Everything else asks again. The token of each request is checked before, so an answer never outlives it.
 */
export function withReadAuthCache({
  httpAuth,
  permissions,
  userInfo,
  clock,
}: Services & { clock: Clock }): Services {
  const readers = new WeakMap<object, string>();
  /** The oldest first. */
  const answersByReader = new Map<string, TokenCacheEntry>();

  function answersFor(
    credentials: object | undefined,
  ): TokenCacheEntry | undefined {
    const reader = credentials && readers.get(credentials);
    if (reader === undefined) return undefined;
    const now = clock.now().getTime();
    for (const [old, { until }] of answersByReader) {
      if (until > now && answersByReader.size <= MAX_TOKENS) break;
      answersByReader.delete(old);
    }
    const answers = answersByReader.get(reader) ?? {
      until: now + CACHE_TTL_MS,
      decisions: new Map(),
    };
    answersByReader.set(reader, answers);
    return answers;
  }

  return {
    httpAuth: {
      async credentials(req, options) {
        const credentials = await httpAuth.credentials(req, options);
        const { authorization, cookie } = req.headers;
        if (req.method === 'GET')
          readers.set(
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
        const decisions = answersFor(options?.credentials)?.decisions;
        if (!decisions)
          return permissions.authorizeConditional(requests, options);
        const unknown = requests.filter(
          one => !decisions.has(one.permission.name),
        );
        if (unknown.length > 0) {
          const asking = permissions.authorizeConditional(unknown, options);
          unknown.forEach((request, at) =>
            decisions.set(
              request.permission.name,
              asking.then(answers => answers[at] ?? DENIED),
            ),
          );
          asking.catch(() =>
            unknown.forEach(request =>
              decisions.delete(request.permission.name),
            ),
          );
        }
        return Promise.all(
          requests.map(
            request => decisions.get(request.permission.name) ?? DENIED,
          ),
        );
      },
    },
    userInfo: {
      async getUserInfo(credentials) {
        const answers = answersFor(credentials);
        if (!answers) return userInfo.getUserInfo(credentials);
        answers.user ??= userInfo.getUserInfo(credentials);
        answers.user.catch(() => delete answers.user);
        return answers.user;
      },
    },
  };
}
