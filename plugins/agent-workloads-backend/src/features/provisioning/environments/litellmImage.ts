import { ENVIRONMENT_IMAGES } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** Splits `registry:5000/name:tag@digest`. The tag is empty if there is none. */
function parseImage(image: string): { repository: string; tag: string } {
  const [, repository = '', tag = ''] =
    /^([^@]*?)(?::([^:/@]*))?(?:@.*)?$/.exec(image) ?? [];
  return { repository, tag };
}

/** Whether an image is some version of the one that the template installs for a service. */
export const isShippedRepository = (service: string, image: string): boolean =>
  Object.entries(ENVIRONMENT_IMAGES).some(
    ([name, preset]) =>
      name === service &&
      parseImage(preset).repository === parseImage(image).repository,
  );

const SHIPPED_TAG = parseImage(ENVIRONMENT_IMAGES.litellm).tag;

/**
 * The LiteLLM version in a tag such as `main-v1.77.5-stable`. A tag such as `1.0.2` is the numbering of a custom image,
 * and says nothing about LiteLLM.
 */
function parseLitellmVersion(tag: string): string | undefined {
  return /(?<![\d.])1\.\d{2,}\.\d+/.exec(tag)?.[0];
}

/** Compares an image with the LiteLLM that the template installs. */
export function compareWithShipped(
  image: string,
): 'older' | 'same' | 'newer' | 'unknown' {
  const version = parseLitellmVersion(parseImage(image).tag);
  const shipped = parseLitellmVersion(SHIPPED_TAG);
  if (!version || !shipped) return 'unknown';
  const order = version.localeCompare(shipped, 'en', { numeric: true });
  if (order === 0) return 'same';
  return order < 0 ? 'older' : 'newer';
}

/** Replaces an older LiteLLM. The repository stays, because a cluster that uses a mirror may reach no other registry. */
export function updateLitellmImage(
  image: string,
  platformImage: string | undefined,
): string {
  if (compareWithShipped(image) !== 'older') return image;
  if (platformImage && compareWithShipped(platformImage) !== 'older')
    return platformImage;
  return `${parseImage(image).repository}:${SHIPPED_TAG}`;
}
