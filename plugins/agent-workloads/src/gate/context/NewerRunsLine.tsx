import { useState } from 'react';
import Link from '@material-ui/core/Link';
import type { WorkloadRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Facts } from '../../shared/components/Facts';
import { OneLine } from '../../shared/components/OneLine';
import { useText } from '../../shared/hooks/useText';
import { hasPassed, type NewerRun } from './newerRuns';
import { NewerRunText } from './NewerRunText';

/** Names every run that passed the gate, or else the first that waits. It unfolds to all runs, with their values. */
export const NewerRunsLine = (props: {
  workload: WorkloadRef;
  runs: readonly NewerRun[];
  isAlwaysOpen?: boolean;
}) => {
  const { workload, runs, isAlwaysOpen = false } = props;
  const t = useText();
  const [isOpen, setOpen] = useState(isAlwaysOpen);
  const passed = runs.filter(hasPassed);
  const named = passed.length > 0 ? passed : runs.slice(0, 1);
  const count = runs.length - named.length;
  const more =
    count > 0
      ? t('gate.newer.others', { number: String(count) })
      : t('gate.newer.more');
  const show = (run: NewerRun, values: 'full' | 'short' | 'none') => (
    <>
      <strong>{t(`gate.newer.label.${run.order ?? 'Newer'}`)}</strong>{' '}
      <NewerRunText workload={workload} run={run} values={values} />
    </>
  );
  // Several names wrap, because cutting one off would hide a warning.
  const Line = isOpen || named.length > 1 ? 'div' : OneLine;
  return (
    <div style={{ display: 'flex', alignItems: 'baseline', columnGap: 8 }}>
      <Line style={{ flex: 1, minWidth: 0 }}>
        {isOpen ? (
          runs.map((run, index) => (
            <div
              key={run.uid ? `${run.uid}/${run.attempt}` : index}
              style={{ marginTop: index > 0 ? 6 : 0 }}
            >
              {show(run, 'full')}
            </div>
          ))
        ) : (
          <Facts
            items={named.map(run =>
              show(run, named.length > 1 ? 'none' : 'short'),
            )}
          />
        )}
      </Line>
      {!isAlwaysOpen && (
        <Link
          component="button"
          color="inherit"
          underline="always"
          style={{ font: 'inherit', flexShrink: 0, minHeight: 24 }}
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >
          {isOpen ? t('gate.newer.less') : more}
        </Link>
      )}
    </div>
  );
};
