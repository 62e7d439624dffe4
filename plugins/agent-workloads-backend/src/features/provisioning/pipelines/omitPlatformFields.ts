import { z } from 'zod';
import { canonicalJson, type WorkflowTemplate } from '../../../core';

/** Where `templates/new-pipeline` records what it took from the platform's values, which may have changed since. */
const PLATFORM_FIELDS = 'agent-workloads.io/platform-fields';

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

const omitEqual = <T>(
  own: Record<string, T>,
  recorded: Record<string, unknown>,
) =>
  Object.fromEntries(
    Object.entries(own).filter(
      ([key, value]) =>
        canonicalJson([value]) !== canonicalJson([recorded[key]]),
    ),
  );

/** Removes the fields that came from the platform's values, unless somebody has edited them. */
export function omitPlatformFields(
  template: WorkflowTemplate,
): WorkflowTemplate {
  const { metadata, spec } = template;
  const { [PLATFORM_FIELDS]: _, ...annotations } = metadata.annotations ?? {};
  const recorded = readPlatformFields(template);
  if (!recorded) return template;
  const labels = omitEqual(metadata.labels ?? {}, recorded.labels);
  return {
    ...template,
    metadata: { ...metadata, annotations, labels },
    spec: omitEqual(spec, recorded.spec),
  };
}
