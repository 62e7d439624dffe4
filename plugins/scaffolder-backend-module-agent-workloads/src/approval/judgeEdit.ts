import { isDeepStrictEqual } from 'node:util';
import {
  parametersForm,
  type FormSchema,
  type ProposedAction,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { formatWholeWarning } from './judgeExclusion';
import { isObject } from './partialValues';
import type { ActionLookup, StepPrediction } from './StepPredictor';

/** The keys of a parameter, which can be nested. */
type Parameter = readonly string[];

export interface EditVerdict {
  /** False if no step reads any parameter of the action. */
  isRead: boolean;
  warnings: string[];
}

/** Names each step that depends on the action, but doesn't read one of these parameters. */
export function judgeEdit(
  { id, title }: ProposedAction,
  parameters: readonly Parameter[],
  steps: readonly StepPrediction[],
): EditVerdict {
  const reads = ({ path, use, property }: ActionLookup, keys: Parameter) =>
    // A test of the action, or of all its parameters, reads none of them.
    (path.length >= keys.length + 2 || (use !== 'test' && property !== 'if')) &&
    [id, 'parameters', ...keys].every(
      (key, index) => (path[index] ?? key) === key,
    );
  const readers = steps.filter(({ lookups }) =>
    lookups.some(lookup => reads(lookup, [])),
  );
  const dependent = steps.filter(
    ({ runs, lookups }) =>
      (runs === 'yes' || runs === 'maybe') &&
      lookups.some(
        lookup =>
          lookup.path[0] === id &&
          (lookup.property !== 'input' ||
            lookup.use === 'test' ||
            reads(lookup, [])),
      ),
  );
  const warnings = [...new Set(dependent.map(({ stepId }) => stepId))].flatMap(
    stepId => {
      // An `each` over actions passes on only what the input takes from `each.value`.
      const lookups = dependent
        .filter(step => step.stepId === stepId)
        .flatMap(step => step.lookups)
        .filter(({ property, path }) => property !== 'each' || path.length > 1);
      const unread = parameters.filter(
        keys => !lookups.some(lookup => reads(lookup, keys)),
      );
      return unread.length === 0
        ? []
        : `The step ${stepId} doesn't read ${unread
            .map(keys => keys.join('.'))
            .join(', ')} of “${title}”, so editing ${
            unread.length === 1 ? 'it' : 'them'
          } may have no effect`;
    },
  );
  if (dependent.length === 0 && parameters.length > 0)
    warnings.push(
      ...new Set(
        readers
          .filter(({ lookups }) =>
            lookups.some(({ path }) => path[0] === undefined),
          )
          .map(({ stepId }) => formatWholeWarning(stepId)),
      ),
    );
  return { isRead: readers.length > 0, warnings };
}

export function listEditableParameters({
  schema,
  parameters,
}: ProposedAction): Parameter[] {
  const form = parametersForm(schema).schema;
  return form ? listFields(form, parameters) : [];
}

export function listEditedParameters(
  before: unknown,
  after: unknown,
): Parameter[] {
  if (!isObject(before) || !isObject(after) || Array.isArray(after))
    return isDeepStrictEqual(before, after) ? [] : [[]];
  return Object.keys({ ...before, ...after }).flatMap(key =>
    listEditedParameters(before[key], after[key]).map(keys => [key, ...keys]),
  );
}

function listFields(form: FormSchema | undefined, value: unknown): Parameter[] {
  if (!form?.properties) return [[]];
  const { properties, additionalProperties } = form;
  const values = isObject(value) ? value : {};
  return Object.keys({
    ...properties,
    ...(additionalProperties ? values : {}),
  }).flatMap(key =>
    listFields(properties[key], values[key]).map(keys => [key, ...keys]),
  );
}
