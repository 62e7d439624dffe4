import fs from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it, vi } from 'vitest';
import { startLitellm } from './support/startLitellm';
import { type Api, startMeter } from './support/startMeter';
import { listen, stubProvider } from './support/stubProvider';

const MODELS = {
  gpt: 'openai/gpt-4o',
  claude: 'anthropic/claude-sonnet-4-5',
  opus: 'anthropic/claude-opus-4-5',
  unpriced: 'openai/homemade',
};

/** LiteLLM writes down what it charged for each call, independently of what it tells the meter. */
const LEDGER = `
from litellm.integrations.custom_logger import CustomLogger
class Ledger(CustomLogger):
    async def async_log_success_event(self, kwargs, response_obj, start_time, end_time):
        with open("ledger.txt", "a") as file:
            print(kwargs["standard_logging_object"]["response_cost"], file=file)
callback = Ledger()
`;

let ledger: string;
let gateway: string;

beforeAll(async () => {
  let calls = 0;
  const provider = await listen(
    stubProvider(() => {
      calls += 1;
      return [5000 + (calls % 97) * 131, 300 + (calls % 89) * 17];
    }),
  );
  const litellm = await startLitellm(
    Object.fromEntries(
      Object.entries(MODELS).map(([name, model]) => [
        name,
        {
          model,
          api_base: provider.url + (model.startsWith('openai') ? '/v1' : ''),
        },
      ]),
    ),
    LEDGER,
  );
  gateway = litellm.url;
  ledger = join(litellm.folder, 'ledger.txt');
  return () => {
    provider.close();
    litellm.stop();
  };
});

const sum = (values: number[]) => values.reduce((a, b) => a + b, 0);

async function callInParallel(api: Api, fields: object, budget?: object) {
  fs.writeFileSync(ledger, '');
  const meter = await startMeter(gateway, budget);
  const statuses = await Promise.all(
    Array.from({ length: 100 }, async () => {
      const response = await meter.call(api, fields);
      await response.text();
      return response.status;
    }),
  );
  const passed = statuses.filter(status => status === 200).length;
  const charged = await vi.waitFor(() => {
    const lines = fs.readFileSync(ledger, 'utf8').split('\n').slice(0, -1);
    expect(lines).toHaveLength(passed);
    return lines.map(Number);
  }, 60_000);
  return { statuses, charged, usage: await meter.finish() };
}

describe.each(['chat/completions', 'responses', 'messages'] as const)(
  '100 parallel calls of /v1/%s through LiteLLM',
  api => {
    it.each([
      ['gpt', false],
      ['gpt', true],
      ['claude', false],
      ['claude', true],
    ])('add up to what it charged (%s, stream: %s)', async (model, stream) => {
      const { charged, usage } = await callInParallel(api, { model, stream });
      expect(charged).toHaveLength(100);
      expect(Math.min(...charged)).toBeGreaterThan(0.01);
      expect(usage).toMatchObject({ complete: true, models: [{ calls: 100 }] });
      const { costUsd } = usage.models[0];
      console.log(api, model, stream, costUsd, sum(charged));
      expect(costUsd).toBeCloseTo(sum(charged), 9);
    });

    it('exceed a budget by less than their last call', async () => {
      const fields = { model: 'claude', stream: true };
      const { statuses, charged } = await callInParallel(api, fields, {
        usd: 0.25,
      });
      console.log(api, { passed: charged.length, charged: sum(charged) });
      expect(new Set(statuses)).toEqual(new Set([200, 402]));
      expect(sum(charged)).toBeGreaterThanOrEqual(0.25);
      expect(sum(charged.slice(0, -1))).toBeLessThan(0.25);
    });

    it('stop after one if the model has no price', async () => {
      const fields = { model: 'unpriced', stream: true };
      const { usage } = await callInParallel(api, fields, { usd: 100 });
      expect(usage).toMatchObject({
        limitReached: true,
        models: [{ calls: 1 }],
      });
      expect(usage.models[0]).not.toHaveProperty('costUsd');
    });
  },
);

it('agrees with LiteLLM by list prices, where it prices only a part of a stream', async () => {
  const fields = { model: 'opus', stream: true };
  const { charged, usage } = await callInParallel('messages', fields);
  const [entry] = usage.models;
  console.log('list prices', entry.costUsd, sum(charged));
  expect(entry.calls).toBe(100);
  expect(entry.costUsd).toBeCloseTo(sum(charged), 9);
});
