import type {
  AgentWorkloadsApi,
  ArtifactRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/**
 * Loads a stored image with the user's token and returns it as a `data:` URL. Backstage's default content security
 * policy allows `data:` images, but not `blob:`.
 */
export async function readImage(
  api: Pick<AgentWorkloadsApi, 'readArtifact'>,
  image: ArtifactRef,
  options: { signal: AbortSignal },
): Promise<string> {
  const blob = await api.readArtifact(image, options);
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result));
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(blob);
  });
}
