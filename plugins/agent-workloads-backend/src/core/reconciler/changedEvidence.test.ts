import { Readable } from 'node:stream';
import { NotFoundError } from '@backstage/errors';
import type { ArtifactStore } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { Workflow } from '../domain/argo/types';
import { anEnvironment } from '../../testUtils';
import {
  RUN,
  aCluster,
  launched,
  waitingCluster,
} from '../../testUtils/reconcilerHarness';

type Cluster = ReturnType<typeof aCluster>;

/** Simulates a person with access to Workflows who writes another action into a step's output. */
function rewrite(cluster: Cluster, from: string, to: string): void {
  const run = cluster.store.workflows.get(RUN);
  if (!run) throw new Error('gone');
  const text = JSON.stringify(run).replaceAll(from, to);
  cluster.store.put<Workflow>(JSON.parse(text));
}

/** An object store in which the file list of every step has this checksum. */
const fileLists = (sha256: string): ArtifactStore => ({
  list: async () => [],
  read: async () => {
    const entry = {
      artifact: 'manifest',
      bytes: 3,
      contentType: 'x',
      sha256: sha256.repeat(32),
    };
    const text = JSON.stringify({
      version: 1,
      step: 'dom',
      artifacts: [entry],
    });
    return {
      body: Readable.from([text]),
      contentLength: text.length,
      totalLength: text.length,
    };
  },
});
/** An object store in which no step wrote a file list. */
const objects = (version: string): ArtifactStore => ({
  read: () => Promise.reject(new NotFoundError('no file list')),
  list: async ({ key }) => [{ key, bytes: 3, version }],
});
const DOWN: ArtifactStore = {
  read: () => Promise.reject(new Error('store is down')),
  list: () => Promise.reject(new Error('store is down')),
};

it('opens a gate after a step that is named like a built-in property', async () => {
  const cluster = aCluster();
  cluster.store.put(launched());
  await cluster.settle();
  cluster.argo('waiting');
  rewrite(cluster, 'dom"', 'constructor"');
  await cluster.settle();
  expect(cluster.gate()?.state).toBe('Waiting');
});

const waitingWithManifests = (sha256: string) => waitingWith(fileLists(sha256));

async function waitingWith(store: ArtifactStore, list = '"manifest"') {
  const cluster = aCluster();
  cluster.artifacts.store = store;
  cluster.store.put(launched());
  await cluster.settle();
  cluster.argo('waiting');
  rewrite(cluster, '"manifest"', list);
  await cluster.settle();
  return cluster;
}

describe('a gate whose evidence was changed after it opened', () => {
  it.each<[string, () => Promise<Cluster>]>([
    [
      'in the Workflow',
      async () => {
        const cluster = await waitingCluster();
        rewrite(cluster, 'publish-report', 'wire-money');
        return cluster;
      },
    ],
    [
      'in the object store',
      async () => {
        const cluster = await waitingWithManifests('aa');
        cluster.artifacts.store = fileLists('bb');
        return cluster;
      },
    ],
    [
      'in a file that no list describes',
      async () => {
        const cluster = await waitingWith(objects('1'), '"notes"');
        cluster.artifacts.store = objects('2');
        return cluster;
      },
    ],
  ])('%s is not opened by an approval, and says why', async (_, changed) => {
    const cluster = await changed();
    await cluster.decide();
    await cluster.settle();
    expect(cluster.node()?.phase).toBe('Running');
    expect(cluster.gate()).toMatchObject({
      state: 'Waiting',
      evidenceChanged: true,
      decisions: [{ by: 'user:default/grace', decision: 'approve' }],
    });
    expect(cluster.status()?.message).toContain(
      'can’t be approved, because its evidence changed after it opened',
    );
    expect(cluster.condition('EvidenceChanged')).toMatchObject({
      status: 'True',
      reason: 'EvidenceChanged',
      message: expect.stringContaining('Gate suspend-gate'),
    });
    expect(cluster.store.events).toContainEqual(
      expect.objectContaining({ type: 'Warning', reason: 'EvidenceChanged' }),
    );
  });

  it('is reported before anybody approves, once', async () => {
    const cluster = await waitingCluster();
    rewrite(cluster, 'publish-report', 'wire-money');
    await cluster.settle();
    await cluster.settle();
    expect(cluster.gate()).toMatchObject({
      evidenceChanged: true,
      policy: { verdict: 'review', reasons: [{ code: 'evidence-changed' }] },
    });
    const told = cluster.store.events.filter(
      ({ reason }) => reason === 'EvidenceChanged',
    );
    expect(told).toHaveLength(1);
  });

  it('is not opened by the approval that completes a quorum', async () => {
    const cluster = await waitingCluster(
      launched({ spec: { approval: { requiredApprovals: 2 } } }),
    );
    await cluster.decide({ by: 'user:default/grace' });
    await cluster.settle();
    rewrite(cluster, 'publish-report', 'wire-money');
    await cluster.decide({ by: 'user:default/linus' });
    await cluster.settle();
    expect(cluster.node()?.phase).toBe('Running');
    expect(cluster.gate()?.decisions).toHaveLength(2);
  });

  it('can be rejected', async () => {
    const cluster = await waitingCluster();
    rewrite(cluster, 'publish-report', 'wire-money');
    await cluster.decide();
    await cluster.settle();
    await cluster.decide({
      by: 'user:default/linus',
      decision: 'reject',
      comment: 'Somebody changed this',
    });
    await cluster.settle();
    expect(cluster.node()?.phase).toBe('Failed');
    expect(cluster.gate()?.state).toBe('Rejected');
  });

  it('times out though it was approved', async () => {
    const cluster = await waitingCluster();
    rewrite(cluster, 'publish-report', 'wire-money');
    await cluster.decide();
    await cluster.expire();
    expect(cluster.gate()).toMatchObject({
      state: 'TimedOut',
      reason: expect.stringContaining('evidence was changed'),
    });
  });

  it('opens by the approvals it has once its evidence is what it was', async () => {
    const cluster = await waitingCluster();
    rewrite(cluster, 'publish-report', 'wire-money');
    await cluster.decide();
    await cluster.settle();
    const { requeueAt } = await cluster.pass();
    expect(requeueAt).toBeDefined();
    rewrite(cluster, 'wire-money', 'publish-report');
    await cluster.settle();
    expect(cluster.gate()?.state).toBe('Approved');
    expect(cluster.gate()).not.toHaveProperty('evidenceChanged');
    expect(cluster.condition('EvidenceChanged')?.status).toBe('False');
  });
});

