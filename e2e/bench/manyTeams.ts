/** What `namespaces.ts` and its API server agree on. */
export const PATTERN = 'jobs-*';
export const TEMPLATES = ['backup', 'deploy', 'report', 'migrate', 'cleanup'];
export const RUNS_EACH = 3;

export const toNamespace = (index: number): string =>
  PATTERN.replace('*', String(index).padStart(4, '0'));
