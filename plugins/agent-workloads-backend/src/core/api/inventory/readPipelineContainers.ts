import {
  agentWorkloadEnvironmentReadPermission,
  agentWorkloadPipelineApplyPermission,
  type PipelineContainerList,
  type PipelineRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { NotFoundError, ServiceUnavailableError } from '@backstage/errors';
import { listPipelineContainers } from '../../domain/pipeline/listPipelineContainers';
import { truncate } from '../../domain/text';
import { getClusterOrThrow } from '../../kube/Clusters';
import { requireNamespace } from '../../kube/namespaces/requireNamespace';
import { getConnection } from '../../kube/namespaces/getConnection';
import {
  createTemplateLookup,
  describeUnreadableTemplates,
  findEnvironment,
} from '../../kube/templates';
import type { CallContext } from '../callers/CallerResolver';
import type { InventoryServices } from './services';
import { isAllowedIn } from '../permissions/NamespacePermissions';
import { isPipeline } from './findPipelines';
import { createTextMask } from '../masking/maskValues';

/** The longest command that the pipeline's form accepts. */
const MAX_TEXT_LENGTH = 8000;

/** What a pipeline runs. Scripts are too large for the list of pipelines, which pages poll. */
export async function readPipelineContainers(
  context: CallContext<InventoryServices>,
  ref: PipelineRef,
): Promise<PipelineContainerList> {
  const { cluster, namespace, name } = ref;
  const store = getClusterOrThrow(context.clusters, cluster);
  const { visible, editable } = await context.namespacePermissions.authorize(
    context.credentials,
    {
      visible: agentWorkloadEnvironmentReadPermission,
      editable: agentWorkloadPipelineApplyPermission,
    },
  );
  const notFound = () =>
    new NotFoundError(
      `There is no pipeline "${name}" in ${namespace}, or you don't have permission to view it`,
    );
  if (!isAllowedIn(visible, ref)) throw notFound();
  requireNamespace(store, namespace, 'read', { notFound });
  const lookup = createTemplateLookup(store, namespace);
  const connection = getConnection(store, namespace);
  const pipeline = [lookup(name, false), lookup(name, true)].find(
    template => template && isPipeline(template, connection),
  );
  if (!pipeline) {
    const readProblem = describeUnreadableTemplates(store, namespace, {
      name,
      kind: 'ClusterWorkflowTemplate',
    });
    throw readProblem ? new ServiceUnavailableError(readProblem) : notFound();
  }

  const { items, hasMore } = listPipelineContainers(
    pipeline,
    lookup,
    connection ? undefined : (findEnvironment(store, namespace)?.data ?? {}),
  );
  const mask = createTextMask(await context.getSecrets(ref));
  const format = (text: string) => truncate(mask(text), MAX_TEXT_LENGTH);
  // No mask finds every password in a script, so commands need the same permission as the pipeline's form.
  const showsCommands =
    editable.includes({ ...ref, template: { name, kind: pipeline.kind } }) &&
    !connection;
  return {
    items: items.map(({ step, image, command }) => ({
      step,
      image: format(image),
      ...(showsCommands && { command: format(command) }),
    })),
    hasMore,
  };
}
