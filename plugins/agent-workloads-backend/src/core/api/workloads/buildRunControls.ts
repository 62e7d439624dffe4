import {
  agentWorkloadDeletePermission,
  agentWorkloadRerunPermission,
  agentWorkloadStopPermission,
  type AgentWorkloadSpec,
  type RunControls,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  getNextAttemptSpec,
  evaluateRunAgain,
  evaluateStopRequest,
  type AttemptRequestOutcome,
} from '../../domain/workload/runAgain';
import { diffSpecFields, computeSpecDigest } from '../../domain/workload/spec';
import { getStopIntent } from '../../domain/workload/stop';
import type { WorkloadPermission } from '../permissions/WorkloadPermissions';
import type { CallerWith } from './CallerResolver';
import type { LiveWorkload } from './LiveWorkloads';

/** What people can do with a whole workload. */
export const CONTROL_PERMISSIONS = {
  runAgain: agentWorkloadRerunPermission,
  stop: agentWorkloadStopPermission,
  delete: agentWorkloadDeletePermission,
};

/** Says what the caller can do with a workload, with the reasons that the API would give. `ran`: what the attempt ran. */
export function buildRunControls(
  live: LiveWorkload,
  caller: CallerWith<keyof typeof CONTROL_PERMISSIONS>,
  ran: AgentWorkloadSpec = live.spec,
): RunControls {
  const { store, stored, attempt, requests, stopRequest } = live;
  const refuse = (
    action: keyof typeof CONTROL_PERMISSIONS,
    answer: AttemptRequestOutcome,
  ) => {
    if (store.writeProblem) return store.writeProblem;
    const lacking = listRequiredPermissions(action, answer).find(
      each => !caller[each].includes(live.resource),
    );
    if (lacking) return formatMissingPermission(CONTROL_PERMISSIONS[lacking]);
    return answer.kind === 'record' ? undefined : answer.message;
  };
  const runAgain = refuse(
    'runAgain',
    evaluateRunAgain(stored, requests, attempt),
  );
  const stop = refuse(
    'stop',
    evaluateStopRequest(stored, requests, {
      seen: attempt,
      strategy: 'Terminate',
      stop: getStopIntent(stored, attempt, stopRequest),
    }),
  );
  const remove = refuse(
    'delete',
    stored.metadata.deletionTimestamp
      ? { kind: 'refused', message: 'The workload is being deleted' }
      : { kind: 'record', attempt },
  );
  const next = getNextAttemptSpec(stored, requests);
  return {
    specDigest: computeSpecDigest(next),
    specChanges: diffSpecFields(ran, next),
    refusals: {
      ...(runAgain && { runAgain }),
      ...(stop && { stop }),
      ...(remove && { delete: remove }),
    },
  };
}

/** The permissions for an action with this answer. */
export function listRequiredPermissions(
  action: keyof typeof CONTROL_PERMISSIONS,
  answer?: AttemptRequestOutcome,
): Array<keyof typeof CONTROL_PERMISSIONS> {
  const ends = answer?.kind === 'record' && answer.endsCurrent;
  return ends ? [action, 'stop'] : [action];
}

export function formatMissingPermission({ name }: WorkloadPermission): string {
  return `You lack the permission ${name} for this workload`;
}
