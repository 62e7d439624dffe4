import {
  agentWorkloadEmergencyStopPermission,
  type AttemptSummary,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { computeStanding } from '../../domain/workload/standing';
import type { WorkloadRef } from '../permissions/resource';
import { listAllGates, listAttemptSummaries } from '../read/AttemptReader';
import type {
  CallContext,
  Caller,
  CallerWith,
} from '../callers/CallerResolver';
import { describeOutsideRun } from '../control/describeOutsideRun';
import { findUsualDuration } from './findUsualDuration';
import {
  CONTROL_PERMISSIONS,
  buildRunControls,
  findEmergencyStopScope,
} from '../control/buildRunControls';
import { toAttemptKey, type WorkloadSnapshot } from '../read/WorkloadSnapshot';
import { withApproverProblems } from './withApproverProblems';
import { withMaskedGates } from './withMaskedGates';
import { withShownGates } from './withShownGates';
import {
  findStoredRevocation,
  listRevokedOutcomes,
  withRevocation,
} from './findRevocation';
import { findVerifiedOutcome, toWorkloadDetail } from './workloadViews';
import type { ViewServices } from './services';
import { showParameterChanges, withMaskedSpec } from './showParameters';
import { findWorkload, attemptNotFoundError } from '../read/loadAttempt';
import { VALUE_PERMISSIONS, buildViewContext } from './buildViewContext';

/** Each needs its whole record. */
const MAX_ATTEMPTS_WITH_OUTCOME = 25;

/** Returns the current attempt unless `attempt` is set. */
export async function getWorkload(
  context: CallContext<ViewServices>,
  { attempt: requestedAttempt, ...ref }: WorkloadRef & { attempt?: number },
): Promise<WorkloadDetail> {
  const { audience, callers, history, liveWorkloads } = context;
  const asked = { ...VALUE_PERMISSIONS, ...CONTROL_PERMISSIONS };
  const [caller, { stoppable }] = await Promise.all([
    callers.resolve(context.credentials, asked),
    context.namespacePermissions.authorize(context.credentials, {
      stoppable: agentWorkloadEmergencyStopPermission,
    }),
  ]);
  audience.add(caller);
  const found = await findWorkload(context, ref, caller);
  const newest =
    found.kind === 'live'
      ? found.live
      : liveWorkloads.getArchivedSnapshot(found.record);
  if (found.kind !== 'live' && !ref.uid) audience.addArchived(ref, newest.uid);
  if (requestedAttempt !== undefined && requestedAttempt !== newest.attempt)
    return withMaskedGates(
      context,
      await getEarlierAttempt(context, newest, requestedAttempt, caller),
      newest.resource,
      caller,
    );
  const { attempt, status, uid, clusterUid } = newest;
  const key = { clusterUid, workloadUid: uid };
  const outlines = await history.listAttemptOutlines(key);
  // The next attempt would repeat the values of the last one that started.
  const archived = await history.listAttemptsBackTo(
    key,
    record => record.attempt <= attempt && record.workflow !== undefined,
  );
  // The spec stays masked if the namespace was connected when the run was launched.
  const first = attempt > 1 && (await history.get({ ...key, attempt: 1 }));
  const attempts = listAttemptSummaries(outlines, {
    attempt,
    ...computeStanding(status),
    startedAt: status.startedAt,
    finishedAt: status.finishedAt,
  });
  const usage = await context.usage.get(uid, attempt);
  const usualDurationSeconds = await findUsualDuration(context, newest, caller);
  const currentRecord = archived.find(record => record.attempt === attempt);
  const snapshot =
    found.kind === 'live'
      ? {
          ...newest,
          archivedNodes: currentRecord?.nodes,
          gates: () => listAllGates(found.live, currentRecord),
        }
      : newest;
  const detail = await withApproverProblems(context, snapshot, {
    ...withRevocation(
      toWorkloadDetail(
        snapshot,
        await withGateOutcomes(context, snapshot, attempts),
        buildViewContext(context, caller),
      ),
      await findStoredRevocation(context, snapshot),
    ),
    ...(usage && { usage }),
    ...(usualDurationSeconds !== undefined && { usualDurationSeconds }),
    ...(found.kind === 'live' && {
      controls: {
        ...buildRunControls(found.live, caller, currentRecord?.spec),
        emergencyStopScope: findEmergencyStopScope(found.live, stoppable),
        ...(await showParameterChanges(
          context,
          found.live,
          archived,
          caller.values.includes(found.live.resource),
        )),
      },
    }),
  });
  const masked = withMaskedSpec(context, detail, {
    snapshot,
    records: first ? [...archived, first] : archived,
    caller,
  });
  const shown = await describeOutsideRun(context, newest, masked, caller);
  return withShownGates(context, newest, shown, caller);
}

async function getEarlierAttempt(
  services: ViewServices,
  { clusterUid, uid, resource }: WorkloadSnapshot,
  attempt: number,
  caller: Caller & CallerWith<'runAgain' | 'values' | 'logs'>,
): Promise<WorkloadDetail> {
  const { history, liveWorkloads } = services;
  const record = await history.get({ clusterUid, workloadUid: uid, attempt });
  if (!record) throw attemptNotFoundError(resource.name, attempt);
  const usage = await services.usage.get(uid, attempt);
  const snapshot = liveWorkloads.getArchivedSnapshot(record);
  const detail = withRevocation(
    toWorkloadDetail(snapshot, [], buildViewContext(services, caller)),
    await findStoredRevocation(services, snapshot),
  );
  return describeOutsideRun(services, snapshot, {
    ...withMaskedSpec(services, detail, { snapshot, caller }),
    ...(usage && { usage }),
  });
}

/** Only runs with a proposal can have such an outcome. */
async function withGateOutcomes(
  services: ViewServices,
  newest: WorkloadSnapshot,
  attempts: AttemptSummary[],
): Promise<AttemptSummary[]> {
  if (newest.kind.usesConnection) return attempts;
  const read = async (attempt: number) => {
    if (attempt === newest.attempt) return newest;
    const key = { ...toAttemptKey(newest), attempt };
    const record = await services.history.get(key);
    return record && services.liveWorkloads.getArchivedSnapshot(record);
  };
  return Promise.all(
    attempts.map(async (summary, index) => {
      const row =
        index < MAX_ATTEMPTS_WITH_OUTCOME && (await read(summary.attempt));
      if (!row) return summary;
      const gateOutcome = findVerifiedOutcome(row);
      const [revoked] = await listRevokedOutcomes(services, [row]);
      return { ...summary, ...(gateOutcome && { gateOutcome }), ...revoked };
    }),
  );
}
