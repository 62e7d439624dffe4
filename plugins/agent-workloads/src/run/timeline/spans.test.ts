import type { NodeView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getAxisTicks, toTimeline } from './spans';

const at = (second: number) => new Date(second * 1000).toISOString();

const aStep = (id: string, change: Partial<NodeView> = {}): NodeView => ({
  id,
  name: `run.${id}`,
  displayName: id,
  type: 'Pod',
  phase: 'Succeeded',
  children: [],
  ...change,
});

const ran = (from: number, to?: number): Partial<NodeView> => ({
  startedAt: at(from),
  finishedAt: to === undefined ? undefined : at(to),
});

const GATE = { type: 'Suspend', phase: 'Succeeded' } as const;

describe('toTimeline', () => {
  it.each<{
    why: string;
    nodes: NodeView[];
    finishedAt?: string;
    rows: Array<[id: string, ...spans: string[]]>;
    end?: number;
  }>([
    {
      why: 'rows are in the order of their start, and those not started are last',
      nodes: [
        aStep('later', { phase: 'NotStarted' }),
        aStep('second', ran(15, 40)),
        aStep('first', ran(10, 20)),
      ],
      rows: [['first', 'ok 0-10'], ['second', 'ok 5-30'], ['later']],
      end: 30,
    },
    {
      why: 'the axis has no end while a step is active',
      nodes: [
        aStep('done', ran(0, 5)),
        aStep('active', { phase: 'Running', ...ran(5) }),
      ],
      rows: [
        ['done', 'ok 0-5'],
        ['active', 'running 5-'],
      ],
    },
    {
      why: 'each try is a part of the bar',
      nodes: [
        aStep('retried', {
          ...ran(0, 30),
          tries: [
            { id: 'a', phase: 'Failed', startedAt: at(0), finishedAt: at(10) },
            {
              id: 'b',
              phase: 'Succeeded',
              startedAt: at(20),
              finishedAt: at(30),
            },
          ],
        }),
      ],
      rows: [['retried', 'failed 0-10', 'ok 20-30']],
      end: 30,
    },
    {
      why: 'the time at a gate is waiting time, also after its end',
      nodes: [aStep('gate', { ...GATE, ...ran(0, 90) })],
      rows: [['gate', 'waiting 0-90']],
      end: 90,
    },
    {
      why: 'nobody waited at a gate that the run left out',
      nodes: [aStep('gate', { ...GATE, phase: 'Omitted', ...ran(5, 5) })],
      rows: [['gate', 'skipped 0-0']],
      end: 0,
    },
    {
      why: 'a blocked step shows since when it can’t start',
      nodes: [
        aStep('stuck', {
          phase: 'Pending',
          blocked: { message: 'There is no such image' },
          ...ran(3),
        }),
      ],
      rows: [['stuck', 'blocked 0-']],
    },
    {
      why: 'a stopped run ends the steps that Argo left open',
      nodes: [aStep('left', { phase: 'Failed', ...ran(0) })],
      finishedAt: at(7),
      rows: [['left', 'failed 0-7']],
      end: 7,
    },
    {
      why: 'there is no axis before the first start',
      nodes: [aStep('planned', { phase: 'NotStarted' })],
      rows: [['planned']],
    },
  ])('$why', ({ nodes, finishedAt, rows, end }) => {
    const timeline = toTimeline({ nodes, finishedAt });
    const seconds = (ms?: number) => (ms === undefined ? '' : ms / 1000);
    const seen = timeline.rows.map(({ step, spans }) => [
      step.id,
      ...spans.map(
        ({ tone, from, to }) => `${tone} ${seconds(from)}-${seconds(to)}`,
      ),
    ]);
    expect(seen).toEqual(rows);
    expect(timeline.end).toBe(end === undefined ? undefined : end * 1000);
  });
});

describe('getAxisTicks', () => {
  const MINUTE = 60_000;
  it.each([
    ['nothing', 0, [0]],
    ['4 minutes', 4 * MINUTE, [0, 1, 2, 3, 4].map(n => n * MINUTE)],
    ['9 minutes', 9 * MINUTE, [0, 2, 4, 6, 8].map(n => n * MINUTE)],
    ['3 days', 72 * 60 * MINUTE, [0, 1, 2, 3].map(n => n * 24 * 60 * MINUTE)],
  ])('are few and round for %s', (_, length, marks) => {
    expect(getAxisTicks(length)).toEqual(marks);
  });

  it('are few for a run of many months', () => {
    expect(getAxisTicks(1e11).length).toBeLessThanOrEqual(6);
  });
});
