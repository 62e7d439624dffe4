import { Readable } from 'node:stream';
import { createBrotliDecompress, createGunzip, createInflate } from 'node:zlib';
import { ProxyAgent, request } from 'undici';
import type { EgressProxy } from '../egress/EgressProxy';
import type { Fetcher, FetchResult } from '../ports';
import { describeError } from '../StepError';
import { RetryError, retryAfterMs, withRetries } from './retry';
import { parseWebUrl } from '../parseWebUrl';

export const USER_AGENT = 'agent-workloads-scraper/0.1';

const MAX_REDIRECTS = 5;
const PAUSES = { firstDelayMs: 300, maxDelayMs: 5_000, maxTries: 4 };
const MAX_URL = 1500;

/** The server is busy, restarting or broken. The same request may succeed later. */
export function isRetryableStatus(status: number): boolean {
  return [408, 425, 429].includes(status) || status >= 500;
}

export interface FetchLimits {
  maxBytes: number;
  /** Limit for one try. */
  timeoutMs: number;
  /** Limit for one page with its redirects, retries and pauses. A slow site must not block the crawl. */
  totalMs: number;
}

/** One response, before redirects. */
type Hop =
  | (FetchResult & { kind: 'response' } & {
      location?: string;
      retryAfterMs?: number;
    })
  | {
      kind: 'failure';
      message: string;
      isFinal: boolean;
      retryAfterMs?: undefined;
    };

/** Another try may give a better answer than this one. */
class Unsettled extends Error {
  readonly hop: Hop;

  constructor(hop: Hop) {
    super('The page is not there yet');
    this.hop = hop;
  }
}

/** Fetches pages through the egress proxy. Limits redirects, size, time and retries. */
export class ProxiedFetcher implements Fetcher {
  private readonly agent: ProxyAgent;
  private readonly egress: EgressProxy;
  private readonly limits: FetchLimits;

  constructor(egress: EgressProxy, limits: FetchLimits) {
    this.egress = egress;
    this.limits = limits;
    this.agent = new ProxyAgent({
      uri: egress.server,
      token: `Basic ${Buffer.from(
        `${egress.username}:${egress.password}`,
      ).toString('base64')}`,
      // Use a tunnel for plain http too. Then a refusal of the proxy can't look like a page.
      proxyTunnel: true,
      connections: 16,
    });
  }

  async fetch(url: string, signal: AbortSignal): Promise<FetchResult> {
    const late = AbortSignal.timeout(this.limits.totalMs);
    const until = Date.now() + this.limits.totalMs;
    try {
      return await this.follow(url, AbortSignal.any([signal, late]), until);
    } catch (error) {
      signal.throwIfAborted();
      if (!late.aborted) {
        throw error;
      }
      const seconds = this.limits.totalMs / 1000;
      return {
        kind: 'failure',
        message: `No complete answer within ${seconds} s, all tries together`,
      };
    }
  }

  private async follow(
    url: string,
    signal: AbortSignal,
    until: number,
  ): Promise<FetchResult> {
    let current = url;
    for (let redirects = 0; redirects <= MAX_REDIRECTS; redirects += 1) {
      const hop = await this.fetchWithRetries(current, signal, until);
      if (hop.kind === 'failure') {
        return { kind: 'failure', message: hop.message };
      }
      if (hop.location === undefined) {
        const { location: _, retryAfterMs: __, ...response } = hop;
        return response;
      }
      const next = nextLocation(current, hop.location);
      if (next.problem !== undefined) {
        return { kind: 'failure', message: next.problem };
      }
      current = next.url;
    }
    return {
      kind: 'failure',
      message: `More than ${MAX_REDIRECTS} redirects, the last to ${current.slice(
        0,
        200,
      )}`,
    };
  }

  close(): Promise<void> {
    return this.agent.destroy();
  }

