import { once } from 'node:events';
import http from 'node:http';
import https from 'node:https';
import { text } from 'node:stream/consumers';
import type { z } from 'zod';
import type { Environment } from '../environment';
import { Conflict, StepError, Unavailable } from '../StepError';
import { shorten } from '../shorten';

const TIMEOUT_MS = 60_000;

class NotFound extends StepError {}

interface Reply {
  status: number;
  headers: http.IncomingHttpHeaders;
  body: string;
}

/** Undefined if the reply doesn't ask to wait. GitHub also throttles with 403 and 422. */
function getSecondsToWait({
  status,
  headers,
  body,
}: Reply): number | undefined {
  const after = headers['retry-after'] ?? '';
  const isLimited =
    status === 429 ||
    (status === 403 &&
      (after !== '' || /rate limit|abuse detection/i.test(body))) ||
    (status === 422 && /submitted too quickly/i.test(body));
  if (!isLimited && !(status >= 500 && after)) return undefined;
  if (/^\d+$/.test(after)) return Number(after);
  const reset =
    headers['x-ratelimit-remaining'] === '0'
      ? headers['x-ratelimit-reset']
      : headers['ratelimit-reset'];
  const time = Date.parse(after) || Number(reset) * 1000;
  return time ? Math.max(1, Math.ceil((time - Date.now()) / 1000)) : 60;
}

function explainStatus(status: number): string {
  if (status < 400) {
    return "the server redirects to another URL. If the repository was renamed or moved, update the component's source location in the catalog";
  }
  const causes: Record<number, string> = {
    401: "the token or the App's key is wrong or expired. Update the Secret agent-workloads-git-write",
    403: 'the token lacks permission. Let it write to the repository and its pull requests',
    404: "the repository doesn't exist, has pull requests turned off, or is hidden from the token. Also check the environment's Git provider and API URL",
  };
  return status >= 500
    ? 'the server is unavailable. Repeat the run later'
    : (causes[status] ?? 'the server refused the request');
}

/** The REST API of one repository. It follows neither redirects nor links, so the token goes only to `url`. */
export class ForgeApi {
  constructor(
    private readonly url: string,
    private readonly environment: Environment,
  ) {}

  async call<T>(
    method: string,
    path: string,
    schema: z.ZodType<T>,
    body?: object,
  ): Promise<{ value: T; hasNextPage: boolean; headers: Reply['headers'] }> {
    const reply = await this.send(method, path, body).catch(error => {
      const cause = error.message || error.code;
      throw /certificate/i.test(cause)
        ? new StepError(
            this.describe(
              `${cause}. Put its certificate authority into ca.crt of the ConfigMap agent-workloads-ca.`,
            ),
          )
        : new Unavailable(
            this.describe(
              `${cause}. Check the environment's proxy and network policy, or repeat the run later.`,
            ),
          );
    });
    const { status, headers } = reply;
    const seconds = getSecondsToWait(reply);
    if (seconds !== undefined) {
      const time = new Date(Date.now() + seconds * 1000).toUTCString();
      const cause =
        status >= 500
          ? 'the server is unavailable'
          : 'its rate limit was reached';
      throw new Unavailable(
        this.describe(`${cause}. Repeat the run after ${time}.`),
        seconds,
      );
    }
    if (status >= 300) {
      // Gitea answers 400 to the later of two simultaneous edits.
      const isConflict =
        status === 409 || /already (exists|changed)/.test(reply.body);
      const details = `It answered ${status}: ${reply.body}`;
      const message = this.describe(`${explainStatus(status)}. ${details}`);
      if (status >= 500) throw new Unavailable(message);
      if (status === 404) throw new NotFound(message);
      throw isConflict ? new Conflict(message) : new StepError(message);
    }
    try {
      const hasNextPage = String(headers.link).includes('rel="next"');
      return {
        value: schema.parse(JSON.parse(reply.body || 'null')),
        hasNextPage,
        headers,
      };
    } catch {
      const cause = "its answer doesn't fit the environment's Git provider";
      throw new StepError(
        this.describe(`${cause}. Check the provider and the API URL.`),
      );
    }
  }

  /** The same API without the last segments of its URL. */
  getParent(segments: number): ForgeApi {
    const url = this.url.split('/').slice(0, -segments).join('/');
    return new ForgeApi(url, this.environment);
  }

  /** Undefined if the server answers 404. */
  find<T>(path: string, schema: z.ZodType<T>): Promise<T | undefined> {
    return this.call('GET', path, schema).then(
      ({ value }) => value,
      error => (error instanceof NotFound ? undefined : Promise.reject(error)),
    );
  }

  private async send(
    method: string,
    path: string,
    body?: object,
  ): Promise<Reply> {
    const client = this.url.startsWith('https:') ? https : http;
    const request = client.request(`${this.url}${path}`, {
      method,
      agent: new client.Agent({ proxyEnv: { ...this.environment } }),
      signal: AbortSignal.timeout(TIMEOUT_MS),
      headers: {
        accept: 'application/json',
        authorization: `Bearer ${this.environment.GIT_TOKEN?.trim()}`,
        'content-type': 'application/json',
        'user-agent': 'agent-workloads',
      },
    });
    request.end(body && JSON.stringify(body));
    const [response] = await once(request, 'response');
    const { statusCode: status, headers } = response;
    return { status, headers, body: await text(response) };
  }

  /** A proxy's error page may repeat the request's headers, and an error about a proxy may repeat its password. */
  private describe(problem: string): string {
    const safe = problem
      .replaceAll(this.environment.GIT_TOKEN?.trim() || '***', '***')
      .replace(/\/\/[^/\s]*@/g, '//***@');
    return `Can't use ${this.url}: ${shorten(safe, 500)}`;
  }
}
