import { aTemplate } from '../../testUtils';
import { aConnectedNamespace } from '../../testUtils/aConnectedNamespace';
import {
  aCluster,
  launched,
  RUN,
  runAgain,
} from '../../testUtils/reconcilerHarness';

const RULE = {
  name: 'production',
  beforeStart: true,
  match: { template: ['deploy'], parameters: { env: ['production'] } },
  approvers: ['group:default/risk'],
  requiredApprovals: 1,
};

const withDefault = (value: string) => ({
  ...aTemplate({ metadata: { name: 'deploy' } }),
  spec: {
    entrypoint: 'main',
    arguments: { parameters: [{ name: 'env', value }] },
    templates: [{ name: 'main', container: { image: 'busybox' } }],
  },
});

it('holds Run again for the value that it repeats, after the default has changed', async () => {
  const cluster = aCluster();
  const { store, settle } = cluster;
  const connection = aConnectedNamespace({
    templates: [{ name: 'deploy', parameters: ['env'] }],
  });
  store.connections.set('demo', connection);
  const { spec } = store.put(withDefault('production'));
  store.put(
    launched({
      spec: {
        owner: connection.owner,
        targetUrls: undefined,
        orchestration: { workflowTemplateRef: { name: 'deploy' } },
      },
    }),
  );
  await settle();
  for (const workflow of store.workflows.list())
    store.put({
      ...workflow,
      status: { phase: 'Failed', storedWorkflowTemplateSpec: spec },
    });
  await settle();

  store.put(withDefault('staging'));
  store.connections.set('demo', { ...connection, approvalRules: [RULE] });
  await runAgain(cluster);
  await settle();
  expect(
    store.workflows.get({ ...RUN, name: 'competitors-2' })?.spec,
  ).toMatchObject({
    suspend: true,
    arguments: { parameters: [{ name: 'env', value: 'production' }] },
  });
});
