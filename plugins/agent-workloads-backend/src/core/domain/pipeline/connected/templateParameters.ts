import type { Connection } from './Connection';
import type { ArgoParameter, WorkflowTemplate } from '../../argo/types';
import { findTemplateEntries } from './listedTemplates';

/** A parameter that `argo submit --from` accepts for a template. */
export interface TemplateParameter {
  name: string;
  description?: string;
  enum?: string[];
  default?: string;
  /** True if Argo finds a value when the Workflow passes none. */
  isSetByArgo: boolean;
  required: boolean;
}

/** The template's arguments, then the other inputs of its entrypoint, to which Argo passes the arguments. */
export function listTemplateParameters({
  spec,
}: Pick<WorkflowTemplate, 'spec'>): TemplateParameter[] {
  const entrypoint = spec.templates?.find(
    ({ name }) => name === spec.entrypoint,
  );
  const parameters = new Map<string, TemplateParameter>();
  for (const argument of spec.arguments?.parameters ?? [])
    parameters.set(argument.name, readParameter(argument, 'argument'));
  for (const declared of entrypoint?.inputs?.parameters ?? []) {
    const input = readParameter(declared, 'input');
    const argument = parameters.get(input.name) ?? input;
    const choices = new Set(input.enum ?? argument.enum);
    parameters.set(input.name, {
      ...argument,
      description: argument.description ?? input.description,
      enum: argument.enum?.filter(value => choices.has(value)) ?? input.enum,
    });
  }
  return [...parameters.values()];
}

function readParameter(
  parameter: ArgoParameter,
  kind: 'argument' | 'input',
): TemplateParameter {
  const { name, description, value, valueFrom } = parameter;
  const isFromConfigMap = Boolean(valueFrom?.configMapKeyRef);
  // Argo ignores the `default` of an argument.
  const applied = toText(kind === 'input' ? value ?? parameter.default : value);
  // A ConfigMap replaces the value and the default of an input.
  const own = kind === 'input' ? undefined : applied;
  const preset = isFromConfigMap
    ? own
    : applied ?? toText(parameter.default ?? valueFrom?.default);
  return {
    name,
    description: toText(description),
    enum: parameter.enum?.length ? parameter.enum.map(String) : undefined,
    default: preset,
    isSetByArgo: isFromConfigMap || applied !== undefined,
    required: !isFromConfigMap && preset === undefined,
  };
}

/** People write numbers and booleans without quotes, and leave fields empty. */
function toText(value: unknown): string | undefined {
  return value === undefined || value === null ? undefined : String(value);
}

/** The parameters that the administrator lets launchers set. */
export function listSettableParameters(
  connection: Connection,
  template: WorkflowTemplate,
): TemplateParameter[] {
  const listed = findTemplateEntries(connection, {
    kind: template.kind,
    name: template.metadata.name,
  }).flatMap(({ parameters }) => parameters);
  return listTemplateParameters(template).filter(
    ({ name }) => listed.includes('*') || listed.includes(name),
  );
}

/** Passes only what Argo doesn't take from the template itself. */
export function buildConnectedArguments(
  template: WorkflowTemplate,
  given: Readonly<Record<string, string>> = {},
): ArgoParameter[] {
  return listTemplateParameters(template).flatMap(parameter => {
    const { name, isSetByArgo } = parameter;
    const preset = isSetByArgo ? undefined : parameter.default;
    const value = Object.hasOwn(given, name) ? given[name] : preset;
    return value === undefined ? [] : [{ name, value }];
  });
}
