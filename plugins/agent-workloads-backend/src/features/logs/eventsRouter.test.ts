import { mockCredentials } from '@backstage/backend-test-utils';
import { agentWorkloadReadPermission } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import request from 'supertest';
import type { KubeEvent } from '../../core/domain/argo/pods/KubeEvent';
import { aWorkflow, aWorkload, NODE_IDS } from '../../testUtils';
import { startApi } from '../../core/wiring/__testUtils__/startApi';

const EVENTS =
  '/api/agent-workloads/workloads/embedded/demo/competitors/attempts/1/events';
const SCRAPER_POD = 'competitors-1-scraper-1001';

let api: Awaited<ReturnType<typeof startApi>>;
beforeEach(async () => {
  api = await startApi();
  const argoWorkflow = {
    name: 'competitors-1',
    namespace: 'demo',
    uid: 'workflow-uid-1',
  };
  const status = { phase: 'Running' as const, attempt: 1, argoWorkflow };
  api.store.put(aWorkload({ status }));
  api.store.put(aWorkflow('waiting'));
});
afterEach(() => api.stop());

const get = () =>
  request(api.server)
    .get(EVENTS)
    .set('Authorization', mockCredentials.user.header('user:default/ada'));

const event = (
  time: string,
  reason: string,
  message: string,
  more: Partial<KubeEvent> = {},
): KubeEvent => ({
  metadata: {},
  type: 'Normal',
  reason,
  message,
  lastTimestamp: `2026-11-23T12:${time}Z`,
  ...more,
});

it('tells in plain words what happened, newest first', async () => {
  api.store.reports.set(SCRAPER_POD, [
    event('01:00', 'Scheduled', 'Successfully assigned demo/x to node-1'),
    event('00:10', 'Scheduled', 'of a deleted run'),
  ]);
  const about = (nodeId: string) => ({
    metadata: { annotations: { 'workflows.argoproj.io/node-id': nodeId } },
  });
  api.store.reports.set('competitors-1', [
    event('02:30', 'WorkflowNodeRunning', 'of a group', about('group')),
    event(
      '02:00',
      'WorkflowNodeSucceeded',
      'Succeeded node x',
      about(NODE_IDS.dom),
    ),
  ]);
  api.store.reports.set('competitors', [
    event('03:00', 'GateOpened', 'Gate suspend-gate waits'),
  ]);
  const { body, status } = await get();
  expect(status).toBe(200);
  expect(body.items).toEqual([
    {
      at: '2026-11-23T12:03:00.000Z',
      count: 1,
      severity: 'Normal',
      about: { kind: 'AgentWorkload', name: 'competitors' },
      message: 'Gate suspend-gate waits',
    },
    expect.objectContaining({
      about: {
        kind: 'Workflow',
        name: 'competitors-1',
        step: 'dom',
        nodeId: NODE_IDS.dom,
      },
      message: 'The step completed',
    }),
    expect.objectContaining({
      about: {
        kind: 'Pod',
        name: SCRAPER_POD,
        step: 'scraper',
        nodeId: NODE_IDS.scraper,
      },
      message: 'The pod was scheduled on the node node-1',
      original: 'Scheduled: Successfully assigned demo/x to node-1',
    }),
  ]);
});

it('counts equal events together, and shows no secrets', async () => {
  const odd = (time: string) =>
    event(time, 'Odd', 'Größe: portal-secret', { type: 'Warning', count: 2 });
  api.store.reports.set(SCRAPER_POD, [odd('02:00'), odd('04:00')]);
  const { body } = await get();
  expect(body.items).toEqual([
    expect.objectContaining({
      at: '2026-11-23T12:04:00.000Z',
      count: 4,
      severity: 'Warning',
      message: 'Odd: Größe: ***',
    }),
  ]);
});

it('keeps the order of events in the same second', async () => {
  const versions = ['9', '11', '10'].map(resourceVersion =>
    event('02:00', 'Odd', resourceVersion, { metadata: { resourceVersion } }),
  );
  api.store.reports.set(SCRAPER_POD, versions);
  const { body } = await get();
  const messages = body.items.map(({ message }: KubeEvent) => message);
  expect(messages).toEqual(['Odd: 11', 'Odd: 10', 'Odd: 9']);
});

it('tells at most 500 events', async () => {
  const many = Array.from({ length: 600 }, (_, n) =>
    event('02:00', 'Odd', `number ${n}`),
  );
  api.store.reports.set(SCRAPER_POD, many);
  expect((await get()).body.items).toHaveLength(500);
});

it('passes on why the portal can’t read events', async () => {
  api.store.reports.set(SCRAPER_POD, new Error('The role lacks a right'));
  const { body, status } = await get();
  expect([status, body.error.message]).toEqual([500, 'The role lacks a right']);
});

it('tells nothing to callers who may not read the workload', async () => {
  api.decisions[agentWorkloadReadPermission.name] = {
    result: AuthorizeResult.DENY,
  };
  expect((await get()).status).toBe(404);
  expect(api.store.reportsRead).toEqual([]);
});

it('finds the events of a pod if Argo has POD_NAMES=v1', async () => {
  const workflow = aWorkflow('scraping');
  workflow.metadata.annotations = {
    ...workflow.metadata.annotations,
    'workflows.argoproj.io/pod-name-format': 'v1',
  };
  api.store.put(workflow);
  api.store.reports.set(NODE_IDS.scraper, [event('01:00', 'Scheduled', 'x')]);
  expect((await get()).body.items).toMatchObject([
    { about: { name: NODE_IDS.scraper, step: 'scraper' } },
  ]);
});
