import { memo, type ReactNode, useMemo } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import type {
  AttemptView,
  NodeView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useStructuralMemo } from '../../shared/hooks/useStableValue';
import { useTimeFormat } from '../../shared/hooks/useTimeFormat';
import {
  type Change,
  diffValues,
  compareAttempts,
  type Difference,
  compareDurations,
  type StepPair,
} from './compareAttempts';
import type { GateStates } from '../steps/stepStates';
import { useGateStates } from '../steps/useGateStates';
import { Await } from '../../shared/components/Await';
import { useAttempt } from '../../shared/hooks/useWorkload';
import { TruncatedText } from '../../shared/components/TruncatedText';
import { StateLabel } from '../../shared/components/PhaseLabel';
import { PlainState } from './PlainState';
import { StepDuration } from './StepDuration';
import { useRowStyles } from './stepRows';
import { useRunValues } from './useRunValues';
import { QuotingText, RefText } from '../../shared/components/RefText';
import { spellOutHidden } from '../../shared/format/hiddenCharacters';
import { useText } from '../../shared/hooks/useText';

const useStyles = makeStyles(theme => ({
  row: {
    gridTemplateColumns: '220px repeat(3, minmax(0, 1fr))',
    gridTemplateAreas: '"name shown other difference"',
    [theme.breakpoints.down('sm')]: {
      gridTemplateColumns: 'repeat(2, minmax(0, 1fr))',
      gridTemplateAreas: '"name name" "shown other" "difference difference"',
    },
  },
  shown: { gridArea: 'shown' },
  other: { gridArea: 'other' },
  difference: { gridArea: 'difference' },
  value: { fontFamily: 'monospace', fontSize: '0.8125rem' },
}));

/** `memo`, because a run can have a thousand steps. */
const PairRow = memo(
  (props: {
    pair: StepPair;
    gates: GateStates;
    otherGates: GateStates;
    difference: string;
  }) => {
    const { pair, gates, otherGates, difference } = props;
    const renderCell = (step: NodeView | undefined, states: GateStates) =>
      step && (
        <>
          <PlainState step={step} gate={states.get(step.id)} />{' '}
          {step.startedAt && <StepDuration step={step} />}
        </>
      );
    return (
      <Row
        name={pair.displayName}
        shown={renderCell(pair.shown, gates)}
        other={renderCell(pair.other, otherGates)}
        difference={difference}
      />
    );
  },
);

/** One column of a comparison. */
export type Side = {
  workload: WorkloadDetail;
  view: AttemptView;
  heading: ReactNode;
  /** Said of a step that only this side has. */
  onlyHere: string;
};

/** Two attempts side by side: their steps, and which images, values and outputs differ. Loads the other one. */
export const AttemptComparison = (props: {
  shown: Side;
  other: Omit<Side, 'view'> & { attempt: number };
}) => {
  const { other } = props;
  const t = useText();
  return (
    <Await
      query={useAttempt(other.workload, other.attempt)}
      errorTitle={t('workload.graph.failed')}
      skeleton={240}
    >
      {view => <Table {...props} other={{ ...other, view }} />}
    </Await>
  );
};

