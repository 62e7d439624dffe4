/** Classifies the errors of an OpenAI-compatible endpoint, and explains them. */
import OpenAI from 'openai';
import { describeError } from '../StepError';
import { AnswerTooLarge } from './boundedFetch';

/** The request itself can't be answered, e.g. because it is too long for the model. */
const REFUSED_REQUEST = [400, 413, 415, 422];
/** LiteLLM, or a gateway before the model, did not wait for the answer. */
const TOO_SLOW = [408, 504, 524];
/** OpenAI reports an empty account with 429, like a rate limit. LiteLLM keeps only its message. */
const NO_CREDIT =
  /insufficient_quota|budget_exceeded|exceeded your current quota|credit balance/i;
/** How servers say that a request is too long. Gateways keep the words, but not always the status or the code. */
const TOO_LONG = [
  // OpenAI, LiteLLM, vLLM and llama.cpp
  /context[ _]?(length|window|size|limit)/i,
  // Anthropic, Bedrock and vLLM
  /(prompt|input|string)\b.{0,40}too long|maximum (model|prompt) length/i,
  // Gemini and OpenAI
  /input token.{0,30} exceed|payload size exceeds/i,
  // OpenAI, with 429, if one request has more tokens than the account may use in a minute
  /request[ _]too[ _]large/i,
];
const ABOUT_IMAGES = /image|modal/i;
/** Waiting makes no certificate trusted and no host name known. */
const PERMANENT_CONNECTION_ERROR = /certificate|ENOTFOUND/i;
/** These errors tend to repeat, and each try may be slow and billed. */
const MAX_TRIES_OF_FAILED_WORK = 3;

/** The status as OpenAI would send it, or 0 if there was no response. */
function getStatus(error: unknown): number {
  if (!(error instanceof OpenAI.APIError)) return 0;
  // LiteLLM answers 400 to an unknown model, and to an unknown key if it has no database.
  if (/^400 .*Invalid model name/.test(error.message)) return 404;
  if (/^400 No connected db/.test(error.message)) return 401;
  return error.status ?? 0;
}

function isOutOfCredit(error: unknown): boolean {
  return (
    error instanceof OpenAI.APIError &&
    (error.status === 402 ||
      NO_CREDIT.test(`${error.type} ${error.code} ${error.message}`))
  );
}

export function isRequestTooLong(error: unknown): boolean {
  if (!(error instanceof OpenAI.APIError) || isOutOfCredit(error)) return false;
  const status = getStatus(error);
  const words = `${error.type} ${error.code} ${error.message}`;
  return (
    status === 413 ||
    ([429, 500, ...REFUSED_REQUEST].includes(status) &&
      TOO_LONG.some(pattern => pattern.test(words)))
  );
}

/** Servers agree on neither status nor wording: Ollama refuses images with 500, most others with 400 or 422. */
export function mayAcceptFewerImages(error: unknown): boolean {
  const status = getStatus(error);
  if (isOutOfCredit(error)) return false;
  return (
    isRequestTooLong(error) ||
    [500, ...REFUSED_REQUEST].includes(status) ||
    (status === 404 && ABOUT_IMAGES.test(describeError(error)))
  );
}

/** Whether the same request may succeed later. `tries` includes the one that failed. */
export function isRetryable(error: unknown, tries: number): boolean {
  if (isOutOfCredit(error) || isTooLarge(error) || isRequestTooLong(error))
    return false;
  const message = describeError(error);
  if (error instanceof OpenAI.APIConnectionError)
    return !PERMANENT_CONNECTION_ERROR.test(message);
  const status = getStatus(error);
  if (status === 500 && ABOUT_IMAGES.test(message)) return false;
  if ([500, ...TOO_SLOW].includes(status))
    return tries < MAX_TRIES_OF_FAILED_WORK;
  // fetch throws a TypeError for an interrupted answer, and also for an invalid header.
  if (error instanceof TypeError) return !/header|ByteString/i.test(message);
  return [409, 429].includes(status) || status > 501;
}

function isTooLarge(error: unknown): boolean {
  return (
    error instanceof AnswerTooLarge ||
    (error instanceof Error && error.cause instanceof AnswerTooLarge)
  );
}

export const CHECK_ADDRESS =
  'Check litellm_url of the environment, or OPENAI_BASE_URL if you use npm start';

/** What went wrong, to follow "the model …", and what to do about it. */
export function explainModelError(error: unknown): {
  problem: string;
  advice: string;
} {
  const status = getStatus(error);
  const explain = (problem: string, advice: string) => ({ problem, advice });
  if (error instanceof SyntaxError)
    return explain('answered with broken JSON', CHECK_ADDRESS);
  if (isTooLarge(error))
    return explain('answered with more than can be read', CHECK_ADDRESS);
  if (isOutOfCredit(error))
    return explain('has no credit left', 'Add credit or raise the budget');
  if (status === 401 || status === 403)
    return explain(
      'refused the key',
      'Check the Secret agent-workloads-litellm, or OPENAI_API_KEY if you use npm start',
    );
  if (status === 404)
    return explain('was not found', `Check the model's name. ${CHECK_ADDRESS}`);
  if (status === 429 && !isRequestTooLong(error))
    return explain('is rate-limited', 'Try again later, or raise the limit');
  if (REFUSED_REQUEST.includes(status) || isRequestTooLong(error))
    return explain(
      'refused the request',
      'If the request is too long, analyze fewer pages or use a model with a larger context',
    );
  if (TOO_SLOW.includes(status))
    return explain(
      'timed out',
      "Raise the gateway's timeout, or use a faster model",
    );
  if (status === 500) return explain('failed', "Check the model server's log");
  return explain(
    'gave no answer',
    `Make sure that it is running. ${CHECK_ADDRESS}`,
  );
}