  private async fetchWithRetries(
    url: string,
    signal: AbortSignal,
    until: number,
  ): Promise<Hop> {
    const work = async () => {
      const hop = await this.fetchOnce(url, signal);
      if (mayPass(hop)) throw new Unsettled(hop);
      return hop;
    };
    // The last try needs time too.
    const totalMs = until - this.limits.timeoutMs - Date.now();
    try {
      return await withRetries(work, {
        limits: { ...PAUSES, totalMs },
        isRetryable: error => error instanceof Unsettled,
        getRetryAfterMs: error =>
          error instanceof Unsettled ? error.hop.retryAfterMs : undefined,
        signal,
      });
    } catch (error) {
      const cause = error instanceof RetryError ? error.cause : error;
      if (cause instanceof Unsettled) return cause.hop;
      throw cause;
    }
  }

  private async fetchOnce(url: string, signal: AbortSignal): Promise<Hop> {
    const timeout = AbortSignal.timeout(this.limits.timeoutMs);
    try {
      const response = await request(url, {
        dispatcher: this.agent,
        signal: AbortSignal.any([signal, timeout]),
        headersTimeout: this.limits.timeoutMs,
        bodyTimeout: this.limits.timeoutMs,
        headers: {
          'user-agent': USER_AGENT,
          accept:
            'text/html,application/xhtml+xml;q=0.9,text/*;q=0.5,*/*;q=0.1',
          'accept-encoding': 'gzip, deflate, br',
        },
      });
      const header = (name: string) => {
        const value = response.headers[name];
        return Array.isArray(value) ? value[0] : value;
      };
      const isRedirect =
        [301, 302, 303, 307, 308].includes(response.statusCode) &&
        header('location') !== undefined;
      const { body, truncated } = isRedirect
        ? await discard(response.body)
        : await readBounded(
            response.body,
            header('content-encoding'),
            this.limits.maxBytes,
          );
      return {
        kind: 'response',
        finalUrl: url,
        status: response.statusCode,
        contentType: header('content-type') ?? '',
        body,
        truncated,
        location: isRedirect ? header('location') : undefined,
        retryAfterMs: retryAfterMs(header('retry-after')),
      };
    } catch (error) {
      signal.throwIfAborted();
      return this.explain(url, error, timeout.aborted);
    }
  }

  private explain(url: string, error: unknown, timedOut: boolean): Hop {
    const seconds = this.limits.timeoutMs / 1000;
    return {
      kind: 'failure',
      isFinal: this.egress.refusalOf(url) !== undefined,
      message: this.egress.explain(
        url,
        timedOut
          ? `No complete answer within ${seconds} s`
          : `The connection failed: ${describeError(error)}`,
      ),
    };
  }
}

function mayPass(hop: Hop): boolean {
  return hop.kind === 'failure' ? !hop.isFinal : isRetryableStatus(hop.status);
}

function nextLocation(
  from: string,
  location: string,
): { url: string; problem?: undefined } | { problem: string } {
  const url = parseWebUrl(location, from);
  if (!url || url.href.length > MAX_URL) {
    return {
      problem: `Redirected to ${JSON.stringify(
        location.slice(0, 200),
      )}, which is no http(s) URL of a usable length`,
    };
  }
  url.username = '';
  url.password = '';
  return { url: url.href };
}

async function discard(body: Readable) {
  body.on('error', () => {}).destroy();
  return { body: Buffer.alloc(0), truncated: false };
}

/** Limits the decompressed size, so that a small response can't fill the memory. */
async function readBounded(
  body: Readable,
  encoding: string | undefined,
  maxBytes: number,
): Promise<{ body: Buffer; truncated: boolean }> {
  const decoder = decoderOf(encoding);
  let source: Readable = body;
  if (decoder) {
    body.on('error', error => decoder.destroy(error));
    source = body.pipe(decoder);
  }
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of source as AsyncIterable<Buffer>) {
    chunks.push(chunk);
    size += chunk.length;
    if (size > maxBytes) {
      body.on('error', () => {}).destroy();
      break;
    }
  }
  return {
    body: Buffer.concat(chunks).subarray(0, maxBytes),
    truncated: size > maxBytes,
  };
}

function decoderOf(encoding: string | undefined) {
  switch (encoding?.trim().toLowerCase()) {
    case 'gzip':
    case 'x-gzip':
      return createGunzip();
    case 'deflate':
      return createInflate();
    case 'br':
      return createBrotliDecompress();
    default:
      return undefined;
  }
}
