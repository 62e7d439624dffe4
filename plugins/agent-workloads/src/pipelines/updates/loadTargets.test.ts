import { loadTargets } from './loadTargets';

it('reports the rows before it reads a form', async () => {
  const events: string[] = [];
  const items = ['a', 'b'].map(namespace => ({
    cluster: 'c',
    namespace,
    title: namespace,
    mayChange: true,
    outdated: [{ type: 'template' }],
  }));
  const clients = {
    api: {
      listEnvironments: jest.fn().mockResolvedValue({ items, incomplete: [] }),
      getEnvironment: jest.fn(({ namespace }) => {
        events.push(`form of ${namespace}`);
        return Promise.reject(new Error('Forbidden'));
      }),
      getPipelineForm: jest.fn(),
    },
    scaffolder: {
      getTemplateParameterSchema: jest.fn(),
      scaffold: jest.fn(),
      getTask: jest.fn(),
      streamLogs: jest.fn(),
      listTasks: jest.fn(),
    },
  };
  await loadTargets(clients, {
    onProgress: ({ targets, done }) =>
      events.push(`${targets.map(({ title }) => title)}: ${done} read`),
  });
  expect(events).toEqual([
    'a,b: 0 read',
    'form of a',
    'form of b',
    'a,b: 1 read',
    'a,b: 2 read',
  ]);
});
