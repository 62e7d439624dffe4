import type { ComponentProps, ReactNode } from 'react';
import Skeleton from '@material-ui/lab/Skeleton';
import { ApiError } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Failure } from './Failure';
import { NotFound } from './NotFound';
import type { ServerQuery } from '../hooks/useServerQuery';
import { useText } from '../hooks/useText';

type Props<T> = {
  query: ServerQuery<T>;
  /** Title of the error message. */
  failed: string;
  /** What stands there while the data loads, or its height. */
  skeleton: ReactNode;
  /** Replaces the error if what the page asks for does not exist. */
  gone?: Omit<ComponentProps<typeof NotFound>, 'onRetry'>;
  children: (data: T) => ReactNode;
};

/** Shows a skeleton while loading, then the data or the error. */
export function Await<T>(props: Props<T>) {
  const { query, failed, skeleton, gone, children } = props;
  const t = useText();
  const { data, error, refetch } = query;
  if (data === undefined) {
    if (gone && error instanceof ApiError && error.status === 404)
      return <NotFound {...gone} onRetry={refetch} />;
    return error ? (
      <Failure title={failed} error={error} onRetry={refetch} />
    ) : (
      <div role="status" aria-busy="true" aria-label={t('common.loading')}>
        {typeof skeleton === 'number' ? (
          <Skeleton variant="rect" height={skeleton} />
        ) : (
          skeleton
        )}
      </div>
    );
  }
  return (
    <>
      {error && (
        <Failure
          title={t('common.staleTitle')}
          error={error}
          severity="warning"
          gutterBottom
          onRetry={refetch}
        />
      )}
      {children(data)}
    </>
  );
}
