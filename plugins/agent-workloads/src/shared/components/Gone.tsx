import type { EnvironmentRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import Button from '@material-ui/core/Button';
import { ButtonLink } from './ButtonLink';
import { Nothing } from './Nothing';
import { TabTitle } from './TabTitle';
import { useEnvironments } from '../hooks/useEnvironments';
import { useText } from '../hooks/useText';

/** Says that what the URL names does not exist, and offers the list and another try. */
export const Gone = (props: {
  /** What is gone. */
  place: EnvironmentRef & { name: string };
  title: string;
  /** The list, and the words of the link to it. */
  list: { to: string; words: string };
  onRetry(): void;
}) => {
  const t = useText();
  const { to, words } = props.list;
  const { cluster, namespace, name } = props.place;
  const environments = useEnvironments().data;
  // While the portal can't read everything, nobody knows.
  const isRemoved =
    environments?.incomplete.length === 0 &&
    environments.items.every(
      each => each.cluster !== cluster || each.namespace !== namespace,
    );
  return (
    <>
      <TabTitle>{name}</TabTitle>
      <Nothing
        title={props.title}
        text={
          isRemoved
            ? t('workload.goneWithEnvironment', { namespace })
            : t('workload.goneText')
        }
        action={
          <div>
            <ButtonLink to={to} variant="contained" color="primary">
              {words}
            </ButtonLink>{' '}
            <Button onClick={props.onRetry}>{t('common.retry')}</Button>
          </div>
        }
      />
    </>
  );
};
