import type { PolicyAction } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { addAutoApprovals, ALL_RULES, TOTAL_KEYS } from './dailyLimits';
import { measureAction, readStatedCost } from './statedCost';

const euros = (value: unknown) => ({ value, currency: 'EUR' });
const dollars = (value: unknown) => ({ value, currency: 'USD' });
const ACTION: PolicyAction = {
  id: 'a',
  kind: 'refund',
  title: 'Refund',
  destructive: false,
  parameters: { amount: 90, currency: 'EUR' },
};
const stating = (costs?: Record<string, unknown>) => ({
  verdict: 'allow' as const,
  reasons: [],
  autoApprovalLimits: { costs },
});

it.each([
  null,
  5,
  {},
  { value: 5 },
  euros(-1),
  euros(null),
  euros('€9,000'),
  euros('9.000'),
  euros(1e99),
])("can't count the cost %j, and doesn't fall back to the amount", cost => {
  expect(readStatedCost(ACTION, stating({ a: cost }))).toEqual({
    problem: expect.stringContaining('negative or unreadable'),
  });
});

it.each([
  [undefined, euros(0), '90 EUR', '0 EUR'],
  [undefined, euros(270), '270 EUR', '270 EUR'],
  [euros('7.5'), undefined, '7.5 EUR', '90 EUR'],
  [euros('7.5'), euros(10), '10 EUR', '10 EUR'],
  [undefined, dollars(1), '90 EUR, 1 USD', '1 USD'],
  [undefined, dollars(0), '90 EUR', '0 USD'],
  [dollars(99), euros(90), '99 USD', '90 EUR'],
  [dollars(99), euros(270), '99 USD, 270 EUR', '270 EUR'],
])(
  'counts 90 EUR with the costs %j of the platform and %j of the pipeline as %s and %s',
  (platform, pipeline, forPlatform, forPipeline) => {
    const measured = measureAction(ACTION, {
      platform: stating(platform && { a: platform }),
      pipelineVerdict: stating(pipeline && { a: pipeline }),
    });
    const usage = addAutoApprovals(new Map(), [{ rule: 'small', ...measured }]);
    const keys = [TOTAL_KEYS.platform, ALL_RULES, TOTAL_KEYS.pipeline, 'small'];
    const format = (key: string) =>
      usage
        .get(key)
        ?.sums.map(({ value, currency }) => `${value} ${currency}`)
        .join(', ');
    expect(keys.map(format)).toEqual([
      forPlatform,
      forPlatform,
      forPipeline,
      forPipeline,
    ]);
  },
);
