import {
  PHASES,
  type Phase,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { RunStage } from '../../testUtils';
import {
  KEY,
  RUN,
  aCluster,
  launched,
} from '../../testUtils/reconcilerHarness';

class Killed extends Error {}

/** A reconciler that dies once and restarts. It dies before write number `fatal` to the cluster or the archive. */
function aMortalCluster(fatal: number) {
  const cluster = aCluster();
  let count = 0;
  const write = () => {
    count += 1;
    if (count === fatal) throw new Killed();
  };
  const survive = async <T>(act: () => Promise<T>): Promise<T> => {
    try {
      return await act();
    } catch (error) {
      if (!(error instanceof Killed)) throw error;
      return act();
    }
  };
  return {
    ...cluster,
    /** Starts to count the writes. */
    mortal() {
      const { history, store } = cluster;
      const upsert = history.upsert.bind(history);
      store.beforeWrite = write;
      jest.spyOn(history, 'upsert').mockImplementation(async record => {
        write();
        await upsert(record);
      });
    },
    wasKilled: () => count >= fatal,
    settle: () => survive(cluster.settle),
    decide: () => survive(cluster.decide),
  };
}

const upTo = (writes: number) =>
  Array.from({ length: writes }, (_, index) => index + 1);

describe('a reconciler that is killed', () => {
  it.each(upTo(12))(
    'before write %i of a run comes back and carries on exactly once',
    async fatal => {
      const cluster = aMortalCluster(fatal);
      cluster.mortal();
      cluster.store.put(launched());
      await cluster.settle();
      cluster.argo('waiting');
      await cluster.settle();
      await cluster.decide();
      await cluster.settle();
      expect(cluster.gate()?.state).toBe('Approved');
      cluster.argo('succeeded');
      await cluster.settle();
      expect(cluster.status()?.phase).toBe('Completed');
      expect(cluster.wasKilled()).toBe(true);
      const writes = cluster.store.writes;
      expect(writes.filter(w => w === 'createWorkflow')).toHaveLength(1);
      expect(writes.filter(w => w === 'patchWorkflow')).toHaveLength(1);
    },
  );

  it.each(upTo(3))(
    'before write %i of a deletion still archives how the run ended',
    async fatal => {
      const cluster = aMortalCluster(fatal);
      cluster.store.put(launched());
      await cluster.settle();
      cluster.argo('waiting');
      await cluster.settle();
      cluster.mortal();
      cluster.store.remove('AgentWorkload', KEY);
      await cluster.settle();
      expect(cluster.wasKilled()).toBe(true);
      expect(cluster.store.workloads.get(KEY)).toBeUndefined();
      const { items } = await cluster.history.list({ limit: 5 });
      expect(items).toMatchObject([
        {
          ended: true,
          status: { message: 'Somebody deleted the workload during the run' },
        },
      ]);
    },
  );
});

/** Deterministic, so that a failed test can be repeated. */
function randomFrom(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state * 1_664_525 + 1_013_904_223) % 4_294_967_296;
    return state / 4_294_967_296;
  };
}

/** Phases can be skipped, because the controller may not observe each one. `Pending` after an end starts a rerun. */
const MAY_FOLLOW: Record<Phase, readonly Phase[]> = {
  Pending: ['Running', 'Suspended', 'Completed', 'Failed'],
  Running: ['Suspended', 'Completed', 'Failed'],
  Suspended: ['Running', 'Completed', 'Failed'],
  Completed: ['Pending'],
  Failed: ['Pending'],
};
const LEGAL_MOVES = new Set(
  PHASES.flatMap(from => MAY_FOLLOW[from].map(to => `${from} → ${to}`)),
);

describe('whatever a reconciler gets to see', () => {
  const STAGES: readonly RunStage[] = [
    'created',
    'scraping',
    'waiting',
    'resumed',
    'succeeded',
    'failed',
  ];

  it.each(Array.from({ length: 20 }, (_, seed) => seed))(
    'a phase only follows one that it may follow (walk %i)',
    async seed => {
      const random = randomFrom(seed);
      const cluster = aCluster();
      cluster.store.put(launched());
      await cluster.settle();
      const moves: string[] = [];
      let before = cluster.status()?.phase;
      for (let step = 0; step < 8; step += 1) {
        const dice = random();
        const stage = STAGES[Math.floor(random() * STAGES.length)];
        if (dice < 0.1) cluster.store.vanish('Workflow', RUN);
        else if (dice < 0.2) await cluster.clock.advance(20 * 60_000);
        else if (stage && cluster.store.workflows.get(RUN)) cluster.argo(stage);
        await cluster.settle();
        const after = cluster.status()?.phase;
        if (before !== after) moves.push(`${before} → ${after}`);
        before = after;
      }
      expect(moves.filter(move => !LEGAL_MOVES.has(move))).toEqual([]);
    },
  );
});
