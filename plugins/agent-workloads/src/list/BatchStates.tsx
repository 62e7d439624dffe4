import {
  SHOWN_STATES,
  type WorkloadPage,
  type WorkloadSummary,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ButtonRow } from '../shared/components/ButtonRow';
import { StatusLabel } from '../shared/components/StatusLabel';
import { useText } from '../shared/hooks/useText';
import { getStateText, getRunTone } from '../shared/theme/tone';

export type BatchCounts = NonNullable<WorkloadPage['batches']>;

/** The batch that a row stands for, if the list groups them. */
export function findBatch(
  { batch: id }: WorkloadSummary,
  batches: BatchCounts = [],
): { id: string; total: number; counts: BatchCounts } | undefined {
  const counts = SHOWN_STATES.flatMap(state =>
    batches.filter(one => one.id === id && one.state === state),
  );
  const total = counts.reduce((sum, { count }) => sum + count, 0);
  return id && total > 0 ? { id, total, counts } : undefined;
}

/** How many workloads of a batch are in each state. */
export const BatchStates = (props: {
  run: WorkloadSummary;
  batches?: BatchCounts;
}) => {
  const t = useText();
  return (
    <ButtonRow gap={4}>
      {findBatch(props.run, props.batches)?.counts.map(
        ({ state, count }, at) => {
          const run = { ...props.run, standing: state, wait: undefined };
          return (
            <StatusLabel key={at} tone={getRunTone(run)}>
              {t(getStateText(run))} {count}
            </StatusLabel>
          );
        },
      )}
    </ButtonRow>
  );
};
