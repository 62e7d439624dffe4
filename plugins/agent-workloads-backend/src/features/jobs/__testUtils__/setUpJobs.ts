import { mockCredentials } from '@backstage/backend-test-utils';
import request from 'supertest';
import { SCHEDULED_TIME_ANNOTATION } from '../../../core/domain/argo/scheduledTime';
import type { Connection } from '../../../core/domain/pipeline/connected/Connection';
import { toKubeTimestamp } from '../../../core/domain/time';
import { reconcile } from '../../../core/reconciler/reconcile';
import { startApi } from '../../../core/wiring/__testUtils__/startApi';
import { NotificationSender } from '../../../core/wiring/NotificationSender';
import { aConnectedNamespace } from '../../../testUtils/aConnectedNamespace';
import { BatchReader } from '../../batches';
import { RUN_LIMITS } from '../../externalRuns/limits';
import { RunRecorders } from '../../externalRuns/RunRecorders';
import { NotificationStore } from '../../notifications/NotificationStore';
import { notifyForWorkload } from '../../notifications/notifyForWorkload';
import { JobCheck } from '../JobCheck';

export const SPEC = {
  entrypoint: 'main',
  templates: [{ name: 'main', container: {} }],
};

const { signal } = new AbortController();
const started: Array<{ stop(): Promise<void> }> = [];
afterEach(() => Promise.all(started.splice(0).map(api => api.stop())));

/** A leader whose work the test drives. Without settings, the namespace is an environment. */
export async function setUpJobs(settings: Partial<Connection> | null = {}) {
  const api = await startApi();
  started.push(api);
  const { store, services, clock } = api;
  const connect = (changes: Partial<Connection>) =>
    store.connections.set(
      'demo',
      aConnectedNamespace({ showAllRuns: true, ...changes }),
    );
  if (settings) connect(settings);
  const send = jest.fn();
  const options = {
    ...services,
    notifications: new NotificationSender({ send }),
    log: new NotificationStore(services.db),
    batches: new BatchReader(services),
  };
  const queue = new Set<string>();
  const recorder = new RunRecorders(services, store, {
    limits: RUN_LIMITS,
    enqueue: ({ name }) => queue.add(name),
  });
  store.externalWorkflows.onChange(each => recorder.onWorkflowChange(each));
  await recorder.open();
  await recorder.catchUp(settings ? ['demo'] : [], signal);
  const setStates = jest.fn();
  const createCheck = () => new JobCheck(options, store, { setStates });
  let check = createCheck();
  const now = () => toKubeTimestamp(clock.now());
  const toMetadata = (
    name: string,
    cache: { get(ref: object): { metadata: object } | undefined },
  ) =>
    cache.get({ namespace: 'demo', name })?.metadata ?? {
      namespace: 'demo',
      name,
      uid: name,
      creationTimestamp: now(),
    };
  const get = async (path: string) =>
    (
      await request(api.server)
        .get(`/api/agent-workloads${path}`)
        .set('Authorization', mockCredentials.user.header('user:default/ada'))
        .expect(200)
    ).body;

  /** Does what the leader does, after each of these numbers of minutes. */
  async function pass(...steps: number[]) {
    for (const minutes of steps.length > 0 ? steps : [1]) {
      await clock.jump(minutes * 60_000);
      for (const name of queue)
        await recorder.record({ namespace: 'demo', name }, signal);
      queue.clear();
      for (const { metadata } of store.workloads.list()) {
        await reconcile(api.ports, metadata, signal);
        await notifyForWorkload(
          { store, options, onSent() {} },
          metadata,
          signal,
        );
      }
      await check.run(signal);
    }
  }
  return {
    api,
    connect,
    get,
    pass,
    now,
    send,
    setStates,
    restart: () => (check = createCheck()),
    getJob: (kind = 'CronWorkflow') =>
      get(`/jobs/embedded/demo/${kind}/backup`),
    listSent: (): string[] =>
      send.mock.calls.map(([{ payload }]) =>
        `${payload.title}. ${payload.description}`.replaceAll('\u2060', ''),
      ),
    putCron: (
      spec: object,
      status: object = {},
      { generation = 2, name = 'backup' } = {},
    ) =>
      store.put({
        kind: 'CronWorkflow',
        metadata: { ...toMetadata(name, store.cronWorkflows), generation },
        spec: { schedules: ['0 0 1 1 *'], workflowSpec: SPEC, ...spec },
        status,
      } as never),
    /** A run of the CronWorkflow `backup`, or with `isEvent` of the template with that name. */
    putRun(
      name: string,
      {
        phase = 'Running',
        shutdown = '',
        waits = '',
        message = '',
        isEvent = false,
        scheduledTime = '',
        spec = {},
        status = {},
      } = {},
    ) {
      const before = store.externalWorkflows.get({ namespace: 'demo', name });
      const node = {
        id: name,
        name,
        displayName: 'dump',
        type: 'Pod',
        templateName: 'main',
        phase: 'Pending',
        message: waits,
      };
      store.put({
        kind: 'Workflow',
        metadata: {
          ...toMetadata(name, store.externalWorkflows),
          ...(scheduledTime && {
            annotations: { [SCHEDULED_TIME_ANNOTATION]: scheduledTime },
          }),
          ...(isEvent
            ? { generateName: 'backup-' }
            : { labels: { 'workflows.argoproj.io/cron-workflow': 'backup' } }),
        },
        spec: { ...SPEC, ...(shutdown && { shutdown }), ...spec },
        status: {
          phase,
          ...(message && { message }),
          startedAt: before?.status?.startedAt ?? now(),
          ...(['Succeeded', 'Failed'].includes(phase) && { finishedAt: now() }),
          ...(waits && { nodes: { [name]: node } }),
          ...status,
        },
      } as never);
    },
  };
}
