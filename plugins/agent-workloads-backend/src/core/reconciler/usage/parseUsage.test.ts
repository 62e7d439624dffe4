import { readFile } from '../../storage/runFiles/readFile';
import { InMemoryArtifactStore } from '../../wiring/__testUtils__/InMemoryArtifactStore';
import { MAX_USAGE_BYTES, parseUsage } from './parseUsage';
import { toModelUsage } from '../../storage/usage/usage';

const STEP = { step: 'analyze', hasFailed: false, day: '2026-03-10' };
const entry = (model: string, input: number, more: object = {}) => ({
  'gen_ai.response.model': model,
  'gen_ai.usage.input_tokens': input,
  ...more,
});
const PAID = entry('alias', 10, { costUsd: 0.5 });
const parse = (file: unknown, hasFailed = false) =>
  toModelUsage([parseUsage(JSON.stringify(file), { ...STEP, hasFailed })]);

it.each([
  ["the gateway's figure", entry('gpt-4o', 1e6, { costUsd: 0.01 }), 0.01],
  ['a free call', entry('gpt-4o', 1e6, { costUsd: 0 }), 0],
  ['a list price', entry('gpt-4o', 1e6, { costUsd: null }), 2.5],
  ["LiteLLM's name", entry('openai/gpt-4o', 1e6), 2.5],
  [
    'cached tokens',
    entry('gpt-4o', 1e6, { 'gen_ai.usage.cache_read.input_tokens': 1e6 }),
    1.25,
  ],
  [
    'an average that is no integer',
    entry('claude-sonnet-4-5', 1000, {
      calls: 7,
      'gen_ai.provider.name': 'anthropic',
      'gen_ai.usage.cache_read.input_tokens': 700,
      'gen_ai.usage.cache_creation.input_tokens': 300,
    }),
    0.001335,
  ],
  ['an embedding', entry('text-embedding-3-small', 1e6), 0.02],
  [
    "OpenTelemetry's name of a provider",
    entry('grok-4', 1e5, { 'gen_ai.provider.name': 'x_ai' }),
    0.3,
  ],
  [
    "OpenTelemetry's new name for cache writes",
    entry('claude-sonnet-4-5', 1e5, {
      'gen_ai.usage.cache_write.input_tokens': 1e5,
    }),
    0.375,
  ],
  ['many short prompts', entry('gemini-2.5-pro', 1e6, { calls: 100 }), 1.25],
  ['one long prompt', entry('gemini-2.5-pro', 1e6), 2.5],
])('prices %s', (_name, model, costUsd) => {
  expect(parse({ models: [model] })).toMatchObject({
    costUsd,
    isLowerBound: false,
  });
});

it.each([
  ['an alias', entry('default', 10)],
  ['a local model', entry('gpt-4o', 10, { 'gen_ai.provider.name': 'ollama' })],
  [
    'more cached tokens than input',
    entry('gpt-4o', 1, { 'gen_ai.usage.cache_read.input_tokens': 5 }),
  ],
])('has no cost for %s', (_name, model) => {
  const usage = parse({ models: [model] });
  expect(usage).not.toHaveProperty('costUsd');
  expect(usage.problem).toMatch(/^There is no list price for /);
});

it.each([
  [
    { 'gen_ai.request.model': 'gpt-4o', calls: 1 },
    'The usage of some calls to gpt-4o is unknown.',
  ],
  [
    entry('gpt-4o', 10, { unpriced: 'code_interpreter_call' }),
    'The cost of calls to gpt-4o leaves out code_interpreter_call.',
  ],
])('says why %j makes the cost a lower bound', (model, problem) => {
  expect(parse({ models: [PAID, model] })).toMatchObject({
    isLowerBound: true,
    problem,
  });
});

it.each([-1, 1e300, 1.5, '12'])(
  'keeps the rest of a file that has %p tokens',
  tokens => {
    const wrong = { ...PAID, 'gen_ai.usage.output_tokens': tokens };
    expect(parse({ limitReached: true, models: [wrong, PAID] })).toMatchObject({
      costUsd: 0.5,
      isLowerBound: true,
      limitReached: true,
      problem: expect.stringContaining('output_tokens'),
    });
  },
);

it.each([
  ['is incomplete', { complete: false, models: [PAID] }, false, true],
  ['is of a failed step', { models: [PAID] }, true, true],
  ['a failed step completed', { complete: true, models: [PAID] }, true, false],
  ['has too many entries', { models: Array(101).fill(PAID) }, false, true],
  ['is a list', [PAID], false, true],
])('rates a file that %s', (_name, file, hasFailed, isLowerBound) => {
  expect(parse(file, hasFailed)).toMatchObject({ isLowerBound });
});

const TEXT = JSON.stringify({ models: [PAID] }, null, 2);

it.each([
  ['a BOM and CRLF', `\ufeff${TEXT.replaceAll('\n', '\r\n')}`, undefined],
  ['UTF-16', Buffer.from(`\ufeff${TEXT}`, 'utf16le'), undefined],
  ['half its text', TEXT.slice(0, 40), "it isn't valid JSON"],
  ['too many bytes', TEXT.padEnd(300_000), 'it is larger than 256 KiB'],
])('reads a file with %s', async (_name, content, why) => {
  const store = new InMemoryArtifactStore();
  store.put('b', 'k', content);
  const file = await readFile(
    store,
    { bucket: 'b', key: 'k' },
    { maxBytes: MAX_USAGE_BYTES, signal: new AbortController().signal },
  );
  const { costUsd, problem } = toModelUsage([parseUsage(file, STEP)]);
  expect({ costUsd, problem }).toEqual(
    why
      ? { problem: `The usage file of step analyze can't be read: ${why}.` }
      : { costUsd: 0.5 },
  );
});
