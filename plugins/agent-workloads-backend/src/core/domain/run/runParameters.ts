import { REQUEST_PARAMETERS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { listTemplateParameters } from '../pipeline/connected/templateParameters';
import {
  isBuiltInParameter,
  isPlatformParameter,
} from '../pipeline/preflightParameters';
import type { ArgoNode, ArgoWorkflowSpec, Workflow } from '../argo/types';
import { listRunValues } from '../argo/nodes/listScopes';

/** Has no value if Argo reads it from a ConfigMap. */
export interface RunParameter {
  name: string;
  value?: string;
  /** Set if Argo reads it anew for each step. The steps may then not get `value`. */
  source?: string;
}

/** The values of a run, with defaults. `template` stands in until Argo has stored its copy. Undefined without both. */
export function listRunParameters(
  workflow: Workflow,
  template?: ArgoWorkflowSpec,
  nodes: Readonly<Record<string, ArgoNode>> = {},
): RunParameter[] | undefined {
  const { spec, status } = workflow;
  const pipeline = spec.workflowTemplateRef
    ? (status?.storedWorkflowTemplateSpec ?? template)
    : spec;
  if (!pipeline) return undefined;
  const values = new Map(
    [pipeline, spec]
      .flatMap(source => listTemplateParameters({ spec: source }))
      .map(parameter => [parameter.name, parameter.default]),
  );
  const sources = new Map(
    listRunValues(workflow, nodes).map(({ name, source }) => [name, source]),
  );
  return [...values].map(([name, value]) => {
    const source = sources.get(name);
    return { name, value, ...(source && { source }) };
  });
}

/** Without what an environment or the controller supplies, and what only carries a request. */
export function omitSuppliedParameters<T extends RunParameter>(
  parameters: readonly T[],
): T[] {
  const ofRequests: string[] = Object.values(REQUEST_PARAMETERS);
  const takesRequests = parameters.some(({ name }) =>
    ofRequests.includes(name),
  );
  return parameters.filter(
    ({ name }) =>
      !isPlatformParameter(name) &&
      !isBuiltInParameter(name) &&
      !ofRequests.includes(name) &&
      !(takesRequests && /^request_\d\d$/.test(name)),
  );
}
