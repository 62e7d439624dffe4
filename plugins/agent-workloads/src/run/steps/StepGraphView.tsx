import { useCallback, useLayoutEffect, useMemo, useRef } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import { useStableValue } from '../../shared/hooks/useStableValue';
import { isEqual } from '../../shared/isEqual';
import { usePanAndZoom } from './usePanAndZoom';
import { useViewport, type Viewport } from './useViewport';
import { layOut } from './layeredLayout';
import type { StepBox, StepBoxes } from './stepBoxes';
import {
  getBoxArea,
  type Direction,
  draw,
  type Drawing,
  type DrawnLine,
  isGate,
  intersects,
} from './stepGraph';
import { countStates, type GateStates } from './stepStates';
import { getStepState } from '../../shared/theme/tone';
import { formatRetry } from './formatRetry';
import { StepLines } from './StepLines';
import { StepNode } from './StepNode';
import { type Text, useText } from '../../shared/hooks/useText';
import { ZoomButtons } from './ZoomButtons';

const useStyles = makeStyles(theme => ({
  frame: {
    position: 'relative',
    display: 'flex',
    flexDirection: 'column',
    minHeight: 0,
    background: `radial-gradient(${theme.palette.divider} 1px, transparent 1px) 0 0 / 20px 20px`,
  },
  scroller: {
    overflow: 'auto',
    overscrollBehaviorX: 'contain',
    cursor: 'grab',
    '&:active': { cursor: 'grabbing' },
  },
  drawing: { position: 'relative', margin: '0 auto', overflow: 'hidden' },
  scaled: { position: 'absolute', transformOrigin: '0 0' },
}));

type Props = {
  steps: StepBoxes;
  gates: GateStates;
  direction: Direction;
  /** Id of the chosen box. */
  chosen?: string;
  /** Id of the step at which the run is. */
  current?: string;
  maxHeight: string;
  onChoose(id: string): void;
};

/** Draws all steps of a run with their live states. */
export const StepGraphView = (props: Props) => {
  const { steps, gates, direction, chosen, onChoose } = props;
  const t = useText();
  const classes = useStyles();
  const drawing = useDrawing(steps, direction);
  const scroller = useRef<HTMLDivElement>(null);
  const viewport = useViewport(scroller, drawing);
  const { zoom, area } = viewport;
  usePanAndZoom(scroller, viewport.zoomBy);
  useReveal(props, drawing, viewport);
  const lines = useMemo(
    () => drawing.lines.filter(line => intersects(line.area, area)),
    [drawing, area],
  );
  const live = useStableValue(
    steps.boxes.map(({ steps: all }) =>
      all.some(({ phase }) => phase === 'Running'),
    ),
    isEqual,
  );
  const isLive = useCallback(
    (line: DrawnLine) => live[line.to] ?? false,
    [live],
  );
  const { width, height } = drawing;
  return (
    <div className={classes.frame}>
      <div
        ref={scroller}
        className={classes.scroller}
        style={{ maxHeight: props.maxHeight }}
        role="group"
        aria-label={t('workload.graph.label')}
      >
        <div
          className={classes.drawing}
          style={{ width: width * zoom, height: height * zoom }}
        >
          <div
            className={classes.scaled}
            style={{ width, height, transform: `scale(${zoom})` }}
          >
            <StepLines
              width={width}
              height={height}
              lines={lines}
              isLive={isLive}
            />
            {steps.boxes.map((box, i) => {
              const corner = drawing.corners[i];
              return corner && intersects(getBoxArea(corner), area) ? (
                <StepNode
                  key={box.id}
                  {...corner}
                  {...formatBox(t, box, gates)}
                  chosen={box.id === chosen}
                  onChoose={onChoose}
                />
              ) : null;
            })}
          </div>
        </div>
      </div>
      {viewport.scrolls && <ZoomButtons viewport={viewport} />}
    </div>
  );
};

/** Positions of all boxes. They change only if the steps or lines change, not with each new state. */
function useDrawing(steps: StepBoxes, direction: Direction): Drawing {
  const lines = useStableValue(steps.lines, isEqual);
  const count = steps.boxes.length;
  const layout = useMemo(() => layOut(count, lines), [count, lines]);
  return useMemo(() => draw(layout, direction), [layout, direction]);
}

/** Shows the chosen box. Without one, follows the run until the user moves the drawing. */
function useReveal(props: Props, drawing: Drawing, viewport: Viewport): void {
  const { steps, chosen, current } = props;
  const index = steps.boxes.findIndex(box =>
    chosen ? box.id === chosen : box.steps.some(({ id }) => id === current),
  );
  const corner = drawing.corners[index];
  const shownChoice = useRef<string>();
  // After each render, because the frame's size and the zoom settle only after the first.
  useLayoutEffect(() => {
    const isNewChoice = chosen !== undefined && chosen !== shownChoice.current;
    shownChoice.current = chosen;
    if (corner && (isNewChoice || !viewport.wasMoved()))
      viewport.reveal(getBoxArea(corner));
  });
}

function formatBox(t: Text, box: StepBox, gates: GateStates) {
  const [step] = box.steps;
  if (step && box.steps.length === 1) {
    const state = getStepState(step, gates.get(step.id));
    return {
      id: step.id,
      name: box.name,
      variant: isGate(step) ? ('gate' as const) : undefined,
      tone: state.tone,
      state: t(state.text),
      startedAt: step.startedAt,
      finishedAt: step.finishedAt,
      rest: step.blocked?.message ?? formatRetry(t, step),
    };
  }
  const [first, ...others] = countStates(box.steps, gates).map(
    ({ tone, count }) => ({
      tone,
      words: t(`workload.graph.count.${tone}`, { number: String(count) }),
    }),
  );
  return {
    id: box.id,
    name: t('workload.graph.many', {
      name: box.name,
      number: String(box.steps.length),
    }),
    variant: 'many' as const,
    tone: first?.tone ?? ('idle' as const),
    state: first?.words ?? '',
    rest: others.map(({ words }) => words).join(', '),
  };
}
