import {
  ENVIRONMENT_CONFIGMAP,
  LABELS,
  type WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getEffectiveSpec } from '../argo/effectiveSpec';
import { listValidParameters } from '../argo/nodes/valueSources';
import type { ArgoParameter, ArgoWorkflowSpec, Workflow } from '../argo/types';
import { formatNames } from '../formatNames';
import { computePipelineDigest } from './pipelineDigest';
import type { RunKind } from './runKind';

/** Lists the pinned arguments as `name=key`, because Argo's copy of the pipeline no longer names the ConfigMap. */
const PINNED_IMAGES_ANNOTATION = 'agent-workloads.io/pinned-images';

/** An argument of a Workflow, with the key of the environment's ConfigMap that its value is from. */
export interface PinnedImage {
  name: string;
  key: string;
  value: string;
}

function getImageKey({ valueFrom }: ArgoParameter): string | undefined {
  const ref = valueFrom?.configMapKeyRef;
  return ref?.name === ENVIRONMENT_CONFIGMAP && ref.key.endsWith('_image')
    ? ref.key
    : undefined;
}

/**
 * The images that a pipeline takes from its environment, to pass as arguments. Otherwise Argo reads the ConfigMap again
 * for each step, and after an update, a run would continue with new images in its old pipeline.
 */
export function listImagesToPin(
  pipeline: ArgoWorkflowSpec,
  environment: Readonly<Record<string, string>> = {},
): PinnedImage[] {
  return (pipeline.arguments?.parameters ?? []).flatMap(parameter => {
    const key = getImageKey(parameter);
    if (key === undefined) return [];
    const value = parameter.value ?? environment[key];
    return value === undefined ? [] : { name: parameter.name, key, value };
  });
}

export function toPinAnnotations(
  images: readonly PinnedImage[],
): Record<string, string> {
  const pins = images.map(({ name, key }) => `${name}=${key}`).join(',');
  return pins ? { [PINNED_IMAGES_ANNOTATION]: pins } : {};
}

/**
 * The Workflow as its pipeline declares it, for comparisons with other runs, in which a new image is no change. Outside
 * an environment, anybody can write the annotation, so it hides nothing there.
 */
export function withoutPinnedImages(
  workflow: Workflow,
  kind: Pick<RunKind, 'usesConnection'>,
): Workflow {
  const { metadata, spec, status } = workflow;
  const pins = metadata.annotations?.[PINNED_IMAGES_ANNOTATION];
  if (!pins || kind.usesConnection) return workflow;
  const keys = new Map(
    pins.split(',').map(pin => {
      const [name, key] = pin.split('=');
      return [name, key];
    }),
  );
  const unpin = (parameter: ArgoParameter): ArgoParameter => {
    const key = keys.get(parameter.name);
    if (key === undefined) return parameter;
    const { value: _value, ...rest } = parameter;
    const configMapKeyRef = { name: ENVIRONMENT_CONFIGMAP, key };
    return { ...rest, valueFrom: { configMapKeyRef } };
  };
  const stored = status?.storedWorkflowTemplateSpec;
  return {
    ...workflow,
    spec: changeParameters(spec, all =>
      all.filter(({ name }) => !keys.has(name)),
    ),
    status: stored
      ? {
          ...status,
          storedWorkflowTemplateSpec: changeParameters(stored, all =>
            all.map(unpin),
          ),
        }
      : status,
  };
}

function changeParameters(
  spec: ArgoWorkflowSpec,
  change: (parameters: ArgoParameter[]) => ArgoParameter[],
): ArgoWorkflowSpec {
  const { parameters: before, ...rest } = spec.arguments ?? {};
  const parameters = change(listValidParameters(before));
  // Kubernetes stores no empty list here.
  return {
    ...spec,
    arguments: parameters.length > 0 ? { ...rest, parameters } : rest,
  };
}

/** A gate's digest without the pinned images, so that steps still count as approved before after an update of the images. */
export function getStepsDigest(
  workflow: Workflow,
  gate: Pick<WorkloadGate, 'pipelineDigest'>,
  kind: RunKind,
): string | undefined {
  const unpinned = withoutPinnedImages(workflow, kind);
  return unpinned !== workflow &&
    gate.pipelineDigest === computePipelineDigest(workflow, kind)
    ? computePipelineDigest(unpinned, kind)
    : gate.pipelineDigest;
}

/**
 * Why an environment with these Workflows can't be updated now. It goes by Argo's copy of the pipeline, because Argo
 * 3.5 and 3.6 keep the ConfigMap there, and prefer it to a pinned image.
 */
export function findUpdateRefusal(
  workflows: readonly Workflow[],
): string | undefined {
  const names = workflows
    .filter(
      workflow =>
        workflow.metadata.labels?.['workflows.argoproj.io/completed'] !==
          'true' &&
        listValidParameters(
          getEffectiveSpec(workflow).arguments?.parameters,
        ).some(getImageKey),
    )
    .map(({ metadata }) => metadata.labels?.[LABELS.workload] ?? metadata.name)
    .sort();
  if (names.length === 0) return undefined;
  const [subject, their, them] =
    names.length === 1
      ? [`run ${formatNames(names)} is`, 'its', 'it']
      : [`runs ${formatNames(names)} are`, 'their', 'them'];
  return `The ${subject} unfinished, and would continue with the new images in ${their} old pipeline. Let ${them} finish or stop ${them}, and then update the environment`;
}
