import { ENVIRONMENT_CONFIGMAP } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ArgoParameter, Workflow } from '../argo/types';
import { sha256Hex } from '../digest';

/** Data of an environment's ConfigMap. */
type Environment = Readonly<Record<string, string>>;

/** Releases up to 0.8.0 pinned no images, and wrote this digest of those that the environment had at the launch. */
export const IMAGES_ANNOTATION = 'agent-workloads.io/images-digest';

const isImageKey = (key: string) => key.endsWith('_image');

export function computeImagesDigest(environment: Environment): string {
  const keys = Object.keys(environment).filter(isImageKey).sort();
  return sha256Hex(JSON.stringify(keys.map(key => [key, environment[key]])));
}

/**
 * Gives the image parameters of a run without pinned images their values. Argo read the ConfigMap again for each
 * step and didn't record the result, so the values are known only while the images are unchanged.
 */
export function withEnvironmentImages(
  parameters: readonly ArgoParameter[],
  { metadata }: Workflow,
  environment: Environment | undefined,
): readonly ArgoParameter[] {
  if (
    !environment ||
    metadata.annotations?.[IMAGES_ANNOTATION] !==
      computeImagesDigest(environment)
  )
    return parameters;
  return parameters.map(parameter => {
    const ref = parameter.valueFrom?.configMapKeyRef;
    return ref?.name === ENVIRONMENT_CONFIGMAP && isImageKey(ref.key)
      ? { ...parameter, value: parameter.value ?? environment[ref.key] }
      : parameter;
  });
}
