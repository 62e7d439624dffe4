import type { ObservedWorkload } from './observed';

/** The bucket in which the backend may read a run's files today. */
export function getRunBucket({
  kind,
  connection,
  environment,
}: Pick<ObservedWorkload, 'kind' | 'connection' | 'environment'>):
  string | undefined {
  return kind.usesConnection
    ? connection?.artifacts?.bucket
    : environment?.bucket;
}
