import { describeFetchError, parseJson, readBoundedText } from '../../core';
import type { RepositoryApi } from './GitServers';
import type { Endpoint } from './providers';
import type { Cached } from './tracking';

const TIMEOUT_MS = 10_000;
const MAX_RESPONSE_BYTES = 8 * 1024 * 1024;
const MIN_PAUSE_MS = 60_000;
const MAX_PAUSE_MS = 24 * 3_600_000;

/** Makes one conditional GET request. Users see its errors, so they quote nothing from the response. */
export async function readEndpoint<T>(
  api: RepositoryApi,
  { path, schema }: Endpoint<T>,
  options: {
    cached: Cached<T> | undefined;
    now: Date;
    /** Called if the server should be left alone for a while. */
    pause(until: Date): Promise<void>;
  },
): Promise<Cached<T>> {
  const { cached, now } = options;
  const { host } = new URL(api.url);
  const pause = (ms: number) => options.pause(new Date(now.getTime() + ms));
  const response = await fetch(api.url + path, {
    redirect: 'manual',
    signal: AbortSignal.timeout(TIMEOUT_MS),
    headers: {
      ...(await api.getHeaders()),
      accept: 'application/json',
      ...(cached?.etag && { 'if-none-match': cached.etag }),
    },
  }).catch(async error => {
    await pause(MIN_PAUSE_MS);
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
  if (pauseMs) await pause(pauseMs);
  if (status === 304 && cached) return cached;
  if (isLimited) throw new Error(`The rate limit of ${host} is reached`);
  if (status !== 200)
    throw new Error(`${host} responded with ${status}${getAdvice(status)}`);
  const { data, error } = schema.safeParse(parseJson(text));
  if (error)
    throw new Error(
      error.issues.find(({ code }) => code === 'custom')?.message ??
        `${host} sent an unexpected response. Check its URL under integrations in app-config`,
    );
  return { value: data, etag: headers.get('etag') ?? undefined };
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

function getAdvice(status: number): string {
  if (status < 400)
    return '. The repository may have moved, and redirects are not followed. Open the pull request to see its state';
  if (status === 404)
    return ". It was deleted, or Backstage's credentials can't read it";
  return status === 401 || status === 403
    ? '. Ask an administrator to check its credentials under integrations in app-config'
    : '';
}
