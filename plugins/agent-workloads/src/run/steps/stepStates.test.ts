import type { NodeView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { sortByUrgency, countStates } from './stepStates';

const step = (id: string, phase: NodeView['phase']): NodeView => ({
  id,
  name: id,
  displayName: id,
  type: 'Pod',
  phase,
  children: [],
});

const STEPS = [
  step('a', 'Succeeded'),
  step('b', 'NotStarted'),
  step('c', 'Error'),
  step('d', 'Running'),
  step('e', 'Failed'),
  step('gate', 'Failed'),
];
const GATES = new Map([['gate', 'Approved' as const]]);

describe('the states of many steps', () => {
  it('are counted with the failed first', () => {
    expect(countStates(STEPS, GATES)).toEqual([
      { tone: 'failed', count: 2 },
      { tone: 'running', count: 1 },
      { tone: 'idle', count: 1 },
      { tone: 'ok', count: 2 },
    ]);
  });

  it('sort them with the failed first, else in their order', () => {
    expect(
      sortByUrgency(STEPS, GATES)
        .map(({ id }) => id)
        .join(),
    ).toBe('c,e,d,b,a,gate');
  });
});
