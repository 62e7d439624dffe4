import { createExamples } from '../support';

export const examples = createExamples(
  {
    id: 'values',
    name: "Read the platform's rules",
    action: 'agent-workload:pipeline:values',
  },
  {
    "Render a pipeline with the platform's pod settings": {
      cluster: 'embedded',
    },
  },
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
