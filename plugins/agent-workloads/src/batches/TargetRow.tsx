import { memo } from 'react';
import { Link } from '@backstage/core-components';
import { EntityDisplayName } from '@backstage/plugin-catalog-react';
import type { BatchTarget } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ButtonRow } from '../shared/components/ButtonRow';
import { Muted } from '../shared/components/Muted';
import { QuotingText, RefText } from '../shared/components/RefText';
import { StatusLabel } from '../shared/components/StatusLabel';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { TARGET_TONES, type TargetState } from './targetStates';

const PULL_REQUEST = /\/(pulls?|merge_requests)\/\d+$/;

const TITLE = { lineHeight: '24px', fontWeight: 600 };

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
    <li>
      <ButtonRow gap={12}>
        <div style={{ flex: '1 1 240px' }}>
          <div style={TITLE}>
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
            <Muted as="div">
              <QuotingText text={message} />
            </Muted>
          )}
        </div>
        {/^https?:\/\//.test(url) && (
          <Link to={url} style={TITLE}>
            {t(PULL_REQUEST.test(url) ? 'batch.pullRequest' : 'batch.result')}
          </Link>
        )}
        <StatusLabel tone={TARGET_TONES[state]}>{label}</StatusLabel>
      </ButtonRow>
    </li>
  );
});
