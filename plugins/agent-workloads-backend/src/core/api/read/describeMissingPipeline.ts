import {
  findWorkloadTemplate,
  getClusterTemplates,
} from '../../kube/templates';
import type { LiveWorkload } from './LiveWorkloads';

/** Says that a workload's pipeline is gone. Undefined if it exists, or if the cache can't tell. */
export function describeMissingPipeline({
  store,
  stored,
}: Pick<LiveWorkload, 'store' | 'stored'>): string | undefined {
  const { name, kind } = stored.spec.orchestration.workflowTemplateRef;
  const isKnown =
    kind === 'ClusterWorkflowTemplate'
      ? getClusterTemplates(store, stored.metadata.namespace)?.synced
      : store.resolve(stored.metadata.namespace, ['templates']).isListed;
  return isKnown && !findWorkloadTemplate(store, stored)
    ? `The pipeline ${name} no longer exists. Create it again, or launch another pipeline`
    : undefined;
}
