import type { EmbeddedApi } from '../../browser/EmbeddedApi';
import type { People } from '../../Person';
import { approve, launch } from '../launch';
import { createRefundsPipeline } from '../pipelines';

const PIPELINE = 'metered';
export const SPENT = 'spent-budget';
export const HELD = 'held-by-budget';

/** What each run reports. */
const USAGE = {
  complete: true,
  models: [
    {
      'gen_ai.request.model': 'agent',
      'gen_ai.usage.input_tokens': 1200,
      'gen_ai.usage.output_tokens': 80,
      calls: 3,
      costUsd: 1.25,
    },
  ],
};

/** One run spends $1.25 of the month's $1. The next one waits, and Rita's group is asked for more. */
export async function useUpBudget(
  people: People,
  cluster: EmbeddedApi,
): Promise<void> {
  await createRefundsPipeline(people.petra, cluster, PIPELINE, [
    ['  annotations:\n', `$&    agent-workloads.io/budget: '{"monthUsd":1}'\n`],
    [
      '            {\n              name: evidence,',
      '            { name: usage, path: /agent/out/usage.json, archive: { none: {} } },\n$&',
    ],
    [
      'fs.mkdirSync(`${out}/evidence`);',
      `$& fs.writeFileSync(out + '/usage.json', '${JSON.stringify(USAGE)}');`,
    ],
  ]);
  const pipeline = { name: PIPELINE };
  await launch(people, SPENT, { pipeline });
  await approve(people, SPENT);
  await people.rita.untilAsked('approvals');
  await launch(people, HELD, { pipeline });
  await people.rita.until(HELD, ({ message }) =>
    Boolean(message?.includes('was asked for more')),
  );
}
