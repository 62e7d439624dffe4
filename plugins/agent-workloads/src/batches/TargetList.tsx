import Box from '@material-ui/core/Box';
import Chip from '@material-ui/core/Chip';
import type { Batch } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { DividedList } from '../shared/components/DividedList';
import { Section } from '../shared/components/Section';
import { useSearchParam } from '../shared/hooks/useSearchParam';
import { useText } from '../shared/hooks/useText';
import { TargetRow } from './TargetRow';
import { countAffected, groupByState, type TargetState } from './targetStates';

/** The targets of a batch, below counts that filter them. */
export const TargetList = ({ batch }: { batch: Batch }) => {
  const { targets, targetCount, launch } = batch;
  const t = useText();
  const [filter, setFilter] = useSearchParam('state');
  const groups = groupByState(targets);
  // When the last target leaves the chosen state, the list shows all again.
  const chosen = groups.find(({ state }) => state === filter);
  const isTrial =
    targetCount > 1 && countAffected(targets, 'launch') === targetCount - 1;
  const renderCount = (count: number, state?: TargetState) => (
    <Chip
      key={state}
      label={`${t(state ? `batch.state.${state}` : 'batch.all')} ${count}`}
      aria-pressed={state === chosen?.state}
      color={state === chosen?.state ? 'primary' : 'default'}
      onClick={() => setFilter(state)}
    />
  );
  return (
    <Section title={t('batch.targets')}>
      {isTrial && <Box mb={1.5}>{t('batch.trial')}</Box>}
      {targets.length < targetCount && (
        <Box mb={1.5}>
          {t('batch.partial', {
            shown: String(targets.length),
            total: String(targetCount),
          })}
        </Box>
      )}
      <div role="group" aria-label={t('batch.filter')}>
        {renderCount(targets.length)}
        {groups.map(group => renderCount(group.targets.length, group.state))}
      </div>
      <DividedList aria-label={t('batch.targets')}>
        {(chosen ? [chosen] : groups).flatMap(group =>
          group.targets.map(target => (
            <TargetRow
              key={target.entityRef}
              target={target}
              state={group.state}
              cluster={launch.cluster}
              namespace={launch.namespace}
            />
          )),
        )}
      </DividedList>
    </Section>
  );
};
