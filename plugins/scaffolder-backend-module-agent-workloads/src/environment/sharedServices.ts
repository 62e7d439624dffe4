import { parseEntityRef, stringifyEntityRef } from '@backstage/catalog-model';
import type { Config } from '@backstage/config';
import type { JsonObject } from '@backstage/types';

/** Shared values for environments, by cluster name. They are values of the skeleton, without secrets. */
export type SharedServices = ReadonlyMap<string, JsonObject>;

const PATH = 'agentWorkloads.provisioning.sharedServices';

/** Throws on invalid config, so that the backend fails at startup with the path and the reason. */
export function readSharedServices(config: Config): SharedServices {
  const shared = new Map<string, JsonObject>();
  for (const [index, entry] of (
    config.getOptionalConfigArray(PATH) ?? []
  ).entries()) {
    const cluster = entry.getString('cluster');
    if (shared.has(cluster))
      throw new Error(
        `Invalid config: ${PATH}[${index}] is the second one for cluster ${cluster}; put all of its values into one`,
      );
    shared.set(
      cluster,
      entry.getOptionalConfig('values')?.get<JsonObject>() ?? {},
    );
  }
  return shared;
}

/** Who approves in a new environment whose form names nobody. */
export function readDefaultApprovers(config: Config): string[] {
  const refs =
    config.getOptionalStringArray('agentWorkloads.defaults.approvers') ?? [];
  return refs.map(ref =>
    stringifyEntityRef(parseEntityRef(ref, { defaultKind: 'group' })),
  );
}
