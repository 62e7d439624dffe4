import { parseJson } from '../../core/domain/parseJson';
import { describeFetchError } from '../../core/domain/text';
import { readBoundedText } from '../../core/policy/readBoundedText';
import type { RepositoryApi } from './GitServers';
import type { Endpoint } from './providers';
import type { Cached } from './tracking';

const TIMEOUT_MS = 10_000;
const MAX_RESPONSE_BYTES = 8 * 1024 * 1024;
const MIN_PAUSE_MS = 60_000;
const MAX_PAUSE_MS = 24 * 3_600_000;
/** Raise it when a schema reads responses differently. Otherwise a 304 would confirm the old reading. */
const REVISION = 2;

export interface Pause {
  until: Date;
  /** False if the whole server is unavailable. */
  isRateLimit: boolean;
}

/** Makes one conditional GET request, and returns `cached` itself after a 304. Users see its errors, so they quote nothing from the response. */
export async function readEndpoint<T>(
  api: RepositoryApi,
  { path, schema, permission }: Endpoint<T>,
  options: {
    cached: Cached<T> | undefined;
    now: Date;
    /** Called if the server should be left alone for a while. */
    onPause(pause: Pause): void;
  },
): Promise<Cached<T>> {
  const { now, onPause } = options;
  const cached =
    options.cached?.revision === REVISION ? options.cached : undefined;
  const { host } = new URL(api.url);
  const pause = (ms: number, isRateLimit = false) =>
    onPause({ until: new Date(now.getTime() + ms), isRateLimit });
  const response = await fetch(api.url + path, {
    redirect: 'manual',
    signal: AbortSignal.timeout(TIMEOUT_MS),
    headers: {
      ...(await api.getHeaders()),
      accept: 'application/json',
      ...(cached?.etag && { 'if-none-match': cached.etag }),
    },
  }).catch(error => {
    pause(MIN_PAUSE_MS);
    // Without a cause, fetch has refused a header, and its message quotes the token.
    const reason =
      error.name === 'TypeError' && !error.cause
        ? 'its credentials in app-config have invalid characters'
        : describeFetchError(error);
    throw new Error(`Can't reach ${host}: ${reason}`);
  });
  const { status, headers, body } = response;
  const text = await readBoundedText(body, MAX_RESPONSE_BYTES).catch(error => {
    throw new Error(
      `Can't read the response of ${host}: ${describeFetchError(error)}`,
    );
  });
  // GitHub's secondary limit doesn't always have a header.
  const isLimited =
    status === 429 || (status === 403 && /rate limit/i.test(text));
  const pauseMs =
    readPause(headers, now) ?? (isLimited ? 5 * MIN_PAUSE_MS : undefined);
  if (pauseMs) pause(pauseMs, status < 500);
  if (status === 304 && cached) return cached;
  if (isLimited) throw new Error(`The rate limit of ${host} is reached`);
  if (status !== 200)
    throw new Error(
      `${host} responded with ${status}${getAdvice(status, permission)}`,
    );
  const { data, error } = schema.safeParse(parseJson(text));
  if (error)
    throw new Error(
      error.issues.find(({ code }) => code === 'custom')?.message ??
        `${host} sent an unexpected response. Check its URL under integrations in app-config`,
    );
  return {
    value: data,
    revision: REVISION,
    etag: headers.get('etag') ?? undefined,
  };
}

function readPause(headers: Headers, now: Date): number | undefined {
  const getLimit = (name: string) =>
    headers.get(`x-ratelimit-${name}`) ?? headers.get(`ratelimit-${name}`);
  const isUsedUp = getLimit('remaining') === '0';
  const retryAfter = headers.get('retry-after');
  if (!isUsedUp && !retryAfter) return undefined;
  const waits = [
    Number(retryAfter) * 1000 || Date.parse(retryAfter ?? '') - now.getTime(),
    isUsedUp ? Number(getLimit('reset')) * 1000 - now.getTime() : 0,
  ];
  return Math.min(
    Math.max(MIN_PAUSE_MS, ...waits.filter(Boolean)),
    MAX_PAUSE_MS,
  );
}

function getAdvice(status: number, permission?: string): string {
  if (status === 403 && permission)
    return `. Ask an administrator to check that its credentials under integrations in app-config have ${permission}`;
  if (status < 400)
    return '. The repository may have moved, and redirects are not followed. Open the pull request to see its state';
  if (status === 404)
    return ". It was deleted, or Backstage's credentials can't read it";
  return status === 401 || status === 403
    ? '. Ask an administrator to check its credentials under integrations in app-config'
    : '';
}
