import { NotAllowedError } from '@backstage/errors';
import {
  ANNOTATIONS,
  ENVIRONMENT_CONFIGMAP,
  POLICIES_CONFIGMAP,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { describeGovernors } from '../../../core/domain/pipeline/pipelineEditor';
import { loosensBudget } from '../../../core/domain/pipeline/budget';
import type {
  ClusterObjects,
  KubeObject,
} from '../../../core/kube/ClusterObjects';
import { KINDS } from '../../../core/kube/kinds';
import { kubeCallOrThrow } from './kubeFailures';
import { containsOnlyPipelines, hasSameContent } from './manifests';
import { listGovernanceChanges } from './pipelineGovernance';
import type { ManifestAuthor } from './ApplyPlan';

/** Throws if the gates, the floor or the budget of a pipeline would change, and the author may not change them. */
export function assertGovernanceChangeAllowed(
  before: KubeObject,
  after: KubeObject,
  author: ManifestAuthor,
): void {
  const { namespace } = before.metadata;
  assertBudgetKept(before, after, author);
  if (author.mayGovern(namespace)) return;
  const changed = hasSameContent(before, after)
    ? []
    : listGovernanceChanges(before, after);
  if (changed.length > 0)
    throw new NotAllowedError(
      `This changes ${changed.join(', ')}. ${formatGovernHint(
        author,
        namespace,
      )}`,
    );
}

/** Throws if the author may not remove a pipeline: one without its gates could take its place. */
export function assertRemovable(
  object: KubeObject,
  author: ManifestAuthor,
): void {
  const { namespace } = object.metadata;
  if (containsOnlyPipelines([object]) && !author.mayGovern(namespace))
    throw new NotAllowedError(
      `This removes a pipeline. ${formatGovernHint(author, namespace)}`,
    );
  assertBudgetKept(object, undefined, author);
  assertPoliciesWritable(object, author);
}

/** Throws if the object holds an environment's policies, and the author's token couldn't save them in the editor. */
export function assertPoliciesWritable(
  { kind, metadata }: { kind: string; metadata: { name: string } },
  { policyDenial }: ManifestAuthor,
): void {
  const isPolicies =
    kind === 'ConfigMap' && metadata.name === POLICIES_CONFIGMAP;
  if (isPolicies && policyDenial) throw new NotAllowedError(policyDenial);
}

function assertBudgetKept(
  before: KubeObject,
  after: KubeObject | undefined,
  author: ManifestAuthor,
): void {
  if (!containsOnlyPipelines([before]) || !loosensBudget(before, after)) return;
  const { namespace } = before.metadata;
  const what =
    "This raises or removes the pipeline's budget, or changes who approves more";
  if (!author.mayGovern(namespace))
    throw new NotAllowedError(
      `${what}. ${formatGovernHint(author, namespace)}`,
    );
  if (author.isDelegated)
    throw new NotAllowedError(
      `${what}. Only a person can do that, not an MCP client or a plugin. Use the form in Backstage`,
    );
}

/** Throws if only governors may apply pipelines in the environment. It asks the cluster, because a cache can lack a new one. */
export async function assertPipelinesUnrestricted(
  objects: ClusterObjects,
  namespace: string,
  governors: string,
): Promise<void> {
  const environment = await kubeCallOrThrow(() =>
    objects.read(KINDS.configMaps, { namespace, name: ENVIRONMENT_CONFIGMAP }),
  );
  const { annotations = {} } = environment?.metadata ?? {};
  if (annotations[ANNOTATIONS.restrictPipelines] === 'true')
    throw new NotAllowedError(
      `Pipelines can read all Secrets of ${namespace}, so only ${governors} can create or change one there. Ask them, or choose another environment`,
    );
}

export function formatGovernHint(
  author: ManifestAuthor,
  namespace: string,
): string {
  return `Only ${describeGovernors(
    author,
    namespace,
  )} can do that in ${namespace}. Ask them, or create a pipeline with another name`;
}
