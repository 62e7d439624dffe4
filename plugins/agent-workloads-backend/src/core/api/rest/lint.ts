import type { Router } from 'express';
import { agentWorkloadPipelineApplyPermission } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { clusterNamed } from '../../kube/Clusters';
import { lintPipeline } from '../inventory/lintPipeline';
import type { WorkflowTemplate } from '../../domain/run/argo';
import { lackingFor } from '../../../features/provisioning/checkEnvironment';
import { brokenSchedules } from '../../../features/schedules/brokenSchedules';
import type { Routes } from './handlers';

/**
 * Lints a WorkflowTemplate. All signed-in callers may use it. With a namespace, the linter looks up templates there, and
 * what runs would lack. This needs the permission to apply pipelines in it.
 */
export function addLintRoutes(
  router: Router,
  { accounts, clusters, namespacePermissions, read }: Routes,
): void {
  router.post(
    '/clusters/:cluster/pipelines/lint',
    read(async (req, { credentials }) => {
      const store = clusterNamed(clusters, req.params.cluster ?? '');
      const { manifest, namespace }: { manifest: object; namespace?: string } =
        req.body;
      if (namespace !== undefined)
        await namespacePermissions.assertAllowed(
          credentials,
          agentWorkloadPipelineApplyPermission,
          [{ cluster: store.name, namespace }],
        );
      const problems = lintPipeline(manifest, store, namespace);
      const isReadable = problems.every(({ severity }) => severity !== 'error');
      if (!isReadable || !namespace || !store.watches(namespace))
        return { problems };
      const lacking = await lackingFor(
        manifest as WorkflowTemplate,
        accounts.get(store.name)?.provisioning?.objects,
        namespace,
        store,
      );
      const broken = brokenSchedules(
        manifest as WorkflowTemplate,
        namespace,
        store,
      );
      const warning = (rule: string) => (message: string) => ({
        severity: 'warning',
        rule,
        path: '',
        message,
      });
      const warnings = [
        ...lacking.map(warning('missing-in-environment')),
        ...broken.map(warning('breaks-schedule')),
      ];
      return { problems: [...problems, ...warnings] };
    }),
  );
}
