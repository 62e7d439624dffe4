import type {
  AgentWorkload,
  AgentWorkloadSpec,
  StopRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Problem } from '../pipeline/problem';

/** An attempt must end before its steps are done. */
export interface StopIntent {
  strategy: NonNullable<AgentWorkloadSpec['shutdown']>;
  /** Who stopped it through the API. Undefined if it comes from `spec.shutdown`. */
  by?: string;
}

/** Returns the stricter of `spec.shutdown` and the request that the API recorded for this attempt. */
export function getStopIntent(
  { spec: { shutdown } }: Pick<AgentWorkload, 'spec'>,
  attempt: number,
  request: StopRequest | undefined,
): StopIntent | undefined {
  return request?.attempt === attempt && shutdown !== 'Terminate'
    ? { strategy: request.strategy, by: request.by }
    : shutdown && { strategy: shutdown };
}

/** Reports that a user stopped the attempt before it started. `preflight` reports `spec.shutdown`. */
export function checkStoppedBeforeStart(
  stop: StopIntent | undefined,
  attempt: number,
): Problem[] {
  if (!stop?.by) return [];
  return [
    {
      code: 'Stopped',
      field: '',
      message: `${stop.by} stopped attempt ${attempt} before it started. Run the workload again to start the next attempt`,
    },
  ];
}
