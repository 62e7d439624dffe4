/** The folder of an environment in a GitOps repository. `folder` is the one that the platform names for its cluster. @internal */
export function getEnvironmentFolder(
  { cluster, namespace }: { cluster: string; namespace: string },
  folder = `environments/${cluster}`,
): string {
  return [...folder.split('/'), namespace]
    .filter(part => part && part !== '.')
    .join('/');
}
