import { Link } from '@backstage/core-components';
import type { PullRequest } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ButtonRow } from '../shared/components/ButtonRow';
import { Muted } from '../shared/components/Muted';
import { StatusLabel } from '../shared/components/StatusLabel';
import { RelativeTime } from '../shared/components/Times';
import { useText } from '../shared/hooks/useText';
import { getPullRequestState, TARGET_TONES } from './targetStates';

/** A pull request's state and link, and when it was last checked. */
export const PullRequestStatus = (pull: PullRequest) => {
  const { url, number, endedAt, checkedAt, ciCheckedAt, problem, isOutdated } =
    pull;
  const t = useText();
  const shown = getPullRequestState(pull);
  return (
    <div>
      <ButtonRow>
        <StatusLabel
          tone={shown === 'open' && problem ? 'blocked' : TARGET_TONES[shown]}
        >
          {t(`batch.state.${shown}`)}
        </StatusLabel>
        <Link
          to={url}
          title={t('batch.pullRequest')}
          style={{ minWidth: 24, lineHeight: '24px', fontWeight: 600 }}
        >
          #{number}
        </Link>
        <Muted small>
          {endedAt && !isOutdated ? (
            <RelativeTime at={endedAt} short />
          ) : (
            checkedAt &&
            t(isOutdated ? 'batch.lastKnown' : 'batch.checked', {
              time: <RelativeTime at={checkedAt} short />,
            })
          )}
        </Muted>
        {ciCheckedAt && checkedAt && ciCheckedAt < checkedAt && (
          <Muted small>
            {t('batch.ciChecked', {
              time: <RelativeTime at={ciCheckedAt} short />,
            })}
          </Muted>
        )}
        {pull.isRefreshing && <Muted small>{t('batch.refreshing')}</Muted>}
      </ButtonRow>
      {problem && <Muted as="div">{problem}</Muted>}
    </div>
  );
};
