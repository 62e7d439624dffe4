import type {
  NodeView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isRequest } from '../gate/request';
import { isStepActive, listStepsWithLogs } from './logs/logSteps';

const TABS = ['overview', 'gate', 'artifacts', 'details'] as const;
export type RunTab = (typeof TABS)[number];

/** The tab that the last segment of a URL names, if any. The timeline is a part of Details. */
export const parseTab = (segment: string | undefined): RunTab | undefined =>
  segment === 'timeline' ? 'details' : TABS.find(tab => tab === segment);

/** The tab for a URL that names none. */
export function getDefaultTab(
  workload: Pick<WorkloadDetail, 'spec' | 'gates'>,
  query: URLSearchParams,
): RunTab {
  if (query.has('node')) return 'overview';
  const waitsForMe =
    !query.has('attempt') && workload.gates.some(gate => gate.waitingForMe);
  return waitsForMe || query.has('gate') || isRequest(workload)
    ? 'gate'
    : 'overview';
}

/** The tabs that have something to show, and the open one. */
export function listTabs(
  open: RunTab,
  workload: Pick<WorkloadDetail, 'spec' | 'gateHistory'>,
  /** Undefined where the page doesn't know. That hides nothing. */
  known: { nodes?: readonly NodeView[]; hasArtifacts?: boolean },
): RunTab[] {
  const { nodes, hasArtifacts = true } = known;
  // A request is only a gate, which shows its files as evidence.
  const hasSteps =
    !isRequest(workload) || Boolean(nodes?.some(({ type }) => type === 'Pod'));
  const started = nodes && listStepsWithLogs(nodes);
  const hasContent: Record<RunTab, boolean> = {
    overview: hasSteps,
    gate: isRequest(workload) || workload.gateHistory.length > 0,
    artifacts:
      hasSteps &&
      hasArtifacts &&
      (started?.some(step => !isStepActive(step)) ?? true),
    details: true,
  };
  return TABS.filter(tab => tab === open || hasContent[tab]);
}
