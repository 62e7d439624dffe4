import {
  agentWorkloadArtifactReadPermission,
  agentWorkloadReadPermission,
  type WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  describeOrder,
  listDifferences,
  type GateValues,
} from '../../domain/gate/newerRuns';
import { getArchivedKind } from '../../domain/run/runKind';
import type { RunParameter } from '../../domain/run/runParameters';
import type { AttemptValues } from '../../domain/workload/attemptValues';
import { resolveLineage } from '../../domain/workload/lineage';
import { maskLoopItems } from '../../domain/run/masking/loopItems';
import type { AttemptRecord } from '../../storage/history/History';
import { toKnownAttempt } from '../../storage/history/readAttemptHistory';
import type { ReadContext } from '../artifacts/readArtifacts';
import {
  type GateContext,
  getGateTitle,
  showGateValues,
} from '../artifacts/showGateValues';
import { createRunMask } from '../masking/createRunMask';
import { getAttemptMask } from '../read/getAttemptMask';
import type { TextMask } from '../masking/maskValues';
import type { AttemptSnapshot } from '../read/AttemptReader';
import type { LiveWorkload } from '../read/LiveWorkloads';
import { maskRunParameters } from '../views/showParameters';
import type { FoundRun } from './findNewerRuns';
import type { GateServices } from './services';

type NewerRun = NonNullable<GateContext['newerRuns']>[number];

/** The run that could undo the work of newer ones. */
export interface OwnRun {
  live: Pick<
    LiveWorkload,
    'store' | 'resource' | 'uid' | 'clusterUid' | 'spec' | 'seals'
  >;
  values: AttemptValues;
  /** When its values first started. */
  since: string;
  /** Set if it waits at a gate. */
  waiting?: { snapshot: AttemptSnapshot; gate: WorkloadGate };
}

/** Names the runs that the caller may read, with the differing values that they may see. A summary names none. */
export async function describeNewerRuns(
  context: ReadContext<GateServices>,
  own: OwnRun,
  found: ReadonlyArray<Partial<FoundRun> & { record: AttemptRecord }>,
  { isSummary }: { isSummary?: boolean },
): Promise<NewerRun[]> {
  const { readable, permitted } = await context.permissions.authorize(
    context.credentials,
    {
      readable: agentWorkloadReadPermission,
      permitted: agentWorkloadArtifactReadPermission,
    },
  );
  const { live, values, waiting } = own;
  const ownMask = await getOwnMask(context, own);
  return Promise.all(
    found.map(async ({ record, gate, ownGateId = '' }): Promise<NewerRun> => {
      const createdAt =
        record.status.argoWorkflow?.createdAt ?? record.createdAt;
      const since = (await findFirstStart(context, record)) ?? createdAt;
      const order = describeOrder(since, own.since);
      const atGate = gate && waiting;
      const run: NewerRun = {
        state: gate?.state ?? 'Started',
        createdAt,
        ...(order && { order }),
        ...(atGate &&
          ownGateId !== waiting.gate.nodeId && {
            gateTitle: maskLoopItems(
              getGateTitle(waiting.snapshot, ownGateId),
              ownMask,
            ),
          }),
      };
      if (isSummary) return run;
      const attempt = context.attempts.fromRecord(record);
      const { resource, view, workloadUid: uid } = attempt;
      if (!readable.includes(resource)) return run;
      const named = {
        ...run,
        name: resource.name,
        uid,
        attempt: view.attempt,
        workflowName: view.workflowName,
        ...(gate ? { nodeId: gate.nodeId } : { runState: view.state }),
      };
      if (![resource, live.resource].every(each => permitted.includes(each)))
        return named;
      const mask = await getAttemptMask(context, attempt);
      const differences = atGate
        ? compareValues(
            [
              ownMask,
              each => showGateValues(waiting.snapshot, ownGateId, each),
            ],
            [mask, each => showGateValues(attempt, gate.nodeId, each)],
          )
        : compareParameters([ownMask, values], [mask, attempt.values()]);
      return { ...named, differences };
    }),
  );
}

/** A run's mask, and how to read its values with any mask. */
type Side = [TextMask, (mask: TextMask) => GateValues];

function compareValues(
  [ownMask, readOwn]: Side,
  [otherMask, readOther]: Side,
): NewerRun['differences'] {
  return listDifferences(readOwn(ownMask), readOther(otherMask), {
    own: readOwn(text => text),
    other: readOther(text => text),
  });
}

/** Undefined if either run's values weren't recorded. Of a run that only calls the template, just those with the same names count. */
function compareParameters(
  [ownMask, own]: [TextMask, AttemptValues],
  [otherMask, other]: [TextMask, AttemptValues],
): NewerRun['differences'] {
  const [ours, theirs] = [own.parameters, other.parameters];
  if (!ours || !theirs) return undefined;
  const toSide = (mask: TextMask, all: readonly RunParameter[]): Side => [
    mask,
    each => ({ inputs: [], parameters: maskRunParameters(all, each) }),
  ];
  const differences = compareValues(
    toSide(ownMask, ours),
    toSide(otherMask, theirs),
  );
  const [ownName, otherName] = [own, other].map(
    ({ spec }) => spec.orchestration.workflowTemplateRef.name,
  );
  if (ownName === otherName) return differences;
  const shared = differences?.filter(
    ({ value, ownValue }) => value !== undefined && ownValue !== undefined,
  );
  return shared?.length ? shared : undefined;
}

async function getOwnMask(
  context: ReadContext<GateServices>,
  { live, values, waiting }: OwnRun,
): Promise<TextMask> {
  const last = waiting?.snapshot ?? (await readLastAttempt(context, live));
  const maskLast = last && (await getAttemptMask(context, last));
  const maskNext = createRunMask(
    await context.getSecrets(live.resource),
    values.parameters ?? [],
  );
  return (text, name) => maskNext(maskLast?.(text, name) ?? text, name);
}

/** An outside run can be repeated after its workload has left the cluster. */
async function readLastAttempt(
  { attempts, history, liveWorkloads }: ReadContext<GateServices>,
  { resource, uid }: OwnRun['live'],
): Promise<AttemptSnapshot | undefined> {
  const live = liveWorkloads.find({ ...resource, uid });
  if (live) return attempts.getLive(live, live.attempt);
  const record = await history.findByName({ ...resource, uid });
  return record && attempts.fromRecord(record);
}

/** When the values of another run first started. Undefined if that was with its own Workflow. */
async function findFirstStart(
  { history }: ReadContext<GateServices>,
  record: AttemptRecord,
): Promise<string | undefined> {
  const { attempt, lineage, createdAt } = record;
  if (attempt === 1 || !getArchivedKind(record).isLaunched) return undefined;
  const isSealed = lineage && !lineage.isIncomplete;
  const records = isSealed ? [] : await history.listAttemptBriefs(record);
  const attempts = records.map(toKnownAttempt);
  return resolveLineage(toKnownAttempt(record), {
    attempts,
    createdAt,
    isConnected: true,
  }).since;
}
