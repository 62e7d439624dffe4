import { type Dispatcher, fetch as undiciFetch } from 'undici';

/** A model's answer is about a page of text, so this is plenty. */
export const MAX_ANSWER_BYTES = 4 * 1024 * 1024;

export class AnswerTooLarge extends Error {
  constructor() {
    super(`the answer is larger than ${MAX_ANSWER_BYTES} bytes`);
    this.name = 'AnswerTooLarge';
  }
}

/** Node's own `fetch` refuses dispatchers of this undici. The two differ only in their types. */
const fetchWith = undiciFetch as unknown as (
  url: Parameters<typeof fetch>[0],
  init: RequestInit & { dispatcher?: Dispatcher },
) => Promise<Response>;

/** `fetch` with a limit on the size of the response. */
export function boundedFetch(dispatcher: Dispatcher): typeof fetch {
  return async (url, init) => {
    const response = await fetchWith(url, { ...init, dispatcher });
    if (!response.body) {
      return response;
    }
    let size = 0;
    const limit = new TransformStream<Uint8Array, Uint8Array>({
      transform(chunk, controller) {
        size += chunk.length;
        if (size > MAX_ANSWER_BYTES) {
          controller.error(new AnswerTooLarge());
        } else {
          controller.enqueue(chunk);
        }
      },
    });
    const { status, statusText, headers } = response;
    return new Response(response.body.pipeThrough(limit), {
      status,
      statusText,
      headers,
    });
  };
}
