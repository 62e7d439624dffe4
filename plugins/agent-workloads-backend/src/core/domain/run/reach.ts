import { LABELS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Workflow } from './argo';

/** Names of the templates whose pods the network lets reach more than the environment. */
export interface Reach {
  internet: ReadonlySet<string>;
  model: ReadonlySet<string>;
}

/** Reads the labels of the pods, because the environment's network policies select pods by them. */
export function reachOf({ spec, status }: Workflow): Reach {
  const pipeline = status?.storedWorkflowTemplateSpec ?? spec;
  const shared = {
    ...labelsOf(pipeline.podMetadata),
    ...labelsOf(pipeline.templateDefaults?.metadata),
  };
  const templates = [
    ...(pipeline.templates ?? []),
    ...Object.values(status?.storedTemplates ?? {}),
  ];
  const having = (label: string) =>
    new Set(
      templates
        .filter(
          ({ metadata }) =>
            ({ ...shared, ...labelsOf(metadata) }[label] === 'true'),
        )
        .map(({ name }) => name),
    );
  return {
    internet: having(LABELS.reachesInternet),
    model: having(LABELS.reachesModel),
  };
}

function labelsOf(metadata: unknown): Record<string, unknown> {
  const { labels } = (metadata ?? {}) as { labels?: Record<string, unknown> };
  return labels ?? {};
}
