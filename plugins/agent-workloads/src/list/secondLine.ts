import {
  errorCause,
  type WorkloadSummary,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { shownState } from '../shared/theme/tone';

/** What a list says below the name of a run: why it failed, or else its objective. */
export function secondLine(run: WorkloadSummary): string {
  const { message, objective } = run;
  return shownState(run) === 'Failed' && message
    ? errorCause(message) ?? message
    : objective;
}
