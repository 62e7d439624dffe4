import { memo } from 'react';
import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Links } from '../shared/hooks/useLinks';
import { ListRow, useListStyles } from './ListRow';
import { RunProblem, RunState } from './RunState';
import { TargetName } from './TargetName';
import { Moment } from '../shared/components/Times';
import { useText } from '../shared/hooks/useText';

/** Memoized, so that only changed runs render again. */
const Run = memo(({ run, links }: { run: WorkloadSummary; links: Links }) => (
  <ListRow
    title={run.objective}
    to={links.workload(run)}
    end={<RunState run={run} links={links} />}
  >
    <div className={useListStyles().quiet}>
      <TargetName of={run} />
      <span>{run.name}</span> · <Moment at={run.createdAt} short />
    </div>
    <RunProblem run={run} />
  </ListRow>
));

/** A list of runs for cards and narrow screens. */
export const RunList = (props: {
  runs: readonly WorkloadSummary[];
  links: Links;
}) => (
  <ul className={useListStyles().list} aria-label={useText()('list.table')}>
    {props.runs.map(run => (
      <Run
        key={`${run.cluster}/${run.uid}/${run.attempt}`}
        run={run}
        links={props.links}
      />
    ))}
  </ul>
);
