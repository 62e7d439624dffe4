import type {
  AttemptView,
  NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { type Cut, cutLongWaits } from './longWaits';
import { getStepState, type Tone } from '../../shared/theme/tone';

/** A part of a bar: one try of a step, or the time at a gate. In milliseconds after the start of the run. */
export type Span = {
  id: string;
  tone: Tone;
  from: number;
  /** Absent while it lasts. */
  to?: number;
};

/** A step or gate. It has no spans before its start. */
export type TimelineRow = { step: NodeView; spans: readonly Span[] };

export type Timeline = {
  /** The time where the axis begins. Absent if nothing has started. */
  start?: number;
  /** The last end, in milliseconds after the start. Absent while a step or gate is active. */
  end?: number;
  /** What the axis leaves out. */
  cuts: readonly Cut[];
  /** In the order of their start. Steps that have not started come last. */
  rows: readonly TimelineRow[];
};

type Times = Pick<NodeView, 'startedAt' | 'finishedAt'>;

/** Places the steps and gates of an attempt on a time axis. */
export function toTimeline({
  nodes,
  finishedAt,
}: Pick<AttemptView, 'nodes' | 'finishedAt'>): Timeline {
  const starts = nodes.flatMap(step =>
    listTries(step).flatMap(part => parseTime(part.startedAt) ?? []),
  );
  if (starts.length === 0) {
    return { rows: nodes.map(step => ({ step, spans: [] })), cuts: [] };
  }
  const start = starts.reduce((a, b) => Math.min(a, b));
  // A stopped run can leave steps without an end.
  const last = parseTime(finishedAt);
  const toSpans = (step: NodeView): Span[] =>
    listTries(step).flatMap(part => {
      const from = parseTime(part.startedAt);
      const to = parseTime(part.finishedAt) ?? last;
      return from === undefined
        ? []
        : {
            id: part.id,
            tone: part.tone,
            from: from - start,
            ...(to !== undefined && { to: Math.max(from, to) - start }),
          };
    });
  const rows = nodes
    .map(step => ({ step, spans: toSpans(step) }))
    .sort((a, b) => getRowStart(a) - getRowStart(b) || 0);
  const spans = rows.flatMap(row => row.spans);
  return {
    start,
    end: spans.reduce<number | undefined>(
      (end, { to }) =>
        end === undefined || to === undefined ? undefined : Math.max(end, to),
      0,
    ),
    cuts: cutLongWaits(spans.filter(({ tone }) => tone !== 'waiting')),
    rows,
  };
}

/** The tries of a retried step, or else the step itself. */
function listTries(step: NodeView): Array<Times & { id: string; tone: Tone }> {
  const { tries = [], blocked } = step;
  const { tone } = getStepState(step);
  if (step.type === 'Suspend' && tone !== 'skipped') {
    return [{ ...step, tone: 'waiting' }];
  }
  return tries.length > 1
    ? tries.map((each, i) => ({
        ...each,
        tone: getStepState({
          ...each,
          blocked: i === tries.length - 1 ? blocked : undefined,
        }).tone,
      }))
    : [{ ...step, tone }];
}

function parseTime(iso: string | undefined): number | undefined {
  return iso === undefined ? undefined : Date.parse(iso);
}

function getRowStart({ spans: [first] }: TimelineRow): number {
  return first?.from ?? Infinity;
}

const SECOND = 1000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;
/** Distances between marks on the axis. */
const TICK_INTERVALS = [
  ...[1, 2, 5, 10, 20, 30].map(n => n * SECOND),
  ...[1, 2, 5, 10, 20, 30].map(n => n * MINUTE),
  ...[1, 2, 3, 6, 12].map(n => n * HOUR),
  ...[1, 2, 7, 14].map(n => n * DAY),
];
const MAX_TICKS = 5;

/** Round times for the marks of an axis with this length. The first is 0. */
export function getAxisTicks(length: number): number[] {
  const distance =
    TICK_INTERVALS.find(each => length / each < MAX_TICKS) ??
    Math.ceil(length / MAX_TICKS / DAY) * DAY;
  return Array.from(
    { length: Math.floor(length / distance) + 1 },
    (_, i) => i * distance,
  );
}
