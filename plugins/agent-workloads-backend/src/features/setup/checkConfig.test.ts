import { checkActionSources } from './checkConfig';

it.each([
  [[], 'Add agent-workloads and scaffolder to backend.actions.pluginSources'],
  [['auth', 'catalog', 'scaffolder'], 'Add agent-workloads to'],
])('says what is missing in %j', (sources, reason) => {
  expect(checkActionSources(sources)).toMatchObject({
    healthy: false,
    reason: expect.stringContaining(reason),
  });
});
