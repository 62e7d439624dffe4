import { findFailureKind } from './findFailureKind';

it.each([
  ['main: OOMKilled (exit code 137)', 'OutOfMemory'],
  ['main: Error (exit code 1)', 'ExitCode'],
  ['main: Error (exit code 1): secret "a" not found', 'ExitCode'],
  ['Step exceeded its deadline', 'DeadlineExceeded'],
  [
    'Pod was active on the node longer than the specified deadline',
    'DeadlineExceeded',
  ],
  [
    'The node was low on resource: memory. Threshold quantity: 100Mi',
    'Evicted',
  ],
  [
    'Pod ephemeral local storage usage exceeds the total limit of containers 1Mi.',
    'Evicted',
  ],
  ['pod deleted', 'Evicted'],
  ['workflowtemplates.argoproj.io "a" not found', 'MissingTemplate'],
  [
    'invalid spec: templates.main.steps[0].a template reference b.c not found',
    'MissingTemplate',
  ],
  ['admission webhook "a" denied the request: no latest tags', 'PodRefused'],
  [
    'pods "a" is forbidden: error looking up service account b/c: not found',
    'MissingServiceAccount',
  ],
  [
    'pods "a" is forbidden: exceeded quota: q, requested: pods=1, used: pods=1, limited: pods=1',
    'QuotaExceeded',
  ],
  [
    'FailedMount: MountVolume.SetUp failed for volume "v" : configmap "a" not found',
    'MissingConfigMap',
  ],
  ['ImagePullBackOff: Back-off pulling image "a"', 'ImageUnavailable'],
  [
    'Unschedulable: 0/1 nodes are available: 1 Insufficient cpu.',
    'Unschedulable',
  ],
  [
    'Unschedulable: 0/1 nodes are available: persistentvolumeclaim "a" not found.',
    'VolumeUnavailable',
  ],
  ['workflow shutdown with strategy:  Terminate', undefined],
  [undefined, undefined],
])('knows the kind of: %s', (message, kind) =>
  expect(findFailureKind(message)).toBe(kind),
);
