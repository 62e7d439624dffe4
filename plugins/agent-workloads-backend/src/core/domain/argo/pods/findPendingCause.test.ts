import type { KubeEvent } from './KubeEvent';
import { findPendingCause } from './findPendingCause';

const event = (
  version: number,
  type: 'Normal' | 'Warning',
  reason: string,
  message = '',
): KubeEvent => ({
  metadata: { resourceVersion: String(version) },
  type,
  reason,
  message,
  // All in the same second.
  lastTimestamp: '2026-11-23T12:00:00Z',
});

const SCHEDULED = event(1, 'Normal', 'Scheduled');
const NO_SECRET = event(
  9,
  'Warning',
  'FailedMount',
  'MountVolume.SetUp failed for volume "key" : secret "key" not found',
);

it.each<[string, KubeEvent[], string | undefined]>([
  ['a volume', [SCHEDULED, NO_SECRET], 'The Secret key does not exist'],
  [
    'the event that has the cause, not the latest one',
    [
      event(3, 'Warning', 'Failed', 'Failed to pull image "a:1": not found'),
      event(4, 'Warning', 'Failed', 'Error: ErrImagePull'),
    ],
    'The image a:1 does not exist, or the cluster may not read it',
  ],
  [
    'a warning that the portal does not know',
    [SCHEDULED, event(4, 'Warning', 'Odd', 'something')],
    'Odd: something',
  ],
  [
    'nothing once a node has the pod',
    [event(0, 'Warning', 'FailedScheduling', 'no'), SCHEDULED],
    undefined,
  ],
  [
    'nothing once the volume is there',
    [SCHEDULED, NO_SECRET, event(12, 'Normal', 'Pulled')],
    undefined,
  ],
  [
    'what is wrong with a container whose image is there',
    [
      SCHEDULED,
      event(10, 'Normal', 'Pulled'),
      event(
        11,
        'Warning',
        'Failed',
        'Error: container has runAsNonRoot and image will run as root (pod: "a", container: init)',
      ),
    ],
    'The image may run as root, and the pod may not',
  ],
  ['nothing without events', [], undefined],
])('tells %s', (_, events, message) => {
  expect(findPendingCause(events)?.message).toBe(message);
});
