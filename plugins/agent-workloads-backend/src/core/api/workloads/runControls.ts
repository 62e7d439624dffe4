import {
  agentWorkloadDeletePermission,
  agentWorkloadRerunPermission,
  agentWorkloadStopPermission,
  type AgentWorkloadSpec,
  type RunControls,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  nextSpec,
  answerRunAgain,
  answerStop,
  type Answer,
} from '../../domain/workload/runAgain';
import { changedFields, specDigest } from '../../domain/workload/spec';
import { stopOf } from '../../domain/workload/stop';
import type { WorkloadPermission } from '../permissions/WorkloadPermissions';
import type { CallerWith } from './Callers';
import type { LiveWorkload } from './LiveWorkloads';

/** What people can do with a whole workload. */
export const CONTROL = {
  runAgain: agentWorkloadRerunPermission,
  stop: agentWorkloadStopPermission,
  delete: agentWorkloadDeletePermission,
};

/** Says what the caller can do with a workload, with the reasons that the API would give. `ran`: what the attempt ran. */
export function runControls(
  live: LiveWorkload,
  caller: CallerWith<keyof typeof CONTROL>,
  ran: AgentWorkloadSpec = live.spec,
): RunControls {
  const { store, stored, attempt, requests, stopRequest } = live;
  const refuse = (action: keyof typeof CONTROL, answer: Answer) => {
    if (store.writeProblem) return store.writeProblem;
    const lacking = neededFor(action, answer).find(
      each => !caller[each].includes(live.resource),
    );
    if (lacking) return missing(CONTROL[lacking]);
    return answer.kind === 'record' ? undefined : answer.message;
  };
  const runAgain = refuse(
    'runAgain',
    answerRunAgain(stored, requests, attempt),
  );
  const stop = refuse(
    'stop',
    answerStop(stored, requests, {
      seen: attempt,
      strategy: 'Terminate',
      stop: stopOf(stored, attempt, stopRequest),
    }),
  );
  const remove = refuse(
    'delete',
    stored.metadata.deletionTimestamp
      ? { kind: 'refused', message: 'The workload is being deleted' }
      : { kind: 'record', attempt },
  );
  const next = nextSpec(stored, requests);
  return {
    specDigest: specDigest(next),
    specChanges: changedFields(ran, next),
    refusals: {
      ...(runAgain && { runAgain }),
      ...(stop && { stop }),
      ...(remove && { delete: remove }),
    },
  };
}

/** The permissions for an action with this answer. */
export function neededFor(
  action: keyof typeof CONTROL,
  answer?: Answer,
): Array<keyof typeof CONTROL> {
  const ends = answer?.kind === 'record' && answer.endsCurrent;
  return ends ? [action, 'stop'] : [action];
}

export function missing({ name }: WorkloadPermission): string {
  return `You lack the permission ${name} for this workload`;
}
