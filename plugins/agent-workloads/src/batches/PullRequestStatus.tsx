import { Link } from '@backstage/core-components';
import type { PullRequest } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ButtonRow } from '../shared/components/ButtonRow';
import { Muted } from '../shared/components/Muted';
import { StatusLabel } from '../shared/components/StatusLabel';
import { RelativeTime } from '../shared/components/Times';
import { useText } from '../shared/hooks/useText';
import { TARGET_TONES } from './targetStates';

/** A pull request's state and link, and how old that knowledge is. */
export const PullRequestStatus = ({
  url,
  number,
  state,
  endedAt,
  checkedAt,
  problem,
}: PullRequest) => {
  const t = useText();
  const shown = state in TARGET_TONES ? state : 'unknown';
  return (
    <div>
      <ButtonRow>
        <StatusLabel tone={TARGET_TONES[shown]}>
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
          {endedAt ? (
            <RelativeTime at={endedAt} short />
          ) : (
            checkedAt &&
            t('batch.checked', { time: <RelativeTime at={checkedAt} short /> })
          )}
        </Muted>
      </ButtonRow>
      {problem && <Muted as="div">{problem}</Muted>}
    </div>
  );
};
