type Template = {
  metadata: { name: string; annotations?: Record<string, string> };
};

type Environments = {
  items: Array<{
    cluster: string;
    namespace: string;
    mayLaunch: boolean;
    mayAddPipeline?: boolean;
    mayRemove?: boolean;
  }>;
};

/** False for a template of Agent Workloads whose task would be refused. */
export function mayUseTemplate(
  { metadata: { name, annotations = {} } }: Template,
  { items }: Environments,
): boolean {
  if (name === 'remove-environment') return items.some(each => each.mayRemove);
  if (name === 'new-pipeline') return items.some(each => each.mayAddPipeline);
  const environment = items.find(
    ({ cluster, namespace }) =>
      cluster === annotations['agent-workloads.io/cluster'] &&
      namespace === annotations['agent-workloads.io/namespace'],
  );
  return environment?.mayLaunch ?? true;
}
