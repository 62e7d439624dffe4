import type { NodeView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  describeBlockedStep,
  findBlockerOtherThanLock,
  findLastingBlocker,
  STEP_BLOCKED,
} from './blockedStep';

const step = (
  displayName: string,
  phase: NodeView['phase'],
  more: Partial<NodeView> = {},
): NodeView => ({
  id: displayName,
  name: displayName,
  displayName,
  type: 'Pod',
  phase,
  children: [],
  ...more,
});
const blocked = { message: 'No room', suggestion: 'Add nodes' };
const statusOf = (message: string) => ({
  conditions: [
    {
      type: 'Succeeded' as const,
      status: 'Unknown' as const,
      reason: STEP_BLOCKED,
      message,
      lastTransitionTime: '2026-11-23T12:00:00Z',
    },
  ],
});

describe('blockedText', () => {
  it.each<[string, NodeView[], string | undefined]>([
    [
      'a pending step',
      [step('a', 'Succeeded'), step('b', 'Pending', { blocked })],
      'Step b can’t start: No room. Add nodes',
    ],
    [
      'a step whose next try is pending',
      [
        step('b', 'Running', {
          blocked,
          tries: [{ id: '1', phase: 'Pending' }],
        }),
      ],
      'Step b can’t start: No room. Add nodes',
    ],
    ['nothing if all can start', [step('b', 'Pending')], undefined],
  ])('tells of %s', (_, steps, text) => {
    expect(describeBlockedStep(steps)?.message).toBe(text);
  });
});

describe('the readers of the stored message', () => {
  const write = (message: string) =>
    describeBlockedStep([step('b', 'Pending', { blocked: { message } })])
      ?.message ?? '';
  const missing = write('The Secret key does not exist');

  it('tell a lock from other causes', () => {
    const lock = write('Waiting for team/Mutex/a lock. Lock status: 0/1');
    expect(findBlockerOtherThanLock(statusOf(lock))).toBeUndefined();
    expect(findBlockerOtherThanLock(statusOf(missing))).toBe(missing);
  });

  it('find a lasting cause', () => {
    expect(findLastingBlocker(statusOf(missing))?.message).toBe(missing);
  });
});
