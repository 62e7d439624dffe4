import { mayUseTemplate } from './mayUseTemplate';

const annotations = {
  'agent-workloads.io/cluster': 'main',
  'agent-workloads.io/namespace': 'team-a',
};
const TEMPLATES = [
  { name: 'pipeline-environment' },
  { name: 'remove-environment' },
  { name: 'new-pipeline' },
  { name: 'refunds', annotations },
  { name: 'other' },
];

it.each([
  [true, TEMPLATES.map(({ name }) => name)],
  // Anybody can get an environment's manifests.
  [false, ['pipeline-environment', 'other']],
])('with all permissions %s, offers %j', (may, expected) => {
  const items = [
    {
      cluster: 'main',
      namespace: 'team-a',
      mayLaunch: may,
      mayAddPipeline: may,
      mayRemove: may,
    },
  ];
  const offered = TEMPLATES.filter(metadata =>
    mayUseTemplate({ metadata }, { items }),
  );
  expect(offered.map(({ name }) => name)).toEqual(expected);
});