function Table(props: { shown: Side; other: Side }) {
  const [shown, other] = [props.shown.view, props.other.view];
  const gates = useGateStates(props.shown.workload, shown.attempt);
  const otherGates = useGateStates(props.other.workload, other.attempt);
  const t = useText();
  const rows = useRowStyles();
  const both = useMemo(() => [shown, other] as const, [shown, other]);
  const { images, inputs, outputs, pairs } = useStructuralMemo(
    both,
    compareAttempts,
  );
  const values = useRunValues(props.shown.workload, shown);
  const others = useRunValues(props.other.workload, other);
  const isIncomplete = both.some(view => view.parametersProblem);
  const entered = [
    ...diffValues(values.instructions, others.instructions),
    ...diffValues(values.parameters, others.parameters).filter(
      ({ name }) =>
        !isIncomplete ||
        (values.parameters.has(name) && others.parameters.has(name)),
    ),
  ];
  // A run passes its values on to its steps, so don't list the same change twice.
  const isNotYetListed = (change: Change) =>
    !entered.some(
      each =>
        each.shown === change.shown &&
        each.other === change.other &&
        (!change.isUnknown || each.name === change.name),
    );
  const formatDifference = useDifference(props);
  const renderTotal = (attempt: AttemptView) => (
    <>
      <StateLabel run={attempt} /> <StepDuration step={attempt} />
    </>
  );
  return (
    <div
      role="table"
      aria-label={t('workload.timeline.comparison')}
      className={rows.table}
    >
      <Row
        head
        name={t('workload.timeline.column.name')}
        shown={props.shown.heading}
        other={props.other.heading}
        difference={t('workload.timeline.column.difference')}
      />
      <Row
        name={t('workload.timeline.total')}
        shown={renderTotal(shown)}
        other={renderTotal(other)}
        difference={formatDifference(compareDurations(both))}
      />
      {values.message !== others.message && (
        <Row
          name={t('workload.timeline.end')}
          shown={values.message && <QuotingText text={values.message} />}
          other={others.message && <QuotingText text={others.message} />}
          difference=""
        />
      )}
      {(values.problem ?? others.problem) && (
        <Row
          name={t('workload.timeline.notCompared')}
          shown={values.problem && <RefText text={values.problem} />}
          other={others.problem && <RefText text={others.problem} />}
          difference=""
        />
      )}
      <Changes kind="image" changes={images} />
      <Changes
        kind="input"
        changes={[...entered, ...inputs.filter(isNotYetListed)]}
      />
      <Changes
        kind="action"
        changes={diffValues(values.actions, others.actions)}
      />
      <Changes kind="output" changes={outputs} />
      {pairs.map(pair => (
        <PairRow
          key={pair.key}
          pair={pair}
          gates={gates}
          otherGates={otherGates}
          difference={formatDifference(
            compareDurations([pair.shown, pair.other]),
          )}
        />
      ))}
    </div>
  );
}

function useDifference(sides: Record<'shown' | 'other', Side>) {
  const t = useText();
  const timeFormat = useTimeFormat();
  return (difference: Difference | undefined): string => {
    if (!difference) {
      return '';
    }
    if (difference.kind === 'only') {
      return sides[difference.in].onlyHere;
    }
    const duration = timeFormat.duration(difference.ms);
    return t(`workload.timeline.${difference.kind}`, { duration });
  };
}

function Row(props: {
  head?: boolean;
  name: ReactNode;
  shown: ReactNode;
  other: ReactNode;
  difference: ReactNode;
}) {
  const { head } = props;
  const rows = useRowStyles();
  const classes = useStyles();
  return (
    <div
      role="row"
      className={`${rows.row} ${head ? rows.heads : ''} ${classes.row}`}
    >
      <div
        role={head ? 'columnheader' : 'rowheader'}
        className={`${rows.name} ${head ? rows.wideOnly : ''}`}
      >
        {props.name}
      </div>
      {(['shown', 'other', 'difference'] as const).map(column => (
        <div
          key={column}
          role={head ? 'columnheader' : 'cell'}
          className={classes[column]}
        >
          {props[column] ?? '–'}
        </div>
      ))}
    </div>
  );
}

function Changes(props: {
  kind: 'image' | 'input' | 'output' | 'action';
  changes: ReadonlyArray<Change & { step?: string }>;
}) {
  const t = useText();
  const describe = (step?: string, isUnknown?: boolean) => {
    if (isUnknown) return t('workload.timeline.unknown');
    return step
      ? t('workload.timeline.changedIn', { step })
      : t('workload.timeline.changed');
  };
  return (
    <>
      {props.changes.map(({ step, name, shown, other, isUnknown }) => (
        <Row
          key={`${step}/${name}`}
          name={t(`workload.timeline.${props.kind}`, { name })}
          shown={<Value text={shown} />}
          other={<Value text={other} />}
          difference={describe(step, isUnknown)}
        />
      ))}
    </>
  );
}

function Value({ text = '–' }: { text?: string }) {
  const classes = useStyles();
  return (
    <span className={classes.value}>
      <TruncatedText text={spellOutHidden(text)} lines={3} />
    </span>
  );
}
