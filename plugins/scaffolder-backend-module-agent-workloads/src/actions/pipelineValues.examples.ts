import { examplesOf } from '../support';

export const examples = examplesOf(
  {
    id: 'values',
    name: "Read the platform's rules",
    action: 'agent-workload:pipeline:values',
  },
  { "A pipeline that follows the platform's rules": { cluster: 'embedded' } },
  {
    id: 'render',
    name: 'Write the pipeline',
    action: 'fetch:template',
    input: {
      url: './skeleton',
      values: { platform: '${{ steps.values.output.platform }}' },
    },
  },
);
