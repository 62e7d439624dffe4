import type { Connection } from './Connection';
import type { ArgoParameter, WorkflowTemplate } from '../../argo/types';
import { toText } from '../../argo/nodes/valueSources';
import type { TemplateLookup } from '../../argo/templates/resolveTemplate';
import { findTemplateEntries } from './listedTemplates';
import { listUsedParameters } from './listUsedParameters';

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
  const applied = toText(
    kind === 'input' ? (value ?? parameter.default) : value,
  );
  // A ConfigMap replaces the value and the default of an input.
  const own = kind === 'input' ? undefined : applied;
  const preset = isFromConfigMap
    ? own
    : (applied ?? toText(parameter.default ?? valueFrom?.default));
  return {
    name,
    description: toText(description),
    enum: parameter.enum?.length
      ? parameter.enum.map(choice => toText(choice) ?? String(choice))
      : undefined,
    default: preset,
    isSetByArgo: isFromConfigMap || applied !== undefined,
    required: !isFromConfigMap && preset === undefined,
  };
}

/** The parameters that the administrator lets launchers set. */
export function listSettableParameters(
  connection: Connection,
  template: WorkflowTemplate,
  lookup: TemplateLookup,
): TemplateParameter[] {
  return [
    ...listSettableDeclared(connection, template),
    ...listSettableUndeclared(connection, template, lookup),
  ];
}

/** Those of them that the template declares. Only they can have a default. */
export function listSettableDeclared(
  connection: Connection,
  template: WorkflowTemplate,
): TemplateParameter[] {
  const listed = listEntryParameters(connection, template);
  return listTemplateParameters(template).filter(
    ({ name }) => listed.includes('*') || listed.includes(name),
  );
}

/**
 * Those that the template uses without declaring them. `*` includes none, because they may be meant to come from Argo's
 * `workflowDefaults`. The backend can't read those, so only the form insists on a value.
 */
export function listSettableUndeclared(
  connection: Connection,
  template: WorkflowTemplate,
  lookup: TemplateLookup,
): TemplateParameter[] {
  const names = new Set(listEntryParameters(connection, template));
  names.delete('*');
  for (const { name } of listTemplateParameters(template)) names.delete(name);
  if (names.size === 0) return [];
  const used = listUsedParameters(connection, template, lookup);
  return [...names]
    .filter(name => used.includes(name))
    .map(name => ({ name, isSetByArgo: false, required: true }));
}

function listEntryParameters(
  connection: Connection,
  { kind, metadata: { name } }: WorkflowTemplate,
): string[] {
  return findTemplateEntries(connection, { kind, name }).flatMap(
    ({ parameters }) => parameters,
  );
}

/** Passes only what Argo doesn't take from the template itself. The preflight refuses the names that may not be given. */
export function buildConnectedArguments(
  template: WorkflowTemplate,
  given: Readonly<Record<string, string>> = {},
): ArgoParameter[] {
  const values = new Map<string, string | undefined>([
    ...listTemplateParameters(template).map(
      ({ name, isSetByArgo, default: preset }) =>
        [name, isSetByArgo ? undefined : preset] as const,
    ),
    ...Object.entries(given),
  ]);
  return [...values].flatMap(([name, value]) =>
    value === undefined ? [] : { name, value },
  );
}
