import type { Connection } from '../pipeline/connected/Connection';

/** A run's page in Argo's UI. Undefined if none is configured, or if the run hasn't started. */
export function buildArgoUrl(
  connection: Connection | undefined,
  workflowName: string | undefined,
): string | undefined {
  if (!connection?.argoUrl || !workflowName) return undefined;
  return `${connection.argoUrl}/workflows/${
    connection.namespace
  }/${encodeURIComponent(workflowName)}`;
}
