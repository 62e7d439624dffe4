import { NotAllowedError } from '@backstage/errors';
import {
  ANNOTATIONS,
  LABELS,
  PHRASES,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  findPipelineManager,
  isPartOfEnvironment,
  listPipelineEditors,
} from '../../../core/domain/pipeline/findPipelineManager';
import {
  HANDED_OVER_ANNOTATION,
  isHandedOver,
  isHandover,
} from '../../../core/domain/pipeline/handover';
import {
  describeGovernors,
  isOnlyAuthor,
  isPipelineAuthor,
  listEditableManagers,
  mayEditPipeline,
} from '../../../core/domain/pipeline/pipelineEditor';
import type { KubeObject } from '../../../core/kube/ClusterObjects';
import { applyObject } from './applyObject';
import type { ApplyItem, ApplyPlan } from './ApplyPlan';
import {
  assertSecretsStayGated,
  type TemplateSources,
} from './assertSecretsStayGated';
import {
  assertGovernanceChangeAllowed,
  formatGovernHint,
} from './governancePermissions';
import type { FieldConflict } from './kubeFailures';
import { mayOverwriteEdit } from './manualEdits';
import { containsOnlyPipelines, type Manifest } from './manifests';
import { classifyWrite, type WriteResult } from './outcomes';

/**
 * Changes an existing pipeline under its author's field manager. Under a second manager, server-side apply would keep
 * every field that the change removes, and lock the author out.
 */
export async function changePipeline(
  sources: TemplateSources,
  before: KubeObject,
  item: ApplyItem,
  plan: ApplyPlan & { dryRun?: boolean },
): Promise<WriteResult> {
  const { objects } = sources;
  const { kind, manifest } = item;
  const { author, items, replaceEdits, dryRun } = plan;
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
  // A pipeline's form starts from the edited pipeline, and names what it can't show.
  const editors =
    replaceEdits && managers.length > 0 ? listPipelineEditors(before) : [];
  const options = {
    fieldManager,
    mayOverwrite: (conflict: FieldConflict) =>
      [...replaceManagers, ...editors].includes(conflict.manager) ||
      mayOverwriteEdit(plan, before, manifest, conflict),
  };
  const isMarked =
    before.metadata.annotations?.[HANDED_OVER_ANNOTATION] === 'true';
  const kept = isMarked ? markHandedOver(manifest) : manifest;
  const after = await applyObject(objects, kind, kept, {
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
  if (reserved && !isOnlyAuthor(before, author))
    throw new NotAllowedError(
      `This changes ${reserved}. ${formatGovernHint(author, namespace)}`,
    );
  await assertSecretsStayGated(sources, item, after, plan);

  const written =
    isHandedOver(before) || (isGovernor && isHandover(before, after))
      ? markHandedOver(manifest)
      : kept;
  // The version makes the write fail if somebody changed the pipeline after these checks.
  const metadata = { ...written.metadata, resourceVersion };
  if (!dryRun)
    await applyObject(objects, kind, { ...written, metadata }, options);
  return reserved
    ? {
        ...result,
        message: `${
          PHRASES.warning
        }This changes ${reserved}, which only its author or ${describeGovernors(
          author,
          namespace,
        )} can do`,
      }
    : result;
}

function markHandedOver(manifest: Manifest): Manifest {
  const { metadata } = manifest;
  const annotations = {
    ...metadata.annotations,
    [HANDED_OVER_ANNOTATION]: 'true',
  };
  return { ...manifest, metadata: { ...metadata, annotations } };
}

function findRefusal(
  pipeline: KubeObject,
  author: ApplyPlan['author'],
): string | undefined {
  if (!mayEditPipeline(pipeline, author)) {
    if (isPartOfEnvironment(pipeline))
      return 'This pipeline is part of its environment. Change the environment instead';
    if (author.hasOnlyTokenGroups)
      return "The catalog is unavailable, so it is unknown whether you are a member of this pipeline's owner. Try again in a moment";
    const only = isHandedOver(pipeline)
      ? 'Since it was handed over, only'
      : 'Only its author,';
    return `${only} members of its owner and ${describeGovernors(
      author,
      pipeline.metadata.namespace,
    )} can change this pipeline. Ask one of them, or use another name`;
  }
  // The API server protects only the fields that the tool has set. An added one, such as podSpecPatch, would skip its review.
  const tool = findPipelineManager(pipeline);
  const isOnlyMember =
    !author.mayGovern(pipeline.metadata.namespace) &&
    !isPipelineAuthor(pipeline, author);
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
    'whether it was handed over': annotations[HANDED_OVER_ANNOTATION],
    'the component whose owner must approve':
      annotations[ANNOTATIONS.targetParameter],
    'whether it is a pipeline': labels[LABELS.pipeline],
    // With this label, the next change of the environment could prune it.
    'what it is part of': labels['app.kubernetes.io/part-of'],
  };
}
