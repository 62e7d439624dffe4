import type { WorkloadRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import Button from '@material-ui/core/Button';
import { Navigate } from 'react-router-dom';
import { ButtonLink } from './ButtonLink';
import { EmptyState } from './EmptyState';
import { ErrorAlert } from './ErrorAlert';
import type { BackLink } from './PageHeader';
import { RunSkeleton } from './RunSkeleton';
import { TabTitle } from './TabTitle';
import { useText } from '../hooks/useText';
import { useWorkflowRedirect } from '../hooks/useWorkflowRedirect';
import { RefText } from './RefText';

/** Opens the run that has this name in Argo. Otherwise, says that there is no such run, and offers the list and another try. */
export const NotFound = (props: {
  resource: WorkloadRef;
  title: string;
  /** The backend's message, which says whom to ask. */
  reason: string;
  list: BackLink;
  onRetry(): void;
}) => {
  const t = useText();
  const { to, label } = props.list;
  const { data, error, refetch } = useWorkflowRedirect(props.resource);
  const retry = () => {
    refetch();
    props.onRetry();
  };
  if (data) return <Navigate to={data} replace />;
  if (data === undefined)
    return error ? (
      <ErrorAlert title={t('workload.failed')} error={error} onRetry={retry} />
    ) : (
      <RunSkeleton />
    );
  return (
    <>
      <TabTitle>{props.resource.name}</TabTitle>
      <EmptyState
        title={props.title}
        text={<RefText text={props.reason} />}
        action={
          <div>
            <ButtonLink to={to} variant="contained" color="primary">
              {label}
            </ButtonLink>{' '}
            <Button onClick={retry}>{t('common.retry')}</Button>
          </div>
        }
      />
    </>
  );
};
