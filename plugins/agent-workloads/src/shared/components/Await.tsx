import type { ComponentProps, ReactNode } from 'react';
import Skeleton from '@material-ui/lab/Skeleton';
import { ApiError } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ErrorAlert } from './ErrorAlert';
import { NotFound } from './NotFound';
import type { ServerQuery } from '../hooks/useServerQuery';
import { useStaleNotice } from '../hooks/useStaleNotice';
import { useText } from '../hooks/useText';
import { RefText } from './RefText';
import { Notice } from './Notice';
import { isRefusal } from '../format/errors';

type Props<T> = {
  query: ServerQuery<T>;
  /** Title of the error message. */
  errorTitle: string;
  /** The loading placeholder, or its height in pixels. */
  skeleton: ReactNode;
  /** Shown instead of the error for a 404 response. */
  notFound?: Omit<ComponentProps<typeof NotFound>, 'reason' | 'onRetry'>;
  children: (data: T) => ReactNode;
};

/** Shows a skeleton while loading, then the data, the refusal or the error. */
export function Await<T>(props: Props<T>) {
  const { query, errorTitle, skeleton, notFound, children } = props;
  const t = useText();
  const { data, error, refetch } = query;
  const refetchPage = useStaleNotice(
    data !== undefined && Boolean(error),
    refetch,
  );
  if (data === undefined) {
    if (notFound && error instanceof ApiError && error.status === 404)
      return (
        <NotFound {...notFound} reason={error.message} onRetry={refetch} />
      );
    if (isRefusal(error))
      return (
        <Notice severity="info">
          <RefText text={error.message} />
        </Notice>
      );
    return error ? (
      <ErrorAlert title={errorTitle} error={error} onRetry={refetch} />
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
      {error && refetchPage && (
        <ErrorAlert
          title={t('common.staleTitle')}
          error={error}
          severity="warning"
          gutterBottom
          onRetry={refetchPage}
        />
      )}
      {children(data)}
    </>
  );
}
