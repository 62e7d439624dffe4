import { text } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { buildRetriedWorkflow, resetNodes } from '../engine/backend';
import { AS_MERGE, eventually } from '../kubernetes/TestCluster';
import { type ArgoCluster, nodeOf, nodesOf } from './ArgoCluster';
import { dag, GATE, shell, TICK, tick } from './specs';
import { useStore } from './useStore';

const LIFT = { op: 'remove', path: '/spec/suspend' };

const now = () => new Date().toISOString().replace(/\.\d+Z$/, 'Z');

/** What the start gate and a retry rely on. */
export function describeSuspensions(argo: () => ArgoCluster): void {
  const store = useStore(argo);
  const untilRunning = (name: string) =>
    argo().until(name, 'runs', ({ status }) => status?.phase === 'Running');

  it('has no steps, and ends without a pod if one patch terminates and lifts it', async () => {
    const step = shell('true', { name: 'step' });
    await argo().submit(
      'unstarted',
      dag([{ name: 'job', template: 'step' }], [step], {
        suspend: true,
        onExit: 'step',
      }),
    );
    expect(nodesOf(await untilRunning('unstarted'))).toEqual([]);

    await argo().jsonPatch('unstarted', [
      { op: 'add', path: '/spec/shutdown', value: 'Terminate' },
      LIFT,
    ]);
    const done = await argo().untilEnded('unstarted');
    expect(done.status?.phase).toBe('Failed');
    expect(nodeOf(done, 'job')?.message).toMatch(/^workflow shutdown with/);
    expect(await argo().pods('unstarted')).toEqual([]);
  });

  it('counts its deadline from the startedAt that is written with the lift', async () => {
    await argo().submit(
      'late',
      dag([{ name: 'gate', template: 'gate' }], [GATE], {
        suspend: true,
        activeDeadlineSeconds: 600,
      }),
    );
    await untilRunning('late');
    await argo().jsonPatch('late', [
      LIFT,
      { op: 'add', path: '/status/startedAt', value: '2020-01-01T00:00:00Z' },
    ]);
    const done = await argo().untilEnded('late');
    expect(nodeOf(done, 'gate')?.message).toBe('Step exceeded its deadline');
  });

  it('continues after a reset, with its finished steps and stored templates', async () => {
    const { custom, namespace } = argo().kube;
    const name = 'reset';
    const ref = { namespace, name };
    const templates = {
      group: 'argoproj.io',
      version: 'v1alpha1',
      plural: 'workflowtemplates',
      namespace,
    };
    const job = (word: string) =>
      dag(
        [
          { name: 'build', template: 'build' },
          { name: 'deploy', template: 'deploy', depends: 'build' },
          tick('report', '', { depends: 'deploy' }),
        ],
        [
          shell('true', { name: 'build' }),
          shell(
            `echo ${word} {{workflow.labels.code}}; exit {{workflow.labels.code}}`,
            {
              name: 'deploy',
            },
          ),
          TICK,
        ],
      );
    await custom.createNamespacedCustomObject({
      ...templates,
      body: {
        apiVersion: 'argoproj.io/v1alpha1',
        kind: 'WorkflowTemplate',
        metadata: { name },
        spec: job('stored'),
      },
    });
    const { metadata } = await argo().submit(
      name,
      { workflowTemplateRef: { name } },
      { labels: { code: '1' } },
    );
    const failed = await argo().untilEnded(name);
    expect(nodeOf(failed, 'deploy')?.phase).toBe('Failed');
    const listPods = () => store().listStepPods({ ...ref, uid: metadata.uid });
    const pods = await eventually('its pods have ended', async () => {
      const seen = await listPods();
      return seen.every(({ hasEnded }) => hasEnded) ? seen : undefined;
    });
    const [built, replaced] = ['build', 'deploy'].map(step =>
      pods.find(({ nodeId }) => nodeId === nodeOf(failed, step)?.id),
    );
    if (!built || !replaced) throw new Error('a step has no pod');
    await custom.patchNamespacedCustomObject(
      { ...templates, name, body: { spec: job('edited') } },
      AS_MERGE,
    );
    await argo().merge(name, { metadata: { labels: { code: '0' } } });

    const at = now();
    const live = await store().readWorkflow(ref);
    if (!live) throw new Error(`${name} is gone`);
    const retried = buildRetriedWorkflow(live, {
      reset: resetNodes(name, live.status?.nodes ?? {}, at),
      suspension: { attempt: 2, at, hasGate: false },
      sealedStart: '{}',
    });
    // No backend would remove its finalizer.
    retried.metadata.finalizers = [];
    await store().replaceWorkflow(retried);
    // Argo frees an ended run's slot a second later. It postpones a run that is reset before that, and keeps it Pending
    // until the suspension is lifted.
    const waiting = await argo().until(name, 'is seen', ({ status }) =>
      ['Running', 'Pending'].includes(status?.phase ?? ''),
    );
    expect(waiting.status).toMatchObject({ startedAt: at });
    expect(nodeOf(waiting, 'build')?.phase).toBe('Succeeded');
    expect(nodeOf(waiting, 'deploy')).toBeUndefined();

    expect(await store().mayDeletePods(namespace)).toBe(true);
    await store().deletePod(replaced, replaced.uid);
    await eventually('the failed pod is gone', async () =>
      (await listPods()).length === 1 ? true : undefined,
    );
    await argo().jsonPatch(name, [LIFT]);
    const done = await argo().untilEnded(name);
    expect(done.status?.phase).toBe('Succeeded');
    expect(nodeOf(done, 'report')?.phase).toBe('Succeeded');
    expect(await listPods()).toContainEqual(built);
    const log = await store().openPodLog(
      { namespace, name: replaced.name },
      { container: 'main', follow: false, signal: AbortSignal.timeout(50_000) },
    );
    expect(await text(log)).toMatch(/^stored 0$/m);
  });
}
