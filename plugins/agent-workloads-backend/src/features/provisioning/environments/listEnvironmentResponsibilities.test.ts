import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { checkOwnersAndApprovers } from '../../../core/api/inventory/checkOwnersAndApprovers';
import {
  anEnvironment,
  aTemplate,
  InMemoryClusterStore,
} from '../../../testUtils';
import { createTestBackend } from '../../../testUtils/createTestBackend';
import { listEnvironmentResponsibilities } from './listEnvironmentResponsibilities';

const [MONEY, GONE, EMPTY] = ['money', 'gone', 'empty'].map(
  name => `group:default/${name}`,
);
const USERS = new Map([
  ['group:default/money', new Set(['user:default/rita'])],
  ['group:default/empty', new Set<string>()],
]);

function check({
  owner = 'money',
  launchers = '',
  pipelineOwner = 'money',
  floor = {},
  expandToUsers = async () => USERS,
}) {
  const store = new InMemoryClusterStore();
  const environment = anEnvironment();
  environment.metadata.annotations = {
    [ANNOTATIONS.owner]: owner,
    [ANNOTATIONS.launchers]: launchers,
  };
  store.put(environment);
  const template = aTemplate({ metadata: { name: 'pay' } });
  template.metadata.annotations = {
    [ANNOTATIONS.owner]: pipelineOwner,
    [ANNOTATIONS.approvalFloor]: JSON.stringify({
      approvers: [MONEY],
      ...floor,
    }),
  };
  store.put(template);
  const { settings } = createTestBackend({ connection: { store } }).services;
  return checkOwnersAndApprovers(
    { expandToUsers },
    listEnvironmentResponsibilities(settings, store, 'demo'),
  );
}

it('names each owner and approver of a renamed team, and the form that changes it', async () => {
  const environment = { cluster: 'embedded', namespace: 'demo' };
  const pipeline = { ...environment, pipeline: 'pay' };
  expect(await check({})).toEqual([]);
  expect(
    await check({
      owner: 'gone',
      pipelineOwner: 'gone',
      floor: { approvers: [GONE] },
    }),
  ).toEqual(
    [
      { what: 'Owner', change: environment },
      { what: 'Owner of pay', change: pipeline },
      { what: 'Approvers of pay', change: pipeline },
    ].map(line => ({
      ...line,
      healthy: false,
      reason: expect.stringContaining(`${GONE} is not in the catalog`),
    })),
  );
});

it('names a launcher that the catalog lacks, but no service', async () => {
  const launchers = `${MONEY}, *, nightly-job, plugin:catalog, ${GONE}`;
  expect(await check({ launchers })).toMatchObject([
    {
      what: 'Launcher',
      reason: expect.stringContaining(`${GONE} is not in the catalog`),
      change: { cluster: 'embedded', namespace: 'demo' },
    },
  ]);
});

it.each([
  [{ approvers: [EMPTY] }, false],
  [{ requiredApprovals: 2 }, false],
  [{ mustInclude: [GONE] }, false],
  [{ approvers: [GONE, MONEY] }, true],
])(
  'fails only a gate that nobody could approve: %j',
  async (floor, healthy) => {
    expect(await check({ floor })).toMatchObject([{ healthy }]);
  },
);

it("says that it couldn't check while the catalog is unavailable", async () => {
  const expandToUsers = () => Promise.reject(new Error('No answer'));
  expect(await check({ expandToUsers })).toMatchObject([
    { healthy: false, unchecked: true },
  ]);
});
