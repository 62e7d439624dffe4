import {
  agentWorkloadCreatePermission,
  ANNOTATIONS,
  LABELS,
  type PipelineParameter,
  type PipelineView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { stringifyError } from '@backstage/errors';
import type { ArgoParameter, WorkflowTemplate } from '../../domain/run/argo';
import { pipelineApproval } from '../../domain/gate/floor';
import { gateSecondsOf } from '../../domain/pipeline/gateSeconds';
import {
  isBuiltIn,
  isPlatform,
  isResource,
  openParameters,
} from '../../domain/pipeline/preflightParameters';
import {
  checkPipeline,
  gatesOf,
} from '../../domain/pipeline/preflightPipeline';
import {
  defaultedSpec,
  withPipelineDefaults,
} from '../../domain/workload/spec';
import { effectiveTerms, type TermsSettings } from '../../domain/gate/terms';
import type { ClusterStore } from '../../kube/ClusterStore';
import type { NamespaceView } from '../permissions';
import { catalogFacts } from './catalogFacts';
import type { Clusters } from '../../kube/Clusters';
import { parameterTypes } from './parameterTypes';
import { templateLookup } from '../../kube/templates';

const FILLED_FROM = new Map<string, PipelineParameter['filledFrom']>([
  ['job_id', 'jobId'],
  ['target_urls', 'targetUrls'],
  ['objective', 'objective'],
  ['prefix', 'targetPrefix'],
]);

/** What launches get that ask for nothing else. */
interface Defaults {
  settings: TermsSettings;
  gateSeconds: number;
}

/** The pipelines that the caller may see. A cluster-wide one appears in each namespace that may launch it. */
export function listPipelines(
  clusters: Clusters,
  where: { cluster?: string; namespace?: string },
  { visible, launchable, ...defaults }: NamespaceView & Defaults,
): PipelineView[] {
  return [...clusters.values()]
    .filter(({ name }) => where.cluster === undefined || name === where.cluster)
    .flatMap(store =>
      [
        ...store.templates.list().map(template => ({
          template,
          namespace: template.metadata.namespace,
        })),
        ...launchNamespaces(store).flatMap(namespace =>
          (store.clusterTemplates?.list() ?? []).map(template => ({
            template,
            namespace,
          })),
        ),
      ].map(place => ({ ...place, store })),
    )
    .filter(
      ({ store, template, namespace }) =>
        template.metadata.labels?.[LABELS.pipeline] === 'true' &&
        (where.namespace === undefined || namespace === where.namespace) &&
        visible.includes({ cluster: store.name, namespace }),
    )
    .map(({ store, template, namespace }) => {
      const view = viewOrProblem(store, template, namespace, defaults);
      return launchable.includes(view)
        ? view
        : { ...view, problems: [notLaunchable(namespace), ...view.problems] };
    });
}

function notLaunchable(namespace: string): string {
  return `You may not launch workloads in ${namespace}. You need the permission ${agentWorkloadCreatePermission.name} there`;
}

/** Not every cluster validates templates. An invalid one must not hide the others. */
function viewOrProblem(
  store: ClusterStore,
  template: WorkflowTemplate,
  namespace: string,
  defaults: Defaults,
): PipelineView {
  try {
    return pipelineView(store, template, namespace, defaults);
  } catch (error) {
    const { name } = template.metadata;
    return {
      cluster: store.name,
      namespace,
      name,
      kind: template.kind,
      title: name,
      parameters: [],
      gates: [],
      problems: [
        `The portal can't read this pipeline: ${stringifyError(error)}`,
      ],
    };
  }
}

/** The namespaces that may launch. If the portal watches all namespaces, only environments may. */
function launchNamespaces(store: ClusterStore): readonly string[] {
  return !store.watchesAll
    ? store.namespaces
    : store.environments.list().map(({ metadata }) => metadata.namespace);
}

function pipelineView(
  store: ClusterStore,
  template: WorkflowTemplate,
  namespace: string,
  defaults: Defaults,
): PipelineView {
  const { name, annotations } = template.metadata;
  const lookup = templateLookup(store, namespace);
  const description = annotations?.[ANNOTATIONS.description];
  const fixed = fixedParameters(template);
  const launchable = template.metadata.labels?.[LABELS.launchable] === 'true';
  return {
    cluster: store.name,
    namespace,
    name,
    kind: template.kind,
    title: annotations?.[ANNOTATIONS.title] ?? name,
    ...(description && { description }),
    ...catalogFacts(template.metadata),
    ...(launchable && { launchable }),
    ...(annotations?.[ANNOTATIONS.launchedBy] === 'programs' && {
      forPrograms: true,
    }),
    parameters: parametersOf(template),
    ...(fixed.length > 0 && { fixedParameters: fixed }),
    gates: gatesOf(template, lookup),
    terms: usualTerms(template, defaults.settings),
    gateSeconds: gateSecondsOf(template) ?? defaults.gateSeconds,
    problems: checkPipeline(template, lookup).map(({ message }) => message),
  };
}

/** The terms of its gates if a workload asks for nothing else. */
function usualTerms(
  template: WorkflowTemplate,
  settings: TermsSettings,
): PipelineView['terms'] {
  const { floor, defaults } = pipelineApproval(template);
  const { name } = template.metadata;
  const orchestration = { workflowTemplateRef: { name } };
  const spec = withPipelineDefaults({ objective: '', orchestration }, defaults);
  const { terms } = effectiveTerms({
    spec: defaultedSpec(spec),
    pipelineFloor: floor,
    settings,
    requester: '',
  });
  const { requester: _, ...shown } = terms;
  return shown;
}

/** The parameters that people may set, and those that the workload's own fields fill. */
function parametersOf(template: WorkflowTemplate): PipelineParameter[] {
  const open = openParameters(template);
  const types = parameterTypes(template);
  return (template.spec.arguments?.parameters ?? [])
    .filter(({ name }) => open.includes(name) || FILLED_FROM.has(name))
    .map(parameter => parameterView(parameter, types.get(parameter.name)));
}

/** Parameters that nobody can set, because the pipeline does not say which ones people may set. */
function fixedParameters(template: WorkflowTemplate): string[] {
  const { annotations = {} } = template.metadata;
  if (annotations[ANNOTATIONS.userParameters] !== undefined) return [];
  const open = openParameters(template);
  return (template.spec.arguments?.parameters ?? [])
    .map(({ name }) => name)
    .filter(
      name =>
        !open.includes(name) &&
        !isPlatform(name) &&
        !isBuiltIn(name) &&
        !isResource(name),
    );
}

function parameterView(
  parameter: ArgoParameter,
  type: PipelineParameter['type'],
): PipelineParameter {
  const { name, description } = parameter;
  const preset = parameter.value ?? parameter.default;
  const filledFrom = FILLED_FROM.get(name);
  return {
    name,
    ...(description && { description }),
    ...(type && { type }),
    // People write numbers and booleans without quotes.
    ...(preset !== undefined && { default: String(preset) }),
    ...(parameter.enum && { enum: parameter.enum }),
    ...(filledFrom && { filledFrom }),
    required:
      !filledFrom && preset === undefined && parameter.valueFrom === undefined,
  };
}
