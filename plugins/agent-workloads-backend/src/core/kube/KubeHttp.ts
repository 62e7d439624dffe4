import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import type {
  HttpMethod,
  KubeConfig,
  RequestContext,
} from '@kubernetes/client-node';
import { retryWhenThrottled } from '../runtime/retryWhenThrottled';
import { clientNode } from './clientNode';
import { createAuthenticator } from './createAuthenticator';
import {
  hasStatus,
  KubeApiError,
  KubeTimeoutError,
  readStatus,
} from './errors';

export interface RetryOptions {
  /**
   * Don't repeat the request after a 429. What approves or starts a run must directly follow its checks, so the work queue
   * or `retryOnConflict` repeats both.
   */
  noRetry?: boolean;
}

export interface StopOptions {
  /** The write only ends a run or records its end, so it is sent even while the cluster's manifests are outdated. */
  isStop?: boolean;
}

/** Runs before each write, and returns the request to send. If it rejects, nothing is sent. */
export type WriteGuard = (request: KubeRequest) => Promise<KubeRequest>;

export interface KubeRequest extends RetryOptions, StopOptions {
  method?: keyof typeof HttpMethod;
  path: string;
  query?: Record<string, string | undefined>;
  body?: unknown;
  contentType?: string;
  /** A POST that only asks, such as an access review. It doesn't count as a write. */
  storesNothing?: boolean;
  /** Default: JSON. Logs are plain text. */
  accept?: string;
  signal?: AbortSignal;
  /** Gets the bytes of the response so far. If it throws, the request ends with that error. */
  onProgress?(bytes: number): void;
}

type Dispatcher = NonNullable<ReturnType<RequestContext['getDispatcher']>>;

const TIMEOUT_MS = 20_000;
/** Certificates on disk may be renewed. */
const DISPATCHER_TTL_MS = 10 * 60_000;
/** After a 401, credentials are reloaded at most this often. */
const MIN_RELOAD_INTERVAL_MS = 30_000;

/**
 * Sends and receives plain JSON with client-node's connection and credentials. The generated clients would convert
 * times to Date and drop unknown fields, but the backend must write back exactly what it read.
 */
export class KubeHttp {
  readonly #load: () => KubeConfig;
  #config: KubeConfig | undefined;
  #reloadedAt = 0;
  readonly #beforeWrite: WriteGuard | undefined;
  readonly #onForbidden: ((namespace: string) => void) | undefined;
  readonly #library = new clientNode.IsomorphicFetchHttpLibrary();
  readonly #authenticate = createAuthenticator();
  #dispatcher: { value: Dispatcher; until: number } | undefined;

  /**
   * `load` runs before the first request, and again after it failed or the server rejects the
   * credentials: client-node caches a plugin's credentials forever if they have no expiry.
   * `onForbidden` learns the namespace of each request that the server refuses with a 403.
   */
  constructor(
    load: () => KubeConfig,
    options: {
      beforeWrite?: WriteGuard;
      onForbidden?: (namespace: string) => void;
    } = {},
  ) {
    this.#load = load;
    this.#beforeWrite = options.beforeWrite;
    this.#onForbidden = options.onForbidden;
  }

