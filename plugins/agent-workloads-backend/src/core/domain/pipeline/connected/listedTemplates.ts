import type { Connection } from './Connection';
import { matchesPattern } from '../../matchesPattern';
import type { WorkflowTemplate } from '../../argo/types';

export type TemplateEntry = Connection['templates'][number];

export interface TemplateName {
  name: string;
  kind?: string;
}

/** Every entry whose name or pattern fits a template. */
export function listMatchingEntries(
  { templates }: Connection,
  { name, kind }: TemplateName,
): TemplateEntry[] {
  return templates.filter(
    ({ name: pattern, clusterScope = false }) =>
      clusterScope === (kind === 'ClusterWorkflowTemplate') &&
      matchesPattern(pattern, name),
  );
}

/**
 * The entries with a template's exact name, or else the first pattern that matches it. They don't add up, so that one
 * template can allow fewer parameters than the pattern around it.
 */
export function findTemplateEntries(
  connection: Connection,
  ref: TemplateName,
): TemplateEntry[] {
  const matching = listMatchingEntries(connection, ref);
  const exact = matching.filter(entry => entry.name === ref.name);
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
