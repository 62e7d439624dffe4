import type { BlockedStep } from '@agent-workloads/backstage-plugin-agent-workloads-common';

const INVALID_IMAGE_PATTERN =
  /InvalidImageName.*?"([^"]+)"|couldn't parse image (?:name|reference) "([^"]+)"/s;
const NEVER_PULL_PATTERN =
  /image "([^"]+)" is not present with pull policy of Never/i;
const PULL_FAILURE_PATTERN =
  /(?:Back-off pulling|Failed to pull|failed to pull(?: and unpack)?) image "([^"]+)"/;

/** Why a registry sent no image. The first match counts, and an unreachable registry says "not found" too. */
const PULL_FAILURE_CAUSES: ReadonlyArray<
  readonly [RegExp, (image: string) => BlockedStep]
> = [
  [
    /too ?many ?requests|pull rate limit/i,
    image => ({
      message: `The registry does not send the image ${image} now, because it got too many requests`,
      suggestion:
        'Kubernetes tries again. To avoid it, use an account of the registry, or a mirror',
    }),
  ],
  [
    /no such host|dial tcp|i\/o timeout|connection refused|deadline exceeded|x509|TLS|HTTP response to HTTPS/,
    image => ({
      message: `The cluster does not reach the registry of the image ${image}`,
      suggestion:
        'Check the name of the registry, and whether the nodes of the cluster reach it',
    }),
  ],
  [
    /not found|manifest unknown|does not exist|denied|unauthorized|forbidden|authorization failed|no basic auth/i,
    image => ({
      message: `The image ${image} does not exist, or the cluster may not read it`,
      suggestion:
        'Check its name and tag. For a private registry, add a pull Secret to the imagePullSecrets of the platform or the pod',
    }),
  ],
];

/** Why a node has no image for a pod. Undefined if the text is about something else. */
export function findImageProblem(text: string): BlockedStep | undefined {
  const invalid = INVALID_IMAGE_PATTERN.exec(text);
  if (invalid)
    return {
      message: `"${invalid[1] ?? invalid[2]}" is not a valid name of an image`,
      suggestion: 'Correct the image in the template of the pod',
    };
  const [, missing] = NEVER_PULL_PATTERN.exec(text) ?? [];
  if (missing)
    return {
      message: `The node does not have the image ${missing}, and the pod may not pull it`,
      suggestion: 'Load the image on the nodes, or change imagePullPolicy',
    };
  const [, image] = PULL_FAILURE_PATTERN.exec(text) ?? [];
  if (!image) return undefined;
  const cause = PULL_FAILURE_CAUSES.find(([pattern]) => pattern.test(text));
  return (
    cause?.[1](image) ?? {
      message: `The cluster can’t pull the image ${image}`,
      suggestion: 'Check its name and tag, and the registry',
    }
  );
}
