import type { BlockedStep } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { truncate } from '../../text';
import type { CauseKind } from './causeKinds';
import { EXECUTOR_PATCH } from './executorPatch';
import { findImageProblem } from './findImageProblem';
import { findSchedulingProblem } from './findSchedulingProblem';

const MAX_LENGTH = 400;

/** Normal reasons for a pod to wait. Argo creates only so many pods in a second. */
const NORMAL_WAIT_PATTERN =
  /^(ContainerCreating|PodInitializing|resource creation rate-limit reached)?$/;

/** A text of Kubernetes or Argo, and what it means. `$1` is the first group of the pattern. */
type Rule = readonly [RegExp, CauseKind, message: string, fix: string];

const RULES: readonly Rule[] = [
  [
    /exceeded quota: ([^,]+), requested: (.+?), used: .+?, limited: (.+)/,
    'QuotaExceeded',
    'The quota $1 has no room: the pod asks for $2, and the quota allows $3 in total',
    'Wait until other pods have ended. If it never fits, let the pod ask for less, or raise the quota',
  ],
  [
    /failed quota: ([^:]+): must specify (.+)/,
    'PodRefused',
    'The quota $1 accepts only pods that specify $2',
    "Ask a cluster administrator for a LimitRange with defaults, which also reach Argo's containers init and wait",
  ],
  [
    /forbidden: \[?((?:maximum|minimum) \S+ usage per \w+ is [^,]+), but (?:(?:limit|request) is )?([^,.\]]+)/,
    'PodRefused',
    'The namespace limits its pods: $1, and this pod has $2',
    'Change the resources of the pod, or the LimitRange of the namespace',
  ],
  [
    /error looking up service account [^/\s]+\/([^:\s]+)/,
    'MissingServiceAccount',
    'The ServiceAccount $1 does not exist',
    'Create it in the namespace, or correct its name',
  ],
  [
    /no PriorityClass with name (\S+) was found/,
    'PodRefused',
    'The PriorityClass $1 does not exist',
    'Create it, or correct its name',
  ],
  [
    // If the step's own containers are refused too, the next rule shows all reasons.
    /violates PodSecurity "[^"]+": .*\(containers "init", "wait" must set securityContext\.(?:allowPrivilegeEscalation|capabilities)/,
    'PodRefused',
    "Pod Security refuses Argo's containers init and wait",
    `If a software template created the pipeline, select “Change” under Pipelines, and apply it once. In a hand-written pipeline, give each container or script step podSpecPatch: '${JSON.stringify(
      EXECUTOR_PATCH,
    )}'`,
  ],
  [
    /violates PodSecurity "([^"]+)": (.+)/,
    'PodRefused',
    'The namespace does not accept the pod, because of its Pod Security level $1: $2',
    'Correct the security context in the template of the pod. If the pod needs it, ask a cluster administrator',
  ],
  [
    /ValidatingAdmissionPolicy '([^']+)'.*? denied request: (.+)/,
    'PodRefused',
    'The admission policy $1 refuses the pod: $2',
    'Change the pod as the policy says, or ask a cluster administrator',
  ],
  [
    /admission webhook "([^"]+)" denied the request:? ?(.*)/s,
    'PodRefused',
    'The admission webhook $1 refuses the pod: $2',
    'Change the pod as the webhook says, or ask a cluster administrator',
  ],
  [
    /secrets? "([^"]+)" not found/i,
    'MissingSecret',
    'The Secret $1 does not exist',
    'Create it in the namespace, or correct its name',
  ],
  [
    /configmaps? "([^"]+)" not found/i,
    'MissingConfigMap',
    'The ConfigMap $1 does not exist',
    'Create it in the namespace, or correct its name',
  ],
  [
    /couldn't find key (\S+) in (Secret|ConfigMap) [^/\s]+\/(\S+)/,
    'MissingKey',
    'The $2 $3 has no key $1',
    'Add the key, or correct its name',
  ],
  [
    /references non-existent (?:secret|config) key: (\S+)/,
    'MissingKey',
    'A Secret or ConfigMap has no key $1, which a volume needs',
    'Add the key, or correct its name',
  ],
  [
    /runAsNonRoot and image (?:will run as root|has non-numeric user)/,
    'PodRefused',
    'The image may run as root, and the pod may not',
    'Set runAsUser in the security context, or a numeric user in the image',
  ],
  [
    /Multi-Attach error for volume ?"([^"]+)"/,
    'VolumeUnavailable',
    'The volume $1 is in use on another node',
    'Wait until the other pod has ended, or use a volume that several nodes can mount',
  ],
  [
    /(?:MountVolume|MapVolume|AttachVolume)\S* failed for volume "([^"]+)" ?: (.+)/s,
    'VolumeUnavailable',
    'The node can’t mount the volume $1: $2',
    'Check the volume and its storage class',
  ],
  [
    /Unable to attach or mount volumes: unmounted volumes=\[([^\]]+)\]/,
    'VolumeUnavailable',
    'The node can’t mount these volumes: $1',
    'Check that their claims, Secrets and ConfigMaps exist',
  ],
  [
    /^FailedCreatePodSandBox: (.+)/s,
    'NodeProblem',
    'The node can’t create the pod: $1',
    'Ask a cluster administrator to check the node and its network',
  ],
  [
    /pods? "[^"]+" is (?:forbidden|invalid): (.+)/is,
    'PodRefused',
    'The cluster does not accept the pod: $1',
    'Change the pod, or ask a cluster administrator',
  ],
];

/**
 * Explains why a pod can't start. `text` is a Kubernetes reason and message, joined by a colon, or
 * the message on a step's Argo node. The result is stable while Kubernetes retries. Undefined if
 * the pod is waiting normally.
 */
export function findPodStartProblem(text: string): BlockedStep | undefined {
  if (NORMAL_WAIT_PATTERN.test(text)) return undefined;
  // Docker and CRI-O don't quote the image, so their own words are shown.
  const kind: CauseKind | false =
    /^ErrImagePull/.test(text) && 'ImageUnavailable';
  const message = truncateMessage(text);
  return findKnownPodProblem(text) ?? { ...(kind && { kind }), message };
}

/** Like {@link findPodStartProblem}, but undefined if the text is not recognized. */
export function findKnownPodProblem(text: string): BlockedStep | undefined {
  const image = findImageProblem(text);
  const found = image
    ? { ...image, kind: 'ImageUnavailable' satisfies CauseKind }
    : (findSchedulingProblem(text) ?? matchProblemRule(text));
  return found && { ...found, message: truncateMessage(found.message) };
}

/** Without a full stop, because other texts may contain it. */
function truncateMessage(message: string): string {
  return truncate(message.replace(/\.$/, ''), MAX_LENGTH);
}

function matchProblemRule(text: string): BlockedStep | undefined {
  for (const [pattern, kind, message, suggestion] of RULES) {
    const groups = pattern.exec(text);
    if (groups)
      return {
        kind,
        message: message.replace(/\$(\d)/g, (_, n) => groups[n]?.trim() ?? ''),
        suggestion,
      };
  }
  return undefined;
}

/** The problem, and what to do, in one text. */
export function formatBlockedStep({
  message,
  suggestion,
}: BlockedStep): string {
  return suggestion ? `${message}. ${suggestion}` : message;
}
