import {
  toSearchText,
  type PipelineView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** Pipelines that have every word in their texts, owner or place. */
export function findPipelines(
  pipelines: readonly PipelineView[],
  text: string,
  formatLocation: (pipeline: PipelineView) => string,
): PipelineView[] {
  const words = toSearchText(text).split(/\s+/);
  return pipelines.filter(pipeline => {
    const { title, name, description, owner, namespace, cluster } = pipeline;
    const texts = [
      title,
      name,
      description,
      owner,
      namespace,
      cluster,
      formatLocation(pipeline),
    ];
    const all = toSearchText(texts.join('\n'));
    return words.every(word => all.includes(word));
  });
}
