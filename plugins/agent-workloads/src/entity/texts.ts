/* Texts on entity pages. */
export const entityMessages = {
  title: 'Agent workloads',
  empty: 'No workloads have run for this entity yet.',
  change: 'Change with an agent',
  all: 'All runs',
  environment: 'Environment',
  unread: 'Couldn’t load the environment',
  state: 'State',
  pipelines: 'Pipelines',
  noPipelines: 'None',
  addPipeline: 'Add a pipeline',
  remove: 'Remove',
  limits: {
    cpu: 'CPUs',
    memory: 'Memory',
    pods: 'Pods',
    storage: 'Storage',
  },
  used: '{{used}} of {{limit}}',
  version: 'Version',
  versions: {
    current: 'Up to date',
    older: 'Outdated. Select “Change this environment” to update it.',
  },
  newest: 'Showing the latest {{max}}. See Workloads for all runs.',
} as const;
