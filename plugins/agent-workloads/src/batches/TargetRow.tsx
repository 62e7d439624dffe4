import { memo } from 'react';
import { Link } from '@backstage/core-components';
import { EntityDisplayName } from '@backstage/plugin-catalog-react';
import type { BatchTarget } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useListStyles } from '../list/ListRow';
import { QuotingText, RefText } from '../shared/components/RefText';
import { StatusLabel } from '../shared/components/StatusLabel';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { TARGET_TONES, type TargetState } from './targetStates';

const PULL_REQUEST = /\/(pulls?|merge_requests)\/\d+$/;

type Props = {
  target: BatchTarget;
  state: TargetState;
  cluster: string;
  namespace: string;
};

/** Memoized, so that an update renders only the targets that changed. */
export const TargetRow = memo(({ target, state, ...place }: Props) => {
  const { entityRef, workload, message, url = '', waitingFor = [] } = target;
  const t = useText();
  const classes = useListStyles();
  const links = useLinks();
  const label = t(`batch.state.${state}`);
  const tab = state === 'WaitingForYou' ? 'gate' : 'overview';
  const name = (
    <EntityDisplayName entityRef={entityRef} hideIcon disableTooltip />
  );
  const detail =
    state === 'Waiting' && waitingFor.length > 0
      ? t('list.waitingFor', { approver: waitingFor.join(', ') })
      : undefined;
  return (
    <li className={classes.row}>
      <div className={classes.text}>
        <div className={classes.title}>
          {workload ? (
            <Link to={links.workload({ ...place, name: workload }, tab)}>
              {name}
            </Link>
          ) : (
            name
          )}
        </div>
        {detail && <RefText text={detail} />}
        {message && message !== label && (
          <div className={classes.quiet}>
            <QuotingText text={message} />
          </div>
        )}
      </div>
      {/^https?:\/\//.test(url) && (
        <Link to={url} className={classes.title}>
          {t(PULL_REQUEST.test(url) ? 'batch.pullRequest' : 'batch.result')}
        </Link>
      )}
      <StatusLabel tone={TARGET_TONES[state]}>{label}</StatusLabel>
    </li>
  );
});
