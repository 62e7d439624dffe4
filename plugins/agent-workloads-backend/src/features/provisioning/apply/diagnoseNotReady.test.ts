import type { KubeObject } from '../../../core/kube/ClusterObjects';
import { getPodSelector, diagnoseNotReady } from './diagnoseNotReady';

const object = (
  kind: string,
  fields: Record<string, unknown> = {},
  resourceVersion = '1',
): KubeObject => ({
  apiVersion: 'v1',
  kind,
  metadata: {
    name: 'postgres-0',
    namespace: 'team-a',
    uid: 'u',
    resourceVersion,
    creationTimestamp: '2026-11-24T00:00:00Z',
  },
  ...fields,
});
const waitingPod = (reason: string, more: object = {}) =>
  object('Pod', {
    status: {
      containerStatuses: [{ state: { waiting: { reason, ...more } } }],
    },
  });
const failedPod = (creationTimestamp: string, message: string) => {
  const state = { terminated: { exitCode: 1, message } };
  const pod = object('Pod', { status: { containerStatuses: [{ state }] } });
  return { ...pod, metadata: { ...pod.metadata, creationTimestamp } };
};
const warning = (reason: string, message: string, resourceVersion = '1') =>
  object('Event', { type: 'Warning', reason, message }, resourceVersion);

describe('whyNotReady', () => {
  it.each([
    [
      'an image that can’t be had',
      [
        waitingPod('ErrImagePull', {
          message: 'Failed to pull image "a:1": denied',
        }),
      ],
      [],
      expect.stringMatching(
        /^pod postgres-0: The image a:1 does not exist, .*\. Check its name/,
      ),
    ],
    [
      'what a container said when it ended',
      [
        object('Pod', {
          status: {
            initContainerStatuses: [
              {
                state: { waiting: { reason: 'CrashLoopBackOff' } },
                lastState: { terminated: { message: 'no such key' } },
              },
            ],
          },
        }),
      ],
      [],
      'pod postgres-0: CrashLoopBackOff: no such key',
    ],
    [
      'a pod without a place',
      [
        object('Pod', {
          status: {
            conditions: [
              {
                type: 'PodScheduled',
                status: 'False',
                reason: 'Unschedulable',
                message: '0/1 nodes are available: 1 Too many pods.',
              },
            ],
          },
        }),
      ],
      [],
      expect.stringContaining("The pod can't be scheduled: too many pods. Let"),
    ],
    [
      'the last words of the newest pod that failed',
      [
        failedPod('2026-11-24T00:00:01Z', 'connection refused\n'),
        failedPod('2026-11-24T00:00:09Z', 'no database "checkpoints/"\n'),
      ],
      [],
      'pod postgres-0: no database "checkpoints/"',
    ],
    [
      'the latest of the warnings where there is no pod',
      [],
      [
        warning('FailedCreate', 'older', '9'),
        warning('FailedCreate', 'exceeded quota', '10'),
      ],
      'FailedCreate: exceeded quota',
    ],
  ])('tells %s', (_, pods, warnings, expected) => {
    expect(diagnoseNotReady(pods, warnings)).toEqual(expected);
  });

  it.each([
    ['a container that is being made', [waitingPod('ContainerCreating')]],
    ['a pod that says nothing', [object('Pod')]],
    ['statuses that are none', [object('Pod', { status: 'x' })]],
  ])('tells nothing of %s', (_, pods) => {
    expect(diagnoseNotReady(pods, [])).toBeUndefined();
  });
});

describe('podSelectorOf', () => {
  it('is the selector of a workload', () => {
    const spec = { selector: { matchLabels: { app: 'a', tier: 'b' } } };
    expect(getPodSelector(object('Deployment', { spec }))).toBe('app=a,tier=b');
  });

  it('is nothing for what has no pods', () => {
    expect(getPodSelector(object('ConfigMap'))).toBeUndefined();
  });
});
