import retried from '../../domain/__fixtures__/case-retried-running.json';
import nested from '../../domain/__fixtures__/dag-nested.json';
import suspended from '../../domain/__fixtures__/gate-2-suspended.json';
import succeeded from '../../domain/__fixtures__/gate-4-succeeded.json';
import loops from '../../domain/__fixtures__/loops-dag.json';
import { buildEvidence } from '../../domain/gate/evidence';
import type { Workflow } from '../../domain/argo/types';
import { readWorkflow } from '../../domain/run/readWorkflow';
import { toStoredRun } from './storedRun';
import { RUN_KINDS } from '../../domain/run/runKind';

it.each(Object.entries({ retried, nested, suspended, succeeded, loops }))(
  'what an older archive keeps of the run %s gives the same evidence',
  (_, json) => {
    const run = {
      ...readWorkflow(json as unknown as Workflow, {
        kind: RUN_KINDS.environment,
        prefix: '',
      }),
      trace: undefined,
    };
    const stored = {
      ...toStoredRun({ ...run, workflowUid: run.uid, nodes: run.graph }),
      pipelineDigest: run.pipelineDigest,
    };
    // A gate can be anywhere in a run.
    const places = run.graph.filter(({ id }) => id in run.nodes).slice(0, 20);
    expect(places.length).toBeGreaterThan(0);
    for (const { id } of places)
      expect(buildEvidence(stored, id, [])).toEqual(buildEvidence(run, id, []));
  },
);
