import { useEffect, useMemo, useRef, useState } from 'react';
import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import {
  toSearchText,
  type NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { GateStates } from './stepStates';
import { BlockedText } from './BlockedText';
import { formatRetry } from './formatRetry';
import { StepStateIcon } from './StepStateIcon';
import { SearchField } from '../../shared/components/SearchField';
import { Elapsed } from '../../shared/components/Times';
import { useText } from '../../shared/hooks/useText';
import { getStepTitle } from '../../shared/format/stepTitle';

/** The number of steps that are shown at first, and added by each "show more". */
const PAGE_SIZE = 100;
const SEARCH_THRESHOLD = 10;

const useStyles = makeStyles(theme => ({
  frame: { overflow: 'auto', marginTop: theme.spacing(1.5) },
  head: { padding: theme.spacing(1, 2), '& > *': { width: '100%' } },
  list: { listStyle: 'none', margin: 0, padding: 0 },
  step: {
    display: 'flex',
    flexWrap: 'wrap',
    alignItems: 'center',
    gap: theme.spacing(0.5, 1),
    width: '100%',
    padding: theme.spacing(1, 2),
    font: 'inherit',
    fontSize: '0.875rem',
    textAlign: 'left',
    cursor: 'pointer',
    color: theme.palette.text.primary,
    background: 'none',
    border: 0,
    borderTop: `1px solid ${theme.palette.divider}`,
    // No grey background on hover: it would reduce the contrast of the states.
    '&:hover > :first-child': { textDecoration: 'underline' },
    '&[aria-pressed=true]': {
      boxShadow: `inset 4px 0 ${theme.palette.primary.main}`,
    },
    '&:focus-visible': {
      outline: `3px solid ${theme.palette.primary.main}`,
      outlineOffset: -3,
    },
  },
  name: {
    display: '-webkit-box',
    WebkitBoxOrient: 'vertical',
    WebkitLineClamp: 2,
    overflow: 'hidden',
    flex: '1 1 0',
    minWidth: 0,
    fontWeight: 600,
    overflowWrap: 'anywhere',
  },
  // Screen readers still get the name first.
  state: { display: 'flex', order: -1, fontSize: '1rem' },
  blocked: { flexBasis: '100%', overflowWrap: 'anywhere' },
  time: {
    color: theme.palette.text.secondary,
    fontVariantNumeric: 'tabular-nums',
  },
  more: { display: 'block', margin: theme.spacing(1, 'auto') },
  none: { padding: theme.spacing(1, 2, 2) },
}));

type Props = {
  steps: readonly NodeView[];
  gates: GateStates;
  label: string;
  /** Id of the chosen step. */
  chosen?: string;
  maxHeight: string | number;
  onChoose(id: string): void;
};

/** A list of steps with their states and a search field. */
export const StepList = (props: Props) => {
  const { steps, gates, chosen } = props;
  const t = useText();
  const classes = useStyles();
  const [text, setText] = useState('');
  const [limit, setLimit] = useState(PAGE_SIZE);
  const matches = useMemo(() => {
    const term = toSearchText(text);
    return steps.filter(step =>
      [getStepTitle(step), step.displayName].some(name =>
        toSearchText(name).includes(term),
      ),
    );
  }, [steps, text]);
  const frame = useRef<HTMLDivElement>(null);
  useEffect(() => revealChosenRow(frame.current), [chosen]);
  const shown = matches.filter(
    ({ id }, index) => index < limit || id === chosen,
  );
  return (
    <div
      ref={frame}
      className={classes.frame}
      style={{ maxHeight: props.maxHeight }}
    >
      {steps.length > SEARCH_THRESHOLD && (
        <div className={classes.head}>
          <SearchField
            label={t('workload.graph.search')}
            value={text}
            onChange={setText}
          />
        </div>
      )}
      <ul className={classes.list} aria-label={props.label}>
        {shown.map(step => {
          const retry = formatRetry(t, step);
          return (
            <li key={step.name}>
              <button
                type="button"
                className={classes.step}
                aria-pressed={step.id === chosen}
                onClick={() => props.onChoose(step.id)}
              >
                <span className={classes.name}>{getStepTitle(step)}</span>{' '}
                <StepStateIcon
                  step={step}
                  gate={gates.get(step.id)}
                  className={classes.state}
                />{' '}
                <span className={classes.time}>
                  <Elapsed from={step.startedAt} to={step.finishedAt} />
                </span>
                {step.blocked && (
                  <span className={classes.blocked}>
                    <BlockedText blocked={step.blocked} />
                  </span>
                )}
                {retry && <span className={classes.blocked}>{retry}</span>}
              </button>
            </li>
          );
        })}
      </ul>
      {matches.length === 0 && (
        <Typography color="textSecondary" className={classes.none}>
          {t('workload.graph.notFound')}
        </Typography>
      )}
      {matches.length > shown.length && (
        <Button
          className={classes.more}
          onClick={() => setLimit(limit + PAGE_SIZE)}
        >
          {t('workload.graph.more', {
            number: String(matches.length - shown.length),
          })}
        </Button>
      )}
    </div>
  );
};

/** Scrolls only the list. `scrollIntoView` would also move the page whenever a run goes on to its next step. */
function revealChosenRow(frame: HTMLElement | null): void {
  const row = frame?.querySelector('[aria-pressed=true]');
  if (!frame || !row) return;
  const outer = frame.getBoundingClientRect();
  const { top, bottom } = row.getBoundingClientRect();
  frame.scrollTop +=
    Math.min(top - outer.top, 0) || Math.max(bottom - outer.bottom, 0);
}
