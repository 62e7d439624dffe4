import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';

export interface Call {
  model: string;
  stream?: boolean;
  stream_options?: { include_usage?: boolean };
}

const CACHED = 1024;
const WRITTEN = 500;

function toChat(
  { model, stream, stream_options }: Call,
  input: number,
  output: number,
): object[] {
  const usage = {
    prompt_tokens: input,
    completion_tokens: output,
    total_tokens: input + output,
    prompt_tokens_details: { cached_tokens: CACHED },
  };
  const message = { role: 'assistant', content: 'Hi' };
  const base = { id: 'c', created: 1, model, object: 'chat.completion' };
  if (!stream) {
    const choices = [{ index: 0, message, finish_reason: 'stop' }];
    return [{ ...base, choices, usage }];
  }
  return [
    { choices: [{ index: 0, delta: message }] },
    { choices: [{ index: 0, delta: {}, finish_reason: 'stop' }] },
    ...(stream_options?.include_usage ? [{ choices: [], usage }] : []),
  ].map(chunk => ({ ...base, object: 'chat.completion.chunk', ...chunk }));
}

function toResponse(
  { model, stream }: Call,
  input: number,
  output: number,
): object[] {
  const content = [{ type: 'output_text', text: 'Hi', annotations: [] }];
  const item = {
    id: 'm',
    type: 'message',
    role: 'assistant',
    status: 'completed',
    content,
  };
  const response = {
    id: 'r',
    object: 'response',
    created_at: 1,
    model,
    status: 'completed',
    output: [item],
    usage: {
      input_tokens: input,
      input_tokens_details: { cached_tokens: CACHED },
      output_tokens: output,
      output_tokens_details: { reasoning_tokens: 0 },
      total_tokens: input + output,
    },
  };
  if (!stream) return [response];
  const started = {
    ...response,
    status: 'in_progress',
    output: [],
    usage: null,
  };
  return [
    { type: 'response.created', response: started },
    { type: 'response.output_item.done', output_index: 0, item },
    { type: 'response.completed', response },
  ];
}

function toMessage(
  { model, stream }: Call,
  input: number,
  output: number,
): object[] {
  const usage = {
    input_tokens: input - CACHED - WRITTEN,
    cache_read_input_tokens: CACHED,
    cache_creation_input_tokens: WRITTEN,
    output_tokens: output,
  };
  const base = { id: 'm', type: 'message', role: 'assistant', model };
  const end = { stop_reason: 'end_turn', stop_sequence: null };
  const block = { type: 'text', text: 'Hi' };
  if (!stream) return [{ ...base, ...end, content: [block], usage }];
  // Anthropic repeats all counts at the end. Earlier versions of its API didn't.
  const last = model.includes('sonnet') ? usage : { output_tokens: output };
  const message = {
    ...base,
    content: [],
    usage: { ...usage, output_tokens: 1 },
  };
  return [
    { type: 'message_start', message },
    { type: 'content_block_start', index: 0, content_block: block },
    { type: 'content_block_stop', index: 0 },
    { type: 'message_delta', delta: end, usage: last },
    { type: 'message_stop' },
  ];
}

function toEmbedding({ model }: Call, input: number): object[] {
  const data = [{ object: 'embedding', index: 0, embedding: [0.5] }];
  const usage = { prompt_tokens: input, total_tokens: input };
  return [{ object: 'list', model, data, usage }];
}

const APIS = new Map([
  ['/v1/chat/completions', toChat],
  ['/v1/responses', toResponse],
  ['/v1/messages', toMessage],
  ['/v1/embeddings', toEmbedding],
]);

/** Answers as OpenAI and Anthropic do. Of the input tokens, 1,024 are read from the cache, and Anthropic writes 500 to it. */
export function stubProvider(
  getTokens: () => [input: number, output: number],
): RequestListener {
  return async (request, response) => {
    const answer = APIS.get(request.url?.split('?')[0] ?? '');
    if (!answer) return void response.writeHead(404).end('{}');
    const call = (await json(request)) as Call;
    const events = answer(call, ...getTokens());
    response.setHeader(
      'content-type',
      call.stream ? 'text/event-stream' : 'application/json',
    );
    if (!call.stream) return void response.end(JSON.stringify(events[0]));
    for (const event of events) {
      const name = 'type' in event ? `event: ${event.type}\n` : '';
      response.write(`${name}data: ${JSON.stringify(event)}\n\n`);
    }
    return void response.end(answer === toChat ? 'data: [DONE]\n\n' : '');
  };
}

export async function listen(
  listener: RequestListener,
): Promise<{ url: string; close(): void }> {
  // A busy gateway would otherwise reuse connections that are being closed.
  const server = createServer({ keepAliveTimeout: 0 }, listener);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  return {
    url: `http://127.0.0.1:${port}`,
    close: () => server.close().closeAllConnections(),
  };
}
