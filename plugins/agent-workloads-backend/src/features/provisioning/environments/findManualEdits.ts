import { type ManualEdit } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { PLATFORM_MANAGER } from '../../../core/domain/fieldManagers';
import type {
  ClusterObjects,
  KubeObject,
} from '../../../core/kube/ClusterObjects';
import { CONTENT_KINDS } from '../apply/environmentKinds';
import {
  hasOtherWriters,
  isManualEditor,
  isOnlyAppliedBy,
} from '../apply/fieldManagers';
import { kubeCallOrThrow, tryKubeCall } from '../apply/kubeFailures';
import {
  getData,
  isEnvironmentConfigMap,
  type Manifest,
} from '../apply/manifests';
import { isShownInForm } from '../apply/manualEdits';
import type { SharedValues } from './separatePlatformValues';

/** Somebody has set the image by hand that the update would set. */
const hasCurrentImage = (
  object: KubeObject,
  field: string,
  shared: SharedValues,
) =>
  field === '.data.agent_image' &&
  getData(object).agent_image === shared.agentImage;

/**
 * The fields that other clients have changed and that an update would overwrite. The API server names them in a dry run
 * of the last manifests, so fields that were only added don't count.
 */
export async function findManualEdits(
  objects: ClusterObjects,
  manifests: readonly Manifest[],
  content: readonly KubeObject[],
  shared: SharedValues,
): Promise<ManualEdit[]> {
  const configMap = content.find(isEnvironmentConfigMap);
  const edits = manifests.map(async manifest => {
    const { kind, metadata } = manifest;
    const { name } = metadata;
    const listed = CONTENT_KINDS.find(info => info.kind === kind);
    const info = listed ?? (await objects.discoverKind(manifest));
    if (!info) return [];
    const object = listed
      ? content.find(each => each.kind === kind && each.metadata.name === name)
      : await kubeCallOrThrow(() => objects.read(info, metadata));
    if (!object || !hasOtherWriters(object)) return [];
    const result = await tryKubeCall(() =>
      objects.apply(info, manifest, {
        fieldManager: PLATFORM_MANAGER,
        dryRun: true,
      }),
    );
    // Nothing is overwritten that isn't listed here, so the update itself reports any other failure.
    const conflicts = ('failure' in result && result.failure.conflicts) || [];
    return conflicts
      .filter(
        ({ field, manager }) =>
          isManualEditor(manager, object) &&
          !(configMap && isOnlyAppliedBy(manager, configMap)) &&
          !isShownInForm(object, manifest, field) &&
          !hasCurrentImage(object, field, shared),
      )
      .toSorted((a, b) => a.field.localeCompare(b.field, 'en'))
      .map(conflict => ({ kind, name, ...conflict }));
  });
  return (await Promise.all(edits)).flat();
}
