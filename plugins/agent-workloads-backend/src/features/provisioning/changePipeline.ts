import { NotAllowedError } from '@backstage/errors';
import {
  agentWorkloadPipelineGovernPermission,
  ANNOTATIONS,
  LABELS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  findPipelineManager,
  isPartOfEnvironment,
  listEditableManagers,
  listPipelineManagers,
  mayEditPipeline,
  type ClusterObjects,
  type KubeObject,
} from '../../core';
import { applyObject } from './applyObject';
import type { ApplyItem, ApplyPlan } from './ApplyPlan';
import {
  assertGovernanceChangeAllowed,
  formatGovernPermissionHint,
} from './governancePermissions';
import { containsOnlyPipelines } from './manifests';
import { classifyWrite, type WriteResult } from './outcomes';

const GOVERN = agentWorkloadPipelineGovernPermission.name;

/**
 * Changes an existing pipeline under its author's field manager. Under a second manager, server-side apply would keep
 * every field that the change removes, and lock the author out.
 */
export async function changePipeline(
  objects: ClusterObjects,
  before: KubeObject,
  { kind, manifest }: ApplyItem,
  { author, items, replaceEdits, dryRun }: ApplyPlan & { dryRun?: boolean },
): Promise<WriteResult> {
  const { namespace, resourceVersion } = before.metadata;
  // Applying an environment must not replace a team's pipeline that happens to have the same name.
  const managers = containsOnlyPipelines(items.map(({ key }) => key))
    ? listEditableManagers(before, author)
    : [];
  const [fieldManager = author.fieldManager] = managers.includes(
    author.fieldManager,
  )
    ? []
    : managers;
  const isGovernor = author.mayGovern(namespace);
  // Earlier versions made anybody a second manager who applied an identical copy. That alone overwrites nothing.
  const replaceManagers =
    isGovernor || author.isOwner?.(before) ? managers : [];
  const options = { fieldManager, replaceEdits, replaceManagers };
  const after = await applyObject(objects, kind, manifest, {
    ...options,
    dryRun: true,
  });
  const result = classifyWrite(before, after);

  const refusal = findRefusal(before, author);
  if (refusal) {
    // Even a write that changes nothing would make the caller one of its authors.
    if (result.outcome === 'unchanged') return result;
    throw new NotAllowedError(refusal);
  }
  assertGovernanceChangeAllowed(before, after, author);
  const reserved = isGovernor
    ? ''
    : listReservedChanges(before, after).join(', ');
  if (reserved && (fieldManager !== author.fieldManager || managers.length > 1))
    throw new NotAllowedError(
      `This changes ${reserved}. ${formatGovernPermissionHint(namespace)}`,
    );

  // The version makes the write fail if somebody changed the pipeline after these checks.
  const metadata = { ...manifest.metadata, resourceVersion };
  if (!dryRun)
    await applyObject(objects, kind, { ...manifest, metadata }, options);
  return reserved
    ? {
        ...result,
        message: `Warning: This changes ${reserved}, which only its author can do without the permission ${GOVERN}`,
      }
    : result;
}

function findRefusal(
  pipeline: KubeObject,
  author: ApplyPlan['author'],
): string | undefined {
  if (!mayEditPipeline(pipeline, author))
    return isPartOfEnvironment(pipeline)
      ? 'This pipeline is part of its environment. Change the environment instead'
      : `Only its author, members of its owner and users with the permission ${GOVERN} can change this pipeline. Ask one of them, or use another name`;
  // The API server protects only the fields that the tool has set. An added one, such as podSpecPatch, would skip its review.
  const tool = findPipelineManager(pipeline);
  const isOnlyMember =
    !author.mayGovern(pipeline.metadata.namespace) &&
    !listPipelineManagers(pipeline).includes(author.fieldManager);
  return tool && isOnlyMember
    ? `This pipeline is managed by ${tool}. Change it in the files that ${tool} applies`
    : undefined;
}

/** Changes that need a governor. Released versions allow them to the author, who only gets a warning. */
function listReservedChanges(before: KubeObject, after: KubeObject): string[] {
  const previous = readReservedFields(before);
  return Object.entries(readReservedFields(after))
    .filter(([name, value]) => value !== previous[name])
    .map(([name]) => name);
}

function readReservedFields({
  metadata: { annotations = {}, labels = {} },
}: KubeObject): Record<string, string | undefined> {
  return {
    'its owner': annotations[ANNOTATIONS.owner],
    'the component whose owner must approve':
      annotations[ANNOTATIONS.targetParameter],
    'whether it is a pipeline': labels[LABELS.pipeline],
    // With this label, the next change of the environment could prune it.
    'what it is part of': labels['app.kubernetes.io/part-of'],
  };
}
