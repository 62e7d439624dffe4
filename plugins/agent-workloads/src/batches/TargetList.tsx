import { useState } from 'react';
import Box from '@material-ui/core/Box';
import Button from '@material-ui/core/Button';
import Chip from '@material-ui/core/Chip';
import type { Batch } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useDownload } from '../files/useDownload';
import { ButtonRow } from '../shared/components/ButtonRow';
import { Section } from '../shared/components/Section';
import { ValuePicker } from '../shared/components/ValuePicker';
import { useSearchParam } from '../shared/hooks/useSearchParam';
import { useText } from '../shared/hooks/useText';
import { RefreshButton } from './RefreshButton';
import { SelectionActions } from './SelectionActions';
import {
  filterTargets,
  listStates,
  type Owners,
  TARGET_STATES,
  type TargetState,
} from './targetStates';
import { TargetTable } from './TargetTable';
import { toCsv } from './toCsv';

/** The targets of a batch, below the filters that narrow them. */
export const TargetList = ({
  batch,
  owners,
}: {
  batch: Batch;
  owners: Owners;
}) => {
  const t = useText();
  const [state, setState] = useSearchParam('state');
  const [owner, setOwner] = useSearchParam('owner');
  const [chosen, setChosen] = useState<ReadonlySet<string>>(new Set());
  const ownerTargets = filterTargets(batch.targets, { owner }, owners);
  const states = ownerTargets.flatMap(listStates);
  const shown = filterTargets(ownerTargets, { state }, owners);
  const csv = useDownload(
    `batch-${batch.id}.csv`,
    async () => new Blob([toCsv(shown, owners)], { type: 'text/csv' }),
  );
  const checked = shown.filter(({ entityRef }) => chosen.has(entityRef));
  const selected = checked.length > 0 ? checked : shown;
  const canSelect = batch.canControl || batch.targets.some(one => one.canRun);
  const renderFilter = (value?: TargetState) => (
    <Chip
      key={value}
      label={
        value
          ? `${t(`batch.state.${value}`)} ${
              states.filter(one => one === value).length
            }`
          : `${t('batch.all')} ${ownerTargets.length}`
      }
      aria-pressed={value === state}
      color={value === state ? 'primary' : 'default'}
      onClick={() => setState(value)}
    />
  );
  return (
    <Section
      flush
      title={t('batch.targets')}
      aside={
        <ButtonRow>
          <RefreshButton
            pullRequests={selected.flatMap(one => one.pullRequest ?? [])}
          />
          <Button
            size="small"
            color="primary"
            disabled={shown.length === 0}
            onClick={csv.download}
          >
            {t('batch.export')}
          </Button>
        </ButtonRow>
      }
    >
      <Box px={2} py={1.5}>
        <div role="group" aria-label={t('batch.filter')}>
          {renderFilter()}
          {TARGET_STATES.filter(
            one => one === state || states.includes(one),
          ).map(renderFilter)}
        </div>
        <ButtonRow style={{ marginTop: 4 }}>
          <Box width={240}>
            <ValuePicker
              label={t('list.column.owner')}
              value={owner}
              options={[
                ...new Set(Object.values(owners).flatMap(ref => ref ?? [])),
              ]
                .sort()
                .map(value => ({
                  value,
                  label: value.replace(/^group:(default\/)?/, ''),
                }))}
              onChange={setOwner}
            />
          </Box>
          {canSelect && (
            <SelectionActions
              batch={batch}
              targets={selected}
              onStarted={() => setChosen(new Set())}
            />
          )}
        </ButtonRow>
      </Box>
      <TargetTable
        launch={batch.launch}
        targets={shown}
        owners={owners}
        chosen={canSelect ? chosen : undefined}
        onToggle={entityRef =>
          setChosen(before => {
            const next = new Set(before);
            return next.delete(entityRef) ? next : next.add(entityRef);
          })
        }
      />
      {shown.length === 0 && <Box p={2}>{t('batch.noMatches')}</Box>}
    </Section>
  );
};
