import type { ArgoNode } from '../types';

/** The names of the templates that a run's steps have called with `templateRef`. Undefined if there are none. */
export function listCalledTemplates(
  nodes: Readonly<Record<string, ArgoNode>>,
): string[] | undefined {
  const names = Object.values(nodes).flatMap(({ type, templateRef }) =>
    templateRef?.name && type !== 'Skipped' ? templateRef.name : [],
  );
  return names.length > 0 ? [...new Set(names)] : undefined;
}
