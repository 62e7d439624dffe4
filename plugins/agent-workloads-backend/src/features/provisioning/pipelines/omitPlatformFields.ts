import { z } from 'zod';
import type { WorkflowTemplate } from '../../../core/domain/argo/types';
import { canonicalJson } from '../../../core/domain/digest';
import { isRecord } from '../../../core/domain/isRecord';

/** Where `templates/new-pipeline` records what it took from the platform's values, which may have changed since. */
export const PLATFORM_FIELDS = 'agent-workloads.io/platform-fields';

const fields = z.record(z.string(), z.unknown());
const recordSchema = z.object({ labels: fields, spec: fields });

/** Undefined if the pipeline has no record that can be read. */
export function readPlatformFields({
  metadata,
}: WorkflowTemplate): z.output<typeof recordSchema> | undefined {
  try {
    return recordSchema.parse(
      JSON.parse(metadata.annotations?.[PLATFORM_FIELDS] ?? ''),
    );
  } catch {
    return undefined;
  }
}

const isEmpty = (value: unknown): boolean =>
  typeof value === 'object' &&
  value !== null &&
  Object.values(value).every(isEmpty);

const withoutEmptyMembers = (value: unknown): unknown =>
  isRecord(value)
    ? Object.fromEntries(
        Object.entries(value).filter(([, member]) => !isEmpty(member)),
      )
    : value;

const omitEqual = <T>(
  own: Record<string, T>,
  recorded: Record<string, unknown>,
) =>
  Object.fromEntries(
    Object.entries(own).filter(
      ([key, value]) =>
        canonicalJson([withoutEmptyMembers(value)]) !==
        canonicalJson([recorded[key]]),
    ),
  );

/** The platform's list or map can stay behind empty when it is withdrawn. */
const PLATFORM_COLLECTIONS = [
  'podMetadata',
  'imagePullSecrets',
  'nodeSelector',
  'tolerations',
];

const omitEmpty = <T>(spec: Record<string, T>) =>
  Object.fromEntries(
    Object.entries(spec).filter(
      ([key, value]) => !PLATFORM_COLLECTIONS.includes(key) || !isEmpty(value),
    ),
  );

/** Removes the fields that came from the platform's values, unless somebody has edited them. */
export function omitPlatformFields(
  template: WorkflowTemplate,
): WorkflowTemplate {
  const { metadata, spec } = template;
  const { [PLATFORM_FIELDS]: _, ...annotations } = metadata.annotations ?? {};
  const recorded = readPlatformFields(template);
  if (!recorded) return { ...template, spec: omitEmpty(spec) };
  const labels = omitEqual(metadata.labels ?? {}, recorded.labels);
  return {
    ...template,
    metadata: { ...metadata, annotations, labels },
    spec: omitEmpty(omitEqual(spec, recorded.spec)),
  };
}
