import { useEffect, useRef, useState } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import CollapseIcon from '@material-ui/icons/ExpandLess';
import ExpandIcon from '@material-ui/icons/ExpandMore';
import {
  type NodeView,
  toSearchText,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Muted } from '../../shared/components/Muted';
import { SearchField } from '../../shared/components/SearchField';
import { Elapsed } from '../../shared/components/Times';
import { getStepTitle } from '../../shared/format/stepTitle';
import { useShowMore } from '../../shared/hooks/useShowMore';
import { useText } from '../../shared/hooks/useText';
import { formatRetry } from './formatRetry';
import { type StepBox, toSingleBox } from './stepBoxes';
import { StepRow } from './StepRow';
import { countStates, type GateStates, sortByUrgency } from './stepStates';

const PAGE_SIZE = 100;
/** An open loop starts with few items, so that the steps after it stay in view. */
const FIRST_ITEMS = 5;
const SEARCH_THRESHOLD = 10;

const useStyles = makeStyles(theme => ({
  frame: { overflow: 'auto', marginTop: theme.spacing(1.5) },
  head: { padding: theme.spacing(1, 2, 0), '& > *': { width: '100%' } },
  list: { listStyle: 'none', margin: 0, padding: 0 },
  more: { textAlign: 'center' },
}));

type Props = {
  boxes: readonly StepBox[];
  gates: GateStates;
  /** ID of the open step. */
  chosen?: string;
  onChoose(id: string): void;
};

/** The steps of a run with their states. Those that share a box in the graph share a row. */
export const StepList = (props: Props & { maxHeight: string | number }) => {
  const { boxes, gates, chosen } = props;
  const t = useText();
  const classes = useStyles();
  const [text, setText] = useState('');
  const frame = useRef<HTMLDivElement>(null);
  useEffect(() => revealChosenRow(frame.current), [chosen]);
  const steps = boxes.flatMap(box => box.steps);
  const term = toSearchText(text);
  const isMatch = (step: NodeView) =>
    [getStepTitle(step), step.displayName].some(name =>
      toSearchText(name).includes(term),
    );
  const rows = term
    ? sortByUrgency(steps.filter(isMatch), gates).map(toSingleBox)
    : boxes;
  return (
    <>
      {steps.length > SEARCH_THRESHOLD && (
        <div className={classes.head}>
          <SearchField
            label={t('workload.graph.search')}
            value={text}
            onChange={setText}
          />
        </div>
      )}
      <div
        ref={frame}
        className={classes.frame}
        style={{ maxHeight: props.maxHeight }}
      >
        <Rows {...props} boxes={rows} label={t('workload.graph.label')} />
        {rows.length === 0 && (
          <Muted as="div" style={{ padding: '0 16px 16px' }}>
            {t('workload.graph.notFound')}
          </Muted>
        )}
      </div>
    </>
  );
};

function Rows(props: Props & { label: string; first?: number }) {
  const { boxes, chosen } = props;
  const classes = useStyles();
  const { shown, moreButton } = useShowMore(boxes, PAGE_SIZE, props.first);
  const rows = boxes.filter(
    ({ steps }, index) =>
      index < shown.length || steps.some(({ id }) => id === chosen),
  );
  return (
    <>
      <ul className={classes.list} aria-label={props.label}>
        {rows.map(box => (
          <li key={box.id}>
            {box.steps.length > 1 ? (
              <FoldedSteps {...props} box={box} />
            ) : (
              box.steps.map(step => (
                <OneStep key={step.name} {...props} step={step} />
              ))
            )}
          </li>
        ))}
      </ul>
      {moreButton && <div className={classes.more}>{moreButton}</div>}
    </>
  );
}

function OneStep({
  step,
  gates,
  chosen,
  onChoose,
}: Props & { step: NodeView }) {
  const t = useText();
  return (
    <StepRow
      name={getStepTitle(step)}
      step={step}
      gate={gates.get(step.id)}
      aside={
        step.startedAt && <Elapsed from={step.startedAt} to={step.finishedAt} />
      }
      note={step.blocked?.message ?? formatRetry(t, step)}
      aria-pressed={step.id === chosen}
      onClick={() => onChoose(step.id)}
    />
  );
}

/** Opens by itself while it has the open step. The failed steps come first. */
function FoldedSteps(props: Props & { box: StepBox }) {
  const { box, gates, chosen } = props;
  const t = useText();
  const hasChosen = box.steps.some(({ id }) => id === chosen);
  const [choice, setChoice] = useState<{ isOpen: boolean; chosen?: string }>();
  const isOpen =
    hasChosen && choice?.chosen !== chosen ? true : (choice?.isOpen ?? false);
  const steps = sortByUrgency(box.steps, gates);
  const [first] = steps;
  const counts = countStates(steps, gates);
  const [urgent] = counts;
  if (!first || !urgent) return null;
  const Icon = isOpen ? CollapseIcon : ExpandIcon;
  return (
    <>
      <StepRow
        name={t('workload.graph.many', {
          name: box.name,
          number: String(steps.length),
        })}
        step={first}
        gate={gates.get(first.id)}
        aside={
          <>
            {counts.length > 1 &&
              t(`workload.graph.count.${urgent.tone}`, {
                number: String(urgent.count),
              })}
            <Icon fontSize="small" />
          </>
        }
        aria-expanded={isOpen}
        onClick={() => setChoice({ isOpen: !isOpen, chosen })}
      />
      {isOpen && (
        <Rows
          {...props}
          boxes={steps.map(toSingleBox)}
          label={box.name}
          first={
            urgent.tone === 'failed'
              ? Math.min(Math.max(urgent.count, FIRST_ITEMS), PAGE_SIZE)
              : FIRST_ITEMS
          }
        />
      )}
    </>
  );
}

/** Scrolls only the list. `scrollIntoView` would also move the page whenever a run goes on to its next step. */
function revealChosenRow(frame: HTMLElement | null): void {
  const row = frame?.querySelector('[aria-pressed=true]');
  if (!frame || !row) return;
  const outer = frame.getBoundingClientRect();
  const { top, bottom } = row.getBoundingClientRect();
  frame.scrollTop +=
    Math.min(top - outer.top, 0) || Math.max(bottom - outer.bottom, 0);
}
