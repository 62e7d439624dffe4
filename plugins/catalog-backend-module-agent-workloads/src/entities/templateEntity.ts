import type { Entity } from '@backstage/catalog-model';
import type { JsonObject } from '@backstage/types';
import {
  GATELESS_TEXTS,
  isSecretName,
  type LaunchField,
  launchForm,
  type PipelineView,
  pipelineEntityName,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { buildReview } from './buildReview';
import { originOf, ownerOf, PIPELINE_ANNOTATION, textsOf } from './commonParts';

/** A software template with one step. */
export interface LaunchTemplate extends Entity {
  spec: {
    type: string;
    owner: string;
    presentation: JsonObject;
    parameters: JsonObject[];
    steps: [{ id: string; name: string; action: string; input: JsonObject }];
    output: JsonObject;
  };
}

/**
 * What the step passes on. The scaffolder fills an untouched list with an empty one, which would replace the rule of the
 * pipeline.
 */
const ANSWERS = {
  objective: '${{ parameters.objective }}',
  name: '${{ parameters.name }}',
  owner: '${{ parameters.owner }}',
  autoApproveThreshold: '${{ parameters.autoApproveThreshold }}',
  opaPolicy: '${{ parameters.opaPolicy }}',
  approval: {
    mode: '${{ parameters.mode }}',
    requiredApprovals: '${{ parameters.requiredApprovals }}',
    mustInclude:
      '${{ parameters.mustInclude if parameters.mustInclude | length else undefined }}',
    onTimeout: '${{ parameters.onTimeout }}',
    escalateTo:
      "${{ parameters.escalateTo if parameters.onTimeout == 'Escalate' else undefined }}",
  },
  timeouts: {
    execution:
      '${{ parameters.runMinutes and (parameters.runMinutes * 60) | round }}',
    suspendGate:
      '${{ parameters.gateMinutes and (parameters.gateMinutes * 60) | round }}',
  },
};
const STORAGE = {
  jobId: '${{ parameters.jobId }}',
  targetPrefix: '${{ parameters.targetPrefix }}',
};

/** A pipeline as a software template. Only the form depends on the cluster's content. The step is fixed here. */
export function templateEntity(pipeline: PipelineView): LaunchTemplate {
  const { cluster, namespace, name, kind } = pipeline;
  const form = launchForm(pipeline);
  const { task, parameters, storage, approval } = pipeline.gateless
    ? withoutApproval(form)
    : form;
  const { title, properties = {}, ...rest } = parameters ?? {};
  const review = buildReview({ task, parameters, approval });
  const own = {
    ...rest,
    properties: Object.fromEntries(
      Object.entries(properties).map(([key, field]) => [
        key,
        toParameterField(key, field),
      ]),
    ),
  };
  return {
    apiVersion: 'scaffolder.backstage.io/v1beta3',
    kind: 'Template',
    metadata: {
      name: pipelineEntityName(pipeline),
      ...textsOf(pipeline),
      annotations: { ...originOf(pipeline), [PIPELINE_ANNOTATION]: name },
    },
    spec: {
      type: 'agent-workload',
      owner: ownerOf(pipeline.owner),
      presentation: { buttonLabels: { createButtonText: 'Launch' } },
      parameters: [
        { ...task, ...review.task },
        ...(parameters
          ? [
              {
                title,
                properties: { parameters: { type: 'object', ...own } },
                ...review.parameters,
              },
            ]
          : []),
        ...(storage ? [storage] : []),
        { ...approval, ...review.approval },
      ],
      steps: [
        {
          id: 'launch',
          name: 'Launch the run',
          action: 'agent-workload:launch',
          input: {
            cluster,
            namespace,
            pipeline: name,
            pipelineKind: kind,
            ...ANSWERS,
            ...(task.properties.targetUrls && {
              targetUrls: '${{ parameters.targetUrls }}',
            }),
            ...(parameters && { parameters: '${{ parameters.parameters }}' }),
            ...(storage && STORAGE),
          },
        },
      ],
      output: {
        links: [
          {
            title: 'Open the run',
            icon: 'dashboard',
            url: '${{ steps.launch.output.url }}',
          },
        ],
      },
    },
  };
}

/** Gives a text the plugin's field, which warns of hidden characters and hides a secret. */
function toParameterField(name: string, field: LaunchField): JsonObject {
  if (!field['ui:widget']) return field;
  return {
    ...field,
    'ui:field': 'AgentWorkloadParameter',
    ...(isSecretName(name) && { 'ui:backstage': { review: { mask: '***' } } }),
  };
}

function withoutApproval(
  form: ReturnType<typeof launchForm>,
): ReturnType<typeof launchForm> {
  const { task, approval } = form;
  const { objective } = task.properties;
  const { runMinutes } = approval.properties;
  const description = GATELESS_TEXTS.objective;
  return {
    ...form,
    task: {
      ...task,
      properties: {
        ...task.properties,
        ...(objective && { objective: { ...objective, description } }),
      },
    },
    approval: {
      title: 'Timeout',
      properties: runMinutes ? { runMinutes } : {},
    },
  };
}
