import { expect, it } from 'vitest';
import { aWorkload } from '../kubernetes/TestCluster';
import { ArgoCluster, nodeOf, nodesOf, treeOf } from './ArgoCluster';
import { dag, GATE, shell, TICK, tick, workflow } from './specs';

const ARCHIVE = 'agent-workloads.io/archive';

/** What happens to a Workflow after its end or its deletion. */
export function describeEndings(argo: () => ArgoCluster): void {
  const quick = (spec: object = {}) => dag([tick('a', '')], [TICK], spec);
  const TTL = { ttlStrategy: { secondsAfterCompletion: 1 } };
  const running = async (name: string, metadata: object = {}) => {
    const sleeps = shell('sleep 300', { name: 'sleeps' });
    const tasks = [
      { name: 'job', template: 'sleeps' },
      { name: 'gate', template: 'gate' },
    ];
    await argo().submit(name, dag(tasks, [GATE, sleeps]), metadata);
    return argo().until(
      name,
      'runs',
      seen => nodeOf(seen, 'job')?.phase === 'Running',
    );
  };

  it('is deleted when its time to live is over', async () => {
    await argo().submit('brief', quick(TTL));
    await argo().untilGone('brief');
  });

  it('is only marked for deletion while a finalizer holds it', async () => {
    await argo().submit('kept', quick(TTL), { finalizers: [ARCHIVE] });
    const kept = await argo().until('kept', 'is marked', ({ metadata }) =>
      Boolean(metadata.deletionTimestamp),
    );
    expect(kept.status?.phase).toBe('Succeeded');
    expect(nodesOf(kept)).toHaveLength(2);
    await argo().merge('kept', { metadata: { finalizers: null } });
    await argo().untilGone('kept');
  });

  it('takes its pods along', async () => {
    await running('deleted');
    await argo().remove('deleted');
    await argo().untilGone('deleted');
    await argo().untilNoPods('deleted');
  });

  it('goes with its owner, waiting or running, held or not', async () => {
    const { kube } = argo();
    const owner = await kube.create(aWorkload('owner'));
    const reference = {
      apiVersion: 'agent-workloads.io/v1alpha1',
      kind: 'AgentWorkload',
      name: 'owner',
      uid: String(owner.metadata?.uid),
      controller: true,
      blockOwnerDeletion: true,
    };
    await running('owned', {
      ownerReferences: [reference],
      finalizers: [ARCHIVE],
    });
    await kube.custom.deleteNamespacedCustomObject({
      ...kube.workloads,
      name: 'owner',
    });
    await argo().until('owned', 'is marked', ({ metadata }) =>
      Boolean(metadata.deletionTimestamp),
    );
    await argo().merge('owned', { metadata: { finalizers: null } });
    await argo().untilGone('owned');
    await argo().untilNoPods('owned');
  });

  it.each([
    { name: 'interrupted', phase: 'Failed' },
    { name: 'tolerated', phase: 'Succeeded', continueOn: { failed: true } },
  ])(
    'is $phase after Terminate if its step exits with 0 and is $name',
    async ({ name, phase, continueOn }) => {
      const polite = shell('trap "exit 0" TERM; sleep 300 & wait', {
        name: 'polite',
      });
      const steps = [[{ name: 'job', template: 'polite', continueOn }]];
      await argo().submit(name, workflow([{ name: 'main', steps }, polite]));
      await argo().until(
        name,
        'runs',
        seen => nodeOf(seen, 'job')?.phase === 'Running',
      );
      await argo().merge(name, { spec: { shutdown: 'Terminate' } });
      const done = await argo().untilEnded(name);
      expect(done.status?.phase).toBe(phase);
      expect(nodeOf(done, 'job')?.message).toBe(
        'workflow shutdown with strategy:  Terminate',
      );
    },
  );

  it('stays as it ended, whatever is written to it', async () => {
    await argo().submit('over', quick());
    const done = await argo().untilEnded('over');
    await argo().merge('over', { spec: { shutdown: 'Terminate' } });
    await argo().submit('after-over', quick());
    await argo().untilEnded('after-over');
    const later = await argo().read('over');
    expect(later.status?.phase).toBe('Succeeded');
    expect(treeOf(later)).toEqual(treeOf(done));
  });

  it('is another Workflow under its old name: nodes and pods begin anew', async () => {
    const first = await argo().submit('again', quick());
    await argo().untilEnded('again');
    await argo().remove('again');
    await argo().untilGone('again');
    const second = await argo().submit(
      'again',
      dag([{ name: 'gate', template: 'gate' }], [GATE]),
    );
    expect(second.metadata.uid).not.toBe(first.metadata.uid);
    const { workflow: waiting } = await argo().untilGate('again');
    expect(treeOf(waiting)).toEqual([
      '@ DAG Running → @.gate',
      '@.gate Suspend Running',
    ]);
  });
}
