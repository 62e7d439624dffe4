import type { ArgoTemplate, ArgoWorkflowSpec } from '../argo/types';

/** A file for the steps of a run. It has its own ConfigMap, so that no ConfigMap ever has to be updated. */
export interface RunFile {
  configMap: string;
  name: string;
  text: string;
  /** What earlier releases wrote. One may have created the ConfigMap just before an upgrade. */
  legacyTexts?: string[];
  /** Recognizes what an earlier reconcile wrote, if the content can change until the run starts. */
  isOwnText?: (text: string | undefined) => boolean;
  /** A second file in the same ConfigMap. */
  attachment?: { name: string; bytes: Buffer };
}

/** The output artifact with an agent's proposal. */
export const PROPOSAL_ARTIFACT = 'proposal';
/** The output artifact with files for the approvers. */
export const EVIDENCE_ARTIFACT = 'evidence';

export const REQUEST_MOUNT = 'request';
export const APPROVED_MOUNT = 'approved';
export const PREVIOUS_MOUNT = 'previous';
/** For the ConfigMap with the results of earlier attempts. */
export const RESULTS_MOUNT = 'results';
/** A ConfigMap has at most 1 MiB. */
export const MAX_FILE_BYTES = 900 * 1024;
const MOUNT_PATTERN = /"\{\{ *workflow\.name *\}\}-([-a-z0-9]+)"/g;

/**
 * The files that the steps of a pipeline read, e.g. `approved` for the ConfigMap `{{workflow.name}}-approved`. `others`
 * are templates of other WorkflowTemplates that it runs. Argo ignores the volumes beside those.
 */
export function listMountedFiles(
  spec: ArgoWorkflowSpec | undefined,
  others: Iterable<Pick<ArgoTemplate, 'volumes'>> = [],
): ReadonlySet<string> {
  const volumes = JSON.stringify([
    spec?.volumes,
    spec?.templateDefaults?.volumes,
    [...(spec?.templates ?? []), ...others].map(template => template.volumes),
  ]);
  return new Set(
    [...volumes.matchAll(MOUNT_PATTERN)].map(match => match[1] ?? ''),
  );
}

/** True if steps can read what is approved. */
export function readsApprovals(mounted: ReadonlySet<string>): boolean {
  return [...mounted].some(name => name.startsWith(APPROVED_MOUNT));
}

/** Why no step gets an approval in a pipeline with several gates: its steps must say which one they read. */
export function findApprovalMountProblem(
  mounted: ReadonlySet<string>,
  gates: readonly string[],
): string | undefined {
  const named = gates.map(gate => `${APPROVED_MOUNT}-${gate}`);
  if (named.length < 2 || !mounted.has(APPROVED_MOUNT)) return undefined;
  if (named.some(name => mounted.has(name))) return undefined;
  return `This pipeline has several gates, so no step gets the ConfigMap {{workflow.name}}-${APPROVED_MOUNT}. Mount the one of the gate before the step: ${named
    .map(name => `{{workflow.name}}-${name}`)
    .join(' or ')}`;
}
