import type { ApprovalsConfig } from '../../../config/approvalsConfig';
import type { NamespaceRef } from '../namespaceResource';

/** Who may do something by the ownership rule. An entry is a user, a group, `*` or the subject of a service. */
export interface Holders {
  /** A caller must be in each list. Without a list, every caller may. */
  lists: string[][];
  /** Set if the lists also bind administrators. */
  bindsAdministrators?: true;
  /** Whom a refusal names, if not the lists. */
  contacts?: string[];
}

export const EVERY_CALLER: Holders = { lists: [] };
export const ONLY_ADMINISTRATORS: Holders = { lists: [[]] };

/** The config that the rule depends on, besides the administrators. */
export type RuleConfig = Pick<
  ApprovalsConfig,
  'cluster' | 'namespace' | 'pipeline' | 'services'
>;

/** Whether this is the pipeline in `approvals`, with which everybody may ask. */
export function isApprovalsPipeline(
  approvals: RuleConfig,
  { cluster, namespace }: NamespaceRef,
  pipeline: string | undefined,
): boolean {
  return (
    cluster === (approvals.cluster ?? cluster) &&
    namespace === approvals.namespace &&
    pipeline === approvals.pipeline
  );
}
