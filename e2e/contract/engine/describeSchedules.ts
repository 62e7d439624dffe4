import {
  ANNOTATIONS,
  LABELS,
  type AgentWorkload,
  type AgentWorkloadSchedule,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  gatePipeline,
  PIPELINE,
} from '../../cluster/tests/support/gatePipeline';
import { eventually } from '../kubernetes/TestCluster';
import {
  reconcileSchedule,
  createWorkloadSeals,
  systemClock,
  type Clock,
} from './backend';
import type { PortalTarget } from './PortalTarget';

const NAME = 'daily';
const ADA = 'user:default/ada';
const TIMEOUT_MS = 120_000;
/** Says what it waited for before Vitest ends the test. */
const PATIENCE_MS = 110_000;
const MINUTE_MS = 60_000;
const DAY_MS = 24 * 60 * MINUTE_MS;

/** Starts shortly before a whole minute, because schedules launch at whole minutes. */
function clockBeforeMinute(): Clock {
  const aheadMs = MINUTE_MS - 20_000 - (Date.now() % MINUTE_MS);
  return { ...systemClock, now: () => new Date(Date.now() + aheadMs) };
}

/** A schedule launches workloads, first by the portal's clock and then by one that is days ahead. */
export function describeSchedules(
  title: string,
  open: (clock: Clock) => Promise<PortalTarget>,
): void {
  describe(title, () => {
    let target: PortalTarget;
    let clock: Clock;
    /** The first time of the schedule: a whole minute, soon. */
    let first: Date;
    const ref = () => ({ namespace: target.namespace, name: NAME });
    const runs = () =>
      target.connection.store.workloads
        .list(target.namespace)
        .filter(({ metadata }) => metadata.labels?.[LABELS.schedule] === NAME);
    const runOf = (day: number): AgentWorkload | undefined => {
      const minutes = (first.getTime() + day * DAY_MS) / MINUTE_MS;
      return runs().find(
        ({ metadata }) => metadata.name === `${NAME}-${minutes}`,
      );
    };
    const schedule = async (): Promise<AgentWorkloadSchedule> => {
      const found = await target.connection.store.schedules.read(ref());
      if (!found) throw new Error('there is no schedule');
      return found;
    };
    const requester = (workload: AgentWorkload) => {
      const { clusterUid } = target.connection.store;
      const seals = createWorkloadSeals(
        target.services.sealer,
        clusterUid,
        workload,
      );
      return seals.getRequester(workload, 1);
    };
    /** A change without the portal, as with `kubectl edit`. */
    const edit = (spec: Partial<AgentWorkloadSchedule['spec']>) =>
      target.admin.request({
        method: 'PATCH',
        path: `/apis/agent-workloads.io/v1alpha1/namespaces/${target.namespace}/agentworkloadschedules/${NAME}`,
        contentType: 'application/merge-patch+json',
        body: { spec },
      });
    /** What a replica does some days later. It may lose against another one, and then tries again. */
    const passOn = (day: number) =>
      reconcileSchedule(
        {
          ...target.services,
          store: target.connection.store,
          clock: {
            ...systemClock,
            now: () => new Date(first.getTime() + day * DAY_MS + 1000),
          },
        },
        ref(),
      ).catch(error => {
        if (error.name !== 'ConflictError') throw error;
      });
    const until = <T>(what: string, ask: () => Promise<T | undefined>) =>
      eventually(what, ask, PATIENCE_MS);

    beforeAll(async () => {
      clock = clockBeforeMinute();
      target = await open(clock);
      await target.admin.request({
        method: 'POST',
        path: `/apis/argoproj.io/v1alpha1/namespaces/${target.namespace}/workflowtemplates`,
        body: gatePipeline(),
      });
      const { store } = target.connection;
      await until('the portal knows the pipeline and schedules', async () => {
        const { length } = store.templates.list(target.namespace);
        return (length > 0 && store.schedules.cache.synced) || undefined;
      });
    }, TIMEOUT_MS);

    afterAll(() => target?.stop());

    it(
      'launches a workload at its time, in the name of the person who made the schedule',
      async () => {
        const { store } = target.connection;
        // At least five seconds are left to create the schedule.
        const earliest = clock.now().getTime() + 5000;
        const soon = Math.ceil(earliest / MINUTE_MS) * MINUTE_MS;
        first = new Date(soon);
        const at = `${first.getUTCMinutes()} ${first.getUTCHours()} * * *`;
        await target.api.createSchedule(
          {
            launch: {
              cluster: store.name,
              ...ref(),
              objective: 'Pass two gates',
              targetUrls: ['https://shop.example/'],
              pipeline: { name: PIPELINE },
              approval: { mode: 'Policy' },
            },
            timing: { schedule: at },
          },
          { token: ADA },
        );
        const run = await until('its run waits', async () => {
          const found = runOf(0);
          return found?.status?.phase === 'Suspended' ? found : undefined;
        });
        const aheadMs = clock.now().getTime() - Date.now();
        const createdAt = Date.parse(run.metadata.creationTimestamp) + aheadMs;
        // The cluster counts whole seconds.
        expect(createdAt).toBeGreaterThan(soon - 1000);
        expect(requester(run)).toEqual({ kind: 'known', by: ADA });
      },
      TIMEOUT_MS,
    );

    it('keeps its requester when it is suspended and resumed in the cluster', async () => {
      for (const suspend of [true, false]) {
        await edit({ suspend });
        await until('the controller has sealed the change', async () => {
          const { annotations, generation } = (await schedule()).metadata;
          const seal = JSON.parse(annotations?.[ANNOTATIONS.requestedBy] ?? '');
          return (
            (seal.by === ADA && seal.generation === generation) || undefined
          );
        });
      }
    });

    it('launches one workload for 100 missed times, also with two replicas, and knows no requester after an edit', async () => {
      const { spec } = (await schedule()).spec.workloadTemplate;
      await edit({
        failedWorkloadsHistoryLimit: 5,
        workloadTemplate: { spec: { ...spec, objective: 'Pass both gates' } },
      });
      await Promise.all([passOn(100), passOn(100)]);
      const run = await until('it is launched', async () => runOf(100));
      await passOn(100);
      expect(runs()).toHaveLength(2);
      expect(requester(run)).toEqual({ kind: 'unknown' });
      expect(
        Date.parse((await schedule()).status?.lastScheduleTime ?? ''),
      ).toBe(first.getTime() + 100 * DAY_MS);
    });

    it('launches nothing while a run has not ended, if only one may run', async () => {
      await edit({ concurrencyPolicy: 'Forbid' });
      const { status } = await until('it says why', async () => {
        await passOn(101);
        const now = await schedule();
        const [launched] = now.status?.conditions ?? [];
        return launched?.reason === 'StillRunning' ? now : undefined;
      });
      expect(status?.conditions).toMatchObject([{ status: 'False' }]);
      expect(runs()).toHaveLength(2);
    });

    it(
      'replaces the runs that have not ended',
      async () => {
        await edit({ concurrencyPolicy: 'Replace' });
        await until('the next one is launched', async () => {
          await passOn(102);
          return runOf(102);
        });
        expect([runOf(0), runOf(100)]).toMatchObject([
          {
            status: {
              phase: 'Failed',
              message: `Stopped by the schedule ${NAME}`,
            },
          },
          {
            status: {
              phase: 'Failed',
              message: `Stopped by the schedule ${NAME}`,
            },
          },
        ]);
      },
      TIMEOUT_MS,
    );

    it(
      'removes ended workloads beyond the limit, and keeps them in the archive',
      async () => {
        const uid = runOf(100)?.metadata.uid ?? '';
        await edit({ failedWorkloadsHistoryLimit: 0 });
        await until(
          'they are gone',
          async () => runs().length === 1 || undefined,
        );
        expect(runOf(102)).toBeDefined();
        const attempts = await target.history.listAttempts({
          clusterUid: target.connection.store.clusterUid,
          workloadUid: uid,
        });
        expect(attempts).toMatchObject([{ ended: true }]);
      },
      TIMEOUT_MS,
    );
  });
}
