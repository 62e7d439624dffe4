import {
  type AgentWorkload,
  type AgentWorkloadStatus,
  isFinalPhase,
  ANNOTATIONS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Connection } from '../pipeline/connected/Connection';
import { sha256Hex } from '../digest';
import type { ArgoNode, Workflow } from '../argo/types';
import { getEffectiveSpec } from '../argo/effectiveSpec';
import { readNodes } from '../argo/nodes/nodes';
import { withoutMalformedFields } from '../argo/withoutMalformedFields';
import { describeSuspendNodes } from '../run/suspend/describeSuspendNodes';
import { RUN_KINDS } from '../run/runKind';
import { listTemplateTasks } from '../argo/templates/calls';
import { matchesPattern } from '../matchesPattern';
import { readTrigger } from '../run/triggerLabels';

// An external run is a Workflow that started outside Backstage. Its workload only records it.

const HASH_LENGTH = 10;
/** The name of a workload has at most 52 characters. */
const MAX_STEM_LENGTH = 51 - HASH_LENGTH;

export function isExternalRun({ spec }: Pick<AgentWorkload, 'spec'>): boolean {
  return spec.orchestration.workflowRef !== undefined;
}

/** The only name under which a workload can follow this Workflow. */
export function getExternalWorkloadName({
  name,
  uid,
}: {
  name: string;
  uid: string;
}): string {
  return `${toStem(name)}-${sha256Hex(uid).slice(0, HASH_LENGTH)}`;
}

/** The same for any UID, as a pattern for SQL's `like`. */
export function toExternalNamePattern(workflowName: string): string {
  return `${toStem(workflowName)}-${'_'.repeat(HASH_LENGTH)}`;
}

function toStem(workflowName: string): string {
  return workflowName.replaceAll('.', '-').slice(0, MAX_STEM_LENGTH);
}

/**
 * True if the Workflow waits for people, or a retry may undo their decision. If its nodes are unreadable, it may wait,
 * and its workload says so.
 */
export function needsWorkload(
  workflow: Workflow,
  connection: Connection,
): boolean {
  const { metadata, status } = workflow;
  if (status?.finishedAt || metadata.deletionTimestamp) return false;
  const gates = listGateNodes(workflow, connection);
  return (
    gates?.some(
      node => node.phase === 'Running' || isFromBeforeRetry(node, status ?? {}),
    ) ?? hasSuspendTemplate(workflow)
  );
}

/** The watch reports the end of a run within this time, also if the clocks differ. */
export const MAX_END_DELAY_MS = 10 * 60_000;

/** True if `showAllRuns` applies to the Workflow. */
export function isShownRun(
  workflow: Workflow,
  connection: Connection,
): boolean {
  if (!connection.showAllRuns) return false;
  return (
    showsRunsOf(listSeriesNames(workflow), connection) ||
    (hasSuspendTemplate(workflow) &&
      listGateNodes(workflow, connection)?.length !== 0)
  );
}

/** True if `showAllRuns` is set, and `excludedRuns` matches none of these names of templates or CronWorkflows. */
export function showsRunsOf(
  names: readonly unknown[],
  { showAllRuns = false, excludedRuns = [] }: Connection,
): boolean {
  const isExcluded = names.some(
    name =>
      typeof name === 'string' &&
      excludedRuns.some(pattern => matchesPattern(pattern, name)),
  );
  return showAllRuns && !isExcluded;
}

/** What a run has in common with others of its kind, the most telling first. */
export function listSeriesNames({ metadata, spec }: Workflow): string[] {
  const names = [
    spec.workflowTemplateRef?.name,
    readTrigger(metadata).cronWorkflow,
    metadata.generateName !== undefined
      ? String(metadata.generateName).replace(/[-.]+$/, '')
      : undefined,
  ].flatMap(name => name ?? []);
  return names.length > 0 ? names : [metadata.name];
}

/** True for a run that was over before its namespace showed all runs. Anybody may set the annotation, so it can't hide a later one. */
export function isImportedRun(
  { metadata, spec, status }: AgentWorkload,
  finishedAt = status?.finishedAt,
): boolean {
  return (
    isExternalRun({ spec }) &&
    metadata.annotations?.[ANNOTATIONS.imported] === 'true' &&
    Date.parse(finishedAt ?? '') <= Date.parse(metadata.creationTimestamp)
  );
}

/** Lists are sorted by this time, so an outside run that was recorded after its end has that of its start. */
export function getRunCreationTime(
  { metadata, spec }: AgentWorkload,
  status: AgentWorkloadStatus,
): string {
  const isLate =
    isExternalRun({ spec }) &&
    isLater(metadata.creationTimestamp, status.finishedAt);
  return (isLate && status.startedAt) || metadata.creationTimestamp;
}

/** The user who submitted an outside run, unverified. Argo also labels a CronWorkflow's runs with its creator, who didn't submit them. */
export function findSubmitter({
  metadata,
  spec,
}: AgentWorkload): string | undefined {
  if (!isExternalRun({ spec }) || Object.keys(readTrigger(metadata)).length > 0)
    return undefined;
  return metadata.annotations?.[ANNOTATIONS.authors]
    ?.split(',')[0]
    ?.toLowerCase();
}

