import {
  agentWorkloadArtifactReadPermission,
  agentWorkloadReadPermission,
  type WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { describeOrder, listDifferences } from '../../domain/gate/newerRuns';
import { listRepeatedAttempts } from '../../domain/workload/previousAttempts';
import type { AttemptRecord } from '../../storage/history/History';
import type { ReadContext } from '../artifacts/readArtifacts';
import {
  type GateContext,
  getGateTitle,
  showGateValues,
} from '../artifacts/showGateValues';
import { getAttemptMask } from '../masking/createRunMask';
import type { AttemptSnapshot } from '../workloads/AttemptReader';
import { findNewerRuns } from './findNewerRuns';

/** The newer runs of a team's pipeline that passed a waiting gate, and then those that wait at it too. */
export async function listNewerRuns(
  context: ReadContext,
  snapshot: AttemptSnapshot,
  gate: WorkloadGate,
): Promise<Pick<GateContext, 'newerRuns' | 'newerRunsIncomplete'>> {
  const live = context.liveWorkloads.find(snapshot.resource);
  const current = live?.status.argoWorkflow;
  if (!live?.kind.usesConnection || !current?.createdAt) return {};
  const earlier = await listEarlierWorkflows(context, live, live.seals.scope);
  const search = {
    live,
    snapshot,
    gate,
    createdAt: earlier.at(-1)?.createdAt ?? current.createdAt,
    ownUids: [gate.workflowUid, ...earlier.map(({ uid }) => uid)],
  };
  const [passed, waiting] = await Promise.all([
    findNewerRuns(context, search, false),
    findNewerRuns(context, search, true),
  ]);
  // A run that only waits has changed nothing yet.
  const incomplete = passed.isIncomplete ? { newerRunsIncomplete: true } : {};
  const found = [...passed.runs, ...waiting.runs];
  if (found.length === 0) return incomplete;

  const { readable, permitted } = await context.permissions.authorize(
    context.credentials,
    {
      readable: agentWorkloadReadPermission,
      permitted: agentWorkloadArtifactReadPermission,
    },
  );
  const ownMask = await getAttemptMask(context, snapshot);
  const newerRuns = await Promise.all(
    found.map(async ({ record, gate: { nodeId, ...newer }, ownGateId }) => {
      const first = (await listEarlierWorkflows(context, record, record)).at(
        -1,
      );
      const order = describeOrder(
        first?.createdAt ?? newer.createdAt,
        search.createdAt,
      );
      const run = {
        ...newer,
        ...(order && { order }),
        ...(ownGateId !== gate.nodeId && {
          gateTitle: ownMask(getGateTitle(snapshot, ownGateId)),
        }),
      };
      const attempt = context.attempts.fromRecord(record);
      const { resource, view, workloadUid: uid } = attempt;
      if (!readable.includes(resource)) return run;
      const link = { name: resource.name, uid, attempt: view.attempt, nodeId };
      const named = { ...run, ...link, workflowName: view.workflowName };
      if (!permitted.includes(resource)) return named;
      const mask = await getAttemptMask(context, attempt);
      const differences = listDifferences(
        showGateValues(snapshot, ownGateId, ownMask),
        showGateValues(attempt, nodeId, mask),
      );
      return { ...named, differences };
    }),
  );
  return { newerRuns, ...incomplete };
}

/** The Workflows of a run's earlier attempts with the same values, newest first. Running those again doesn't make them newer. */
async function listEarlierWorkflows(
  { history }: ReadContext,
  run: Pick<AttemptRecord, 'attempt' | 'spec'>,
  workload: Pick<AttemptRecord, 'clusterUid' | 'workloadUid'>,
): Promise<Array<NonNullable<AttemptRecord['status']['argoWorkflow']>>> {
  const archived = run.attempt > 1 ? await history.listAttempts(workload) : [];
  return listRepeatedAttempts(run, archived).flatMap(
    ({ status }) => status.argoWorkflow ?? [],
  );
}
