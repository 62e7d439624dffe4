import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import { NotFoundError } from '@backstage/errors';
import {
  AuthorizeResult,
  type PolicyDecision,
  type ResourcePermission,
} from '@backstage/plugin-permission-common';
import {
  createConditionAuthorizer,
  createConditionTransformer,
  type PermissionRuleset,
} from '@backstage/plugin-permission-node';
import type { HistoryFilter } from '../../storage/history/History';
import {
  authorizeBatch,
  combineChecks,
  type Allowed,
  type AuthorizeOptions,
  type Authorizers,
  type Decision,
} from './authorizeBatch';
import type { NamespaceRef } from './namespaceResource';
import { toResourceRef, type WorkloadResource } from './resource';

/** A permission for workloads. */
export type WorkloadPermission = ResourcePermission<'agent-workload'>;

/** The workloads for which a caller has a permission: as a predicate, and as a filter for the archive. */
export interface AllowedWorkloads extends Allowed<WorkloadResource> {
  /** Undefined if all are allowed. With a scope, the filter is smaller, and holds only there. */
  getFilter(scope?: Partial<NamespaceRef>): HistoryFilter | undefined;
  /** The part of that filter that comes from the permission policy. */
  getPolicyFilter(): HistoryFilter | undefined;
}

/** Matches no row. */
const MATCH_NONE: HistoryFilter = { anyOf: [] };

/** The only place that decides what a caller may do with workloads. Lists and single reads use the same decision. */
export class WorkloadPermissions {
  readonly #authorizers: Authorizers;
  readonly #isAllowed: (
    decision: PolicyDecision,
    workload: WorkloadResource | undefined,
  ) => boolean;
  readonly #transform;

  constructor(
    options: Authorizers & {
      rules: PermissionRuleset<
        WorkloadResource,
        HistoryFilter,
        'agent-workload'
      >;
    },
  ) {
    this.#authorizers = options;
    this.#isAllowed = createConditionAuthorizer(options.rules);
    this.#transform = createConditionTransformer(options.rules);
  }

  /** The workloads for which the caller has each of the permissions. */
  authorize<Name extends string>(
    credentials: BackstageCredentials,
    requested: Record<Name, WorkloadPermission>,
    options: AuthorizeOptions = {},
  ): Promise<Record<Name, AllowedWorkloads>> {
    return authorizeBatch(
      this.#authorizers,
      { credentials, ...options },
      requested,
      decision => this.#toAllowed(decision),
    );
  }

  #toAllowed(decision: Decision): AllowedWorkloads {
    const { permission, policy, roles } = decision;
    const isAllowed = (workload: WorkloadResource) =>
      this.#isAllowed(policy, workload);
    return {
      ...combineChecks(
        decision,
        policy.result === AuthorizeResult.CONDITIONAL
          ? memoizeByWorkload(isAllowed)
          : isAllowed,
        workload => roles.listRunHolders(permission, workload),
      ),
      getFilter: scope => {
        const allOf = [
          this.#toFilter(policy),
          roles.buildRunFilter(permission, scope),
        ].flatMap(filter => filter ?? []);
        return allOf.length > 0 ? { allOf } : undefined;
      },
      getPolicyFilter: () => this.#toFilter(policy),
    };
  }

  #toFilter(decision: PolicyDecision): HistoryFilter | undefined {
    switch (decision.result) {
      case AuthorizeResult.ALLOW:
        return undefined;
      case AuthorizeResult.CONDITIONAL:
        return this.#transform(decision.conditions);
      default:
        return MATCH_NONE;
    }
  }
}

/** Caches results for one request, because a list checks each workload several times. */
function memoizeByWorkload(isAllowed: (workload: WorkloadResource) => boolean) {
  const results = new WeakMap<WorkloadResource, boolean>();
  return (workload: WorkloadResource): boolean => {
    const result = results.get(workload) ?? isAllowed(workload);
    results.set(workload, result);
    return result;
  };
}

/** The same error for missing workloads and for those that the caller may not see. */
export function createWorkloadNotFoundError(
  workload: Parameters<typeof toResourceRef>[0],
  contact?: string,
): NotFoundError {
  const which = workload.uid ? ` with the uid ${workload.uid}` : '';
  return new NotFoundError(
    `There is no run ${toResourceRef(
      workload,
    )}${which}, or you don't have permission to view it${
      contact ? `. Ask ${contact}` : ''
    }`,
  );
}
