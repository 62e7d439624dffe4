import { listValidParameters } from '../argo/nodes/valueSources';
import type { ArgoWorkflowSpec, Workflow } from '../argo/types';
import { canonicalJson, sha256Hex } from '../digest';

/** What a Workflow that started elsewhere adds to its template. It has no values, because they can be secret. */
export type Submission =
  | { usesTemplate: false }
  | {
      usesTemplate: true;
      /** The names of the arguments that it passes. */
      parameters: string[];
      /** See `digestSettings`. */
      settings: Record<string, string>;
    };

/** `shutdown` and `suspend` say what people did with a run, not what it runs. */
const NOT_SETTINGS = [
  'workflowTemplateRef',
  'arguments',
  'shutdown',
  'suspend',
];

export function readSubmission({ spec }: Workflow): Submission {
  if (!spec.workflowTemplateRef) return { usesTemplate: false };
  return {
    usesTemplate: true,
    parameters: listValidParameters(spec.arguments?.parameters).map(
      ({ name }) => name,
    ),
    settings: digestSettings(spec),
  };
}

/** A digest for each field and input artifact, by its path in the spec. */
export function digestSettings(spec: ArgoWorkflowSpec): Record<string, string> {
  const artifacts = listValidParameters(spec.arguments?.artifacts).map(
    artifact => [`arguments.artifacts.${artifact.name}`, artifact] as const,
  );
  return Object.fromEntries(
    [...Object.entries(spec), ...artifacts]
      .filter(([path, value]) => !NOT_SETTINGS.includes(path) && isSet(value))
      .map(([path, value]) => [path, sha256Hex(canonicalJson(value))]),
  );
}

/** Argo's clients write some fields although they are empty. */
function isSet(value: unknown): boolean {
  if (value === undefined || value === null) return false;
  return typeof value === 'object'
    ? Object.keys(value).length > 0
    : value !== '';
}
