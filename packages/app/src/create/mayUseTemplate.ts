type Template = {
  metadata: { name: string; annotations?: Record<string, string> };
};

type Environments = {
  mayCreate?: boolean;
  items: Array<{
    cluster: string;
    namespace: string;
    mayLaunch: boolean;
    mayAddPipeline?: boolean;
    mayRemove?: boolean;
  }>;
};

/** False for a template of Agent Workloads that would end in a permission error. */
export function mayUseTemplate(
  { metadata: { name, annotations = {} } }: Template,
  { items, mayCreate = true }: Environments,
): boolean {
  if (name === 'pipeline-environment') return mayCreate;
  if (name === 'remove-environment') return items.some(each => each.mayRemove);
  if (name === 'new-pipeline') return items.some(each => each.mayAddPipeline);
  const environment = items.find(
    ({ cluster, namespace }) =>
      cluster === annotations['agent-workloads.io/cluster'] &&
      namespace === annotations['agent-workloads.io/namespace'],
  );
  return environment?.mayLaunch ?? true;
}
