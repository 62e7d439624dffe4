import { listFinishedWorkflows } from './listFinishedWorkflows';

it('finds the Workflows that have ended, whatever their label says', async () => {
  const labels = { 'workflows.argoproj.io/completed': 'false' };
  const running = { metadata: { name: 'running', labels }, status: {} };
  const ended = {
    metadata: { name: 'ended', labels },
    status: { finishedAt: '2026-11-23T12:00:00Z' },
  };
  const request = jest.fn().mockImplementation(async ({ query }) => ({
    items: query.labelSelector.includes('completed=true')
      ? []
      : [running, ended],
    metadata: {},
  }));
  const { signal } = new AbortController();
  const found = [];
  for await (const page of listFinishedWorkflows({ request }, 'demo', signal))
    found.push(...page);
  expect(found).toEqual([ended]);
});
