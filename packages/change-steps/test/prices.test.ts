import { Meter, type MeterOptions } from '@agent-workloads/model-meter';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { afterAll, expect, it } from 'vitest';

const ABORTED = { 'gen_ai.request.model': 'homemade', calls: 1 };
const UNPRICED = { ...ABORTED, 'gen_ai.usage.input_tokens': 100 };
const PRICED = { ...UNPRICED, costUsd: 0.01 };

const folder = mkdtempSync(`${tmpdir()}/prices-`);
afterAll(() => rmSync(folder, { recursive: true }));

function callAfter(earlier: MeterOptions['earlier'], usage?: object) {
  const file = `${folder}/usage.json`;
  const meter = new Meter({ file, earlier, budget: { usd: 9, tokens: 9000 } });
  return meter.count('homemade', async call => {
    call.readBody({ usage });
    return 'answer';
  });
}

it('withholds the answer of a model without a price', async () => {
  const usage = { prompt_tokens: 100, completion_tokens: 1 };
  await expect(callAfter([], usage)).rejects.toThrow('price is unknown');
  expect(await callAfter([], { ...usage, cost: 0.01 })).toBe('answer');
});

it('tells the tokens of an aborted stream from those of an advisor without a price', async () => {
  const tokens = { ...UNPRICED, calls: 0 };
  expect(await callAfter([PRICED, ABORTED, tokens])).toBe('answer');
  await expect(callAfter([PRICED, tokens])).rejects.toThrow('price is unknown');
});
