import { notifyRevoked } from './notifyRevoked';

const REQUEST = { id: 'approval-1', cluster: 'prod', namespace: 'asks' };
const RUN = {
  phase: 'Completed',
  requester: 'user:default/rita',
  workloadUid: 'u1',
  spec: { objective: 'Drop the table' },
};

async function revoke(request = {}, run = {}) {
  const send = jest.fn();
  const services = {
    history: { findByName: async () => ({ ...RUN, ...run }) },
    members: { loadDisplayNames: async () => () => 'Petra Lind' },
    notifications: { send },
  };
  await notifyRevoked(
    services as never,
    { ...REQUEST, ...request } as never,
    'user:default/petra',
  );
  return send.mock.calls.flat();
}

it('tells the requester who revoked the approval', async () => {
  expect(await revoke()).toMatchObject([
    {
      to: 'user:default/rita',
      title: 'Revoked: Drop the table',
      description: expect.stringMatching(/^Petra Lind revoked/),
      link: '/agent-workloads/prod/asks/approval-1?uid=u1',
    },
  ]);
});

it.each([
  [{ deletedBy: 'user:default/adam' }, {}],
  [{ isCarriedOut: true }, {}],
  [{ isRunByBackend: true }, {}],
  [{}, { phase: 'Failed' }],
  [{}, { requester: 'user:default/petra' }],
])('says nothing for the request %j and the run %j', async (request, run) => {
  expect(await revoke(request, run)).toEqual([]);
});
