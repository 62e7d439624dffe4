import type {
  ManifestRequest,
  ObjectKey,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PipelineEditor } from '../../../core/domain/pipeline/pipelineEditor';
import type { KindInfo } from '../../../core/kube/kinds';
import type { Manifest } from './manifests';
import type { SecretPlan } from './secretValues';

/** The authenticated caller. Never comes from the request body. */
export interface ManifestAuthor extends PipelineEditor {
  /** True for a plugin or an MCP client that acts for the user. It can't raise or remove a budget. */
  isDelegated?: boolean;
  /** Why its token can't change the policies of pipelines. Undefined if it can. */
  policyDenial?: string;
  /** True if the catalog didn't answer, so that `isOwner` may miss a group. */
  hasOnlyTokenGroups?: boolean;
}

/** A manifest with everything that is known before it is sent. */
export interface ApplyItem {
  manifest: Manifest;
  key: ObjectKey;
  kind: KindInfo;
  /** The source of the Secret's values, if the provisioner sets them. */
  secret?: SecretPlan;
}

/** A request that passed all checks. */
export interface ApplyPlan extends Pick<
  ManifestRequest,
  'prune' | 'replaceEdits' | 'overwrite' | 'renewSecrets'
> {
  /** In the order of applying. */
  items: ApplyItem[];
  namespaces: string[];
  author: ManifestAuthor;
}
