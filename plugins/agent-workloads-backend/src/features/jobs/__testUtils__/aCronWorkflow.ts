import type { CronWorkflow } from '../../../core/domain/argo/cronWorkflow';

export function aCronWorkflow(
  { name, namespace = 'demo' }: { name: string; namespace?: string },
  spec: CronWorkflow['spec'] = {},
  status?: CronWorkflow['status'],
): CronWorkflow {
  return {
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'CronWorkflow',
    metadata: {
      namespace,
      name,
      uid: `${namespace}-${name}`,
      resourceVersion: '1',
      creationTimestamp: '2026-11-23T12:00:00Z',
    },
    spec: { schedules: ['0 6 * * *'], workflowSpec: {}, ...spec },
    status,
  };
}
