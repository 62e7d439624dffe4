import type { AgentWorkload } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  gatePipeline,
  gateWorkload,
} from '../../cluster/tests/support/gatePipeline';
import { eventually } from '../kubernetes/TestCluster';
import {
  LiveWorkloads,
  buildRunControls,
  systemClock,
  WorkloadControl,
} from './backend';
import type { PortalTarget } from './PortalTarget';

type Options = ConstructorParameters<typeof WorkloadControl>[0];
type Caller = Parameters<WorkloadControl['stop']>[2];

const NAME = 'run-again';
const TIMEOUT_MS = 120_000;

const as = (user: string) =>
  ({
    credentials: { principal: { userEntityRef: `user:default/${user}` } },
  } as unknown as Caller);

/** Everybody may do everything here. These tests are about clusters. */
const ALL = { includes: () => true, filter: undefined };
const CONTROLS = { runAgain: ALL, stop: ALL, delete: ALL };
const ALLOW = {
  callers: {
    resolve: async ({ principal }: { principal: object }) => ({
      person: principal,
      readable: ALL,
      ...CONTROLS,
    }),
  },
  approverValidator: { check: async () => [] },
} as unknown as Pick<Options, 'callers' | 'approverValidator'>;

/** People stop a run, run it again and delete it, without a change of its spec. */
export function describeRunControl(
  title: string,
  open: () => Promise<PortalTarget>,
): void {
  describe(title, () => {
    let target: PortalTarget;
    let control: WorkloadControl;
    let liveWorkloads: LiveWorkloads;
    const ref = () => ({
      cluster: target.connection.store.name,
      namespace: target.namespace,
      name: NAME,
    });
    const until = (what: string, holds: (now: AgentWorkload) => boolean) =>
      eventually(
        what,
        async () => {
          const now = await target.connection.store.readWorkload(ref());
          return now && holds(now) ? now : undefined;
        },
        TIMEOUT_MS,
      );

    beforeAll(async () => {
      target = await open();
      const { connection, history, sealer, admin, namespace } = target;
      const clusters = new Map([[connection.store.name, connection.store]]);
      liveWorkloads = new LiveWorkloads({ clusters, sealer, history });
      control = new WorkloadControl({
        ...ALLOW,
        liveWorkloads,
        clock: systemClock,
        settings: {
          approvalFloor: {},
          defaultApprovers: ['group:default/risk'],
          unknownRequester: 'allow',
        },
      });
      const create = (group: string, plural: string, body: object) =>
        admin.request({
          method: 'POST',
          path: `/apis/${group}/v1alpha1/namespaces/${namespace}/${plural}`,
          body,
        });
      await create('argoproj.io', 'workflowtemplates', gatePipeline());
      await eventually('the portal knows the pipeline', async () => {
        const known = connection.store.templates.list(namespace);
        return known.length > 0 || undefined;
      });
      await create('agent-workloads.io', 'agentworkloads', gateWorkload(NAME));
    }, TIMEOUT_MS);

    afterAll(() => target?.stop());

    it('stops a run that waits at its gate', async () => {
      await until('it waits', ({ status }) => status?.phase === 'Suspended');
      const stop = { attempt: 1, strategy: 'Stop' } as const;
      const { changed } = await control.stop(ref(), stop, as('grace'));
      expect(changed).toBe(true);
      const { status } = await until(
        'it has ended',
        now => now.status?.phase === 'Failed',
      );
      expect(status).toMatchObject({
        message: 'Stopped by user:default/grace',
        gates: [{ state: 'Cancelled' }],
      });
      const again = await control.stop(ref(), stop, as('grace'));
      expect(again.changed).toBe(false);
    });

    it('starts one attempt when two people run it again at the same time', async () => {
      const before = await liveWorkloads.read(ref());
      if (!before) throw new Error('there is no workload');
      const { specDigest } = buildRunControls(before, CONTROLS);
      const changes = { objective: 'Pass them again' };
      const request = { attempt: 1, specDigest, changes };
      const answers = await Promise.all(
        ['ada', 'linus'].map(user =>
          control.runAgain(ref(), request, as(user)),
        ),
      );
      expect(answers.filter(({ changed }) => changed)).toHaveLength(1);
      const { spec, status } = await until(
        'the second attempt waits',
        now => now.status?.attempt === 2 && now.status.phase === 'Suspended',
      );
      expect(spec.objective).toBe('Pass {{two}} gates');
      expect(status?.gates?.[0]?.terms.requester).toBe(
        status?.runRequests?.[0]?.by,
      );
      const run = await target.connection.store.readWorkflow({
        ...ref(),
        name: `${NAME}-2`,
      });
      expect(JSON.stringify(run?.spec)).toContain('Pass them again');
    });

    it('deletes it, and keeps its attempts in the archive', async () => {
      const workload = await target.connection.store.readWorkload(ref());
      const uid = workload?.metadata.uid ?? '';
      const { changed } = await control.delete(ref(), uid, as('grace'));
      expect(changed).toBe(true);
      await eventually(
        'it is gone',
        async () =>
          !(await target.connection.store.readWorkload(ref())) || undefined,
        TIMEOUT_MS,
      );
      const attempts = await target.history.listAttempts({
        clusterUid: target.connection.store.clusterUid,
        workloadUid: uid,
      });
      expect(attempts.map(({ attempt, ended }) => [attempt, ended])).toEqual([
        [2, true],
        [1, true],
      ]);
    });
  });
}
