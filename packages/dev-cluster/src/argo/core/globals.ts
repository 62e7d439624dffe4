import type {
  NodeStatus,
  Outputs,
  Parameter,
  Workflow,
  WorkflowSpec,
} from '../model';
import { millis, timestamp } from './duration';
import { podName } from './naming';
import { hasFailed } from './NodeTree';
import { GlobalParameterError } from './Operation';
import type { Facts, Operation } from './Operation';
import { readConfigMap } from './processInputs';

const SCHEDULED_TIME_TAG = /\{\{\s*workflow\.scheduledTime\s*\}\}/g;

/** Values of `{{workflow.…}}`. */
export function globalParameters(
  workflow: Workflow,
  spec: WorkflowSpec,
  facts: Facts,
): Record<string, string> {
  const { metadata, status } = workflow;
  const globals: Record<string, string> = {
    'workflow.name': metadata.name,
    'workflow.namespace': metadata.namespace ?? '',
    'workflow.uid': metadata.uid ?? '',
    'workflow.mainEntrypoint': spec.entrypoint ?? '',
    'workflow.serviceAccountName': spec.serviceAccountName ?? 'default',
    'workflow.creationTimestamp': metadata.creationTimestamp ?? '',
    'workflow.creationTimestamp.RFC3339': metadata.creationTimestamp ?? '',
    'workflow.creationTimestamp.s': String(
      millis(metadata.creationTimestamp) / 1000,
    ),
  };
  const { labels = {}, annotations = {} } = metadata;
  const scheduledTime = annotations['workflows.argoproj.io/scheduled-time'];
  if (scheduledTime !== undefined)
    globals['workflow.scheduledTime'] = scheduledTime;
  for (const [name, value] of Object.entries({ labels, annotations })) {
    globals[`workflow.${name}`] = JSON.stringify(value);
    globals[`workflow.${name}.json`] = JSON.stringify(value);
  }
  addEntries(globals, 'workflow.labels', metadata.labels);
  addEntries(globals, 'workflow.annotations', metadata.annotations);
  const parameters = (spec.arguments?.parameters ?? []).map(parameter => ({
    ...parameter,
    value: globalValue(parameter, facts).replace(
      SCHEDULED_TIME_TAG,
      tag => scheduledTime ?? tag,
    ),
  }));
  for (const { name, value } of parameters) {
    globals[`workflow.parameters.${name}`] = value;
  }
  const json = JSON.stringify(parameters);
  globals['workflow.parameters'] = json;
  globals['workflow.parameters.json'] = json;
  for (const { name, value } of status?.outputs?.parameters ?? []) {
    if (value !== undefined) {
      globals[`workflow.outputs.parameters.${name}`] = value;
    }
  }
  return globals;
}

/** Values for the exit handler only. */
export function exitParameters(
  nodes: readonly NodeStatus[],
  result: {
    workflow: string;
    phase: string;
    startedAt?: string | null;
    now: Date;
  },
): Record<string, string> {
  const failures = nodes.filter(hasFailed).map(node => {
    const templateName = node.templateRef?.template ?? node.templateName ?? '';
    return {
      displayName: node.displayName,
      message: node.message ?? '',
      templateName,
      phase: node.phase,
      podName: podName(result.workflow, node.name, templateName),
      finishedAt: node.finishedAt ?? timestamp(result.now),
    };
  });
  const seconds = (result.now.getTime() - millis(result.startedAt)) / 1000;
  return {
    'workflow.status': result.phase,
    // Argo quotes the JSON once more, so that a shell's `echo` prints it.
    'workflow.failures': JSON.stringify(
      JSON.stringify(failures.length > 0 ? failures : null),
    ),
    'workflow.duration': seconds.toFixed(6),
  };
}

function globalValue(
  { name, value, valueFrom }: Parameter,
  { configMap }: Facts,
): string {
  if (value !== undefined) return String(value);
  const ref = valueFrom?.configMapKeyRef;
  if (!ref) {
    throw new GlobalParameterError(
      `either value or valueFrom must be specified in order to set global parameter ${name}`,
    );
  }
  const found = readConfigMap(ref, configMap);
  if ('value' in found) return found.value;
  if (valueFrom?.default !== undefined) return String(valueFrom.default);
  throw new GlobalParameterError(
    `failed to set global parameter ${name} from configmap with name ${ref.name} and key ${ref.key}: ${found.problem}`,
  );
}

function addEntries(
  into: Record<string, string>,
  prefix: string,
  entries: Record<string, string> | undefined,
): void {
  for (const [key, value] of Object.entries(entries ?? {})) {
    into[`${prefix}.${key}`] = value;
  }
}

/** Parameters with a `globalName` become outputs of the Workflow. */
export function exportGlobals(
  { status, globals }: Operation,
  outputs: Outputs | undefined,
): void {
  for (const { globalName, value } of outputs?.parameters ?? []) {
    if (!globalName || value === undefined) continue;
    const parameters = [...(status.outputs?.parameters ?? [])];
    const at = parameters.findIndex(({ name }) => name === globalName);
    parameters.splice(at < 0 ? parameters.length : at, 1, {
      name: globalName,
      value,
    });
    status.outputs = { ...status.outputs, parameters };
    globals[`workflow.outputs.parameters.${globalName}`] = value;
  }
}
