import type { ServerResponse } from 'node:http';
import { json as readJson } from 'node:stream/consumers';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { CachedLlm } from '../src/adapters/CachedLlm';
import { OpenAiLlm } from '../src/adapters/OpenAiLlm';
import type { ModelAnswer, ObjectStore } from '../src/ports';
import { openSite, type Site } from './support/site';

const log = { info: () => {}, warn: () => {} };
const request = {
  system: 'Be brief',
  texts: ['Task', '{"a":1}'],
  images: [Buffer.from('png')],
};

const json = (
  response: ServerResponse,
  status: number,
  body: unknown,
  headers = {},
) =>
  response
    .writeHead(status, { 'content-type': 'application/json', ...headers })
    .end(JSON.stringify(body));
const answer = (content: unknown, end = 'stop', more: object = {}) => ({
  choices: [
    {
      message: { role: 'assistant', content, ...more },
      finish_reason: end,
    },
  ],
});

const fine = { kind: 'text' as const, text: 'fine' };
const unusable = (reason: RegExp) => ({
  kind: 'unusable',
  reason: expect.stringMatching(reason),
});

describe('OpenAiLlm', () => {
  let site: Site;
  afterEach(() => site.close());
  const llm = (url = site.origin, requestsPerMinute = 6000) =>
    new OpenAiLlm({
      url,
      apiKey: 'key',
      model: 'agent-vision',
      requestsPerMinute,
      log,
      firstDelayMs: 10,
    });

  it('sends text and pictures to /v1, whether the URL says so or not', async () => {
    const bodies: string[] = [];
    site = await openSite((path, response, incoming) => {
      let body = '';
      incoming.on('data', chunk => (body += chunk));
      incoming.on('end', () => {
        bodies.push(`${path} ${body}`);
        json(response, 200, answer('fine'));
      });
    });
    expect(await llm().complete(request)).toEqual(fine);
    expect(await llm(`${site.origin}/v1/`).complete(request)).toEqual(fine);
    expect(bodies).toHaveLength(2);
    expect(bodies[0]).toContain('"stream":false');
    for (const body of bodies) {
      expect(body).toMatch(
        /^\/v1\/chat\/completions .*"text":"\{\\"a\\":1\}".*data:image\/png;base64,cG5n/,
      );
    }
  });

  it.each([200, 400, 401])(
    'does not repeat its key from an answer with %i',
    async status => {
      const apiKey = 'sk-old-111111111111';
      site = await openSite((_, response) =>
        json(response, status, {
          error: { message: `Incorrect key: ${apiKey}` },
        }),
      );
      const options = { url: site.origin, model: 'm', requestsPerMinute: 60 };
      const said = JSON.stringify(
        await new OpenAiLlm({ ...options, apiKey, log }).complete(request),
      );
      expect(said).toContain('Incorrect key: [the key]');
      expect(said).not.toContain(apiKey);
    },
  );

  it.each(['sk-first-half\nsecond-half', 'sk-first-half…'])(
    'does not repeat a key that is no valid header: %j',
    async apiKey => {
      site = await openSite((_, response) => json(response, 200, {}));
      const options = { url: site.origin, model: 'm', requestsPerMinute: 60 };
      const said = await new OpenAiLlm({ ...options, apiKey, log }).complete(
        request,
      );
      expect(said).toEqual(unusable(/key contains a line break/));
      expect(JSON.stringify(said)).not.toContain('half');
    },
  );

  it('takes the whole address of the completions', async () => {
    site = await openSite((_, response) => json(response, 200, answer('fine')));
    await llm(`${site.origin}/a/chat/completions`).complete(request);
    expect(site.requests).toEqual(['/a/chat/completions']);
  });

  it.each([
    ['/v1beta/openai/', '/v1beta/openai'],
    ['/openai', '/openai/v1'],
    ['/v1/account/gateway', '/v1/account/gateway/v1'],
  ])('calls the base URL %s at %s', async (path, base) => {
    site = await openSite((_, response) => json(response, 200, answer('fine')));
    await llm(site.origin + path).complete(request);
    expect(site.requests).toEqual([`${base}/chat/completions`]);
  });

  it.each([
    [
      'OpenAI',
      400,
      { error: { message: 'no', code: 'context_length_exceeded' } },
    ],
    [
      "OpenAI's rate limit",
      429,
      { error: { message: 'Request too large for m on tokens per min' } },
    ],
    [
      'Anthropic',
      400,
      { error: { message: 'prompt is too long: 9 tokens > 8 maximum' } },
    ],
    [
      'Gemini',
      400,
      [{ error: { message: 'The input token count (9) exceeds the maximum' } }],
    ],
    [
      'LiteLLM',
      400,
      { error: { message: 'litellm.ContextWindowExceededError' } },
    ],
    [
      'vLLM',
      400,
      { object: 'error', message: 'maximum context length is 8 tokens' },
    ],
    [
      'llama.cpp',
      500,
      { error: { message: 'exceeds the available context size' } },
    ],
    ['a proxy', 413, ''],
  ])(
    'recognizes a request that is too long for %s',
    async (_, status, body) => {
      site = await openSite((__, response) => json(response, status, body));
      expect(await llm().complete(request)).toMatchObject({ isTooLong: true });
      // With its image, and without.
      expect(site.requests).toHaveLength(2);
    },
  );

  describe('with a model that refuses images', () => {
    const three = {
      ...request,
      images: ['a', 'b', 'c'].map(png => Buffer.from(png)),
      imageLabels: ['Page A', 'Page B', 'Page C'],
    };
    type Content = string | { type: string }[];
    let sent: Content[];
    const countImages = (content: Content) =>
      [content].flat().filter(part => /image_url/.test(JSON.stringify(part)))
        .length;
    async function openModel(most: number, status: number, message: string) {
      sent = [];
      site = await openSite(async (_, response, incoming) => {
        const { messages } = (await readJson(incoming)) as {
          messages: [unknown, { content: Content }];
        };
        sent.push(messages[1].content);
        if (countImages(messages[1].content) > most)
          json(response, status, { error: { message } });
        else json(response, 200, answer('fine'));
      });
    }

    it.each([
      [500, 'this model takes one image at most', [3, 1]],
      [400, 'litellm.BadRequestError: At most 1 image(s)', [3, 1]],
      [413, 'request too large', [3, 1]],
      [500, 'model runner has unexpectedly stopped', [3, 3, 3, 1]],
    ])('sends the first one after %i %s', async (status, message, counts) => {
      await openModel(1, status, message);
      expect(await llm().complete(three)).toEqual({
        ...fine,
        imagesAccepted: 1,
      });
      expect(sent.map(countImages)).toEqual(counts);
      expect(JSON.stringify(sent.at(-1))).toContain(`base64,${btoa('a')}`);
      expect(sent.at(-1)?.slice(2)).toMatchObject([
        { text: 'Page A' },
        { type: 'image_url' },
      ]);
    });

    it.each([
      [422, 'content: Input should be a valid string'],
      [404, 'No endpoints found that support image input'],
    ])('sends a plain string after %i %s', async (status, message) => {
      await openModel(0, status, message);
      expect(await llm().complete(three)).toEqual({
        ...fine,
        imagesAccepted: 0,
      });
      expect(sent.map(countImages)).toEqual([3, 1, 0]);
      expect(sent.at(-1)).toBe('Task\n\n{"a":1}');
    });
  });

  it.each([
    ['the answer', {}, 'gpt-5'],
    ["LiteLLM's header", { 'x-litellm-model-name': 'openai/o3' }, 'openai/o3'],
  ])('reports tokens, and the model from %s', async (_, headers, model) => {
    const usage = { prompt_tokens: 12, completion_tokens: 3 };
    const body = { ...answer('fine'), model: 'gpt-5', usage };
    site = await openSite((__, response) => json(response, 200, body, headers));
    expect(await llm().complete(request)).toEqual({
      ...fine,
      usage: { model, inputTokens: 12, outputTokens: 3 },
    });
  });

  it('reports the tokens of an unusable answer, and ignores malformed counts', async () => {
    const usage = { prompt_tokens: 12, completion_tokens: 'many' };
    site = await openSite((_, response) =>
      json(response, 200, { ...answer(null, 'length'), usage }),
    );
    expect(await llm().complete(request)).toEqual({
      ...unusable(/reached its limit/),
      usage: { inputTokens: 12 },
    });
  });

  describe('at its deadline', () => {
    const late = unusable(/did not answer before the deadline/);

    it('stops waiting for an answer', async () => {
      const deadline = new AbortController();
      site = await openSite(() => deadline.abort());
      expect(await llm().complete(request, deadline.signal)).toEqual(late);
    });

    it('stops waiting for a retry', async () => {
      const deadline = new AbortController();
      site = await openSite((_, response) =>
        json(response, 429, {}, { 'retry-after': '80' }),
      );
      const model = new OpenAiLlm({
        url: site.origin,
        apiKey: 'key',
        model: 'm',
        requestsPerMinute: 60,
        log: { ...log, warn: () => deadline.abort() },
      });
      expect(await model.complete(request, deadline.signal)).toEqual(late);
      expect(site.requests).toHaveLength(1);
    });

    it('stops waiting for its own rate limit', async () => {
      site = await openSite((_, response) =>
        json(response, 200, answer('fine')),
      );
      const paced = llm(site.origin, 0.1);
      await Promise.all([1, 2, 3].map(() => paced.complete(request)));
      const deadline = new AbortController();
      const waiting = paced.complete(request, deadline.signal);
      deadline.abort();
      expect(await waiting).toEqual(late);
      expect(site.requests).toHaveLength(3);
    });
  });

  it('keeps the query of its URL', async () => {
    let asked;
    site = await openSite((_, response, incoming) => {
      asked = incoming.url;
      json(response, 200, answer('fine'));
    });
    await llm(`${site.origin}/vision?api-version=2024-10-21`).complete(request);
    expect(asked).toBe('/vision/chat/completions?api-version=2024-10-21');
  });

  it.each(['retry-after', 'llm_provider-retry-after'])(
    'comes back when %s says',
    async header => {
      const times: number[] = [];
      site = await openSite((_, response) => {
        times.push(Date.now());
        if (times.length === 1) {
          json(
            response,
            429,
            { error: { message: 'slow down' } },
            { [header]: '1' },
          );
        } else {
          json(response, 200, answer('fine'));
        }
      });
      expect(await llm().complete(request)).toEqual(fine);
      expect((times[1] ?? 0) - (times[0] ?? 0)).toBeGreaterThanOrEqual(990);
    },
  );

  it('gives up at once on a model that wants a longer pause than there is time for', async () => {
    site = await openSite((_, response) =>
      json(
        response,
        429,
        { error: { message: 'quota of the day' } },
        { 'retry-after': '3600' },
      ),
    );
    expect(await llm().complete(request)).toEqual(
      unusable(/rate-limited.*quota of the day/),
    );
    expect(site.requests).toHaveLength(1);
  }, 10_000);

  it.each([
    ['does not come', () => {}],
    [
      'stalls',
      (response: ServerResponse) => response.writeHead(200).write('{'),
    ],
  ])(
    'goes on without an answer that %s, and does not pay for it twice',
    async (_, begin) => {
      site = await openSite((__, response) => begin(response));
      const slow = new OpenAiLlm({
        url: site.origin,
        apiKey: 'key',
        model: 'agent-vision',
        requestsPerMinute: 6000,
        log,
        timeoutMs: 2000,
      });
      expect(await slow.complete(request)).toEqual(
        unusable(/did not answer within 2 seconds/),
      );
      expect(site.requests).toHaveLength(1);
    },
    10_000,
  );

  it.each([408, 504])(
    'goes on without an answer for which a gateway never waits: %i',
    async status => {
      site = await openSite((_, response) => json(response, status, {}));
      expect(await llm().complete(request)).toEqual(
        unusable(/timed out after 3 tries.*gateway's timeout/),
      );
    },
    10_000,
  );

  it.each([
    ['<think>Let me see.</think>fine', fine],
    ['Let me see.</think>fine', fine],
    [
      [
        { type: 'thinking', thinking: [] },
        { type: 'text', text: 'fine' },
      ],
      fine,
    ],
    [
      '<think>Let me',
      { kind: 'unusable', reason: 'the model gave an empty answer' },
    ],
  ])('takes no thoughts for the answer: %j', async (content, expected) => {
    site = await openSite((_, response) =>
      json(response, 200, answer(content)),
    );
    expect(await llm().complete(request)).toEqual(expected);
  });

  it('gives up on a model that stays away, and says where and what to check', async () => {
    site = await openSite((_, response) =>
      json(response, 503, { error: { message: 'down' } }),
    );
    expect(await llm().complete(request)).toEqual(
      unusable(
        /the model agent-vision at http.* gave no answer after 8 tries in \d+ s: .*503.*litellm_url/,
      ),
    );
    expect(site.requests).toHaveLength(8);
  });

  it.each([
    [401, { message: 'no' }, /refused the key.*agent-workloads-litellm/],
    [404, { message: 'unknown model' }, /unknown model.*model's name/],
    [400, { message: 'No connected db.' }, /refused the key/],
    [400, { message: '/chat/completions: Invalid model name' }, /not found/],
    [429, { message: 'no', code: 'insufficient_quota' }, /no credit left/],
    [422, { message: 'no', type: 'budget_exceeded' }, /raise the budget/],
  ])('does not repeat a request after %i %j', async (status, error, reason) => {
    site = await openSite((_, response) => json(response, status, { error }));
    const said = await llm(`${site.origin}/v1?key=secret`).complete(request);
    expect(said).toEqual(unusable(reason));
    expect(JSON.stringify(said)).not.toContain('secret');
    expect(site.requests).toHaveLength(1);
  });

  it('sends nothing that models refuse, like a temperature', async () => {
    const fields: string[] = [];
    site = await openSite((_, response, incoming) => {
      let body = '';
      incoming.on('data', chunk => (body += chunk));
      incoming.on('end', () => {
        fields.push(...Object.keys(JSON.parse(body)));
        json(response, 200, answer('fine'));
      });
    });
    await llm().complete(request);
    expect(fields.sort()).toEqual(['messages', 'model', 'stream']);
  });

  it.each<[string, number, unknown, object]>([
    [
      'is cut at its limit',
      200,
      answer('Half a', 'length'),
      { kind: 'text', text: 'Half a', cut: true },
    ],
    [
      'is all thinking',
      200,
      answer(null, 'length'),
      { reason: 'the model reached its limit before it wrote anything' },
    ],
    [
      'is a refusal',
      200,
      answer(null, 'stop', { refusal: 'I can not compare shops.' }),
      { reason: 'the model refused: I can not compare shops' },
    ],
    [
      'says that the request is too long',
      400,
      { error: { message: 'context length exceeded' } },
      { reason: expect.stringContaining('context length exceeded') },
    ],
  ])('reports an answer that %s', async (_, status, body, expected) => {
    site = await openSite((__, response) => json(response, status, body));
    expect(await llm().complete({ ...request, images: [] })).toMatchObject(
      expected,
    );
    expect(site.requests).toHaveLength(1);
  });

  it('without a hint when to come back, comes back later each time', async () => {
    const times: number[] = [];
    site = await openSite((_, response) => {
      times.push(Date.now());
      if (times.length < 5) {
        json(response, 429, { error: { message: 'rate limit' } });
      } else {
        json(response, 200, answer('fine'));
      }
    });
    const slow = new OpenAiLlm({
      url: site.origin,
      apiKey: 'key',
      model: 'agent-vision',
      requestsPerMinute: 6000,
      log,
      firstDelayMs: 60,
    });
    expect(await slow.complete(request)).toEqual(fine);
    const gaps = times
      .slice(1)
      .map((time, index) => time - (times[index] ?? 0));
    // At least half of 60, 120, 240, 480 ms.
    [30, 60, 120, 240].forEach((least, index) =>
      expect(gaps[index]).toBeGreaterThanOrEqual(least - 2),
    );
  });

  it('holds the configured rate, whoever asks how fast', async () => {
    const times: number[] = [];
    site = await openSite((_, response) => {
      times.push(Date.now());
      json(response, 200, answer('fine'));
    });
    // Ten a second.
    const paced = llm(site.origin, 600);
    const started = Date.now();
    await Promise.all(
      Array.from({ length: 23 }, () => paced.complete(request)),
    );
    expect(times).toHaveLength(23);
    // A bucket of three, and one more every 100 ms; on a busy machine they come later, never earlier.
    times.forEach((time, index) =>
      expect(time - started).toBeGreaterThanOrEqual((index - 2) * 100 - 10),
    );
  });

  it.each([
    ['an error', { error: { message: 'No budget' } }, /says: No budget/],
    ['nothing', {}, /is no completion/],
    ['no choices', { choices: [] }, /is no completion/],
    ['no text', answer(null), /an empty answer/],
    ['an object for a text', answer({ odd: true }), /is no completion/],
    ['an empty text', answer(' '), /an empty answer/],
    ['a list', [1, 2], /is no completion/],
  ])('says what it got when that is %s', async (_, body, reason) => {
    site = await openSite((__, response) => json(response, 200, body));
    expect(await llm().complete(request)).toEqual({
      kind: 'unusable',
      reason: expect.stringMatching(reason),
    });
    expect(site.requests).toHaveLength(1);
  });

  it.each([
    [
      'HTML',
      'text/html',
      '<html>Sign in</html>',
      /\/v1 answered with a web page.*Check litellm_url/,
    ],
    ['HTML called JSON', 'application/json', '<html></html>', /broken JSON/],
    ['half a JSON', 'application/json', '{"choices":[{"mes', /broken JSON/],
    [
      'six megabytes',
      'application/json',
      JSON.stringify(answer('x'.repeat(6_000_000))),
      /more than can be read/,
    ],
  ])('takes %s for no answer', async (_, contentType, body, reason) => {
    site = await openSite((__, response) =>
      response.writeHead(200, { 'content-type': contentType }).end(body),
    );
    expect(await llm().complete(request)).toEqual({
      kind: 'unusable',
      reason: expect.stringMatching(reason),
    });
  });

  it('asks again when the answer broke off', async () => {
    site = await openSite((_, response) => {
      if (site.requests.length > 1) {
        json(response, 200, answer('fine'));
        return;
      }
      response.writeHead(200, { 'content-type': 'application/json' });
      response.write('{"choices":');
      setTimeout(() => response.destroy(), 20);
    });
    expect(await llm().complete(request)).toEqual(fine);
  });
});

describe('CachedLlm', () => {
  const stored = new Map<
    string,
    { body: Buffer; metadata: Record<string, string> }
  >();
  const store: ObjectStore = {
    head: async key => {
      const found = stored.get(key);
      return found && { bytes: found.body.length, metadata: found.metadata };
    },
    get: async key => stored.get(key)?.body ?? Buffer.alloc(0),
    put: async (key, body, { metadata = {} }) =>
      void stored.set(key, { body, metadata }),
    list: async () => [],
  };
  const withCache = (says: ModelAnswer, objects = store) =>
    new CachedLlm(
      { model: 'a', complete: async () => says },
      { store: objects, prefix: '', log },
    );
  afterEach(() => stored.clear());

  it('keeps the usage and the number of accepted images', async () => {
    const usage = { model: 'modèle', inputTokens: 12, outputTokens: 3 };
    const first = { ...fine, imagesAccepted: 0, usage };
    await withCache(first).complete(request);
    expect(await withCache(fine).complete(request)).toEqual(first);
  });

  it('reads an entry of a released version', async () => {
    stored.set(
      'd45ee88d562150f9c739404813b404f8fa1523f8a9e41ebe786f17df8c33ceca.txt',
      { body: Buffer.from('old'), metadata: {} },
    );
    expect(await withCache(fine).complete(request)).toEqual({
      kind: 'text',
      text: 'old',
    });
  });

  it('answers although the store fails', async () => {
    const fail = () => Promise.reject(new Error('unavailable'));
    const broken = { head: fail, get: fail, put: fail, list: fail };
    expect(await withCache(fine, broken).complete(request)).toEqual(fine);
  });

  it('passes the deadline on', async () => {
    const complete = vi.fn(async () => fine);
    const { signal } = new AbortController();
    const parts = { store, prefix: '', log };
    await new CachedLlm({ model: 'a', complete }, parts).complete(
      request,
      signal,
    );
    expect(complete).toHaveBeenCalledWith(request, signal);
  });

  it('gives an answer only when it is stored, so that nobody pays for it twice', async () => {
    let isStored = false;
    const slow: ObjectStore = {
      ...store,
      head: async () => undefined,
      put: async () => {
        await new Promise(resolve => setImmediate(resolve));
        isStored = true;
      },
    };
    const llm = { model: 'a', complete: async () => fine };
    const cached = new CachedLlm(llm, { store: slow, prefix: '', log });
    expect(await cached.complete(request)).toEqual(fine);
    expect(isStored).toBe(true);
  });

  it('asks the model once for the same, again for another request, and keeps no garbage', async () => {
    let says: unknown = {};
    const site = await openSite((_, response) => json(response, 200, says));
    const cached = (model = 'agent-vision') =>
      new CachedLlm(
        new OpenAiLlm({
          url: site.origin,
          apiKey: 'key',
          model,
          requestsPerMinute: 6000,
          log,
        }),
        { store, prefix: 'runs/cache/', log },
      );
    try {
      expect(await cached().complete(request)).toMatchObject({
        kind: 'unusable',
      });
      says = answer('fine');
      expect(await cached().complete(request)).toEqual(fine);
      expect(await cached().complete(request)).toEqual(fine);
      expect(site.requests).toHaveLength(2);
      const others = [
        { ...request, system: 'Be kind' },
        { ...request, texts: ['Another task'] },
        { ...request, texts: ['Task{', '"a":1}'] },
        { ...request, images: [Buffer.from('another')] },
      ];
      for (const other of others) await cached().complete(other);
      await cached('another-model').complete(request);
      expect(site.requests).toHaveLength(2 + others.length + 1);
    } finally {
      await site.close();
    }
  });
});