  /** Rejects with KubeApiError if the server refuses, and with the network's error otherwise. */
  async request<T>(wanted: KubeRequest): Promise<T> {
    const { method = 'GET', storesNothing } = wanted;
    const isWrite = method !== 'GET' && !storesNothing;
    const request = (isWrite && (await this.#beforeWrite?.(wanted))) || wanted;
    const timeout = AbortSignal.timeout(TIMEOUT_MS);
    const signal = request.signal
      ? AbortSignal.any([request.signal, timeout])
      : timeout;
    try {
      const { body } = await this.#send({ ...request, signal });
      const { onProgress } = request;
      return JSON.parse(
        await (onProgress
          ? readText(body.stream() ?? [], onProgress)
          : body.text()),
      );
    } catch (error) {
      throw timeout.aborted ? new KubeTimeoutError(TIMEOUT_MS) : error;
    }
  }

  /** Opens a response that may have any length or never end. Only the caller's signal ends it. */
  async open(
    request: KubeRequest & { signal: AbortSignal },
  ): Promise<Readable> {
    const response = await this.#send(request);
    return Readable.from(response.body.stream() ?? [], { objectMode: false });
  }

  /** Passes on each line of a watch. Resolves when the server ends it. Rejects after `idleTimeoutMs` without a line. */
  async stream(
    request: KubeRequest & { signal: AbortSignal; idleTimeoutMs: number },
    onLine: (line: string) => void,
  ): Promise<void> {
    const { idleTimeoutMs } = request;
    const silence = new AbortController();
    const abort = () =>
      silence.abort(new Error('the watch received no data for too long'));
    let timer = setTimeout(abort, idleTimeoutMs);
    let body: Readable | undefined;
    try {
      const signal = AbortSignal.any([request.signal, silence.signal]);
      const response = await this.#send({ ...request, signal });
      const stream = response.body.stream();
      if (!stream) return;
      const input = Readable.from(stream);
      body = input;
      // readline hides errors of its input.
      const failed = new Promise<never>((_, reject) =>
        input.on('error', reject),
      );
      failed.catch(() => {});
      const lines = async () => {
        for await (const line of createInterface({ input })) {
          clearTimeout(timer);
          timer = setTimeout(abort, idleTimeoutMs);
          if (line !== '') onLine(line);
        }
      };
      await Promise.race([lines(), failed]);
    } finally {
      clearTimeout(timer);
      body?.destroy();
    }
  }

  #send(request: KubeRequest & { signal: AbortSignal }) {
    const send = () => this.#sendWithReload(request);
    return request.noRetry ? send() : retryWhenThrottled(send, request.signal);
  }

  async #sendWithReload(request: KubeRequest & { signal: AbortSignal }) {
    try {
      return await this.#sendOnce(request);
    } catch (error) {
      if (
        !hasStatus(error, 401) ||
        Date.now() - this.#reloadedAt < MIN_RELOAD_INTERVAL_MS
      )
        throw error;
      this.#reloadedAt = Date.now();
      this.#config = this.#load();
      this.#dispatcher = undefined;
      return this.#sendOnce(request);
    }
  }

  async #sendOnce(request: KubeRequest & { signal: AbortSignal }) {
    const config = (this.#config ??= this.#load());
    const cluster = config.getCurrentCluster();
    if (!cluster)
      throw new Error('the kubeconfig has no current context with a cluster');
    const { method = 'GET', path, query = {}, body, contentType } = request;
    const url = new URL(cluster.server.replace(/\/$/, '') + path);
    for (const [name, value] of Object.entries(query))
      if (value !== undefined) url.searchParams.set(name, value);
    const context = new clientNode.RequestContext(
      url.href,
      clientNode.HttpMethod[method],
    );
    context.setHeaderParam('Accept', request.accept ?? 'application/json, */*');
    context.setSignal(request.signal);
    if (body !== undefined) {
      context.setHeaderParam('Content-Type', contentType ?? 'application/json');
      context.setBody(JSON.stringify(body));
    }
    await this.#authenticate(config, context);
    this.#shareDispatcher(context);
    const response = await this.#library.send(context).toPromise();
    if (response.httpStatusCode === 403) {
      const namespace = /\/namespaces\/([^/]+)\//.exec(path)?.[1];
      if (namespace) this.#onForbidden?.(namespace);
    }
    if (response.httpStatusCode >= 400)
      throw new KubeApiError({
        statusCode: response.httpStatusCode,
        status: readStatus(await response.body.text()),
        retryAfterMs: parseRetryAfter(response.headers['retry-after']),
      });
    return response;
  }

  /**
   * client-node creates a connection pool for each request. Share one instead. Its own limits would end a log that is
   * silent for five minutes. Each request has a limit of its own.
   */
  #shareDispatcher(context: RequestContext): void {
    const dispatcher = context.getDispatcher();
    if (!dispatcher) return;
    if (!this.#dispatcher || this.#dispatcher.until < Date.now())
      this.#dispatcher = {
        value: dispatcher.compose(
          dispatch => (options, handler) =>
            dispatch(
              { ...options, bodyTimeout: 0, headersTimeout: 0 },
              handler,
            ),
        ),
        until: Date.now() + DISPATCHER_TTL_MS,
      };
    context.setDispatcher(this.#dispatcher.value);
  }
}

async function readText(
  body: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  onProgress: (bytes: number) => void,
): Promise<string> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of body) {
    bytes += chunk.length;
    onProgress(bytes);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString();
}

function parseRetryAfter(header: string | undefined): number | undefined {
  const seconds = Number(header);
  return header !== undefined && seconds >= 0 ? seconds * 1000 : undefined;
}
