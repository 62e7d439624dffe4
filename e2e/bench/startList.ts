import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import { createPermissionIntegrationRouter } from '@backstage/plugin-permission-node';
import {
  AuthorizeResult,
  type PolicyDecision,
} from '@backstage/plugin-permission-common';
import express from 'express';
import {
  aGate,
  aWorkload,
  createApi,
  FakeClock,
  IDLE_EXECUTION,
  InMemoryClusterStore,
  InMemoryHistory,
  TEST_SEALER,
} from './backend';

const USER = 'user:default/grace';
const GROUPS = ['group:default/risk', 'group:default/research'];
const TEAMS = 200;
const MINUTE = 60_000;
const START = Date.parse('2026-11-23T12:00:00Z');

type Options = Parameters<typeof createApi>[0];

/** A stub for functions that the list does not call. */
const unused = <T>() => ({} as T);

/** Workloads of many teams that all wait for one group. */
function storeWithWaiting(count: number) {
  const store = new InMemoryClusterStore();
  const change = (i: number) => {
    const uid = `uid-${i}`;
    const place = {
      clusterUid: store.clusterUid,
      namespace: 'demo',
      workloadUid: uid,
    };
    const approvers = ['group:default/risk', `group:default/team-${i % TEAMS}`];
    const creationTimestamp = new Date(START - i * MINUTE).toISOString();
    store.put(
      aWorkload({
        metadata: { name: `competitors-${i}`, uid, creationTimestamp },
        status: {
          phase: 'Suspended',
          attempt: 1,
          progress: '3/5',
          startedAt: creationTimestamp,
          gates: [aGate({ scope: place, terms: { approvers } })],
        },
      }),
    );
  };
  for (let i = 0; i < count; i++) change(i);
  return { store, change };
}

/** Starts the real API over HTTP. `count` workloads wait for the caller. */
export async function startList(
  count: number,
  decision: PolicyDecision,
  overrides: Partial<Options> = {},
) {
  const credentials: BackstageCredentials<{
    type: 'user';
    userEntityRef: string;
  }> = {
    $$type: '@backstage/BackstageCredentials',
    principal: { type: 'user', userEntityRef: USER },
  };
  const rules = createPermissionIntegrationRouter();
  const { store, change } = storeWithWaiting(count);
  const api = createApi({
    ...IDLE_EXECUTION,
    features: [],
    connections: [{ store }],
    newNamespaces: [],
    artifactTimeoutMs: 1000,
    history: new InMemoryHistory(),
    sealer: TEST_SEALER,
    clock: new FakeClock('2026-11-23T12:10:00Z'),
    gateSeconds: 259_200,
    settings: {
      approvalFloor: {},
      defaultApprovers: [],
      unknownRequester: 'twoApprovers',
    },
    approverValidator: unused(),
    catalog: unused(),
    policy: unused(),
    gateEvaluations: unused(),
    policyChanges: unused(),
    orphanedPolicies: unused(),
    policyUpgrade: unused(),
    scheduler: unused(),
    db: unused(),
    httpAuth: {
      credentials: async () => credentials,
    } as unknown as Options['httpAuth'],
    auth: { isPrincipal: () => true } as unknown as Options['auth'],
    userInfo: {
      getUserInfo: async () => ({
        userEntityRef: USER,
        ownershipEntityRefs: [USER, ...GROUPS],
      }),
    },
    permissions: {
      authorize: async () => [],
      authorizeConditional: async requests =>
        requests.map(({ permission }) =>
          permission.resourceType === 'agent-workload'
            ? decision
            : { result: AuthorizeResult.ALLOW },
        ),
    },
    permissionsRegistry: {
      ...unused<Options['permissionsRegistry']>(),
      addResourceType: ({ resourceRef, ...type }) =>
        rules.addResourceType({
          ...type,
          resourceType: resourceRef.resourceType,
        }),
      getPermissionRuleset: ref => rules.getPermissionRuleset(ref),
    },
    actionsRegistry: { register: () => {} },
    artifactStores: unused(),
    secrets: [],
    auditor: unused(),
    members: {
      ...unused<Options['members']>(),
      getOwnershipRefs: async (_, { signedIn }) => [...(signedIn ?? [])],
    },
    notifications: unused(),
    events: unused(),
    logger: unused(),
    policyHealth: unused(),
    signals: unused(),
    ...overrides,
  });
  const server = createServer(express().use(api.router)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  return {
    /** Milliseconds until the first page is there (`wall`), and processor time for it (`cpu`). A workload just changed. */
    async measure(): Promise<{ wall: number; cpu: number }> {
      change(Math.floor(Math.random() * count));
      const before = process.cpuUsage();
      const start = performance.now();
      const response = await fetch(`http://127.0.0.1:${port}/workloads`);
      const page = await response.json();
      const wall = performance.now() - start;
      const { user, system } = process.cpuUsage(before);
      if (page.total !== count || page.counts.waitingForMe !== count) {
        throw new Error(
          `The list is wrong: ${JSON.stringify(page).slice(0, 300)}`,
        );
      }
      return { wall, cpu: (user + system) / 1000 };
    },
    url: `http://127.0.0.1:${port}`,
    stop: () => server.close(),
  };
}
