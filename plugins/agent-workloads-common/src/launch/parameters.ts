import type { PipelineParameter, PipelineView } from '../api';
import { BUILT_IN_USER_PARAMETERS } from '../constants';
import type { LaunchField } from './LaunchField';
import { matching, named } from './rules';

const MAX_VALUE = 768;
/** For scripts and other texts with several lines. */
const MAX_TEXT = 32_768;
/** Argo's rule for names. `__proto__` would mean something to a form, and so would all names that Argo refuses. */
const NAME = /^(?!__proto__$)[-A-Za-z0-9_]+$/;
const BUILT_IN: readonly string[] = BUILT_IN_USER_PARAMETERS;
/** What the type of a parameter adds to its field. */
const BY_TYPE: Partial<Record<string, Partial<LaunchField>>> = {
  // Any number of digits: the value stays a text on its way to the agent.
  integer: matching('integer', '^-?[0-9]+$'),
  number: matching('point', '^-?[0-9]+([.][0-9]+)?$'),
  // A field with a single line would replace the line ends of a pasted text.
  string: { 'ui:widget': 'textarea', 'ui:options': { rows: 1 } },
  text: {
    'ui:widget': 'textarea',
    'ui:options': { rows: 3 },
    maxLength: MAX_TEXT,
  },
};

/**
 * Returns the parameters of a pipeline that users fill in when they launch it. Leaves out those that the backend
 * fills in, such as `objective` from the workload's spec.
 * @public
 */
export function ownParameters({
  parameters,
  connected,
}: Pick<PipelineView, 'parameters' | 'connected'>): PipelineParameter[] {
  return parameters.filter(
    ({ name, filledFrom }) =>
      !filledFrom && NAME.test(name) && (connected || !BUILT_IN.includes(name)),
  );
}

/**
 * Builds a launch form field for each pipeline parameter that users fill in. Its label is the parameter's name.
 * @public
 */
export function parameterFields(
  pipeline: Pick<PipelineView, 'parameters' | 'connected'>,
): Array<{ parameter: PipelineParameter; field: LaunchField }> {
  return ownParameters(pipeline).map(parameter => ({
    parameter,
    field: parameterField(parameter),
  }));
}

/**
 * Returns whether a pipeline has a parameter that is filled from the given field of a workload's spec, such as
 * `targetUrls`. Use it to decide whether a launch form should ask for that field.
 * @public
 */
export function takesField(
  { parameters }: Pick<PipelineView, 'parameters'>,
  field: NonNullable<PipelineParameter['filledFrom']>,
): boolean {
  return parameters.some(({ filledFrom }) => filledFrom === field);
}

/**
 * Builds the form field for a pipeline parameter. Its schema type is always `string`, because Argo parameters
 * are strings.
 * @public
 */
export function parameterField({
  name,
  description,
  default: preset,
  enum: values = [],
  required,
  type = 'string',
  maxLength = MAX_VALUE,
  minimum,
  maximum,
}: PipelineParameter): LaunchField {
  const choices =
    values.length === 0 && type === 'boolean' ? ['true', 'false'] : values;
  const isChoice = choices.length > 0;
  const isUsable =
    preset !== undefined && (!isChoice || choices.includes(preset));
  return {
    title: name,
    type: 'string',
    ...(description && { description }),
    ...(isUsable && { default: preset }),
    ...(isChoice && (type === 'boolean' ? named(choices) : { enum: choices })),
    ...(!isChoice && {
      maxLength,
      ...(required && { minLength: 1 }),
      ...BY_TYPE[type],
      ...(minimum !== undefined && { minimum }),
      ...(maximum !== undefined && { maximum }),
      ...(preset &&
        (type === 'string' || type === 'text') && {
          'ui:emptyValue': '' as const,
        }),
    }),
  };
}
