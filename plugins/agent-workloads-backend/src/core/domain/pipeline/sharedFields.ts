import { computeDigest } from '../digest';
import type { WorkflowTemplate } from '../argo/types';

/** On a Workflow. Argo mixes `workflowDefaults` into its copy of these fields, so only this shows a later removal. */
export const SHARED_FIELDS_ANNOTATION =
  'agent-workloads.io/shared-fields-digest';

/** They don't change what a step does. Argo also rewrites quantities, such as `0.5` to `500m`. */
export const IGNORED_FIELDS = new Set([
  'description',
  'resources',
  'sizeLimit',
]);

/** Digest of what applies to all steps of a pipeline, such as `templateDefaults` and `onExit`. */
export function computeSharedFieldsDigest({ spec }: WorkflowTemplate): string {
  const { templates: _templates, arguments: _arguments, ...fields } = spec;
  return computeDigest(
    JSON.parse(JSON.stringify(fields), (name, value) =>
      IGNORED_FIELDS.has(name) ? undefined : value,
    ),
  );
}
