import type { LintProblem } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { lintTemplate, readSafeSecrets } from '../../domain/pipeline/lint';
import type { ClusterStore } from '../../kube/ClusterStore';
import { requireNamespace } from '../../kube/namespaces/requireNamespace';
import { createTemplateLookup } from '../../kube/templates';
import { inspectConnectedTemplate } from '../../domain/pipeline/connected/inspectConnectedTemplate';
import type { WorkflowTemplate } from '../../domain/argo/types';

/** Finds problems in a WorkflowTemplate. Looks up its references and Secrets in the environment where it will run. */
export function lintPipeline(
  manifest: object,
  store: ClusterStore,
  namespace: string | undefined,
): LintProblem[] {
  if (namespace === undefined) return lintTemplate(manifest);
  const found = requireNamespace(store, namespace, 'read');
  // A namespace that does not exist yet has no templates to look up.
  if (found.kind === 'unmanaged') return lintTemplate(manifest);
  if (found.kind === 'connected')
    return inspectConnectedTemplate(
      found.connection,
      manifest as WorkflowTemplate,
      createTemplateLookup(store, namespace),
    ).warnings;
  const [environment] = store.environments.list(namespace);
  return lintTemplate(manifest, {
    lookup: createTemplateLookup(store, namespace),
    safeSecrets: readSafeSecrets(environment),
  });
}
