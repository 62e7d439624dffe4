import { expect, it } from 'vitest';
import { findTry, readWorkflow, RUN_KINDS } from '../engine/backend';
import { eventually } from '../kubernetes/TestCluster';
import type { ArgoCluster } from './ArgoCluster';
import { dag, shell } from './specs';
import { useStore } from './useStore';

/** How the portal reads the logs of steps. */
export function describeLogs(argo: () => ArgoCluster): void {
  const store = useStore(argo);

  const open = (pod: { namespace: string; name: string }, options = {}) =>
    store().openPodLog(pod, {
      container: 'main',
      follow: false,
      signal: AbortSignal.timeout(50_000),
      ...options,
    });

  /** Starts a step, and returns its pod as soon as it has a log. */
  async function start(name: string, script: string) {
    const step = shell(script, { name: 'talks' });
    const tasks = [{ name: 'job', template: 'talks' }];
    await argo().submit(name, dag(tasks, [step]));
    const seen = await argo().until(name, 'the step runs', ({ status }) =>
      Object.values(status?.nodes ?? {}).some(
        ({ type, phase }) => type === 'Pod' && phase !== 'Pending',
      ),
    );
    const { graph } = readWorkflow(
      seen as unknown as Parameters<typeof readWorkflow>[0],
      { kind: RUN_KINDS.environment, prefix: '' },
    );
    const job = findTry(
      { workflowName: name, nodes: graph },
      graph[0]?.id ?? '',
    );
    const pod = { namespace: argo().kube.namespace, name: job?.podName ?? '' };
    await eventually('its container has started', async () => {
      const log = await open(pod).catch(() => undefined);
      return log?.destroy();
    });
    return pod;
  }

  const textOf = async (log: AsyncIterable<Buffer>) => {
    let text = '';
    for await (const chunk of log) text += chunk;
    return text;
  };

  it('sends each line of a running step at once, and ends with the step', async () => {
    const pod = await start(
      'talks',
      'echo one; sleep 10; echo two; echo three',
    );
    const times: number[] = [];
    let text = '';
    for await (const chunk of await open(pod, { follow: true })) {
      times.push(Date.now());
      text += chunk;
    }
    expect(text).toBe('one\ntwo\nthree\n');
    expect((times.at(-1) ?? 0) - (times[0] ?? 0)).toBeGreaterThan(2000);
    expect(await textOf(await open(pod, { tail: 2 }))).toBe('two\nthree\n');
  });

  it('ends the log of a pod that is deleted', async () => {
    const pod = await start('vanishes', 'echo here; sleep 300');
    const log = await open(pod, { follow: true });
    const text = textOf(log).catch(() => 'broken');
    await argo().kube.core.deleteNamespacedPod({
      ...pod,
      gracePeriodSeconds: 1,
    });
    expect(await text).toMatch(/^here\n|^broken$/);
    await argo().merge('vanishes', { spec: { shutdown: 'Terminate' } });
  });

  it('has no log of a pod that does not exist', async () => {
    const { namespace } = argo().kube;
    await expect(open({ namespace, name: 'nobody' })).rejects.toMatchObject({
      name: 'NotFoundError',
    });
  });
}
