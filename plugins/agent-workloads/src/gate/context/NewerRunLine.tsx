import { useState } from 'react';
import Link from '@material-ui/core/Link';
import type { WorkloadRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { OneLine } from '../../shared/components/OneLine';
import { useText } from '../../shared/hooks/useText';
import type { NewerRun } from './newerRuns';
import { NewerRunText } from './NewerRunText';

/** A newer run in one line, which unfolds to all the values that differ. */
export const NewerRunLine = (props: {
  workload: WorkloadRef;
  run: NewerRun;
}) => {
  const t = useText();
  const [isOpen, setOpen] = useState(false);
  const Line = isOpen ? 'div' : OneLine;
  return (
    <div style={{ display: 'flex', alignItems: 'baseline', columnGap: 8 }}>
      <Line style={{ flex: 1, minWidth: 0 }}>
        <strong>{t('gate.newer.label')}</strong>{' '}
        <NewerRunText {...props} isOneLine={!isOpen} />
      </Line>
      <Link
        component="button"
        color="inherit"
        underline="always"
        style={{ font: 'inherit', flexShrink: 0, minHeight: 24 }}
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        {t(isOpen ? 'gate.newer.less' : 'gate.newer.more')}
      </Link>
    </div>
  );
};
