import {
  ANNOTATIONS,
  ARGO_API_VERSION,
  LABELS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aDagSpec, anEnvironment, type Task } from './backend';
import { REPOSITORIES } from './backstage';
import type { Story } from './stories';

export const PIPELINES = ['agent', 'change', 'approvals'];

const PARAMETERS: Record<string, string> = {
  change: 'component',
  approvals: 'portal_request',
};

/** The job's parameter in a story's variants, with its default. */
export const VERSION = { name: 'version', value: '1.0' };

export const listTasks = (story: Story, pipeline: string): Task[] =>
  pipeline === 'approvals' ? [{ name: 'gate', gate: true }] : story.tasks;

/** The manifests of an environment without pipelines. */
export function listEnvironmentManifests(namespace: string) {
  const configMap = anEnvironment({ allowed_repositories: REPOSITORIES });
  return [
    {
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: {
        name: namespace,
        labels: {
          [LABELS.environment]: 'true',
          'pod-security.kubernetes.io/enforce': 'restricted',
        },
      },
    },
    { ...configMap, metadata: { namespace, name: configMap.metadata.name } },
  ];
}

export function aPipeline(
  story: Story,
  { namespace, name }: { namespace: string; name: string },
  annotations: Record<string, string> = {},
) {
  const parameter = PARAMETERS[name];
  const spec = aDagSpec(listTasks(story, name));
  for (const { suspend } of spec.templates ?? [])
    if (suspend && story.hasTimedGate) suspend.duration = '1h';
  const slow = story.tasks.find(({ isSlow }) => isSlow);
  for (const task of spec.templates?.[0]?.dag?.tasks ?? [])
    if (story.calls && name === story.pipeline && task.name === slow?.name) {
      task.templateRef = { name: story.calls, template: 'step' };
      delete task.template;
    }
  return {
    apiVersion: ARGO_API_VERSION,
    kind: 'WorkflowTemplate',
    metadata: {
      namespace,
      name,
      labels: { [LABELS.pipeline]: 'true' },
      annotations: {
        ...(parameter && { [ANNOTATIONS.userParameters]: parameter }),
        ...(name === 'change' && { [ANNOTATIONS.targetParameter]: parameter }),
        ...(name === 'approvals' && { [ANNOTATIONS.endsAtGate]: 'true' }),
        ...annotations,
      },
    },
    spec: {
      ...spec,
      arguments: {
        parameters: [
          ...(parameter ? [{ name: parameter, value: '' }] : []),
          ...(story.variant ? [VERSION] : []),
        ],
      },
    },
  };
}
