import type { WorkflowTemplate } from '../../../core/domain/argo/types';
import { isRecord } from '../../../core/domain/isRecord';
import { listPipelineEditors } from '../../../core/domain/pipeline/findPipelineManager';
import type { KubeObject } from '../../../core/kube/ClusterObjects';

/** The fields of the spec that `templates/new-pipeline` writes, besides those of the platform. */
const WRITTEN_FIELDS = [
  'entrypoint',
  'serviceAccountName',
  'automountServiceAccountToken',
  'executor',
  'securityContext',
  'arguments',
  'volumes',
  'templateDefaults',
  'templates',
];

/**
 * Removes the labels, annotations and spec fields that somebody added by hand. Server-side apply keeps them, so the
 * form must not announce that it overwrites them. `writtenKeys` are those that the template or the platform sets, or used to.
 */
export function omitManualAdditions<
  T extends WorkflowTemplate & Pick<KubeObject, 'metadata'>,
>(template: T, writtenKeys: readonly string[]): T {
  const { metadata, spec } = template;
  const editors = listPipelineEditors(template);
  const edits = (metadata.managedFields ?? []).filter(({ manager = '' }) =>
    editors.includes(manager),
  );
  const isAdded = (path: string[], key: string) =>
    ![...WRITTEN_FIELDS, ...writtenKeys].includes(key) &&
    edits.some(({ fieldsV1 }) =>
      isRecord(
        [...path, key].reduce<unknown>(
          (fields, name) => isRecord(fields) && fields[`f:${name}`],
          fieldsV1,
        ),
      ),
    );
  const omit = <Value>(fields: Record<string, Value>, ...path: string[]) =>
    Object.fromEntries(
      Object.entries(fields).filter(([key]) => !isAdded(path, key)),
    );
  const { podMetadata } = spec;
  const pods = isRecord(podMetadata) && {
    podMetadata: Object.fromEntries(
      Object.entries(podMetadata).map(([part, map]) => [
        part,
        isRecord(map) ? omit(map, 'spec', 'podMetadata', part) : map,
      ]),
    ),
  };
  return {
    ...template,
    metadata: {
      ...metadata,
      labels: omit(metadata.labels ?? {}, 'metadata', 'labels'),
      annotations: omit(metadata.annotations ?? {}, 'metadata', 'annotations'),
    },
    spec: { ...omit(spec, 'spec'), ...pods },
  };
}
