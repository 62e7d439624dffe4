import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { SCHEDULED_TIME_ANNOTATION } from '../../core/domain/argo/scheduledTime';
import type { Workflow } from '../../core/domain/argo/types';
import { setUpJobs, SPEC } from '../jobs/__testUtils__/setUpJobs';

jest.setTimeout(60_000);

const ref = { namespace: 'demo', name: 'backup-x7k2p' };
const DATE = { name: 'date', value: '{{workflow.scheduledTime}}' };

it.each([
  ['its time zone', { timezone: 'Europe/Berlin' }],
  [
    'the time zone in its schedule',
    { schedules: ['CRON_TZ=Europe/Berlin 0 0 * * *'] },
  ],
])(
  "finds a CronWorkflow's run by its date in %s, also after all of its objects are deleted",
  async (_, cron) => {
    const { api, get, now, pass, putCron } = await setUpJobs();
    const { store } = api;
    await pass();
    putCron(cron);
    store.put<Workflow>({
      apiVersion: 'argoproj.io/v1alpha1',
      kind: 'Workflow',
      metadata: {
        ...ref,
        uid: ref.name,
        resourceVersion: '1',
        creationTimestamp: now(),
        labels: { 'workflows.argoproj.io/cron-workflow': 'backup' },
        // As `argo submit --scheduled-time` writes it.
        annotations: {
          [SCHEDULED_TIME_ANNOTATION]: '2020-01-05T18:00:00-05:00',
        },
      },
      spec: { ...SPEC, arguments: { parameters: [DATE] } },
      status: { phase: 'Succeeded', startedAt: now(), finishedAt: now() },
    });
    async function expectFound(query: string) {
      const find = async (text: string): Promise<WorkloadSummary[]> =>
        (
          await get(
            `/workloads?${query}&withParameters=true&q=${encodeURIComponent(text)}`,
          )
        ).items;
      for (const text of [
        '2020-01-06',
        '2020-01-06 00:00 Europe/Berlin · backup',
        'date: 2020-01-06T00:00:00+01:00',
        ref.name,
      ])
        expect(await find(text)).toMatchObject([
          {
            scheduledTime: '2020-01-05T23:00:00Z',
            timeZone: 'Europe/Berlin',
            parameters: [DATE],
          },
        ]);
      expect(await find('2020-01-05')).toEqual([]);
    }

    await pass(1, 1);
    await expectFound('archived=false');

    store.remove('Workflow', ref);
    store.remove('CronWorkflow', { ...ref, name: 'backup' });
    await pass();
    await expectFound('archived=false');

    for (const { metadata } of store.workloads.list())
      store.remove('AgentWorkload', metadata);
    await expectFound('archived=true');
  },
);
