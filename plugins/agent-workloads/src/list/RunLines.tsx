import type { ReactNode } from 'react';
import {
  formatScheduledTime,
  type WorkloadSummary,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Link } from '@backstage/core-components';
import { Facts } from '../shared/components/Facts';
import { useLinks } from '../shared/hooks/useLinks';
import { getStateText } from '../shared/theme/tone';
import { useText } from '../shared/hooks/useText';
import { CronRuns, isFolded } from './CronRuns';
import { RowFacts } from './RowFacts';
import { RowLines } from './RowLines';
import type { RowValues } from './rowValues';
import { getRunName, getRunTitle } from './runTitle';
import { ValueFacts } from './ValueFacts';

export type RowRun = Pick<
  WorkloadSummary,
  'cluster' | 'namespace' | 'name' | 'objective'
> &
  Partial<WorkloadSummary>;

/** The two lines of a run, in a table or a list. */
export const RunLines = (props: {
  run: RowRun;
  /** Default: `getRunTitle`, or the job's name if the row stands for several runs. */
  title?: string;
  /** Default: the run's page. */
  to?: string;
  values?: RowValues;
  facts: readonly ReactNode[];
  note?: ReactNode;
}) => {
  const { run, values, facts, note } = props;
  const t = useText();
  const links = useLinks();
  const { attempt, state, standing } = run.matchedAttempt ?? {};
  const details = [
    attempt !== undefined && (
      <Link
        to={links.workload(run, 'overview', { attempt })}
        underline="always"
      >
        {t('list.matchedAttempt', { attempt: String(attempt) })}
      </Link>
    ),
    // The row's own state is that of the latest attempt.
    state && t(getStateText({ state, standing })),
    isFolded(run) && formatScheduledTime(run),
    isFolded(run) && <CronRuns run={run} />,
    values && values.size > 0 && <ValueFacts values={values} />,
  ];
  return (
    <RowLines
      title={
        props.title ?? (isFolded(run) ? getRunName(run) : getRunTitle(run))
      }
      to={props.to ?? links.workload(run)}
      facts={<RowFacts as="span" target={run.target} items={facts} />}
      details={details.some(Boolean) && <Facts items={details} />}
      note={note}
    />
  );
};
