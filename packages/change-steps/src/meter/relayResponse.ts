import type { ModelCall } from '@agent-workloads/model-meter';
import { createParser } from 'eventsource-parser';
import type { ServerResponse } from 'node:http';
import type { Dispatcher } from 'undici';
import { z } from 'zod';

/** Of a request, a response that is no stream, or one event. */
export const MAX_BYTES = 32 * 1024 * 1024;

export const HOP_HEADERS =
  /^(connection|keep-alive|transfer-encoding|content-length|upgrade|expect|te|proxy-.*)$/;

const usageChunkSchema = z.object({ choices: z.tuple([]), usage: z.object() });

export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Passes the response on as it arrives, and lets `call` read it. */
export async function relayResponse(
  { statusCode, headers, body }: Dispatcher.ResponseData,
  response: ServerResponse,
  { call, hidesUsage }: { call?: ModelCall; hidesUsage: boolean },
): Promise<void> {
  call?.readHeaders(statusCode, name => headers[name]);
  for (const [name, value = ''] of Object.entries(headers)) {
    if (!HOP_HEADERS.test(name)) response.setHeader(name, value);
  }
  response.writeHead(statusCode).flushHeaders();
  const isStream = String(headers['content-type']).includes('event-stream');
  const chunks = isStream
    ? readEvents(body, call, hidesUsage)
    : readBody(body, call);
  // Unlike a pipeline, this reads on after the client has left.
  for await (const chunk of chunks) {
    if (!response.destroyed && !response.write(chunk))
      await untilWritable(response);
  }
  response.end();
}

function untilWritable(response: ServerResponse): Promise<void> {
  return new Promise(resolve => {
    const done = () => {
      response.off('drain', done).off('close', done);
      resolve();
    };
    response.on('drain', done).on('close', done);
  });
}

async function* readBody(body: AsyncIterable<Buffer>, call?: ModelCall) {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of body) {
    size += chunk.length;
    if (size <= MAX_BYTES) chunks.push(chunk);
    yield chunk;
  }
  call?.readBody(parseJson(Buffer.concat(chunks).toString()));
}

async function* readEvents(
  body: AsyncIterable<Buffer>,
  call: ModelCall | undefined,
  hidesUsage: boolean,
) {
  const shown: string[] = [];
  const decoder = new TextDecoder();
  const parser = createParser({
    maxBufferSize: MAX_BYTES,
    onComment: comment => shown.push(`: ${comment}\n\n`),
    onEvent({ data }) {
      const event = parseJson(data);
      call?.readEvent(event);
      // A client that didn't ask for usage may fail on a chunk without choices.
      if (hidesUsage && !usageChunkSchema.safeParse(event).success) {
        shown.push(`data: ${data.replaceAll('\n', '\ndata: ')}\n\n`);
      }
    },
  });
  for await (const chunk of body) {
    parser.feed(decoder.decode(chunk, { stream: true }));
    const text = shown.splice(0).join('');
    yield hidesUsage ? text : chunk;
  }
}
