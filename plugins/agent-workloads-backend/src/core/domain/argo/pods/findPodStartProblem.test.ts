import {
  findKnownPodProblem,
  findPodStartProblem,
} from './findPodStartProblem';

const pulls = (image: string, cause: string) =>
  `failed to pull and unpack image "${image}": failed to resolve reference "${image}": ${cause}`;

describe('startProblem', () => {
  it.each([
    [
      'an image that does not exist',
      `ErrImagePull: ${pulls('acme/a:9', 'acme/a:9: not found')}`,
      'The image acme/a:9 does not exist, or the cluster may not read it',
    ],
    [
      'the same image while Kubernetes waits to try again',
      `ImagePullBackOff: Back-off pulling image "acme/a:9": ErrImagePull: ${pulls(
        'acme/a:9',
        'acme/a:9: not found',
      )}`,
      'The image acme/a:9 does not exist, or the cluster may not read it',
    ],
    [
      'an image of a private registry',
      `ErrImagePull: ${pulls(
        'a/b:1',
        'pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed',
      )}`,
      'The image a/b:1 does not exist, or the cluster may not read it',
    ],
    [
      'a registry that is out of reach',
      'ImagePullBackOff: Back-off pulling image "lab.local/x:1": ErrImagePull: failed to do request: Head "https://lab.local/v2/x/manifests/1": dial tcp: lookup lab.local on 10.0.0.10:53: no such host',
      'The cluster does not reach the registry of the image lab.local/x:1',
    ],
    [
      'a registry that limits its callers',
      'ErrImagePull: failed to pull image "a:1": 429 Too Many Requests - Server message: toomanyrequests: You have reached your pull rate limit',
      'The registry does not send the image a:1 now, because it got too many requests',
    ],
    [
      'an image that older clusters only name',
      'ImagePullBackOff: Back-off pulling image "a:1"',
      'The cluster can’t pull the image a:1',
    ],
    [
      'an invalid name of an image',
      'InvalidImageName: Failed to apply default image tag "Acme/A:1": couldn\'t parse image name "Acme/A:1": invalid reference format: repository name (Acme/A) must be lowercase',
      '"Acme/A:1" is not a valid name of an image',
    ],
    [
      'an image that only the node can have',
      'ErrImageNeverPull: Container image "a:1" is not present with pull policy of Never',
      'The node does not have the image a:1, and the pod may not pull it',
    ],
    [
      'a full quota',
      'pods "run-1-work-123" is forbidden: exceeded quota: compute, requested: limits.cpu=2,limits.memory=1Gi, used: limits.cpu=3,limits.memory=0, limited: limits.cpu=4,limits.memory=1Gi',
      'The quota compute has no room: the pod asks for limits.cpu=2,limits.memory=1Gi, and the quota allows limits.cpu=4,limits.memory=1Gi in total',
    ],
    [
      'a quota that wants limits',
      'pods "run-1" is forbidden: failed quota: compute: must specify limits.cpu for: init,main,wait',
      'The quota compute accepts only pods that specify limits.cpu for: init,main,wait',
    ],
    [
      'a limit range',
      'pods "run-1" is forbidden: maximum cpu usage per Container is 1, but limit is 2',
      'The namespace limits its pods: maximum cpu usage per Container is 1, and this pod has 2',
    ],
    [
      'nodes that are too small',
      'Unschedulable: 0/3 nodes are available: 1 Insufficient memory, 2 Insufficient cpu. preemption: 0/3 nodes are available: 3 No preemption victims found for incoming pod.',
      "The pod can't be scheduled: too little cpu, too little memory",
    ],
    [
      'a taint and a selector',
      "Unschedulable: 0/2 nodes are available: 1 node(s) didn't match Pod's node affinity/selector, 1 node(s) had untolerated taint {gpu: true}. preemption: 0/2 nodes are available: 2 Preemption is not helpful for scheduling.",
      "The pod can't be scheduled: the pod does not tolerate the taint gpu, the node selector of the pod does not match",
    ],
    [
      'taints without their names',
      'Unschedulable: 0/1 nodes are available: 1 node(s) had untolerated taint(s). no new claims to deallocate, preemption: 0/1 nodes are available: 1 Preemption is not helpful for scheduling.',
      "The pod can't be scheduled: the pod does not tolerate the taints of the nodes",
    ],
    [
      'a closed node',
      'Unschedulable: 0/1 nodes are available: 1 node(s) were unschedulable. no new claims to deallocate, preemption: 0/1 nodes are available: 1 Preemption is not helpful for scheduling.',
      "The pod can't be scheduled: the nodes are closed for new pods",
    ],
    [
      'a volume that is not bound',
      'Unschedulable: 0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found',
      "The pod can't be scheduled: a PersistentVolumeClaim of the pod has no volume yet",
    ],
    [
      'a missing claim',
      'Unschedulable: 0/1 nodes are available: persistentvolumeclaim "data" not found. not found',
      "The pod can't be scheduled: the PersistentVolumeClaim data does not exist",
    ],
    [
      'nodes with a reason that the portal does not know',
      'Unschedulable: 0/1 nodes are available: 1 node(s) are on strike. no new claims to deallocate, preemption: 0/1 nodes are available: 1 Preemption is not helpful for scheduling.',
      "The pod can't be scheduled: 1 node(s) are on strike",
    ],
    [
      'a cluster without nodes',
      'Unschedulable: no nodes available to schedule pods',
      'The cluster has no nodes',
    ],
    [
      'a missing Secret of a variable',
      'CreateContainerConfigError: secret "model-key" not found',
      'The Secret model-key does not exist',
    ],
    [
      'a missing key',
      "CreateContainerConfigError: couldn't find key token in Secret team-a/model-key",
      'The Secret model-key has no key token',
    ],
    [
      'a missing ConfigMap of a volume',
      'FailedMount: MountVolume.SetUp failed for volume "settings" : configmap "settings-1" not found',
      'The ConfigMap settings-1 does not exist',
    ],
    [
      'a volume that a node can’t mount',
      'FailedMount: MountVolume.MountDevice failed for volume "pvc-1" : mount failed: exit status 32',
      'The node can’t mount the volume pvc-1: mount failed: exit status 32',
    ],
    [
      'a volume in use',
      'FailedAttachVolume: Multi-Attach error for volume "pvc-1" Volume is already exclusively attached to one node and can\'t be attached to another',
      'The volume pvc-1 is in use on another node',
    ],
    [
      'a missing ServiceAccount',
      'pods "run-1" is forbidden: error looking up service account team-a/agent: serviceaccount "agent" not found',
      'The ServiceAccount agent does not exist',
    ],
    [
      'a Pod Security level',
      'pods "run-1" is forbidden: violates PodSecurity "restricted:latest": runAsNonRoot != true (pod or container "main" must set securityContext.runAsNonRoot=true)',
      'The namespace does not accept the pod, because of its Pod Security level restricted:latest: runAsNonRoot != true (pod or container "main" must set securityContext.runAsNonRoot=true)',
    ],
    [
      'a stock Argo',
      'pods "run-1" is forbidden: violates PodSecurity "restricted:latest": allowPrivilegeEscalation != false (containers "init", "wait" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (containers "init", "wait" must set securityContext.capabilities.drop=["ALL"])',
      "Pod Security refuses Argo's containers init and wait",
    ],
    [
      'an admission policy',
      "pods \"run-1\" is forbidden: ValidatingAdmissionPolicy 'owners' with binding 'all' denied request: every pod needs an owner",
      'The admission policy owners refuses the pod: every pod needs an owner',
    ],
    [
      'an admission webhook',
      'admission webhook "validate.kyverno.svc-fail" denied the request: no latest tags',
      'The admission webhook validate.kyverno.svc-fail refuses the pod: no latest tags',
    ],
    [
      'an image that runs as root',
      'CreateContainerConfigError: container has runAsNonRoot and image will run as root (pod: "run-1_team-a(1)", container: main)',
      'The image may run as root, and the pod may not',
    ],
  ])('explains %s', (_, text, message) => {
    expect(findPodStartProblem(text)).toEqual({
      kind: expect.any(String),
      message,
      suggestion: expect.stringMatching(/^[A-Z]/),
    });
  });

  it.each(['', 'PodInitializing', 'ContainerCreating'])(
    'takes "%s" for normal',
    text => expect(findPodStartProblem(text)).toBeUndefined(),
  );

  it('shows the original text of a reason that it does not know', () => {
    const text = 'Waiting for team-a/Mutex/shop lock. Lock status: 0/1';
    expect(findPodStartProblem(text)).toEqual({ message: text });
    expect(findKnownPodProblem(text)).toBeUndefined();
  });

  it('says the same when only numbers of nodes and free resources change', () => {
    const nodes = (count: number) =>
      findPodStartProblem(
        `Unschedulable: 0/${count} nodes are available: ${count} Insufficient cpu.`,
      );
    const quota = (used: number) =>
      findPodStartProblem(
        `pods "a" is forbidden: exceeded quota: q, requested: pods=1, used: pods=${used}, limited: pods=4`,
      );
    expect(nodes(1)).toEqual(nodes(7));
    expect(quota(4)).toEqual(quota(5));
  });

  it('is never longer than people read', () => {
    expect(findPodStartProblem('x'.repeat(5000))?.message).toHaveLength(400);
  });
});
