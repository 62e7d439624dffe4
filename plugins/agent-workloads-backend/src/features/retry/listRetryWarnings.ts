import {
  isFinalPhase,
  LABELS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  formatStepNames,
  isStepNode,
  listByLabel,
  type LiveWorkload,
  type NodeReset,
  type Workflow,
} from '../../core';

/** What a retry doesn't know or can't prevent, and the person who starts it should check. */
export function listRetryWarnings(
  live: LiveWorkload,
  failed: Workflow,
  reset: NodeReset,
): string[] {
  return [describeOtherRun(live), describeRunHooks(failed, reset)].flatMap(
    warning => warning ?? [],
  );
}

function describeOtherRun({
  store,
  schedule,
  resource,
  uid,
}: LiveWorkload): string | undefined {
  if (!schedule) return undefined;
  const isOtherActive = listByLabel(store.workloads, {
    namespace: resource.namespace,
    label: LABELS.schedule,
    value: schedule,
  }).some(
    ({ metadata, status }) =>
      metadata.uid !== uid && !isFinalPhase(status?.phase),
  );
  return isOtherActive
    ? `Another run of the schedule ${schedule} is active. The retry would run beside it`
    : undefined;
}

/** A hook of the whole run usually only sends a message, so it doesn't refuse the retry. */
function describeRunHooks(
  { metadata }: Workflow,
  { nodes, failed }: NodeReset,
): string | undefined {
  const prefix = `${metadata.name}.hooks.`;
  const [firstEnd] = failed
    .flatMap(({ finishedAt }) => finishedAt ?? [])
    .sort();
  const names = Object.values(nodes)
    .filter(node => isStepNode(node) && node.name.startsWith(prefix))
    .filter(({ startedAt = '' }) => firstEnd && startedAt >= firstEnd)
    .map(({ name }) => name.slice(prefix.length).replace(/[.[(].*/s, ''));
  return names.length > 0
    ? `After the failure, the run's lifecycle hooks ran (${formatStepNames([
        ...new Set(names),
      ])}). Check that they haven't undone work that the retry relies on`
    : undefined;
}
