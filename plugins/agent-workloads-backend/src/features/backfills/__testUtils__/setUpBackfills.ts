import type { BackfillView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { mockCredentials } from '@backstage/backend-test-utils';
import request from 'supertest';
import { SCHEDULED_TIME_ANNOTATION } from '../../../core/domain/argo/scheduledTime';
import type { Workflow } from '../../../core/domain/argo/types';
import { setUpJobs } from '../../jobs/__testUtils__/setUpJobs';
import { advanceBackfill } from '../advanceBackfill';
import { BackfillStore } from '../BackfillStore';

export const OPERATORS = { operators: ['group:default/risk'], templates: [] };
export const CRON = '/cron-workflows/embedded/demo/backup';
export const DAYS = [18, 19, 20].map(day => `2026-11-${day}T02:00:00Z`);

/** A nightly CronWorkflow, and a leader whose work the test drives. Grace and Linus are operators, and Ada isn't. */
export async function setUpBackfills(spec: object = {}) {
  const jobs = await setUpJobs(OPERATORS);
  const { api, now } = jobs;
  const { store } = api;
  const putCron = (changes: object = {}, status: object = {}) =>
    jobs.putCron({ schedules: ['0 2 * * *'], ...spec, ...changes }, status);
  putCron();
  const services = { ...api.services, backfills: new BackfillStore(api.db) };
  const call = (user: string, method: 'get' | 'post', path: string) =>
    request(api.server)
      [method](`/api/agent-workloads${path}`)
      .set(
        'Authorization',
        mockCredentials.user.header(`user:default/${user}`),
      );
  const read = async (user = 'grace'): Promise<BackfillView> =>
    (await call(user, 'get', `${CRON}/backfills`).expect(200)).body.items[0];
  const started: Workflow[] = [];
  const create = store.createWorkflow.bind(store);
  const createWorkflow = jest.fn(async (manifest: object) => {
    const workflow = await create(manifest);
    started.push(workflow);
    return workflow;
  });
  store.createWorkflow = createWorkflow;
  const getLast = (): Workflow => {
    const last = started.at(-1);
    if (!last) throw new Error('No Workflow was created');
    return last;
  };
  /** Twice, because a second reconcile must change nothing that matters. */
  const advance = async (count = 2) => {
    for (let done = 0; done < count; done += 1)
      for (const { id } of await services.backfills.listPending(
        store.clusterUid,
      ))
        await advanceBackfill(services, store, id);
  };
  return {
    ...jobs,
    store,
    services,
    call,
    read,
    putCron,
    advance,
    createWorkflow,
    getLast,
    start: (times = DAYS, { user = 'grace', key = 'first-key' } = {}) =>
      call(user, 'post', `${CRON}/backfills`)
        .set('Idempotency-Key', key)
        .send({ times }),
    stop: (id: string, user = 'grace') =>
      call(user, 'post', `${CRON}/backfills/${id}/stop`).send(),
    /** Ends the last run, as Argo does. */
    end(phase: 'Succeeded' | 'Failed' = 'Succeeded', nodes = {}) {
      const status = { phase, nodes, startedAt: now(), finishedAt: now() };
      store.put({ ...getLast(), status });
    },
    /** The `{{workflow.scheduledTime}}` of every Workflow that was ever created. */
    listStarted: () =>
      started.map(
        ({ metadata }) => metadata.annotations?.[SCHEDULED_TIME_ANNOTATION],
      ),
    listStates: async () => (await read()).times.map(({ state }) => state),
    listNotices: (): string[] =>
      api.notifications.send.mock.calls.map(([{ recipients, payload }]) =>
        `${recipients.entityRef} ${payload.title}. ${payload.description}`.replaceAll(
          '\u2060',
          '',
        ),
      ),
  };
}
