import type {
  BackstageCredentials,
  PermissionsService,
} from '@backstage/backend-plugin-api';
import { NotAllowedError } from '@backstage/errors';
import {
  agentWorkloadCreatePermission,
  agentWorkloadEnvironmentReadPermission,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  AuthorizeResult,
  type PolicyDecision,
  type ResourcePermission,
} from '@backstage/plugin-permission-common';
import {
  createConditionAuthorizer,
  type PermissionRuleset,
} from '@backstage/plugin-permission-node';
import { assertOwnerKnown } from '../../kube/namespaces/requireNamespace';
import type { Clusters } from '../../kube/Clusters';
import { authorizeBatch } from './authorizeBatch';
import { getNamespaceResource } from './loadNamespaces';
import {
  toNamespaceRef,
  type NamespaceFilter,
  type NamespaceRef,
  type NamespaceResource,
} from './namespaceResource';

/** A permission for namespaces. */
export type NamespacePermission =
  ResourcePermission<'agent-workload-namespace'>;

/** The namespaces for which a caller has a permission. */
export interface AllowedNamespaces {
  includes(namespace: NamespaceRef): boolean;
  /** Throws if the answer may change once the backend knows the namespace's owner. */
  assertDecided?(namespace: NamespaceRef): void;
  /** True if the policy denies it everywhere. */
  isDenied?: boolean;
  /** True if the policy allows it everywhere. */
  isUnconditional?: boolean;
}

/** The namespaces that a caller may see, and those in which they may launch. */
export interface NamespaceAccess {
  visible: AllowedNamespaces;
  launchable: AllowedNamespaces;
}

/** The only place that asks the permission framework about namespaces. Lists and single reads use the same decision. */
export class NamespacePermissions {
  readonly #permissions: PermissionsService;
  readonly #clusters: Clusters;
  readonly #isAllowed: (
    decision: PolicyDecision,
    namespace: NamespaceResource | undefined,
  ) => boolean;

  constructor(options: {
    permissions: PermissionsService;
    clusters: Clusters;
    rules: PermissionRuleset<
      NamespaceResource,
      NamespaceFilter,
      'agent-workload-namespace'
    >;
  }) {
    this.#permissions = options.permissions;
    this.#clusters = options.clusters;
    this.#isAllowed = createConditionAuthorizer(options.rules);
  }

  /** The namespaces for which the caller has each of the permissions. */
  authorize<Name extends string>(
    credentials: BackstageCredentials,
    requested: Record<Name, NamespacePermission>,
  ): Promise<Record<Name, AllowedNamespaces>> {
    return authorizeBatch(
      this.#permissions,
      credentials,
      requested,
      decision => ({
        isDenied: decision.result === AuthorizeResult.DENY,
        isUnconditional: decision.result === AuthorizeResult.ALLOW,
        includes: ref =>
          this.#isAllowed(decision, getNamespaceResource(this.#clusters, ref)),
        assertDecided: ({ cluster, namespace }) => {
          const store = this.#clusters.get(cluster);
          if (store && decision.result === AuthorizeResult.CONDITIONAL)
            assertOwnerKnown(store, namespace);
        },
      }),
    );
  }

  async getVisible(
    credentials: BackstageCredentials,
  ): Promise<AllowedNamespaces> {
    const permission = { visible: agentWorkloadEnvironmentReadPermission };
    return (await this.authorize(credentials, permission)).visible;
  }

  getView(credentials: BackstageCredentials): Promise<NamespaceAccess> {
    return this.authorize(credentials, {
      visible: agentWorkloadEnvironmentReadPermission,
      launchable: agentWorkloadCreatePermission,
    });
  }

  /** Throws with the namespaces in which the caller lacks the permission. */
  async assertAllowed(
    credentials: BackstageCredentials,
    permission: NamespacePermission,
    namespaces: readonly NamespaceRef[],
  ): Promise<void> {
    const { allowed } = await this.authorize(credentials, {
      allowed: permission,
    });
    assertNamespacesAllowed(namespaces, allowed, permission);
  }
}

/** Whether the caller has the permission in the namespace that a request names. A list uses `includes`, which never throws. */
export function isAllowedIn(
  allowed: AllowedNamespaces,
  namespace: NamespaceRef,
): boolean {
  if (allowed.includes(namespace)) return true;
  allowed.assertDecided?.(namespace);
  return false;
}

/** Throws with the namespaces in which the caller lacks the permission. */
export function assertNamespacesAllowed(
  namespaces: readonly NamespaceRef[],
  allowed: AllowedNamespaces,
  { name }: NamespacePermission,
): void {
  const denied = namespaces.filter(
    namespace => !isAllowedIn(allowed, namespace),
  );
  if (denied.length > 0)
    throw new NotAllowedError(
      `You can't do this in ${denied
        .map(toNamespaceRef)
        .join(', ')}: the permission ${name} is missing there`,
    );
}
