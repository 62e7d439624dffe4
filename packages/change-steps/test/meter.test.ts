import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import type { RequestListener, ServerResponse } from 'node:http';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { Scenario } from './support/Scenario';
import { startCompanyProxy } from './support/startCompanyProxy';
import {
  createAgentFolder,
  KEY,
  spawnMeter,
  startMeter,
} from './support/startMeter';
import { listen, stubProvider } from './support/stubProvider';

/** With gpt-4o's list prices, such a call costs $0.03372. */
const answer = stubProvider(() => [10_000, 1000]);
const CHAT = 'chat/completions';

async function startGateway(listener: RequestListener = answer) {
  const { url, close } = await listen(listener);
  onTestFinished(close);
  return url;
}

const toEvent = (event: object) => `data: ${JSON.stringify(event)}\n\n`;
const startStream = (response: ServerResponse, ...events: object[]) => {
  response.writeHead(200, { 'content-type': 'text/event-stream' });
  response.write(events.map(toEvent).join(''));
  return response;
};

describe('the meter', () => {
  it('counts every API, with and without streaming', async () => {
    const meter = await startMeter(await startGateway());
    const apis = [CHAT, 'responses', 'messages'] as const;
    await Promise.all([
      ...apis.flatMap(api =>
        [false, true].map(async stream =>
          (await meter.call(api, { model: api, stream })).text(),
        ),
      ),
      meter.call('embeddings', { model: 'embeddings' }).then(one => one.text()),
    ]);
    expect(meter.readUsage().complete).toBe(false);
    const { complete, models } = await meter.finish();
    expect(complete).toBe(true);
    expect(models).toHaveLength(4);
    for (const api of apis) {
      expect(models).toContainEqual({
        'gen_ai.request.model': api,
        'gen_ai.response.model': api,
        'gen_ai.usage.input_tokens': 20_000,
        'gen_ai.usage.output_tokens': 2000,
        'gen_ai.usage.cache_read.input_tokens': 2048,
        'gen_ai.usage.cache_creation.input_tokens':
          api === 'messages' ? 1000 : 0,
        calls: 2,
      });
    }
  });

  it("drops the /v1 that a pipeline appends to Gemini's URL", async () => {
    const paths: unknown[] = [];
    const gateway = await startGateway((request, response) => {
      paths.push(request.url);
      response.writeHead(400).end();
    });
    const meter = await startMeter(`${gateway}/v1beta/openai`);
    await (await meter.call(CHAT)).text();
    expect(paths).toEqual(['/v1beta/openai/chat/completions']);
  });

  it("takes the gateway's prices, but neither 0 nor the price of a part", async () => {
    const meter = await startMeter(
      await startGateway((request, response) => {
        response.setHeader('x-litellm-model-name', 'groq/openai/gpt-oss');
        if (request.url === '/v1/responses') {
          const usage = { input_tokens: 5, output_tokens: 1, cost: 0.25 };
          startStream(response, {
            type: 'response.completed',
            response: { usage },
          }).end();
        } else if (request.url === '/v1/messages') {
          startStream(
            response,
            { type: 'message_start', message: { usage: { input_tokens: 5 } } },
            { type: 'message_delta', usage: { output_tokens: 1, cost: 0.1 } },
          ).end();
        } else {
          response.setHeader(
            'x-litellm-response-cost',
            request.url === '/v1/embeddings' ? '0.0' : '0.5',
          );
          answer(request, response);
        }
      }),
    );
    for (const api of [CHAT, 'responses', 'messages', 'embeddings'] as const) {
      await (await meter.call(api)).text();
    }
    const [priced, unpriced] = (await meter.finish()).models;
    expect(priced).toMatchObject({
      'gen_ai.provider.name': 'groq',
      'gen_ai.response.model': 'openai/gpt-oss',
      calls: 2,
      costUsd: 0.75,
    });
    expect([unpriced.calls, unpriced.costUsd]).toEqual([2, undefined]);
  });

  const sonnet = { input_tokens: 1000, output_tokens: 100 };
  const chat = { prompt_tokens: 2000, completion_tokens: 200 };
  const reasoning = { completion_tokens_details: { reasoning_tokens: 20_000 } };
  // The prices are worked out by hand from the providers' rates.
  it.each([
    [
      'reasoning that only the total has',
      'gemini-2.5-pro',
      { usage: { ...chat, total_tokens: 22_200 } },
      0.1545,
    ],
    [
      'reasoning beside the completion',
      'grok-4',
      { usage: { ...chat, ...reasoning } },
      0.309,
    ],
    [
      'reasoning that a gateway has moved into the completion',
      'grok-4',
      {
        usage: {
          ...chat,
          ...reasoning,
          completion_tokens: 20_200,
          total_tokens: 22_200,
        },
      },
      0.309,
    ],
    [
      'cached tokens that only the field of Anthropic has',
      'claude-sonnet-4-5',
      {
        usage: {
          prompt_tokens: 2000,
          completion_tokens: 0,
          prompt_tokens_details: { cached_tokens: 0 },
          cache_read_input_tokens: 1000,
        },
      },
      0.0033,
    ],
    [
      'an embedding',
      'text-embedding-3-small',
      { usage: { prompt_tokens: 1e6, total_tokens: 1e6 } },
      0.02,
    ],
    [
      "a gateway's fee and the provider's price",
      'x',
      {
        usage: {
          ...chat,
          cost: 0.0225,
          is_byok: true,
          cost_details: { upstream_inference_cost: 0.45 },
        },
      },
      0.4725,
    ],
    [
      "a gateway's price that includes the provider's",
      'x',
      {
        usage: {
          ...chat,
          cost: 0.45,
          cost_details: { upstream_inference_cost: 0.45 },
        },
      },
      0.45,
    ],
    [
      'web searches',
      'claude-sonnet-4-5',
      {
        usage: {
          ...sonnet,
          server_tool_use: { web_search_requests: 5, web_fetch_requests: 1 },
        },
      },
      0.0545,
    ],
    [
      'cache writes for an hour',
      'claude-sonnet-4-5',
      {
        usage: {
          ...sonnet,
          cache_creation_input_tokens: 100_000,
          cache_creation: { ephemeral_1h_input_tokens: 100_000 },
        },
      },
      0.6045,
    ],
    [
      'compaction',
      'claude-sonnet-4-5',
      {
        usage: {
          ...sonnet,
          iterations: [
            { type: 'compaction', input_tokens: 50_000, output_tokens: 0 },
            { type: 'message', ...sonnet },
          ],
        },
      },
      0.1545,
    ],
    [
      'the priority tier',
      'gpt-5',
      { service_tier: 'priority', usage: chat },
      0.009,
    ],
    [
      'a tool without a price',
      'gpt-5',
      {
        usage: sonnet,
        output: [
          { type: 'web_search_call' },
          { type: 'code_interpreter_call' },
        ],
      },
      0.01225,
      'code_interpreter_call',
    ],
    [
      "a gateway's fee without the provider's price",
      'claude-sonnet-4-5',
      { usage: { ...sonnet, cost: 0.01, is_byok: true } },
      0.0045,
      "the gateway's fee",
    ],
    [
      'a surcharge without a price',
      'claude-sonnet-4-5',
      { usage: { ...sonnet, speed: 'fast' } },
      0.0045,
      'speed=fast',
    ],
  ])('prices %s', async (_, model, body, usd, unpriced?: string) => {
    const meter = await startMeter(
      await startGateway((__, response) =>
        response.end(JSON.stringify({ model, ...body })),
      ),
      { usd: 5 },
    );
    await (await meter.call(CHAT, { model })).text();
    expect((await meter.finish()).models).toEqual([
      expect.objectContaining({ calls: 1, costUsd: expect.closeTo(usd, 9) }),
    ]);
    expect(meter.readUsage().models[0].unpriced).toBe(unpriced);
  });

  it('waits for the usage when the client leaves at finish_reason', async () => {
    const streams: ServerResponse[] = [];
    const meter = await startMeter(
      await startGateway((_, response) =>
        streams.push(
          startStream(response, { choices: [{ finish_reason: 'stop' }] }),
        ),
      ),
    );
    const client = new AbortController();
    const { body } = await meter.call(CHAT, { stream: true }, client.signal);
    await body?.getReader().read();
    client.abort();
    // By its answer to this request, the meter has seen the first client leave.
    await fetch(`${meter.env.OPENAI_BASE_URL}/models`);
    streams[0]?.end(toEvent({ choices: [], usage: chat }));
    expect(await meter.finish()).toMatchObject({
      complete: true,
      models: [{ 'gen_ai.usage.input_tokens': 2000 }],
    });
  });

  it('shows the usage of a chat stream only to a client that asked for it', async () => {
    const meter = await startMeter(await startGateway());
    const read = async (options?: object) =>
      (
        await meter.call(CHAT, { stream: true, stream_options: options })
      ).text();
    const asked = await read({ include_usage: true });
    expect(asked).toContain('"usage"');
    expect(await read()).toBe(asked.replace(/data: .*"usage".*\n\n/, ''));
  });

  it('passes a stream on before it ends, and reports an aborted one as unknown', async () => {
    const event = {
      type: 'message_start',
      message: { usage: { input_tokens: 5 } },
    };
    const ended: Promise<unknown>[] = [];
    const meter = await startMeter(
      await startGateway((_, response) =>
        ended.push(once(startStream(response, event), 'close')),
      ),
    );
    const client = new AbortController();
    const { body } = await meter.call(
      'messages',
      { stream: true },
      client.signal,
    );
    const first = await body?.getReader().read();
    expect(new TextDecoder().decode(first?.value)).toBe(toEvent(event));
    const unknown = {
      complete: false,
      limitReached: false,
      models: [{ 'gen_ai.request.model': 'gpt-4o', calls: 1 }],
    };
    expect(meter.readUsage()).toEqual(unknown);
    client.abort();
    await Promise.all(ended);
    expect(await meter.finish()).toMatchObject({
      complete: false,
      models: [...unknown.models, { 'gen_ai.usage.input_tokens': 5, calls: 0 }],
    });
  });

  it('counts nothing for a call that is refused or reaches nobody', async () => {
    const gateway = await listen((_, response) =>
      response
        .writeHead(429, { 'retry-after': '3', connection: 'close' })
        .end('Slow down'),
    );
    const meter = await startMeter(gateway.url);
    const refused = await meter.call(CHAT);
    expect([
      refused.status,
      refused.headers.get('retry-after'),
      await refused.text(),
    ]).toEqual([429, '3', 'Slow down']);
    gateway.close();
    expect(await (await meter.call(CHAT)).text()).toContain(
      `Can't reach the model at ${gateway.url}`,
    );
    expect(await meter.finish()).toMatchObject({ complete: true, models: [] });
  });

  it('keeps the key to itself, and forwards only model calls', async () => {
    const seen = vi.fn();
    const gateway = await startGateway(({ url, headers }, response) => {
      seen(url, headers.authorization, headers['x-api-key']);
      response.end('{}');
    });
    const meter = await startMeter(`${gateway}/team`, undefined, {
      OTHER_KEY: `${KEY}\n`,
    });
    expect(JSON.stringify(meter.env)).not.toContain(KEY);
    const headers = { 'x-api-key': `${meter.env.ANTHROPIC_API_KEY}` };
    const post = async (path: string, init: RequestInit = {}) => {
      const body = '{"model":"m"}';
      const url = meter.env.ANTHROPIC_BASE_URL + path;
      return (await fetch(url, { method: 'POST', headers, body, ...init }))
        .status;
    };
    expect(await post('/v1/messages', { headers: {} })).toBe(401);
    expect(await post('/v1/batches')).toBe(404);
    expect(await post('/v1/messages', { body: 'Hello' })).toBe(400);
    expect(await post('/v1/messages', { body: ' '.repeat(2 ** 25 + 1) })).toBe(
      413,
    );
    expect(await post('/v1/messages?beta=true')).toBe(200);
    expect(await post('/messages')).toBe(200);
    expect(seen.mock.calls).toEqual([
      ['/team/v1/messages?beta=true', `Bearer ${KEY}`, undefined],
      ['/team/v1/messages', `Bearer ${KEY}`, undefined],
    ]);
  });

  it("reaches the model through a company's proxy and certificate", async () => {
    const target = new URL(await startGateway());
    const proxy = await startCompanyProxy('model.example.test', target);
    const meter = await startMeter('https://model.example.test', undefined, {
      HTTPS_PROXY: proxy.url,
      NO_PROXY: '.svc',
      CA_CERTIFICATES: proxy.certificate,
      WORK_DIR: createAgentFolder(),
    });
    expect(await (await meter.call(CHAT)).json()).toHaveProperty('choices');
    expect(meter.env.no_proxy).toBe('.svc,127.0.0.1');
  });

  it('passes on signals', async () => {
    const meter = await startMeter(await startGateway());
    meter.child.kill('SIGTERM');
    expect((await meter.exited).exitCode).toBe(7);
    expect(meter.readUsage().complete).toBe(true);
  });

  it.each([
    [['sh', '-c', 'kill -9 $$'], {}, 137, ''],
    [['no-such-agent'], {}, 1, "Can't start no-such-agent"],
    [['true'], { usd: 'two' }, 1, "Can't read request.json"],
  ])('runs %j with the budget %j', async (command, budget, exitCode, log) => {
    const { exited } = spawnMeter(command, {
      AGENT_DIR: createAgentFolder(budget),
      OPENAI_BASE_URL: await startGateway(),
    });
    expect(await exited).toEqual({
      exitCode,
      log: expect.stringContaining(log),
    });
  });
});

