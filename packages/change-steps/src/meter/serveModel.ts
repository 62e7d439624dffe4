import type { Meter, ModelCall } from '@agent-workloads/model-meter';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import {
  createServer,
  type IncomingMessage,
  type ServerResponse,
} from 'node:http';
import type { AddressInfo } from 'node:net';
import { EnvHttpProxyAgent, request as send } from 'undici';
import { z } from 'zod';
import {
  HOP_HEADERS,
  MAX_BYTES,
  parseJson,
  relayResponse,
} from './relayResponse';

const COUNTED =
  /^POST \/v1\/((chat\/)?completions|responses(\/compact)?|messages|embeddings)$/;
const FREE = /^(GET \/v1\/models|POST \/v1\/messages\/count_tokens)$/;
const OWN_HEADERS = /^(host|authorization|x-api-key)$/;
const USAGE_WAIT_MS = 10_000;

const callSchema = z.looseObject({
  model: z.string(),
  stream_options: z.looseObject({}).nullish(),
});

export interface Upstream {
  /** As in OPENAI_BASE_URL. */
  url: URL;
  key: string;
  meter: Meter;
  onLimit(): void;
}

/** Serves the model on loopback, to clients that have `token`. */
export async function serveModel(
  upstream: Upstream,
): Promise<{ origin: string; token: string; close(): void }> {
  const token = `sk-${randomUUID()}`;
  // Reasoning models think for minutes, so only the client's timeout counts.
  const dispatcher = new EnvHttpProxyAgent({
    headersTimeout: 0,
    bodyTimeout: 0,
  });
  const server = createServer((request, response) => {
    const { authorization, 'x-api-key': key } = request.headers;
    if (authorization !== `Bearer ${token}` && key !== token) {
      refuse(response, 401, 'Use the key in OPENAI_API_KEY.');
      return;
    }
    forward(request, response, upstream, dispatcher).catch(error => {
      const { limitMessage } = upstream.meter;
      if (response.headersSent) {
        if (!response.writableEnded) response.destroy();
      } else if (limitMessage) refuse(response, 402, limitMessage);
      else
        refuse(
          response,
          502,
          `Can't reach the model at ${upstream.url.origin}: ${
            error.message || error.code
          }`,
        );
      if (limitMessage) upstream.onLimit();
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const close = () => server.close().closeAllConnections();
  return { origin: `http://127.0.0.1:${port}`, token, close };
}

async function forward(
  request: IncomingMessage,
  response: ServerResponse,
  { url, key, meter }: Upstream,
  dispatcher: EnvHttpProxyAgent,
): Promise<void> {
  const abandoned = new AbortController();
  let counted: ModelCall | undefined;
  response.once('close', () => {
    // Many clients stop reading at finish_reason, and the usage comes after it.
    if (!counted?.hasEnded) abandoned.abort();
    else setTimeout(() => abandoned.abort(), USAGE_WAIT_MS).unref();
  });
  const { pathname: asked, searchParams } = new URL(
    request.url ?? '',
    'http://meter',
  );
  // Clients disagree on whether a base URL includes /v1.
  const pathname = asked.replace(/^(\/v1)*\//, '/v1/');
  const route = `${request.method} ${pathname}`;
  if (!COUNTED.test(route) && !FREE.test(route)) {
    return refuse(
      response,
      404,
      `The meter doesn't forward ${request.method} ${asked}.`,
    );
  }
  let body = await readRequestBody(request);
  if (body === undefined) {
    return refuse(response, 413, 'The request is larger than 32 MiB.');
  }
  const fields = callSchema.safeParse(parseJson(body)).data;
  const hidesUsage =
    pathname.endsWith('/completions') &&
    fields?.stream === true &&
    !fields.stream_options?.include_usage;
  if (hidesUsage) {
    const options = { ...fields.stream_options, include_usage: true };
    body = JSON.stringify({ ...fields, stream_options: options });
  }
  const target = new URL(url);
  target.pathname = url.pathname.replace(/\/*$/, pathname.slice('/v1'.length));
  searchParams.forEach((value, name) => target.searchParams.set(name, value));
  const passed = Object.entries(request.headers).filter(
    ([name]) => !HOP_HEADERS.test(name) && !OWN_HEADERS.test(name),
  );
  const relay = async (call?: ModelCall) => {
    counted = call;
    const answer = await send(target, {
      method: request.method,
      headers: {
        ...Object.fromEntries(passed),
        ...(key && { authorization: `Bearer ${key}` }),
        'accept-encoding': 'identity',
      },
      body: body || undefined,
      dispatcher,
      signal: abandoned.signal,
    });
    await relayResponse(answer, response, { call, hidesUsage });
  };
  if (FREE.test(route)) return relay();
  if (!fields) return refuse(response, 400, 'Send JSON that names a model.');
  return meter.count(fields.model, relay, abandoned.signal);
}

async function readRequestBody(
  request: IncomingMessage,
): Promise<string | undefined> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of request) {
    size += chunk.length;
    if (size <= MAX_BYTES) chunks.push(chunk);
  }
  return size > MAX_BYTES ? undefined : Buffer.concat(chunks).toString();
}

/** The clients of both OpenAI and Anthropic understand this form. */
function refuse(
  response: ServerResponse,
  status: number,
  message: string,
): void {
  const type = status === 402 ? 'budget_exceeded' : 'meter_error';
  response.writeHead(status, {
    'content-type': 'application/json',
    'x-should-retry': String(status === 502),
  });
  response.end(JSON.stringify({ type: 'error', error: { type, message } }));
}
