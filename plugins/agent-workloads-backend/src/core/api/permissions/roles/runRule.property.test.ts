import {
  agentWorkloadLogReadPermission,
  agentWorkloadPermissions,
  ANNOTATIONS,
  LABELS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import * as fc from 'fast-check';
import {
  aGate,
  anEnvironment,
  aTemplate,
  InMemoryClusterStore,
} from '../../../../testUtils';
import { aConnectedNamespace } from '../../../../testUtils/aConnectedNamespace';
import { DatabaseHistory } from '../../../storage/history/DatabaseHistory';
import type { AttemptRecord } from '../../../storage/history/History';
import { toArchivedResource } from '../../read/WorkloadSnapshot';
import { Roles } from './Roles';

const GROUPS = ['a', 'b', 'c', 'd_', 'dx'].map(name => `group:default/${name}`);
const USERS = ['ada', 'bob'].map(name => `user:default/${name}`);
/** Before the environment and its pipeline were created. */
const EARLIER = '2026-11-01T12:00:00Z';
const MANY = Array.from({ length: 20 }, (_, index) => `jobs-${index}`);

function aCluster(): InMemoryClusterStore {
  const store = new InMemoryClusterStore({ namespaces: ['demo'] });
  const environment = anEnvironment();
  environment.metadata.annotations = { [ANNOTATIONS.owner]: 'A' };
  store.put(environment);
  const metadata = {
    name: 'owned',
    labels: { [LABELS.pipeline]: 'true' },
    annotations: { [ANNOTATIONS.owner]: 'group:b' },
  };
  store.put(aTemplate({ metadata }));
  for (const namespace of MANY)
    store.connect(
      aConnectedNamespace({
        namespace,
        owner: namespace === 'jobs-0' ? 'group:default/B' : GROUPS[0],
        operators: ['group:default/c'],
        ...(namespace === 'jobs-0' && { ownedSince: '2026-11-23T11:00:00Z' }),
      }),
    );
  return store;
}

const maybe = <T>(values: T[]) =>
  fc.option(fc.constantFrom(...values), { nil: undefined });
const runs = fc.record({
  namespace: fc.constantFrom('demo', 'jobs-0', 'jobs-1', 'gone'),
  pipeline: fc.constantFrom('owned', 'plain', 'approvals'),
  createdAt: fc.constantFrom('2026-11-23T12:00:00Z', EARLIER),
  kind: fc.constantFrom('connected', 'environment', 'request'),
  owner: maybe([...GROUPS, ...USERS, 'ci']),
  requester: maybe([...USERS, 'User:default/Ada']),
  approvers: fc.subarray([...GROUPS, ...USERS, 'ci', '*'], { maxLength: 2 }),
  service: maybe([
    'service:ci',
    'service:*',
    'service:other',
    ...USERS.map(user => `requester:${user}`),
  ]),
});
const callers = fc.oneof(
  fc.record({
    userEntityRef: fc.constantFrom(...USERS),
    ownershipEntityRefs: fc.subarray(GROUPS, { maxLength: 2 }),
  }),
  fc.record({ service: fc.constantFrom('ci', 'other', '*', '', ...GROUPS) }),
);

function toRecord(
  run: typeof runs extends fc.Arbitrary<infer Run> ? Run : never,
  index: number,
): AttemptRecord {
  const { namespace, pipeline: name, kind, owner, requester, service } = run;
  const gate = aGate();
  const parameters = kind === 'request' ? { portal_request: 'a' } : undefined;
  return {
    cluster: 'embedded',
    clusterUid: 'c1',
    workloadUid: `w${index}`,
    attempt: 1,
    namespace,
    name: `run-${String(index).padStart(3, '0')}`,
    owner,
    requester,
    readers: service ? [service] : [],
    pipeline: { name, kind: 'WorkflowTemplate' },
    phase: 'Completed',
    ended: true,
    createdAt: run.createdAt,
    jobId: 'job',
    prefix: 'runs',
    spec: {
      objective: '',
      orchestration: { workflowTemplateRef: { name }, parameters },
    },
    status: {
      gates: [{ ...gate, terms: { ...gate.terms, approvers: run.approvers } }],
    },
    ...(kind === 'connected' && {
      trace: { nodes: {}, steps: [], unreadArtifacts: [], isConnected: true },
    }),
    nodes: [],
    artifacts: [],
  };
}

it.each([
  ['environment', 'demo', 'plain', 'group:default/a'],
  ['pipeline', 'demo', 'owned', 'group:default/b'],
  ['connected namespace', 'jobs-0', 'plain', 'group:default/b'],
])(
  'keeps the logs of an earlier %s of the same name from its owner',
  (_, namespace, pipeline, group) => {
    const store = aCluster();
    const roles = new Roles(
      { userEntityRef: 'user:default/ada', ownershipEntityRefs: [group] },
      {
        clusters: new Map([[store.name, store]]),
        config: {
          administrators: [],
          approvals: { pipeline: 'approvals', services: [] },
        },
      },
    );
    const mayRead = (createdAt: string, owner = 'group:default/other') =>
      roles.isAmong(
        roles.listRunHolders(agentWorkloadLogReadPermission, {
          cluster: 'embedded',
          namespace,
          name: 'run',
          pipeline,
          owner,
          createdAt,
        }),
      );
    expect(mayRead('2026-11-23T12:00:00Z')).toBe(true);
    expect(mayRead(EARLIER)).toBe(false);
    expect(mayRead(EARLIER, group)).toBe(true);
  },
);

const databases = TestDatabases.create({ ids: ['SQLITE_3', 'POSTGRES_18'] });

it.each(databases.eachSupportedId())(
  'lists exactly the runs that a caller may open one by one, in %s',
  async id => {
    const knex = await databases.init(id);
    const history = await DatabaseHistory.create(
      mockServices.database({ knex }),
    );
    const records = (await fc.sample(runs, { numRuns: 150 })).map(toRecord);
    for (const record of records) await history.upsert(record);
    const store = aCluster();
    const approvals = {
      cluster: 'embedded',
      namespace: 'demo',
      pipeline: 'approvals',
      services: ['ci'],
    };
    await fc.assert(
      fc.property(
        callers,
        fc.constantFrom(...agentWorkloadPermissions),
        maybe(['demo', 'jobs-0']),
        async (caller, permission, namespace) => {
          const roles = new Roles(caller, {
            clusters: new Map([[store.name, store]]),
            config: { administrators: [], approvals },
          });
          const { items } = await history.list({
            filter: roles.buildRunFilter(permission, { namespace }),
            sort: 'name',
            limit: records.length,
          });
          const inScope = (run: AttemptRecord) =>
            run.namespace === (namespace ?? run.namespace);
          const allowed = records.filter(record =>
            roles.isAmong(
              roles.listRunHolders(permission, toArchivedResource(record)),
            ),
          );
          expect(items.filter(inScope).map(({ name }) => name)).toEqual(
            allowed.filter(inScope).map(({ name }) => name),
          );
        },
      ),
    );
  },
);
