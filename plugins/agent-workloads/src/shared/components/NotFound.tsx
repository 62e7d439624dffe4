import type { EnvironmentRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import Button from '@material-ui/core/Button';
import { ButtonLink } from './ButtonLink';
import { EmptyState } from './EmptyState';
import type { BackLink } from './PageHeader';
import { TabTitle } from './TabTitle';
import { useEnvironments } from '../hooks/useEnvironments';
import { useText } from '../hooks/useText';

/** Says that what the URL names does not exist, and offers the list and another try. */
export const NotFound = (props: {
  /** The workload or schedule that wasn't found. */
  resource: EnvironmentRef & { name: string };
  title: string;
  list: BackLink;
  onRetry(): void;
}) => {
  const t = useText();
  const { to, label } = props.list;
  const { cluster, namespace, name } = props.resource;
  const environments = useEnvironments().data;
  // Only a complete list proves that the environment was removed. A team without any has connected namespaces.
  const isRemoved =
    environments?.incomplete.length === 0 &&
    environments.items.length > 0 &&
    environments.items.every(
      each => each.cluster !== cluster || each.namespace !== namespace,
    );
  return (
    <>
      <TabTitle>{name}</TabTitle>
      <EmptyState
        title={props.title}
        text={
          isRemoved
            ? t('workload.goneWithEnvironment', { namespace })
            : t('workload.goneText')
        }
        action={
          <div>
            <ButtonLink to={to} variant="contained" color="primary">
              {label}
            </ButtonLink>{' '}
            <Button onClick={props.onRetry}>{t('common.retry')}</Button>
          </div>
        }
      />
    </>
  );
};
