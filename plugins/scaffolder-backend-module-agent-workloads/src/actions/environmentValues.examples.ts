import { createExamples } from '../support';

const values = {
  namespace: 'team-market',
  title: 'Market research',
  owner: 'group:default/market-research',
  bucket: 'team-market-artifacts',
};

export const examples = createExamples(
  {
    id: 'values',
    name: 'Complete the values',
    action: 'agent-workload:environment:values',
  },
  {
    'Render an environment that uses only shared services': {
      cluster: 'embedded',
      values,
      services: {
        s3: 'shared',
        postgres: 'shared',
        browserless: 'shared',
        litellm: 'shared',
      },
    },
    'Render an environment that installs its own S3 server and database': {
      cluster: 'embedded',
      values: {
        ...values,
        s3Server: 'versitygw',
        agentImage: 'registry.example/agent-steps:1',
        browserlessUrl: 'wss://browser.example',
        litellmUrl: 'https://models.example',
      },
      services: {
        s3: 'install',
        postgres: 'install',
        browserless: 'bring',
        litellm: 'bring',
      },
    },
  },
  {
    id: 'render',
    name: 'Render the manifests',
    action: 'fetch:template',
    input: { url: './skeleton', values: '${{ steps.values.output.values }}' },
  },
);
