import { OutcomeUnknownError } from './format/errors';
import { newIdempotencyKey } from './idempotencyKey';

type FetchApi = { fetch: typeof fetch };
type Try = { request: RequestInit; isLost: boolean; at: number };
type Reply = { response: Response; backendError?: string };

/** The pauses before each repeat. Together they outlast a short outage, and are short enough to wait for. */
const PAUSES_MS = [300, 1_500, 4_000];
/** For this long, the same request counts as the user's next try, and not as a new write. */
const NEXT_TRY_MS = 5 * 60_000;
/** These requests aren't GETs, but change nothing. */
const DRY_RUN =
  /^POST .*\/(previews|policy\/trials|network-preview|plan|lint|manifests\/status)$|[?&]dryRun=true/;

/**
 * Finds out what happened to a write whose response was lost. It repeats the write with the same `Write-Id`, and the
 * backend answers with the first response, or makes the write if it never arrived. If that fails too, it rejects with
 * an `OutcomeUnknownError`.
 */
export function repeatLostWrites(fetchApi: FetchApi): FetchApi {
  /** The writes that may have taken effect without the page knowing, by method, URL and body. */
  const unsettled = new Map<string, Try>();
  return {
    async fetch(url, init = {}) {
      const { method = 'GET', body } = init;
      if (method === 'GET' || DRY_RUN.test(`${method} ${url}`))
        return fetchApi.fetch(url, init);
      const key = JSON.stringify([method, url, body]);
      const found = unsettled.get(key);
      const last =
        found && Date.now() - found.at < NEXT_TRY_MS ? found : undefined;
      // After the backend's own error there is no response to ask for, but the `Idempotency-Key` must stay.
      const request = last?.isLost
        ? last.request
        : withWriteId(last?.request ?? init);
      const send = () => fetchApi.fetch(url, request).then(readReply);
      const remember = (isLost: boolean) =>
        unsettled.set(key, { request, isLost, at: Date.now() });

      let response = last?.isLost ? undefined : await sendFirst(send);
      if (!response) {
        remember(true);
        response = await repeat(send);
      }
      if (isFinal(response)) unsettled.delete(key);
      else remember(false);
      // A new write may undo an unsettled one, as Resume undoes Suspend. Repeating that one must then take effect again.
      if (response.ok && !last) unsettled.clear();
      return response;
    },
  };
}

function withWriteId(init: RequestInit): RequestInit {
  const headers = new Headers(init.headers);
  headers.set('Write-Id', newIdempotencyKey());
  return { ...init, headers };
}

/** False for a response that says nothing about an earlier try. */
function isFinal({ status }: Response): boolean {
  return status < 500 && status !== 401 && status !== 429;
}

/** Undefined if the response was lost: the connection failed, or a proxy answered in the backend's place. */
async function sendFirst(
  send: () => Promise<Reply>,
): Promise<Response | undefined> {
  try {
    const { response, backendError } = await send();
    return response.status < 500 || backendError ? response : undefined;
  } catch (error) {
    // Without a session, Backstage doesn't even send the request.
    if (Object(error).statusCode === 401) throw error;
    return undefined;
  }
}

async function repeat(send: () => Promise<Reply>): Promise<Response> {
  let reply: Reply | undefined;
  for (const ms of PAUSES_MS) {
    await new Promise(resolve => setTimeout(resolve, ms));
    reply = await send().catch(() => undefined);
    if (reply?.response.ok || (reply?.backendError && isFinal(reply.response)))
      return reply.response;
  }
  throw new OutcomeUnknownError(reply?.backendError);
}

/** Rejects if the connection breaks before the end of the body. */
async function readReply(response: Response): Promise<Reply> {
  const text = await response.clone().text();
  try {
    const { name, message } = JSON.parse(text).error;
    return { response, backendError: name && message };
  } catch {
    return { response };
  }
}
