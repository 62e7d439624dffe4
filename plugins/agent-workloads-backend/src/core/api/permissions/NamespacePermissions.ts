import type { BackstageCredentials } from '@backstage/backend-plugin-api';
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
import {
  authorizeBatch,
  combineChecks,
  type Allowed,
  type AuthorizeOptions,
  type Authorizers,
  type Decision,
} from './authorizeBatch';
import { getNamespaceResource } from './loadNamespaces';
import type {
  NamespaceFilter,
  NamespaceRef,
  NamespaceResource,
} from './namespaceResource';
import { ONLY_ADMINISTRATORS, type Holders } from './roles/Holders';
import type { NamespaceScope, Roles } from './roles/Roles';

/** A permission for namespaces. */
export type NamespacePermission =
  ResourcePermission<'agent-workload-namespace'>;

/** The namespaces for which a caller has a permission. */
export interface AllowedNamespaces {
  includes(scope: NamespaceScope): boolean;
  /** Throws if the answer may change once the backend knows the namespace's owner. */
  assertDecided?(namespace: NamespaceRef): void;
  /** True if the permission policy denies it everywhere. */
  isDenied?: boolean;
  /** True if the caller has it everywhere. */
  isUnconditional?: boolean;
}

/** The same, with the reasons for a refusal. */
export interface NamespaceDecision
  extends AllowedNamespaces, Allowed<NamespaceScope> {
  roles: Roles;
  /** Who has the permission where the caller doesn't. */
  describeHolders(scope: NamespaceScope): string;
  /** Keeps the policy's answer, for an operation that another role may do: an operator's, for example. */
  withHolders(holders: Holders): Allowed<NamespaceScope>;
  /** For an operation on all namespaces, which needs an administrator and a policy without conditions. */
  everywhere(): Allowed<NamespaceScope>;
}

/** The namespaces that a caller may see, and those in which they may launch. */
export interface NamespaceAccess {
  visible: AllowedNamespaces;
  launchable: NamespaceDecision;
}

/** Stands for every namespace, including those that don't exist yet. */
export const ANY_NAMESPACE: NamespaceRef = { cluster: '', namespace: '' };

/** The only place that decides what a caller may do in namespaces. Lists and single reads use the same decision. */
export class NamespacePermissions {
  readonly #authorizers: Authorizers;
  readonly #clusters: Clusters;
  readonly #isAllowed: (
    decision: PolicyDecision,
    namespace: NamespaceResource | undefined,
  ) => boolean;

  constructor(
    options: Authorizers & {
      clusters: Clusters;
      rules: PermissionRuleset<
        NamespaceResource,
        NamespaceFilter,
        'agent-workload-namespace'
      >;
    },
  ) {
    this.#authorizers = options;
    this.#clusters = options.clusters;
    this.#isAllowed = createConditionAuthorizer(options.rules);
  }

  /** The namespaces for which the caller has each of the permissions. */
  authorize<Name extends string>(
    credentials: BackstageCredentials,
    requested: Record<Name, NamespacePermission>,
    options: AuthorizeOptions = {},
  ): Promise<Record<Name, NamespaceDecision>> {
    return authorizeBatch(
      this.#authorizers,
      { credentials, ...options },
      requested,
      decision => this.#toDecision(decision),
    );
  }

  async getVisible(
    credentials: BackstageCredentials,
  ): Promise<NamespaceDecision> {
    const permission = { visible: agentWorkloadEnvironmentReadPermission };
    return (await this.authorize(credentials, permission)).visible;
  }

  getView(credentials: BackstageCredentials): Promise<NamespaceAccess> {
    return this.authorize(credentials, {
      visible: agentWorkloadEnvironmentReadPermission,
      launchable: agentWorkloadCreatePermission,
    });
  }

  /** Throws unless the caller has the permission in each scope right now. `what` is the operation in a refusal. */
  async assertAllowed(
    credentials: BackstageCredentials,
    permission: NamespacePermission,
    scopes: readonly NamespaceScope[],
    what?: string,
  ): Promise<void> {
    const { allowed } = await this.authorize(
      credentials,
      { allowed: permission },
      { fresh: permission.attributes.action !== 'read' },
    );
    assertNamespacesAllowed(scopes, allowed, what);
  }

  #toDecision(decision: Decision): NamespaceDecision {
    const { permission, policy, roles } = decision;
    const policyAllows = (ref: NamespaceRef) =>
      policy.result === AuthorizeResult.CONDITIONAL
        ? this.#isAllowed(policy, getNamespaceResource(this.#clusters, ref))
        : policy.result === AuthorizeResult.ALLOW;
    const listHolders = (scope: NamespaceScope) =>
      roles.listNamespaceHolders(permission, scope);
    return {
      ...combineChecks(decision, policyAllows, listHolders),
      roles,
      isDenied: policy.result === AuthorizeResult.DENY,
      isUnconditional:
        policy.result === AuthorizeResult.ALLOW &&
        roles.isAmong(listHolders(ANY_NAMESPACE)),
      assertDecided: ({ cluster, namespace }) => {
        const store = this.#clusters.get(cluster);
        if (store && policy.result !== AuthorizeResult.DENY)
          assertOwnerKnown(store, namespace);
      },
      describeHolders: scope =>
        policyAllows(scope)
          ? roles.describe(listHolders(scope))
          : `users with the permission ${permission.name}`,
      withHolders: holders =>
        combineChecks(decision, policyAllows, () => holders),
      everywhere: () =>
        combineChecks(
          decision,
          () => policy.result === AuthorizeResult.ALLOW,
          () => ONLY_ADMINISTRATORS,
        ),
    };
  }
}

/** Whether the caller has the permission in the namespace that a request names. A list uses `includes`, which never throws. */
export function isAllowedIn(
  allowed: AllowedNamespaces,
  scope: NamespaceScope,
): boolean {
  if (allowed.includes(scope)) return true;
  allowed.assertDecided?.(scope);
  return false;
}

/** Throws for the first scope in which the caller lacks the permission. */
export function assertNamespacesAllowed(
  scopes: readonly NamespaceScope[],
  allowed: NamespaceDecision,
  what: string = 'do this',
): void {
  for (const scope of scopes)
    if (!isAllowedIn(allowed, scope))
      allowed.assertAllowed(scope, `${what} in ${scope.namespace}`);
}
