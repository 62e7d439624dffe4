import type { OwnModel } from '../../../../../scripts/lib/ownModel';
import { ModelError } from './ModelError';

const FORWARDED_HEADERS = [
  'content-type',
  'retry-after',
  'llm_provider-retry-after',
  'x-litellm-model-name',
  'x-litellm-response-cost',
];
/** A shorter key is a placeholder, and could be a word of the answer. */
const MIN_SECRET_LENGTH = 8;

export interface ModelResponse {
  status: number;
  headers: Record<string, string>;
  body: string;
}

/** Sends a chat request to the user's model. As with LiteLLM, steps never get the provider's key. */
export async function forwardCompletion(
  request: object,
  { name, url, apiKey = '' }: OwnModel,
  signal: AbortSignal,
): Promise<ModelResponse> {
  try {
    const response = await fetch(url, {
      method: 'POST',
      headers: {
        'content-type': 'application/json',
        ...(apiKey && { authorization: `Bearer ${apiKey}` }),
      },
      body: JSON.stringify({ ...request, model: name }),
      signal,
    });
    const body = await response.text();
    return {
      status: response.status,
      headers: Object.fromEntries(
        FORWARDED_HEADERS.flatMap(header => {
          const value = response.headers.get(header);
          return value ? [[header, value]] : [];
        }),
      ),
      // Providers repeat a key that they refuse.
      body:
        apiKey.length < MIN_SECRET_LENGTH
          ? body
          : body.replaceAll(apiKey, '[the key]'),
    };
  } catch (error) {
    const { cause } = error as { cause?: NodeJS.ErrnoException };
    throw new ModelError(
      502,
      `Failed to reach ${name} at ${url.origin}: ${
        cause?.message || cause?.code || error
      }`,
    );
  }
}
