import type { AttemptView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { TemplateLookup } from '../../argo/templates/resolveTemplate';
import { hasTemplateSyntax } from '../../argo/templateSyntax';
import type { WorkflowTemplate } from '../../argo/types';
import type { Connection } from '../../pipeline/connected/Connection';
import {
  listSettableParameters,
  type TemplateParameter,
} from '../../pipeline/connected/templateParameters';
import { checkParameterValue } from '../../pipeline/preflightParameters';
import { digestSettings, type Submission } from '../../run/readSubmission';
import { listRunParameters, type RunParameter } from '../../run/runParameters';

export type RunCopy = NonNullable<AttemptView['copy']>;
type Omitted = RunCopy['omitted'][number];

/** Limit of the CRD's schema. */
const MAX_VALUE_LENGTH = 32_768;
const MASK = '***';

/** Sorts a connected run's values into those that a launch of today's template can take, and those that it can't. */
export function copyConnectedRun(
  run: {
    /** Undefined if they weren't recorded. */
    parameters?: readonly RunParameter[];
    /** Undefined if it wasn't recorded. */
    submission?: Extract<Submission, { usesTemplate: true }>;
  },
  target: {
    connection: Connection;
    template: WorkflowTemplate;
    lookup: TemplateLookup;
  },
  /** Undefined if the caller may not see the values. */
  mask: ((value: string, name: string) => string) | undefined,
): RunCopy {
  const { connection, template, lookup } = target;
  const { parameters, submission } = run;
  const settable = indexByName(
    listSettableParameters(connection, template, lookup),
  );
  const presets = indexByName(listPresets(template));
  const settings = digestSettings(template.spec);
  const omittedSettings =
    submission &&
    Object.keys(submission.settings).filter(
      path => submission.settings[path] !== settings[path],
    );
  if (!parameters || !mask) {
    // Even the reason, or that a value equals the default, would tell something about it.
    const reason = parameters?.length ? 'Hidden' : 'NotRecorded';
    const names = parameters
      ? [...parameters.map(({ name }) => name), ...settable.keys()]
      : [...settable.keys(), ...(submission?.parameters ?? [])];
    return {
      parameters: {},
      omitted: [...new Set(names)].map(name => ({ name, reason })),
      omittedSettings,
    };
  }
  const copied: Array<[string, string]> = [];
  const omitted: Omitted[] = [];
  for (const parameter of parameters) {
    const { name, value, source } = parameter;
    const preset = presets.get(name);
    const wasPassed = submission?.parameters.includes(name) ?? true;
    if (value === undefined && !source) continue;
    const hasSameSource = source === preset?.source || !wasPassed;
    if (preset && value === preset.value && hasSameSource) continue;
    const field = settable.get(name);
    const unsettable = preset ? 'NotListed' : 'NotDeclared';
    const reason = field ? findObstacle(parameter, field, mask) : unsettable;
    if (reason) omitted.push({ name, reason });
    else copied.push([name, value ?? '']);
  }
  // A new parameter may be an old one renamed, so its default isn't safe either.
  const known = indexByName(parameters);
  for (const name of settable.keys())
    if (!known.has(name)) omitted.push({ name, reason: 'NotRecorded' });
  return { parameters: Object.fromEntries(copied), omitted, omittedSettings };
}

function findObstacle(
  parameter: RunParameter,
  field: TemplateParameter,
  mask: (value: string, name: string) => string,
): Omitted['reason'] | undefined {
  const { name, value = '', source } = parameter;
  if (hasTemplateSyntax(value)) return 'Expression';
  if (source) return 'FromSource';
  // Old rows of the archive have only the beginning of a long value.
  if (value.length > MAX_VALUE_LENGTH || 'fullLength' in parameter)
    return 'TooLong';
  if (checkParameterValue({ name }, value).length > 0)
    return 'ControlCharacter';
  if (value === MASK || (value && mask(value, name) !== value)) return 'Masked';
  return field.enum && !field.enum.includes(value) ? 'NotAChoice' : undefined;
}

/** The values of a run that passes none. */
function listPresets({ metadata, spec }: WorkflowTemplate): RunParameter[] {
  return (
    listRunParameters({ apiVersion: '', kind: 'Workflow', metadata, spec }) ??
    []
  );
}

function indexByName<T extends { name: string }>(
  items: readonly T[],
): Map<string, T> {
  return new Map(items.map(item => [item.name, item]));
}
