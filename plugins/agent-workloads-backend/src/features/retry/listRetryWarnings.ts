import {
  isFinalPhase,
  LABELS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { LiveWorkload } from '../../core/api/read/LiveWorkloads';
import { findFailureHandler } from '../../core/domain/argo/nodes/findFailureHandler';
import { readNodes } from '../../core/domain/argo/nodes/nodes';
import {
  isStepNode,
  type NodeReset,
} from '../../core/domain/argo/nodes/resetNodes';
import type { Workflow } from '../../core/domain/argo/types';
import { formatNames } from '../../core/domain/formatNames';
import { listByLabel } from '../../core/kube/listByLabel';
import { formatRetryStep } from './formatRetryStep';

/** What a retry doesn't know or can't prevent, and the person who starts it should check. */
export function listRetryWarnings(
  live: LiveWorkload,
  failed: Workflow,
  reset: NodeReset,
): string[] {
  return [describeOtherRun(live) ?? [], listStepWarnings(failed, reset)].flat();
}

/** The steps that may have undone work since the failure. */
export function listStepWarnings(failed: Workflow, reset: NodeReset): string[] {
  return [
    describeLaterStep(failed, reset),
    describeRunHooks(failed, reset),
  ].flatMap(warning => warning ?? []);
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

function describeLaterStep(
  workflow: Workflow,
  reset: NodeReset,
): string | undefined {
  const reading = readNodes(workflow.status);
  const found =
    'nodes' in reading &&
    findFailureHandler(workflow, reading.nodes, reset.failed);
  if (!found) return undefined;
  const [later, failed] = [found.handler, found.failed].map(node =>
    formatRetryStep(workflow, node),
  );
  return `The step ${later} ran after ${failed} had failed. Check that it hasn't undone work that the retry relies on`;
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
    .filter(({ startedAt }) => firstEnd && startedAt && startedAt >= firstEnd)
    .map(({ name }) => name.slice(prefix.length).replace(/[.[(].*/s, ''));
  return names.length > 0
    ? `After the failure, the run's lifecycle hooks ran (${formatNames([
        ...new Set(names),
      ])}). Check that they haven't undone work that the retry relies on`
    : undefined;
}