describe('a gate whose evidence can’t be read', () => {
  it('opens only with its files, even after its deadline', async () => {
    const cluster = aCluster();
    cluster.artifacts.store = DOWN;
    cluster.store.put(launched({ spec: { approval: { onTimeout: 'Hold' } } }));
    await cluster.settle();
    cluster.argo('waiting');
    await cluster.expire();
    expect(cluster.gate()).toBeUndefined();
    cluster.artifacts.store = fileLists('aa');
    await cluster.settle();
    cluster.artifacts.store = fileLists('bb');
    await cluster.decide();
    await cluster.settle();
    expect(cluster.gate()).toMatchObject({ evidenceChanged: true });
  });

  it('keeps its approvals, says so, and opens once the store answers', async () => {
    const cluster = await waitingWithManifests('aa');
    cluster.artifacts.store = DOWN;
    await cluster.decide();
    await cluster.settle();
    expect(cluster.node()?.phase).toBe('Running');
    expect(cluster.status()?.message).toContain('store is down');
    expect(cluster.condition('EvidenceChanged')).toBeUndefined();
    expect((await cluster.pass()).requeueAt).toBeDefined();
    cluster.artifacts.store = fileLists('aa');
    await cluster.settle();
    expect(cluster.gate()?.state).toBe('Approved');
  });

  it('does not time out what was approved in time', async () => {
    const cluster = await waitingWithManifests('aa');
    cluster.artifacts.store = DOWN;
    await cluster.decide();
    await cluster.expire();
    expect(cluster.gate()?.state).toBe('Waiting');
    cluster.artifacts.store = fileLists('aa');
    await cluster.settle();
    expect(cluster.gate()?.state).toBe('Approved');
  });

  it('is not taken for changed while its environment is gone', async () => {
    const cluster = await waitingWithManifests('aa');
    cluster.store.environments.receive(anEnvironment(), true);
    await cluster.decide();
    await cluster.settle();
    expect(cluster.node()?.phase).toBe('Running');
    expect(cluster.gate()).not.toHaveProperty('evidenceChanged');
    expect(cluster.status()?.message).toContain('names no bucket');
    cluster.store.put(anEnvironment());
    await cluster.settle();
    expect(cluster.gate()?.state).toBe('Approved');
  });

  it('can be rejected meanwhile', async () => {
    const cluster = await waitingWithManifests('aa');
    cluster.artifacts.store = DOWN;
    await cluster.decide({ decision: 'reject', comment: 'No' });
    await cluster.settle();
    expect(cluster.gate()?.state).toBe('Rejected');
  });
});
