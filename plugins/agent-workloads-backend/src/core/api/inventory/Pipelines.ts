import {
  ANNOTATIONS,
  LABELS,
  type ListPipelinesQuery,
  type PipelineParameter,
  type PipelineView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { stringifyError } from '@backstage/errors';
import type { ArgoParameter, WorkflowTemplate } from '../../domain/argo/types';
import { readPipelineApproval } from '../../domain/pipeline/floor';
import {
  FALLBACK_GATE_SECONDS,
  readRunSeconds,
} from '../../domain/pipeline/gateSeconds';
import {
  isBuiltInParameter,
  isPlatformParameter,
  isResourceParameter,
  listUserParameters,
} from '../../domain/pipeline/preflightParameters';
import { readBudget } from '../../domain/pipeline/budget';
import { checkPipeline } from '../../domain/pipeline/preflightPipeline';
import { walkPipeline } from '../../domain/pipeline/walkPipeline';
import {
  applySpecDefaults,
  withPipelineDefaults,
} from '../../domain/workload/spec';
import {
  resolveGateSeconds,
  type GateTimeSettings,
} from '../../domain/workload/launch/launchDefaults';
import {
  computeEffectiveTerms,
  type TermsSettings,
} from '../../domain/workload/gates/terms';
import { getTargetParameter } from '../../domain/pipeline/target';
import type { ClusterStore } from '../../kube/ClusterStore';
import { getConnection } from '../../kube/namespaces/getConnection';
import {
  findPipelines,
  type FoundPipeline,
  paginatePipelines,
  type PipelineCaller,
} from './findPipelines';
import { readCatalogMetadata } from './readCatalogMetadata';
import type { Clusters } from '../../kube/Clusters';
import { readParameterRanges } from '../../domain/pipeline/parameterRanges';
import { readParameterTypes } from '../../domain/pipeline/readParameterTypes';
import { readPreselected } from '../../domain/pipeline/preselected';
import { readEnvironmentTitle } from './Environments';
import { createTemplateLookup, findEnvironment } from '../../kube/templates';
import { withLaunchAccess } from './withLaunchAccess';
import { readTemplateKubernetesId } from '../../domain/run/kubernetesId';
import { toConnectedPipelineView } from './toConnectedPipelineView';

const SPEC_FIELD_BY_PARAMETER = new Map<
  string,
  PipelineParameter['filledFrom']
>([
  ['job_id', 'jobId'],
  ['target_urls', 'targetUrls'],
  ['objective', 'objective'],
  ['prefix', 'targetPrefix'],
]);

type LaunchSettings = TermsSettings & GateTimeSettings;

/** The pipelines that the caller may see. Only those on the page are inspected, which is the expensive part. */
export function listPipelines(
  clusters: Clusters,
  query: ListPipelinesQuery,
  { settings, ...caller }: PipelineCaller & { settings: LaunchSettings },
): { items: PipelineView[]; total?: number } {
  const toView = ({ store, template, namespace }: FoundPipeline) => {
    const view = toPipelineViewSafely(store, template, namespace, settings);
    const configMap = findEnvironment(store, namespace);
    return {
      ...withLaunchAccess(view, caller.launchable),
      ...(configMap && {
        environment: {
          title: readEnvironmentTitle(configMap),
          mayLaunch: caller.launchable.includes(view),
        },
      }),
    };
  };
  const found = findPipelines(clusters, query, caller);
  if (query.limit === undefined) return { items: found.map(toView) };
  const items = paginatePipelines(found, query).map(toView);
  return { items, total: found.length };
}

/** Not every cluster validates templates. An invalid one must not hide the others. */
function toPipelineViewSafely(
  store: ClusterStore,
  template: WorkflowTemplate,
  namespace: string,
  settings: LaunchSettings,
): PipelineView {
  const connection = getConnection(store, namespace);
  try {
    const kubernetesId = readTemplateKubernetesId(template);
    const view = connection
      ? toConnectedPipelineView(
          connection,
          template,
          createTemplateLookup(store, namespace),
          settings,
        )
      : toPipelineView(store, template, namespace, settings);
    return { ...view, ...(kubernetesId && { kubernetesId }) };
  } catch (error) {
    const { name } = template.metadata;
    return {
      cluster: store.name,
      namespace,
      name,
      kind: template.kind,
      ...(connection && { connected: true, owner: connection.owner }),
      title: name,
      parameters: [],
      gates: [],
      problems: [`Can't read this pipeline: ${stringifyError(error)}`],
    };
  }
}

function toPipelineView(
  store: ClusterStore,
  template: WorkflowTemplate,
  namespace: string,
  settings: LaunchSettings,
): PipelineView {
  const { name, annotations } = template.metadata;
  const lookup = createTemplateLookup(store, namespace);
  const description = annotations?.[ANNOTATIONS.description];
  const targetParameter = getTargetParameter(template);
  const fixed = listFixedParameters(template);
  const { budget, problem } = readBudget(template);
  const { gates, problems, lateHooks } = walkPipeline(template, lookup);
  // The walk doesn't see what is behind a broken reference or a late hook.
  const isGateless = gates.length + problems.length + lateHooks.length === 0;
  const launchable = template.metadata.labels?.[LABELS.launchable] === 'true';
  return {
    cluster: store.name,
    namespace,
    name,
    kind: template.kind,
    title: annotations?.[ANNOTATIONS.title] ?? name,
    ...(description && { description }),
    ...readCatalogMetadata(template.metadata),
    ...(launchable && { launchable }),
    ...(targetParameter && { targetParameter }),
    ...(annotations?.[ANNOTATIONS.launchedBy] === 'programs' && {
      forPrograms: true,
    }),
    parameters: listParameterViews(template),
    ...(fixed.length > 0 && { fixedParameters: fixed }),
    gates,
    ...(isGateless && { gateless: true }),
    terms: computeDefaultTerms(template, settings),
    ...(!problem && { budget }),
    runSeconds: readRunSeconds(template),
    gateSeconds: resolveGateSeconds({
      template,
      settings,
      fallbackGateSeconds: FALLBACK_GATE_SECONDS,
    }),
    problems: checkPipeline(template, lookup).map(({ message }) => message),
  };
}

/** The default terms of the pipeline's gates. */
export function computeDefaultTerms(
  template: WorkflowTemplate,
  settings: TermsSettings,
): PipelineView['terms'] {
  const { floor, defaults } = readPipelineApproval(template);
  const { name } = template.metadata;
  const orchestration = { workflowTemplateRef: { name } };
  const spec = withPipelineDefaults({ objective: '', orchestration }, defaults);
  const { terms } = computeEffectiveTerms({
    spec: applySpecDefaults(spec),
    pipelineFloor: floor,
    settings,
    requester: '',
    ...(getTargetParameter(template) && { target: {} }),
  });
  const { requester: _, ...publicTerms } = terms;
  return publicTerms;
}

/** The parameters that people may set, and those that the workload's own fields fill. */
function listParameterViews(template: WorkflowTemplate): PipelineParameter[] {
  const userParameters = listUserParameters(template);
  const types = readParameterTypes(template);
  const ranges = readParameterRanges(template);
  const preselected = readPreselected(template);
  return (template.spec.arguments?.parameters ?? [])
    .filter(
      ({ name }) =>
        userParameters.includes(name) || SPEC_FIELD_BY_PARAMETER.has(name),
    )
    .map(parameter => ({
      ...toParameterView(parameter, types.get(parameter.name)),
      ...ranges?.get(parameter.name),
      preselected: preselected?.get(parameter.name),
    }));
}

/** Parameters that nobody can set, because the pipeline does not say which ones people may set. */
function listFixedParameters(template: WorkflowTemplate): string[] {
  const { annotations = {} } = template.metadata;
  if (annotations[ANNOTATIONS.userParameters] !== undefined) return [];
  const userParameters = listUserParameters(template);
  return (template.spec.arguments?.parameters ?? [])
    .map(({ name }) => name)
    .filter(
      name =>
        !userParameters.includes(name) &&
        !isPlatformParameter(name) &&
        !isBuiltInParameter(name) &&
        !isResourceParameter(name),
    );
}

function toParameterView(
  parameter: ArgoParameter,
  type: PipelineParameter['type'],
): PipelineParameter {
  const { name, description } = parameter;
  const preset = parameter.value ?? parameter.default;
  const filledFrom = SPEC_FIELD_BY_PARAMETER.get(name);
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
