import type { Router } from 'express';
import { agentWorkloadPipelineApplyPermission } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getClusterOrThrow } from '../../kube/Clusters';
import { lintPipeline } from '../inventory/lintPipeline';
import { isRecord } from '../../domain/isRecord';
import type { WorkflowTemplate } from '../../domain/argo/types';
import type { RestServices } from './services';
import type { RouteHelpers } from './handlers';
import { findPipelineQuorumWarning } from '../../domain/gate/quorumWarnings';

/**
 * Lints a WorkflowTemplate, for any authenticated caller. With a namespace, also resolves templates
 * there and reports missing prerequisites, which requires the permission to apply pipelines in it.
 */
export function addLintRoutes(
  services: RestServices,
  router: Router,
  { read }: RouteHelpers,
): void {
  const { clusters, namespacePermissions, pipelineChecks } = services;
  router.post(
    '/clusters/:cluster/pipelines/lint',
    read(async (req, { credentials }) => {
      const store = getClusterOrThrow(clusters, req.params.cluster ?? '');
      const { manifest, namespace }: { manifest: object; namespace?: string } =
        req.body;
      if (namespace !== undefined)
        await namespacePermissions.assertAllowed(
          credentials,
          agentWorkloadPipelineApplyPermission,
          [
            {
              cluster: store.name,
              namespace,
              template: readTemplateName(manifest),
            },
          ],
          'check pipelines',
        );
      const problems = lintPipeline(manifest, store, namespace);
      const kind = namespace && store.resolve(namespace, []).kind;
      if (kind === 'connected') return { problems };
      const isReadable = problems.every(({ severity }) => severity !== 'error');
      const quorumWarning =
        isReadable &&
        findPipelineQuorumWarning(
          manifest as WorkflowTemplate,
          services.settings.approvalFloor,
        );
      if (quorumWarning)
        problems.push({
          severity: 'warning',
          rule: 'approval-mode',
          path: 'metadata.annotations',
          message: quorumWarning,
        });
      if (!isReadable || !namespace || kind !== 'environment')
        return { problems };
      const warnings = [];
      for (const { rule, check } of pipelineChecks) {
        const found = await check(
          manifest as WorkflowTemplate,
          namespace,
          store,
        );
        warnings.push(
          ...found.map(message => ({
            severity: 'warning',
            rule,
            path: '',
            message,
          })),
        );
      }
      return { problems: [...problems, ...warnings] };
    }),
  );
}

/** The manifest has not been validated. */
function readTemplateName(manifest: object): { name: string } {
  const { metadata } = isRecord(manifest) ? manifest : { metadata: undefined };
  return { name: isRecord(metadata) ? String(metadata.name) : '' };
}
