import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  compareNewerRuns,
  selectStartedRuns,
} from '../../domain/gate/newerRuns';
import { isStartGate } from '../../domain/run/start/startGateId';
import type { AttemptValues } from '../../domain/workload/attemptValues';
import { resolveLineage, type Lineage } from '../../domain/workload/lineage';
import { mayHaveRepair } from '../../domain/workload/repairs/Repair';
import { getConnection } from '../../kube/namespaces/getConnection';
import type { AttemptRecord } from '../../storage/history/History';
import { readAttemptHistory } from '../../storage/history/readAttemptHistory';
import type { ReadContext } from '../artifacts/readArtifacts';
import type { GateContext } from '../artifacts/showGateValues';
import type { AttemptSnapshot } from '../read/AttemptReader';
import { describeNewerRuns, type OwnRun } from './describeNewerRuns';
import { findNewerRuns, type FoundRun } from './findNewerRuns';
import { findNewerRunsGap } from './findNewerRunsGap';
import type { GateServices } from './services';

/** Several of the latest attempts may belong to one run, or never have started a step. */
const MAX_ATTEMPTS = 20;

type NewerRuns = Pick<
  GateContext,
  'newerRuns' | 'newerRunsIncomplete' | 'newerRunsGap'
>;

/** The newer runs that passed a waiting gate, or wait at it too. A start gate adds the template's other newer runs. */
export async function listNewerRuns(
  context: ReadContext<GateServices>,
  snapshot: AttemptSnapshot,
  gate: WorkloadGate,
  { isQuick = false, isSummary = false } = {},
): Promise<NewerRuns> {
  const live = context.liveWorkloads.find(snapshot.resource);
  const createdAt = live?.status.argoWorkflow?.createdAt;
  if (!live?.kind.usesConnection || !createdAt) return {};
  const isRepeated = live.kind.isLaunched && live.attempt > 1;
  const hasWholeLineage = ({ attempt, workflow, lineage }: AttemptRecord) =>
    Boolean(
      attempt <= live.attempt && workflow && lineage && !lineage.isIncomplete,
    );
  const records = isRepeated
    ? await context.history.listAttemptsBackTo(
        live.seals.scope,
        hasWholeLineage,
      )
    : [];
  const from = records.find(hasWholeLineage)?.attempt;
  const history = readAttemptHistory(live, records, from);
  const known =
    isRepeated && history.attempts.find(each => each.attempt === live.attempt);
  const [repair] =
    live.workflow && !live.kind.isLaunched && mayHaveRepair(live.workflow)
      ? await context.repairs.list({
          ...live.workflow.metadata,
          clusterUid: live.clusterUid,
        })
      : [];
  const since =
    (known ? resolveLineage(known, history) : repair)?.since ?? createdAt;
  const search = { live, snapshot, gate, createdAt: since };
  const [passed, waiting] = await Promise.all([
    findNewerRuns(context, search, false),
    findNewerRuns(context, search, true),
  ]);
  return showNewerRuns(
    context,
    { live, values: snapshot.values(), since, waiting: { snapshot, gate } },
    // A run that only waits has changed nothing yet.
    {
      runs: [...passed.runs, ...waiting.runs],
      isCut: passed.isIncomplete,
      isQuick,
      isSummary,
    },
  );
}

/** The newer runs of the template, for the attempt that Retry or Run again would start. */
export async function previewNewerRuns(
  context: ReadContext<GateServices>,
  live: OwnRun['live'],
  { lineage: { since }, ...values }: AttemptValues & { lineage: Lineage },
): Promise<NewerRuns> {
  if (!getConnection(live.store, live.resource.namespace) || !since) return {};
  const atGate = { runs: [], isCut: false };
  return showNewerRuns(context, { live, values, since }, atGate);
}

async function showNewerRuns(
  context: ReadContext<GateServices>,
  own: OwnRun,
  atGate: {
    runs: FoundRun[];
    isCut: boolean;
    isQuick?: boolean;
    isSummary?: boolean;
  },
): Promise<NewerRuns> {
  const { live, since, waiting } = own;
  const isForAllRuns = !waiting || isStartGate(waiting.gate.nodeId);
  const started = isForAllRuns
    ? await findStartedRuns(context, own, atGate.runs)
    : { runs: [], isCut: false };
  const isCut = atGate.isCut || started.isCut;
  const newerRunsGap = await findNewerRunsGap(context, live, {
    since,
    isCut,
    isForAllRuns,
    isQuick: atGate.isQuick,
  });
  const gap = newerRunsGap && { newerRunsIncomplete: true, newerRunsGap };
  const found = [...atGate.runs, ...started.runs.map(record => ({ record }))];
  if (found.length === 0) return { ...gap };
  const newerRuns = await describeNewerRuns(context, own, found, atGate);
  if (started.runs.length > 0) newerRuns.sort(compareNewerRuns);
  return { newerRuns, ...gap };
}

/** The template's latest runs since `own` first started, whoever started them, apart from those found at its gate. */
async function findStartedRuns(
  { history }: ReadContext<GateServices>,
  { live, values, since }: OwnRun,
  atGate: readonly FoundRun[],
): Promise<{ runs: AttemptRecord[]; isCut: boolean }> {
  const { name, kind = 'WorkflowTemplate' } =
    values.spec.orchestration.workflowTemplateRef;
  const found = await history.listAttemptsSince({
    clusterUid: live.clusterUid,
    namespace: live.resource.namespace,
    pipeline: name,
    // Kubernetes records only whole seconds.
    since: since.replace(/\.\d+/, ''),
    exceptWorkloadUid: live.uid,
    limit: MAX_ATTEMPTS,
  });
  // A ClusterWorkflowTemplate can have the same name.
  const isOfTemplate = ({ pipeline }: AttemptRecord) =>
    pipeline.name !== name || pipeline.kind === kind;
  const isListed = (record: AttemptRecord) =>
    atGate.some(
      ({ record: { workloadUid, attempt }, gate }) =>
        workloadUid === record.workloadUid &&
        (gate.state !== 'Waiting' || attempt === record.attempt),
    );
  const { runs, isCut } = selectStartedRuns(
    found.records.filter(each => isOfTemplate(each) && !isListed(each)),
    since,
  );
  return { runs, isCut: isCut || found.isCut };
}
