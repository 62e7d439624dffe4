import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';

function toChatEvents(command: string | undefined): object[] {
  const input = JSON.stringify({ command, description: 'Edit' });
  const call = { name: 'bash', arguments: input };
  const delta = command
    ? { tool_calls: [{ index: 0, id: 'c1', type: 'function', function: call }] }
    : { content: 'Done' };
  const reason = command ? 'tool_calls' : 'stop';
  return [
    { choices: [{ index: 0, delta, finish_reason: reason }] },
    { choices: [], usage: { prompt_tokens: 100, completion_tokens: 10 } },
  ];
}

function toResponseEvents(cmd: string | undefined): object[] {
  const item = cmd
    ? {
        type: 'function_call',
        call_id: 'c1',
        name: 'exec_command',
        arguments: JSON.stringify({ cmd }),
      }
    : {
        type: 'message',
        role: 'assistant',
        content: [{ type: 'output_text', text: 'Done' }],
      };
  return [
    { type: 'response.output_item.done', item },
    {
      type: 'response.completed',
      response: {
        id: 'r1',
        usage: { input_tokens: 100, output_tokens: 10, total_tokens: 110 },
      },
    },
  ];
}

/** A model that has the agent run one command. It is also a proxy that forwards nothing, and lists what was asked of it. */
export async function startScriptedModel(command: string, key: string) {
  const requests: { path?: string; body: string }[] = [];
  const refused: unknown[] = [];
  const server = createServer(async (request, response) => {
    const body = await text(request);
    const path = request.url;
    if (!path?.startsWith('/')) refused.push(path);
    if (request.headers.authorization !== `Bearer ${key}`) {
      response.writeHead(401).end('{"error":{"message":"Wrong key"}}');
      return;
    }
    requests.push({ path, body });
    const isDue = body.includes('"tools"') && !body.includes('"c1"');
    const toEvents = path === '/v1/responses' ? toResponseEvents : toChatEvents;
    response.setHeader('content-type', 'text/event-stream');
    for (const event of toEvents(isDue ? command : undefined)) {
      response.write(`data: ${JSON.stringify(event)}\n\n`);
    }
    response.end();
  });
  server.on('connect', (request, socket) => {
    refused.push(request.url);
    socket.on('error', () => {}).end('HTTP/1.1 403 Forbidden\r\n\r\n');
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  return { url: `http://127.0.0.1:${port}`, requests, refused };
}