/** A namespace can have thousands of Workflows, so the backend keeps only those that it may need. */
export function isWorthCaching(
  workflow: Workflow,
  connection: Connection,
  workload: AgentWorkload | undefined,
  now: Date,
): boolean {
  const { finishedAt } = workflow.status ?? {};
  if (finishedAt && workload) {
    const { status = {} } = workload;
    return !isFinalPhase(status.phase) || wasRetried(workflow, status);
  }
  if (finishedAt) {
    const isRecent = now.getTime() - Date.parse(finishedAt) < MAX_END_DELAY_MS;
    return (
      (isRecent && isShownRun(workflow, connection)) ||
      hasGateFromBeforeRetry(workflow, connection)
    );
  }
  if (workload || isShownRun(workflow, connection)) return true;
  // At startup, the workloads may not be listed yet. So a gate that has ended counts too.
  const gates = listGateNodes(workflow, connection);
  return gates ? gates.length > 0 : hasSuspendTemplate(workflow);
}

/** True if nobody waits for the workload, so that gates and people's actions go first. */
export function isOnlyWatched(
  workload: AgentWorkload,
  workflow: Workflow | undefined,
): boolean {
  return (
    isExternalRun(workload) &&
    !workload.status?.gates?.length &&
    !(workflow && !workflow.status?.finishedAt && hasSuspendTemplate(workflow))
  );
}

/** `argo retry` keeps the Workflow's UID and its node IDs, and resets their start times. */
export function wasRetried(
  workflow: Workflow,
  status: AgentWorkloadStatus,
): boolean {
  const { startedAt, gates = [] } = status;
  if (wasRetriedAtOnce(workflow, status)) return true;
  if (isLater(workflow.status?.startedAt, startedAt)) return true;
  const reading = readNodes(workflow.status);
  const nodes = 'nodes' in reading ? reading.nodes : {};
  return gates.some(({ nodeId, openedAt }) =>
    isLater(nodes[nodeId]?.startedAt, openedAt),
  );
}

/**
 * Argo counts in seconds, so a run that failed within its first second can have the same start after a retry. Only a
 * retry changes a Workflow that has failed, but a version from before the failure looks the same.
 */
function wasRetriedAtOnce(
  { metadata, status }: Workflow,
  { argoPhase, startedAt, finishedAt }: AgentWorkloadStatus,
): boolean {
  const isFailure = (phase: string | undefined) =>
    phase === 'Failed' || phase === 'Error';
  return (
    isFailure(argoPhase) &&
    startedAt !== undefined &&
    startedAt === finishedAt &&
    !metadata.deletionTimestamp &&
    (!isFailure(status?.phase) || isLater(status?.finishedAt, finishedAt))
  );
}

/** True for a node that had ended when its run was retried. A retry resets the start of the run. */
export function isFromBeforeRetry(
  node: ArgoNode,
  run: { startedAt?: string | null },
): boolean {
  return (
    node.phase !== 'Running' &&
    node.phase !== 'Pending' &&
    isLater(run.startedAt, node.startedAt) &&
    !isLater(node.finishedAt, run.startedAt)
  );
}

export function hasGateFromBeforeRetry(
  workflow: Workflow,
  connection: Connection,
): boolean {
  // Spares the thousands of finished runs without a gate from being unpacked.
  if (!hasSuspendTemplate(workflow)) return false;
  return (listGateNodes(workflow, connection) ?? []).some(node =>
    isFromBeforeRetry(node, workflow.status ?? {}),
  );
}

/** True for a version of the Workflow from before the retry that the status records. */
export function isFromEarlierAttempt(
  workflow: Workflow,
  { startedAt }: AgentWorkloadStatus,
): boolean {
  return isLater(startedAt, workflow.status?.startedAt);
}

function isLater(time?: string | null, other?: string | null): boolean {
  return Date.parse(time ?? '') > Date.parse(other ?? '');
}

/** Undefined if the nodes are unreadable. */
function listGateNodes(
  workflow: Workflow,
  connection: Connection,
): ArgoNode[] | undefined {
  const reading = readNodes(workflow.status);
  if ('problem' in reading) return undefined;
  const suspends = describeSuspendNodes(workflow, reading.nodes, {
    kind: RUN_KINDS.external,
    connection,
  });
  return Object.values(reading.nodes).filter(
    ({ id }) => suspends.get(id)?.isGate,
  );
}

function hasSuspendTemplate(workflow: Workflow): boolean {
  return [
    ...(getEffectiveSpec(withoutMalformedFields(workflow)).templates ?? []),
    ...Object.values(workflow.status?.storedTemplates ?? {}),
  ]
    .flatMap(template => [
      template,
      ...listTemplateTasks(template).map(({ task }) => Object(task.inline)),
    ])
    .some(({ suspend }) => suspend);
}
