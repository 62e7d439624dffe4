import { type Entity, stringifyEntityRef } from '@backstage/catalog-model';
import { PullRequestStatus } from '../batches/PullRequestStatus';
import { RefreshButton } from '../batches/RefreshButton';
import { ListRow } from '../list/ListRow';
import { DividedList } from '../shared/components/DividedList';
import { ErrorAlert } from '../shared/components/ErrorAlert';
import { Section } from '../shared/components/Section';
import { toHeadline } from '../shared/format/headline';
import { useShowMore } from '../shared/hooks/useShowMore';
import { useText } from '../shared/hooks/useText';
import { usePullRequests } from './useEntityRuns';

/** The pull requests that runs opened for an entity. Nothing if there are none. */
export const EntityPullRequests = (props: {
  entity: Entity;
  limit: number;
}) => {
  const t = useText();
  const { data, error } = usePullRequests(stringifyEntityRef(props.entity));
  const { shown, moreButton } = useShowMore(data?.items ?? [], props.limit);
  if (error)
    return <ErrorAlert title={t('batch.pullRequestsFailed')} error={error} />;
  if (shown.length === 0) return null;
  return (
    <Section
      flush
      title={t('batch.pullRequests')}
      aside={<RefreshButton pullRequests={shown} />}
    >
      <DividedList inset>
        {shown.map(pull => (
          <ListRow
            key={pull.url}
            title={toHeadline(pull.objective)}
            to={pull.url}
            end={<PullRequestStatus {...pull} />}
          />
        ))}
      </DividedList>
      {moreButton}
    </Section>
  );
};
