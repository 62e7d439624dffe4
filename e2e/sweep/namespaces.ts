/** Where the stories play. Every stop, policy and change is about this namespace. */
export const NAMESPACE = 'demo';

/** Another team's namespace, whose pipelines have the same names. Its only run has this name too. */
export const NEIGHBOR = 'neighbor';

/** What a story calls a team's Workflow. Those that the backend names after `nightly` are all `nightly-new`. */
export const toRunName = (workflow: string): string =>
  workflow.replace(/-[0-9a-f]{8}$/, '-new');

export const getNamespace = (run: string | undefined): string =>
  run === NEIGHBOR ? NEIGHBOR : NAMESPACE;
