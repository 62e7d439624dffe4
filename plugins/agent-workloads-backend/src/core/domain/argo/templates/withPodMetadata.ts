import type { ArgoTemplate, WorkflowTemplate } from '../types';

/** Argo stores a referenced template with the `podMetadata` of its WorkflowTemplate. */
export function withPodMetadata(
  template: ArgoTemplate,
  { spec }: WorkflowTemplate,
): ArgoTemplate {
  if (!spec.podMetadata) return template;
  const [shared, own] = [spec.podMetadata, template.metadata].map(Object);
  return {
    ...template,
    metadata: {
      labels: { ...shared.labels, ...own.labels },
      annotations: { ...shared.annotations, ...own.annotations },
    },
  };
}
