/** Where the stories play. Every stop, policy and change is about this namespace. */
export const NAMESPACE = 'demo';

/** Another team's namespace, whose pipelines have the same names. Its only run has this name too. */
export const NEIGHBOR = 'neighbor';

export const getNamespace = (run: string | undefined): string =>
  run === NEIGHBOR ? NEIGHBOR : NAMESPACE;
