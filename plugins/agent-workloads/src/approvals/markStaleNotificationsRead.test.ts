import {
  getRunPath,
  markStaleNotificationsRead,
  markViewedNotificationsRead,
} from './markStaleNotificationsRead';

const run = (name: string, ...gates: Array<[string, boolean]>) => ({
  cluster: 'main',
  namespace: 'demo',
  name,
  gates: gates.map(([nodeId, waitingForMe]) => ({ nodeId, waitingForMe })),
});

async function getMarkedAsRead(
  notices: Record<string, [topic: string, link: string]>,
  options: { pathname?: string; cluster?: object; nextCursor?: string } = {},
) {
  const {
    pathname = '/agent-workloads/main/demo/z',
    cluster = { healthy: true },
  } = options;
  const updateNotifications = jest.fn().mockResolvedValue([]);
  const notifications = Object.entries(notices).map(([id, [topic, link]]) => ({
    id,
    payload: { topic, link },
  }));
  const items = [
    run('a', ['one', true]),
    run('b', ['one', true], ['two', false]),
  ];
  const inbox = {
    getNotifications: async () => ({ notifications }),
    updateNotifications,
  };
  await markViewedNotificationsRead(inbox, pathname);
  await markStaleNotificationsRead(
    inbox,
    {
      waiting: items.length,
      links: {
        workloads: () => '/agent-workloads',
        workload: ref =>
          `/agent-workloads/${ref.cluster}/${ref.namespace}/${ref.name}`,
      },
      api: {
        listClusters: async () => [{ name: 'main', ...cluster }] as never,
        listWorkloads: async () =>
          ({ items, nextCursor: options.nextCursor }) as never,
      },
    },
    { signal: new AbortController().signal },
  );
  return updateNotifications.mock.calls.flatMap(([{ ids }]) => ids);
}

const gate = (name: string, node: string) =>
  `/agent-workloads/main/demo/${name}/gate?attempt=1&gate=${node}`;
const APPROVAL_NOTIFICATIONS: Parameters<typeof getMarkedAsRead>[0] = {
  waits: ['gate-waiting', gate('a', 'one')],
  waitsToo: ['gate-reminder', gate('b', 'one')],
  decided: ['gate-waiting', gate('b', 'two')],
  over: ['gate-reminder', gate('gone', 'one')],
};

it('reads what asks for a decision that nobody needs any more', async () => {
  expect(await getMarkedAsRead(APPROVAL_NOTIFICATIONS)).toEqual([
    'decided',
    'over',
  ]);
});

it('reads nothing while more gates wait than one page lists', async () => {
  expect(
    await getMarkedAsRead(APPROVAL_NOTIFICATIONS, { nextCursor: 'next' }),
  ).toEqual([]);
});

it('asks for nothing if it knows that they are more', async () => {
  const inbox = { getNotifications: jest.fn(), updateNotifications: jest.fn() };
  const { signal } = new AbortController();
  await markStaleNotificationsRead(inbox, { waiting: 101 } as never, {
    signal,
  });
  expect(inbox.getNotifications).not.toHaveBeenCalled();
});

it.each([
  { healthy: false },
  { healthy: true, problems: [{}] },
  { healthy: true, writeProblem: 'held by another portal' },
])('reads nothing about a cluster that is %j', async cluster => {
  expect(await getMarkedAsRead(APPROVAL_NOTIFICATIONS, { cluster })).toEqual(
    [],
  );
});

it('reads everything about the run that the user looks at', async () => {
  const notices: typeof APPROVAL_NOTIFICATIONS = {
    waits: ['gate-waiting', gate('a', 'one')],
    result: ['gate-result', gate('a', 'one')],
    end: ['run-result', '/agent-workloads/main/demo/a?uid=1'],
    other: ['run-result', '/agent-workloads/main/demo/ab'],
    foreign: ['news', '/catalog'],
  };
  const pathname = '/agent-workloads/main/demo/a/details';
  expect(await getMarkedAsRead(notices, { pathname })).toEqual([
    'waits',
    'result',
    'end',
  ]);
  expect(await getMarkedAsRead(notices)).toEqual([]);
});

it("tells one job's page from another's", () => {
  const jobs = '/agent-workloads/cron-workflows/production/data';
  expect(getRunPath(`${jobs}/backup?runs=failed`)).toBe(`${jobs}/backup`);
});
