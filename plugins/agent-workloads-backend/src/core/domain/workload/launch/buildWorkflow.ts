import {
  API_VERSION,
  ARCHIVE_FINALIZER,
  ANNOTATIONS,
  ARGO_API_VERSION,
  BUILT_IN_USER_PARAMETERS,
  DEFAULT_PREFIX,
  KIND,
  LABELS,
  encodeFreeText,
  type AgentWorkload,
  type GateTerms,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  computeSharedFieldsDigest,
  SHARED_FIELDS_ANNOTATION,
} from '../../pipeline/sharedFields';
import type {
  ArgoParameter,
  ArgoWorkflowSpec,
  WorkflowTemplate,
} from '../../argo/types';
import {
  REQUEST_FILE_PLACEHOLDER,
  hasTemplateSyntax,
} from '../../argo/templateSyntax';
import type { WorkloadSeals } from '../seals/WorkloadSeals';
import type { Target } from '../../pipeline/target';
import type { Lineage } from '../lineage';
import type { DomainSettings } from '../settings';
import { applySpecDefaults } from '../spec';
import type { Connection } from '../../pipeline/connected/Connection';
import { buildConnectedArguments } from '../../pipeline/connected/templateParameters';
import { buildCreatorLabels, type Creator } from '../../run/creatorLabels';
import {
  listImagesToPin,
  toPinAnnotations,
  type PinnedImage,
} from '../../run/pinnedImages';
import type { RunKind } from '../../run/runKind';
import { toResourceParameters } from '../../pipeline/preflightParameters';
import { type Suspension } from '../../run/start/suspension';

/** An Argo controller with an `instanceID` only handles Workflows with this label. Authors set it on the pipeline. */
export const INSTANCE_ID_LABEL = 'workflows.argoproj.io/controller-instanceid';
/** `argo submit --from` sets this label, and Argo's UI finds the runs of a template by it. */
const TEMPLATE_LABELS = {
  WorkflowTemplate: 'workflows.argoproj.io/workflow-template',
  ClusterWorkflowTemplate: 'workflows.argoproj.io/cluster-workflow-template',
};
const MAX_LABEL_LENGTH = 63;

export interface BuildWorkflowOptions {
  workload: AgentWorkload;
  template: WorkflowTemplate;
  attempt: number;
  workflowName: string;
  feedback?: string;
  /** Uids of the Workflows whose stored results this attempt can use. */
  continues?: readonly string[];
  /** The last attempt's defaults, where the template's differ now. */
  repeatedValues?: Readonly<Record<string, string>>;
  terms: GateTerms;
  target?: Target;
  kind: RunKind;
  creator?: Creator;
  connection?: Connection;
  /** Data of the environment's ConfigMap. */
  environment?: Readonly<Record<string, string>>;
  /** Set if the run must wait at a start gate. */
  suspension?: Suspension;
  lineage?: Lineage;
  seals: WorkloadSeals;
  settings: DomainSettings;
}

/** Parameters that the controller fills from the workload's own fields. */
export function getBuiltInParameters(
  workload: AgentWorkload,
  feedback = '',
  continues: readonly string[] = [],
): Record<(typeof BUILT_IN_USER_PARAMETERS)[number], string> {
  const { spec, metadata } = workload;
  return {
    job_id: spec.jobId ?? metadata.name,
    target_urls: encodeList(spec.targetUrls ?? []),
    objective: encodeFreeText(spec.objective),
    revision_feedback: encodeFreeText(feedback),
    prefix: spec.targetPrefix ?? DEFAULT_PREFIX,
    continues: continues.join(','),
  };
}

/** Argo replaces `{{…}}` in values. JSON strings can escape the brace to prevent that. */
function encodeList(urls: readonly string[]) {
  return JSON.stringify(urls).replaceAll('{', '\\u007b');
}

/** The values that people and the controller supply. */
function collectValues(options: BuildWorkflowOptions): Record<string, string> {
  const { workload, feedback, continues } = options;
  return {
    ...toResourceParameters(workload.spec.resources),
    ...Object.fromEntries(
      Object.entries({
        ...options.repeatedValues,
        ...workload.spec.orchestration.parameters,
      }).map(([name, value]) => [
        name,
        hasTemplateSyntax(value) ? REQUEST_FILE_PLACEHOLDER : value,
      ]),
    ),
    ...getBuiltInParameters(workload, feedback, continues),
  };
}

