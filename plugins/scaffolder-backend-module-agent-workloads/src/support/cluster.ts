import { parseEntityRef } from '@backstage/catalog-model';
import { InputError } from '@backstage/errors';
import type { z as zod } from 'zod/v3';

/** Inputs that name a cluster. */
export interface ClusterInput {
  cluster?: string;
  /** The name of this input in the community's Kubernetes actions. */
  clusterRef?: string;
}

/** Input schema of every action that works in one cluster. `clusterOf` reads it. */
export const clusterInput = {
  cluster: (z: typeof zod) =>
    z.string().describe('Name of the cluster in app-config.yaml').optional(),
  clusterRef: (z: typeof zod) =>
    z
      .string()
      .describe('Instead: an entity ref whose name is the cluster')
      .optional(),
};

/** Name of the cluster in the portal's config. For an entity ref it is the entity's name. It is never an address. */
export function clusterOf({ cluster, clusterRef }: ClusterInput): string {
  const named = clusterRef === undefined ? undefined : nameOf(clusterRef);
  if (cluster !== undefined && named !== undefined && cluster !== named)
    throw new InputError(
      `cluster is "${cluster}", but clusterRef names "${named}"; leave one of them out`,
    );
  const name = cluster ?? named;
  if (!name)
    throw new InputError(
      'No cluster is named; set cluster to its name in app-config.yaml',
    );
  if (!/^[\w.-]+$/.test(assertName(name)) || /^\.+$/.test(name))
    throw new InputError(
      `"${name}" is not a cluster name; the Workloads page lists them`,
    );
  return name;
}

function nameOf(clusterRef: string): string {
  assertName(clusterRef);
  try {
    return parseEntityRef(clusterRef, {
      defaultKind: 'resource',
      defaultNamespace: 'default',
    }).name;
  } catch {
    throw new InputError(
      `clusterRef "${clusterRef}" is not an entity ref; write e.g. resource:default/production`,
    );
  }
}

function assertName(name: string): string {
  if (name.includes('://'))
    throw new InputError(
      `"${name}" is a URL; choose a cluster by its name in app-config.yaml`,
    );
  return name;
}
