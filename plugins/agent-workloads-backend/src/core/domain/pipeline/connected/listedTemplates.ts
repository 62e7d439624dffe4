import type { Connection } from './Connection';
import { matchesPattern } from '../../matchesPattern';
import type { WorkflowTemplate } from '../../argo/types';

export type TemplateEntry = Connection['templates'][number];

interface TemplateName {
  name: string;
  kind?: string;
}

/**
 * The entries with a template's exact name, or else the first pattern that matches it. They don't add up, so that one
 * template can allow fewer parameters than the pattern around it.
 */
export function findTemplateEntries(
  { templates }: Connection,
  { name, kind }: TemplateName,
): TemplateEntry[] {
  const matching = templates.filter(
    ({ name: pattern, clusterScope = false }) =>
      clusterScope === (kind === 'ClusterWorkflowTemplate') &&
      matchesPattern(pattern, name),
  );
  const exact = matching.filter(entry => entry.name === name);
  return exact.length > 0 ? exact : matching.slice(0, 1);
}

export function isListedTemplate(
  connection: Connection,
  ref: TemplateName,
): boolean {
  return findTemplateEntries(connection, ref).length > 0;
}

/** A pattern skips templates without an entrypoint, which are libraries of steps for other templates. */
export function isConnectedPipeline(
  connection: Connection,
  { kind, metadata: { name }, spec }: WorkflowTemplate,
): boolean {
  return findTemplateEntries(connection, { kind, name }).some(
    entry => entry.name === name || spec?.entrypoint,
  );
}

export function listsClusterTemplates(
  connection: Connection | undefined,
): boolean {
  return connection?.templates.some(entry => entry.clusterScope) ?? false;
}
