import { getEnvironmentFolder } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { NamespaceRef } from '../../../core/api/permissions/namespaceResource';
import type { ProvisioningConfig } from '../../../core/config/provisioningConfig';

export const findRepository = (
  { sharedServices }: ProvisioningConfig,
  cluster: string,
) => sharedServices.find(each => each.cluster === cluster)?.repository;

/** Says which files a pull request from Backstage has written for an environment, or for one of its pipelines. */
export function describeFilesToDelete(
  config: ProvisioningConfig,
  ref: NamespaceRef,
  pipeline?: string,
): string {
  const repository = findRepository(config, ref.cluster);
  const folder = getEnvironmentFolder(ref, repository?.folder);
  const from = `from ${repository?.url ?? 'its repository'}`;
  return pipeline
    ? `If a pull request from Backstage added it, delete ${folder}/pipelines/${pipeline} and its line in ${folder}/pipelines/kustomization.yaml ${from}. Older pipelines are in pipelines/${pipeline} instead.`
    : `If a pull request from Backstage added it, delete the folder ${folder} ${from}, and any of its older pipelines in pipelines/.`;
}
