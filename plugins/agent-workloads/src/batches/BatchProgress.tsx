import { EntityDisplayName } from '@backstage/plugin-catalog-react';
import Box from '@material-ui/core/Box';
import Chip from '@material-ui/core/Chip';
import type { Batch } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ButtonRow } from '../shared/components/ButtonRow';
import { Muted } from '../shared/components/Muted';
import { Section } from '../shared/components/Section';
import { useSearchParam } from '../shared/hooks/useSearchParam';
import { useShowMore } from '../shared/hooks/useShowMore';
import { useText } from '../shared/hooks/useText';
import { Burndown } from './Burndown';
import {
  countWaitingOwners,
  listStates,
  type Owners,
  type TargetState,
} from './targetStates';

/** How much of the change is merged, and who holds up the rest. */
export const BatchProgress = ({
  batch,
  owners,
}: {
  batch: Batch;
  owners: Owners;
}) => {
  const { targets } = batch;
  const t = useText();
  const [chosen, setChosen] = useSearchParam('owner');
  const { shown, moreButton } = useShowMore(
    countWaitingOwners(targets, owners),
    6,
  );
  const count = (...states: TargetState[]) =>
    targets.filter(target =>
      listStates(target).some(state => states.includes(state)),
    ).length;
  const unchanged = count('NothingToChange');
  const declined = count('closed', 'Rejected');
  const ciUnread = count('ciUnread');
  const outdated = targets.filter(one => one.pullRequest?.isOutdated).length;
  const total = targets.length - unchanged;
  const mergedAt = targets.flatMap(({ pullRequest }) =>
    pullRequest?.state === 'merged' ? (pullRequest.endedAt ?? []) : [],
  );
  // Other pipelines, and environments that only push branches, have nothing to merge.
  const isTracked = targets.some(
    one => one.pullRequest || one.hasUnapprovedDiff,
  );
  const unknown = targets.filter(({ state, pullRequest, hasUnapprovedDiff }) =>
    pullRequest
      ? pullRequest.state === 'unknown'
      : state === 'Unknown' ||
        (isTracked && state === 'Done' && !hasUnapprovedDiff),
  ).length;
  const progress = t(isTracked ? 'batch.merged' : 'batch.done', {
    number: String(isTracked ? mergedAt.length : count('Done')),
    total: String(total),
  });
  const title =
    unknown > 0
      ? t('batch.withUnknown', { progress, unknown: String(unknown) })
      : progress;
  return (
    <Section title={total > 0 ? title : t('batch.state.NothingToChange')}>
      <Box display="grid" gridGap={12}>
        {isTracked && (
          <Burndown
            total={total}
            startedAt={batch.createdAt}
            mergedAt={mergedAt}
          />
        )}
        <Muted as="div">
          {[
            unknown > 0 && t('batch.unknown', { count: unknown }),
            outdated > 0 && t('batch.outdated', { count: outdated }),
            ciUnread > 0 && t('batch.ciUnread', { count: ciUnread }),
            declined > 0 && t('batch.declined', { count: declined }),
            unchanged > 0 && t('batch.unchanged', { count: unchanged }),
            batch.isPartial && t('batch.hidden'),
            count('NotLaunched') > 0 && t('batch.trial'),
          ]
            .filter(Boolean)
            .join(' ')}
        </Muted>
        {shown.length > 0 && (
          <ButtonRow role="group" aria-label={t('batch.waitingOwners')}>
            {t('batch.waitingOwners')}
            {shown.map(([owner, number]) => (
              <Chip
                key={owner}
                style={{ margin: 0 }}
                aria-pressed={owner === chosen}
                color={owner === chosen ? 'primary' : 'default'}
                label={
                  <>
                    <EntityDisplayName
                      entityRef={owner}
                      hideIcon
                      disableTooltip
                    />{' '}
                    {number}
                  </>
                }
                onClick={() => setChosen(owner === chosen ? undefined : owner)}
              />
            ))}
            {moreButton}
          </ButtonRow>
        )}
      </Box>
    </Section>
  );
};
