import { LABELS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PodLabels } from '../pipeline/network/networkPolicies';
import type { Workflow } from '../argo/types';

/** Names of the templates whose pods may reach the internet or a model, outside the environment. */
export interface NetworkAccess {
  internet: ReadonlySet<string>;
  model: ReadonlySet<string>;
  podLabels: ReadonlyArray<{ template: string; labels: PodLabels }>;
}

/** Reads the labels of the pods, because the environment's network policies select pods by them. */
export function readNetworkAccess({ spec, status }: Workflow): NetworkAccess {
  const pipeline = status?.storedWorkflowTemplateSpec ?? spec;
  const shared = {
    ...getLabels(pipeline.podMetadata),
    ...getLabels(pipeline.templateDefaults?.metadata),
  };
  const templates = [
    ...(pipeline.templates ?? []),
    ...Object.values(status?.storedTemplates ?? {}),
  ];
  const podLabels = templates.map(({ name, metadata }) => ({
    template: name,
    labels: { ...shared, ...getLabels(metadata) },
  }));
  const templatesWithLabel = (label: string) =>
    new Set(
      podLabels
        .filter(({ labels }) => labels[label] === 'true')
        .map(({ template }) => template),
    );
  return {
    podLabels: podLabels.filter(({ labels }) => Object.keys(labels).length > 0),
    internet: templatesWithLabel(LABELS.reachesInternet),
    model: templatesWithLabel(LABELS.reachesModel),
  };
}

function getLabels(metadata: unknown): Record<string, unknown> {
  const { labels } = (metadata ?? {}) as { labels?: Record<string, unknown> };
  return labels ?? {};
}
