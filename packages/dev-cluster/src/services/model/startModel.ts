import { createHash } from 'node:crypto';
import {
  createServer,
  type IncomingMessage,
  type ServerResponse,
} from 'node:http';
import type { OwnModel } from '../../../../../scripts/lib/ownModel';
import { refuseForeign } from '../guard';
import { closeServer, listen } from '../listen';
import type { Service } from '../Service';
import { describeFacts } from './describeFacts';
import { forwardCompletion, type ModelResponse } from './forwardCompletion';
import { ModelError } from './ModelError';

const MODEL = 'agent-vision';
const MAX_BODY_BYTES = 32 * 1024 * 1024; // a handful of screenshots as data URLs

/** Reports show this name. */
const STAND_IN = 'embedded-stand-in';
/** The steps ask so for pages to be read and names to be matched. The stand-in can do neither. */
const JSON_REQUEST = 'Answer with JSON only';
/** The steps send this to analyze a site. */
const PAGE_TEXTS = '{"page_texts":';

export interface ModelOptions {
  port: number;
  /** Forwards requests to the user's model if they carry `stepKey`. */
  upstream?: { model: OwnModel; stepKey: string };
}

interface ChatRequest {
  model: string;
  stream?: boolean;
  messages: {
    role: string;
    content: string | { type: string; text?: string }[];
  }[];
}

async function readBody(req: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of req) {
    size += chunk.length;
    if (size > MAX_BODY_BYTES) {
      throw new ModelError(413, 'The request is larger than 32 MiB.');
    }
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString('utf8');
}

function parseRequest(body: string): ChatRequest {
  let request: Partial<ChatRequest>;
  try {
    request = JSON.parse(body) ?? {};
  } catch {
    throw new ModelError(400, 'The body is not JSON.');
  }
  const { model, messages } = request;
  if (!model) throw new ModelError(400, 'model is missing.');
  if (!Array.isArray(messages))
    throw new ModelError(400, 'messages is missing.');
  return { ...request, model, messages };
}

/** The same request always gets the same answer. */
function complete(body: string) {
  const { messages, stream } = parseRequest(body);
  if (stream) throw new ModelError(400, 'The embedded model does not stream.');
  const getTexts = (role: string) =>
    messages
      .filter(message => message.role === role)
      .flatMap(({ content }) =>
        typeof content === 'string'
          ? content
          : content.flatMap(({ text }) => text ?? []),
      );
  const texts = getTexts('user');
  const content = getTexts('system').some(text => text.includes(JSON_REQUEST))
    ? '{}'
    : describeFacts(texts);
  const refusal = texts.some(text => text.includes(PAGE_TEXTS))
    ? "it is a stand-in, which can't read pages"
    : null;
  const digest = createHash('sha256').update(body).digest('hex');
  // Words are counted as tokens, as nobody pays for them.
  const tokens = (text: string) => text.split(/\s+/).filter(Boolean).length;
  const prompt = texts.reduce((sum, text) => sum + tokens(text), 0);
  const completion = tokens(content);
  return {
    id: `chatcmpl-${digest.slice(0, 24)}`,
    object: 'chat.completion',
    created: Math.floor(Date.now() / 1000),
    model: STAND_IN,
    choices: [
      {
        index: 0,
        message: {
          role: 'assistant',
          content: refusal ? null : content,
          refusal,
        },
        logprobs: null,
        finish_reason: 'stop',
      },
    ],
    usage: {
      prompt_tokens: prompt,
      completion_tokens: completion,
      total_tokens: prompt + completion,
    },
  };
}

const MODELS = {
  object: 'list',
  data: [{ id: MODEL, object: 'model', created: 0, owned_by: 'embedded' }],
};

function toJsonResponse(value: unknown, status = 200): ModelResponse {
  const headers = { 'content-type': 'application/json' };
  return { status, headers, body: JSON.stringify(value) };
}

async function answerChat(
  res: ServerResponse,
  { upstream }: ModelOptions,
): Promise<ModelResponse> {
  const body = await readBody(res.req);
  if (!upstream) return toJsonResponse(complete(body));
  if (res.req.headers.authorization !== `Bearer ${upstream.stepKey}`)
    throw new ModelError(
      401,
      'With --model, the embedded model server takes only modelKey from secrets/credentials.json in the data folder.',
    );
  // Nobody should pay for an answer that the step no longer waits for.
  const abandoned = new AbortController();
  res.once('close', () => abandoned.abort());
  return forwardCompletion(
    parseRequest(body),
    upstream.model,
    abandoned.signal,
  );
}

async function answer(
  res: ServerResponse,
  options: ModelOptions,
): Promise<ModelResponse> {
  const { req } = res;
  const path = (req.url ?? '').split('?')[0];
  const call = `${req.method} ${path}`;
  switch (call) {
    case 'GET /health':
      return toJsonResponse({ status: 'ok' });
    case 'GET /v1/models':
      return toJsonResponse(MODELS);
    case 'POST /v1/chat/completions':
      return answerChat(res, options);
    default:
      throw new ModelError(
        404,
        `The embedded model has no ${call}. It serves GET /health, GET /v1/models and POST /v1/chat/completions.`,
      );
  }
}

function send(res: ServerResponse, { status, headers, body }: ModelResponse) {
  if (!res.req.complete) res.setHeader('connection', 'close');
  res.writeHead(status, {
    ...headers,
    'content-length': Buffer.byteLength(body),
  });
  res.end(body);
}

function sendError(res: ServerResponse, error: unknown) {
  const { status, message } =
    error instanceof ModelError
      ? error
      : new ModelError(500, `The embedded model failed: ${error}`);
  const type = status < 500 ? 'invalid_request_error' : 'server_error';
  send(res, toJsonResponse({ error: { message, type, code: null } }, status));
}

/** Starts an OpenAI-compatible server. Without `upstream`, a stand-in answers with numbers and names from the request. */
export async function startModel(options: ModelOptions): Promise<Service> {
  const server = createServer((req, res) => {
    if (refuseForeign(req, res)) return;
    answer(res, options).then(
      response => send(res, response),
      error => sendError(res, error),
    );
  });
  const endpoint = await listen(server, options.port, 'the model server');
  return { endpoint, stop: () => closeServer(server) };
}
