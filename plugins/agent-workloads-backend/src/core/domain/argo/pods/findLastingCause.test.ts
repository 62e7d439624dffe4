import { findLastingCause } from './findLastingCause';
import { findPodStartProblem, formatBlockedStep } from './findPodStartProblem';

const findCause = (text: string) =>
  findLastingCause(
    formatBlockedStep(findPodStartProblem(text) ?? { message: '' }),
  );
const quota = (asked: string, limit: string) =>
  `pods "a" is forbidden: exceeded quota: q, requested: ${asked}, used: ${limit}, limited: ${limit}`;

it.each([
  'CreateContainerConfigError: secret "a" not found',
  "CreateContainerConfigError: couldn't find key token in Secret team/a",
  'FailedMount: MountVolume.SetUp failed for volume "v" : configmaps "a" not found',
  'FailedMount: MountVolume.SetUp failed for volume "v" : references non-existent secret key: a',
  'InvalidImageName: Failed to apply default image tag "A"',
  'ErrImageNeverPull: Container image "a" is not present with pull policy of Never',
  'CreateContainerConfigError: container has runAsNonRoot and image will run as root',
  'Unschedulable: 0/1 nodes are available: persistentvolumeclaim "a" not found.',
  'pods "a" is forbidden: failed quota: q: must specify limits.cpu',
  'pods "a" is forbidden: violates PodSecurity "baseline:latest": privileged',
  'pods "a" is forbidden: violates PodSecurity "restricted:latest": allowPrivilegeEscalation != false (containers "init", "wait" must set securityContext.allowPrivilegeEscalation=false)',
  'pods "a" is forbidden: maximum cpu usage per Container is 1, but limit is 2',
  'pods "a" is forbidden: error looking up service account team/a: not found',
  'pods "a" is forbidden: no PriorityClass with name a was found',
  "ValidatingAdmissionPolicy 'a' with binding 'b' denied request: no latest tags",
  'admission webhook "a" denied the request: no latest tags',
  quota('limits.memory=2Gi', 'limits.memory=1500Mi'),
])('needs a person: %s', text => expect(findCause(text)).toBeDefined());

it.each([
  'ErrImagePull: failed to pull image "a": 429 Too Many Requests',
  'ErrImagePull: failed to pull image "a": dial tcp: i/o timeout',
  'ImagePullBackOff: Back-off pulling image "a"',
  'Unschedulable: 0/1 nodes are available: 1 Insufficient cpu.',
  'FailedMount: MountVolume.SetUp failed for volume "v" : failed to sync secret cache',
  'Waiting for team/Mutex/a lock. Lock status: 0/1',
  quota('limits.cpu=700m,pods=1', 'limits.cpu=2,pods=1'),
])('may pass: %s', text => expect(findCause(text)).toBeUndefined());

it('finds one cause while the kubelet alternates between its messages', () => {
  const pull =
    'ErrImagePull: failed to pull and unpack image "docker.io/library/a:9": not found';
  const texts = [
    pull,
    `ImagePullBackOff: Back-off pulling image "a:9": ${pull}`,
    'ErrImagePull: reading manifest 9 in a: manifest unknown',
  ];
  expect(texts.map(findCause)).toEqual(['image', 'image', 'image']);
});