/** Arguments of the run. Includes only parameters that the template declares. */
function buildWorkflowArguments(
  options: BuildWorkflowOptions,
  images: readonly PinnedImage[],
): ArgoParameter[] {
  const values = {
    ...collectValues(options),
    ...Object.fromEntries(images.map(({ name, value }) => [name, value])),
  };
  const declared = options.template.spec.arguments?.parameters ?? [];
  return declared.flatMap(parameter => {
    const { name } = parameter;
    // Argo ignores `default` here, although the launch form shows it.
    const preset =
      parameter.value !== undefined || parameter.valueFrom
        ? undefined
        : parameter.default;
    const value = Object.hasOwn(values, name) ? values[name] : preset;
    return value === undefined ? [] : [{ name, value: String(value) }];
  });
}

/**
 * Builds the Workflow of an attempt. Besides the reference, it sets only fields that `templateReferencing: Secure`
 * allows. So only the pipeline's owner decides what runs.
 */
export function buildWorkflow(options: BuildWorkflowOptions): object {
  const { workload, template, attempt, settings, terms, kind } = options;
  const spec = applySpecDefaults(workload.spec);
  const { attempt: _attempt, shutdown: _shutdown, ...runSpec } = workload.spec;
  const { name, namespace, uid } = workload.metadata;
  const controller =
    options.connection?.instanceID ??
    template.metadata.labels?.[INSTANCE_ID_LABEL];
  // The pipeline's owner may have made an image a user parameter.
  const chosen = collectValues(options);
  const images = kind.usesConnection
    ? []
    : listImagesToPin(template.spec, options.environment).filter(
        image => !Object.hasOwn(chosen, image.name),
      );
  return {
    apiVersion: ARGO_API_VERSION,
    kind: 'Workflow',
    metadata: {
      name: options.workflowName,
      namespace,
      labels: {
        [LABELS.workload]: name,
        [LABELS.workloadUid]: uid,
        [LABELS.attempt]: String(attempt),
        [LABELS.job]: spec.jobId ?? name,
        [LABELS.instance]: settings.instance,
        ...(options.creator && buildCreatorLabels(options.creator)),
        ...(controller !== undefined && { [INSTANCE_ID_LABEL]: controller }),
        ...(kind.usesConnection &&
          template.metadata.name.length <= MAX_LABEL_LENGTH && {
            [TEMPLATE_LABELS[template.kind]]: template.metadata.name,
          }),
      },
      annotations: {
        [ANNOTATIONS.terms]: options.seals.sealStart(attempt, {
          terms,
          spec: runSpec,
          target: options.target,
          kind: kind.name,
          suspension: options.suspension,
          lineage: options.lineage,
        }),
        [SHARED_FIELDS_ANNOTATION]: computeSharedFieldsDigest(template),
        ...toPinAnnotations(images),
        ...(kind.hasProposals && {
          [ANNOTATIONS.prefix]: spec.targetPrefix ?? DEFAULT_PREFIX,
        }),
      },
      finalizers: [ARCHIVE_FINALIZER],
      ownerReferences: [
        {
          apiVersion: API_VERSION,
          kind: KIND,
          name,
          uid,
          controller: true,
          blockOwnerDeletion: true,
        },
      ],
    },
    spec: {
      workflowTemplateRef: {
        name: template.metadata.name,
        ...(template.kind === 'ClusterWorkflowTemplate' && {
          clusterScope: true,
        }),
      },
      ...(options.suspension && { suspend: true }),
      ...(kind.usesConnection
        ? {
            arguments: {
              parameters: buildConnectedArguments(template, {
                ...options.repeatedValues,
                ...spec.orchestration.parameters,
              }),
            },
          }
        : buildEnvironmentFields(options, images)),
    },
  };
}

/** What the controller replaces in a pipeline. A template of a connected namespace keeps all of it. */
function buildEnvironmentFields(
  options: BuildWorkflowOptions,
  images: readonly PinnedImage[],
): ArgoWorkflowSpec {
  const { workload, settings } = options;
  const spec = applySpecDefaults(workload.spec);
  return {
    arguments: { parameters: buildWorkflowArguments(options, images) },
    // Argo's deadline includes the time at gates and can't change later. The controller enforces the execution
    // timeout.
    activeDeadlineSeconds:
      spec.timeouts.execution + settings.longestHoldSeconds,
    ...(settings.ttlSecondsAfterCompletion !== undefined && {
      ttlStrategy: {
        secondsAfterCompletion: settings.ttlSecondsAfterCompletion,
      },
    }),
  };
}
