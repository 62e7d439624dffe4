import type { JsonObject } from '@backstage/types';
import {
  anEnvironment,
  aTemplate,
  InMemoryClusterStore,
} from '../../testUtils';
import { aConnectedNamespace } from '../../testUtils/aConnectedNamespace';
import { createTestBackend } from '../../testUtils/createTestBackend';
import { generatePrivateKey } from '../attestation/Signer';
import { createSetupCheck } from './createSetupCheck';
import { aServedSchema } from '../../testUtils/aServedSchema';

const NO_NOTIFICATIONS =
  'skipped: Backstage’s notifications plugin is installed';
const NO_SIGNING = 'warning: Decisions have no signed records';

/** What `approvals.yaml` creates. */
function aStore(): InMemoryClusterStore {
  const store = new InMemoryClusterStore({ namespaces: ['demo'] });
  store.put({ ...anEnvironment(), data: undefined });
  const templates = [{ name: 'gate', suspend: {} }];
  store.put({ ...aTemplate(), spec: { entrypoint: 'gate', templates } });
  return store;
}

/** Everything that Setup finds without S3, a provisioner, default approvers or `pluginSources`. */
async function listFindings(store: InMemoryClusterStore, config?: JsonObject) {
  const { services } = createTestBackend({
    connection: {
      store,
      apiFetch: jest
        .fn()
        .mockResolvedValue({ status: 200, body: aServedSchema() }),
    },
    config,
    pluginSources: [],
    settings: { unknownRequester: 'allow' },
  });
  jest
    .spyOn(services.members, 'expandToUsers')
    .mockImplementation(
      async refs =>
        new Map(refs.map(ref => [ref, new Set(['user:default/ada'])])),
    );
  const { sections } = await createSetupCheck(services)({
    includes: () => true,
  });
  return sections
    .flatMap(({ lines }) => lines)
    .flatMap(({ what, healthy, unchecked, warning }) => {
      if (unchecked) return `skipped: ${what}`;
      if (warning) return `warning: ${what}`;
      return healthy ? [] : `failed: ${what}`;
    });
}

function connect(store: InMemoryClusterStore, settings = {}) {
  store.namespaces = [...store.namespaces, 'jobs'];
  store.connections.set(
    'jobs',
    aConnectedNamespace({ namespace: 'jobs', ...settings }),
  );
  return store;
}

it('asks connected namespaces only for signing and notifications', async () => {
  const store = connect(aStore());
  expect(await listFindings(store)).toEqual([NO_SIGNING, NO_NOTIFICATIONS]);
  const signing = { key: generatePrivateKey() };
  expect(await listFindings(store, { signing })).toEqual([NO_NOTIFICATIONS]);
});

it('asks read-only namespaces for nothing that gates need', async () => {
  const store = connect(aStore(), { readOnly: true, approvers: [] });
  const approvalFloor = { requiredApprovals: 2 };
  expect(await listFindings(store, { approvalFloor })).toEqual([
    NO_NOTIFICATIONS,
  ]);
});

it('asks requests for approvers and actions, but not for S3 or a provisioner', async () => {
  const approvals = { cluster: 'embedded', namespace: 'demo' };
  expect(await listFindings(aStore(), { approvals })).toEqual([
    'failed: Default approvers are set',
    NO_SIGNING,
    NO_NOTIFICATIONS,
    'failed: Backstage lists the actions of its plugins',
  ]);
});

it('only warns agents about actions', async () => {
  const store = aStore();
  store.put(anEnvironment());
  expect(await listFindings(store)).toEqual([
    'failed: Default approvers are set',
    NO_SIGNING,
    NO_NOTIFICATIONS,
    'warning: Backstage doesn’t list the actions of agent-workloads and scaffolder',
    'failed: demo: Files',
    'skipped: What runs need',
  ]);
});
