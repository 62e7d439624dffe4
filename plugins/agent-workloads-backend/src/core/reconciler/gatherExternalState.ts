import { isDeepStrictEqual } from 'node:util';
import type { Run } from '../domain/run/Run';
import type { ObservedWorkload } from '../domain/workload/observed';
import {
  listStartProblems,
  withStartProblems,
} from '../domain/workload/stepCause';
import { checkResults } from './checkResults';
import { observeGates } from './observeGates';
import type { ReconcilerPorts } from './ports';
import { listFailedWorkflowUids, type ArchiveReader } from './readArchive';
import { openRunFiles } from './runContext';
import { readSuspension } from '../domain/run/start/suspension';
import { checkStart } from './checkStart';
import { chooseWorkflowName } from './chooseWorkflowName';

/** The archive remembers why steps can't start, so that this outlasts their end and a restart. */
export async function recallStartProblems(
  archive: ArchiveReader,
  observed: ObservedWorkload,
): Promise<ObservedWorkload> {
  const { run, stage, stop, seals, attempt } = observed;
  if (!run || run.nodesProblem || stage === 'ended') return observed;
  // A run must stop even while the database is unavailable.
  const record = await archive
    .get({ ...seals.scope, attempt })
    .catch(() => undefined);
  if (!record) return observed;
  const graph = withStartProblems(run.graph, record.nodes, {
    includesPending: stage !== 'running' || stop !== undefined,
  });
  const [now, before] = [graph, record.nodes].map(listStartProblems);
  const archiveIsBehind =
    observed.archiveIsBehind || !isDeepStrictEqual(now, before);
  return { ...observed, run: { ...run, graph }, archiveIsBehind };
}

/** Reads the state that is not cached: the archive, step files and pod events. */
export async function gatherExternalState(
  ports: ReconcilerPorts,
  observed: ObservedWorkload,
  signal: AbortSignal,
): Promise<Partial<ObservedWorkload>> {
  const { store, history } = ports;
  const { run, stage, seals, attempt } = observed;
  return {
    ...(stage === 'ended' &&
      run &&
      observed.kind.isLaunched &&
      !run.ended && { retried: await isRunning(store, run) }),
    ...(stage === 'new' && {
      continues: await listFailedWorkflowUids(history, seals, attempt),
      ...(await checkStart(ports, observed)),
      ...(await chooseWorkflowName(history, observed)),
    }),
    ...(run?.request &&
      !ports.cachedEvidence &&
      stage !== 'ended' && {
        isRequestLost: await openRunFiles(ports, {
          observed,
          run,
          signal,
        }).isRequestLost(),
      }),
    gates: await observeGates(ports, observed, signal),
    ...(await ports.pendingPods.explain(ports, observed, signal)),
    resultProblems: await checkResults(ports, observed, signal),
  };
}

/** Reads the Workflow from the API server, because the cache can be older than the status. */
async function isRunning(
  store: ReconcilerPorts['store'],
  { namespace, name, uid, attempt }: Run,
): Promise<boolean> {
  const live = await store.readWorkflow({ namespace, name });
  return (
    live?.metadata.uid === uid &&
    (readSuspension(live)?.attempt ?? attempt) === attempt &&
    !live.metadata.deletionTimestamp &&
    !live.status?.finishedAt
  );
}