describe('a budget', () => {
  async function countPassed(
    meter: Awaited<ReturnType<typeof startMeter>>,
    fields: object = {},
  ) {
    const responses = await Promise.all(
      Array.from({ length: 40 }, () => meter.call(CHAT, fields)),
    );
    const refused = responses.filter(({ status }) => status === 402);
    expect(refused[0]?.headers.get('x-should-retry')).toBe('false');
    expect((await meter.finish()).limitReached).toBe(true);
    return { passed: 40 - refused.length, message: await refused[0]?.text() };
  }

  it.each([
    [{ usd: 0.1 }, 'gpt-4o', 3, 'budget of $0.1'],
    // Together, the prompts are longer than the 200,000 tokens from which this model costs more.
    [{ usd: 1.3 }, 'claude-sonnet-4-5', 31, 'budget of $1.3'],
    [{ tokens: 22_000 }, 'gpt-4o', 2, 'budget of 22,000 tokens'],
    [{ usd: 9 }, 'embedded-stand-in', 1, 'price is unknown'],
    [{ usd: 9, tokens: 40_000 }, 'embedded-stand-in', 1, 'price is unknown'],
    [{ tokens: 40_000 }, 'embedded-stand-in', 4, '40,000 tokens'],
  ])(
    'of %j lets parallel calls of %s pass %i times',
    async (budget, model, passed, text) => {
      const meter = await startMeter(await startGateway(), budget);
      expect(await countPassed(meter, { model, stream: true })).toEqual({
        passed,
        message: expect.stringContaining(text),
      });
    },
  );

  it('refuses a model without a price after its only call', async () => {
    const meter = await startMeter(await startGateway(), { usd: 9 });
    await (await meter.call(CHAT, { model: 'embedded-stand-in' })).text();
    expect((await meter.finish()).limitReached).toBe(true);
  });

  it('is exceeded by one call, also if calls suddenly cost more', async () => {
    const sizes = [2000, 2000];
    const gateway = await startGateway(
      stubProvider(() => [sizes.pop() ?? 900_000, 1]),
    );
    const meter = await startMeter(gateway, { tokens: 500_000 });
    expect((await countPassed(meter)).passed).toBe(3);
  });

  it.each([
    [0, 3, 'reports no usage'],
    [1, 5, '50,000 tokens'],
  ])(
    'ends calls without usage (after %i with usage)',
    async (measured, passed, text) => {
      const listeners = Array<RequestListener>(measured).fill(answer);
      const gateway = await startGateway((request, response) =>
        listeners.length
          ? listeners.pop()?.(request, response)
          : response.end('{}'),
      );
      const meter = await startMeter(gateway, { tokens: 50_000 });
      expect(await countPassed(meter)).toEqual({
        passed,
        message: expect.stringContaining(text),
      });
      expect(meter.readUsage().complete).toBe(false);
    },
  );

  it('covers earlier steps, and earlier commands of the same step', async () => {
    const gateway = await startGateway();
    const first = await startMeter(gateway, { tokens: 44_000 });
    await (await first.call(CHAT)).text();
    const earlier = `${first.folder}/earlier.json`;
    writeFileSync(earlier, JSON.stringify(await first.finish()));
    const second = await startMeter(gateway, undefined, {
      AGENT_DIR: first.folder,
      EARLIER_USAGE: `${earlier}:${first.folder}/skipped.json`,
    });
    expect((await countPassed(second)).passed).toBe(2);
    expect(second.readUsage().models).toMatchObject([{ calls: 3 }]);
  });

  it.each([
    ['echo two >> a.txt', 1],
    ['true', 0],
  ])(
    'ends an agent that runs "%s" and then calls the model forever',
    async (edit, actions) => {
      const s = new Scenario();
      s.budget = { usd: 0.05 };
      const loop = `for (;;) await fetch(process.env.OPENAI_BASE_URL + "/responses", { method: "POST",
      headers: { authorization: "Bearer " + process.env.OPENAI_API_KEY }, body: JSON.stringify({ model: "gpt-4o" }) }).then(r => r.text())`;
      await s.run(
        `${edit}; ${process.execPath} --input-type=module -e '${loop}'`,
        {
          OPENAI_BASE_URL: `${await startGateway()}/v1`,
          OPENAI_API_KEY: KEY,
        },
      );
      expect(s.proposal.incomplete).toBe(
        'The agent was stopped before it finished. The run reached its budget of $0.05.',
      );
      expect(s.proposal.summary).not.toContain('Nothing to change');
      expect(s.proposal.actions).toHaveLength(actions);
      expect(s.usage).toMatchObject({
        complete: true,
        limitReached: true,
        models: [{ calls: 2 }],
      });
    },
  );
});
