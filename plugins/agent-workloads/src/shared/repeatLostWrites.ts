import { isWrite } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isOutcomeUnknown, OutcomeUnknownError } from './format/errors';
import { newIdempotencyKey } from './idempotencyKey';
import { DeadlineError } from './withDeadline';

type FetchApi = { fetch: typeof fetch };
type Try = { request: RequestInit; isLost: boolean; at: number };
type Reply = {
  response: Response;
  backendError?: string;
  /** True if the backend still waits for a service that hangs. */
  isPending?: boolean;
};

/** The pauses before each repeat. Together they outlast a short outage, and are short enough to wait for. */
const PAUSES_MS = [300, 1_500, 4_000];
/** For this long, the same request counts as the user's next try, and not as a new write. */
const NEXT_TRY_MS = 5 * 60_000;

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
      if (!isWrite(method, String(url))) return fetchApi.fetch(url, init);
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

      const { response, isPending = false } = await settle(
        send,
        last?.isLost,
      ).catch(error => {
        if (isOutcomeUnknown(error)) remember(true);
        throw error;
      });
      if (isFinal(response)) unsettled.delete(key);
      else remember(isPending);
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

/** Sends a write until the backend's own response arrives. */
async function settle(
  send: () => Promise<Reply>,
  wasLost = false,
): Promise<Reply> {
  let reply = wasLost ? undefined : await trySend(send, true);
  // Without an error of the backend, a proxy has answered in its place.
  if (reply && (reply.response.status < 500 || reply.backendError))
    return reply;
  for (const ms of PAUSES_MS) {
    await new Promise(resolve => setTimeout(resolve, ms));
    reply = await trySend(send, false);
    if (reply?.response.ok || reply?.isPending) return reply;
    if (reply?.backendError && isFinal(reply.response)) return reply;
  }
  throw new OutcomeUnknownError(reply?.backendError);
}

/** Undefined if the connection failed. */
async function trySend(
  send: () => Promise<Reply>,
  isFirst: boolean,
): Promise<Reply | undefined> {
  try {
    return await send();
  } catch (error) {
    // Without a session, Backstage doesn't even send the request.
    if (isFirst && Object(error).statusCode === 401) throw error;
    // Each repeat would keep the user waiting as long again.
    if (error instanceof DeadlineError)
      throw new OutcomeUnknownError(error.message);
    return undefined;
  }
}

/** Rejects if the connection breaks before the end of the body. */
async function readReply(response: Response): Promise<Reply> {
  const text = await response.clone().text();
  try {
    const { name, message } = JSON.parse(text).error;
    const isPending = name === 'OutcomeUnknownError';
    return { response, backendError: name && message, isPending };
  } catch {
    return { response };
  }
}
