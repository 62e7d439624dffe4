import type { Selection } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { validate } from 'jsonschema';
import type { Proposal } from '../contract/proposal';
import { isRecord } from '../isRecord';
import { truncate, getErrorMessage } from '../text';
import { toPageDefinitions, type Schema } from './formFields';
import {
  findUnknownValues,
  listPropertyNames,
  type UnknownValue,
} from './unknownValues';
import { resolvePages } from './resolvePages';
import { TemplateForm } from './TemplateForm';
import {
  findActionDescriptor,
  buildTemplateInput,
  type ActionDescriptor,
  type ActionDescriptors,
} from './actionDescriptors';

const MAX_LISTED_PROBLEMS = 3;
/** Backstage's actions registry parses the input with the default limit of Express. */
const MAX_INPUT_BYTES = 100 * 1024;
/** The errors of these keywords don't name a field. */
const COMPOSITE_KEYWORDS = ['allOf', 'anyOf', 'oneOf', 'dependencies'];

/** Why an action can't run or, for a template, the values that it receives. */
export type CheckedInput =
  { problem: string } | { values?: Schema; warnings: string[] };

/** Checks the parameters of an action as Backstage will, and fills in the defaults of a template's form. */
export function checkInput(
  descriptor: ActionDescriptor,
  parameters: Schema,
): CheckedInput {
  try {
    const { secrets, values = {} } = parameters;
    if (descriptor.form && secrets && Object.keys(secrets).length > 0)
      return {
        problem: 'it has secrets, which are never stored. Remove them',
      };
    if (descriptor.form && isRecord(values) && !findSizeProblem(parameters))
      return checkTemplateInput(descriptor, parameters, values);
    const problem =
      findSizeProblem(parameters) ?? findSchemaProblem(descriptor, parameters);
    return problem ? { problem } : { warnings: [] };
  } catch (error) {
    return {
      problem: `its schema can't be read: ${getErrorMessage(error)}`,
    };
  }
}

function checkTemplateInput(
  descriptor: ActionDescriptor,
  parameters: Schema,
  given: Schema,
): CheckedInput {
  const pages = descriptor.form ?? [];
  const form = new TemplateForm(pages);
  const { values, errors, schemaError } = form.submit(given);
  const misplaced = findUnknownValues(given, toPageDefinitions(pages));
  // A default can have keys without a field. They come back in an edit.
  const defaults = misplaced.length > 0 ? form.submit({}).values : {};
  const unknown = misplaced.filter(
    ({ path }) => getValueAtPath(defaults, path) === undefined,
  );
  // Release 15110028 refused only these. Clients rely on the others, which the scaffolder accepts too.
  const mentioned = new Set(listPropertyNames(pages));
  const refused = unknown.filter(
    ({ name }) => name !== undefined && !mentioned.has(name),
  );
  const input = buildTemplateInput(parameters, values);
  const problem =
    findSizeProblem(input) ??
    summarize(refused.map(describeUnknownValue)) ??
    findSchemaProblem(descriptor, input, errors);
  if (problem) return { problem };
  const warnings = unknown.map(
    value =>
      `${describeUnknownValue(
        value,
      )}. The value is passed on, but the template may ignore it`,
  );
  warnings.push(...listDroppedValues(given, values));
  if (schemaError) {
    const warning = `the template's form is not a valid JSON Schema, so its conditional defaults may be missing: ${schemaError}`;
    return { values, warnings: [truncate(warning, 300), ...warnings] };
  }
  // Create also submits such a value, if somebody enters it and then switches the branch.
  const unknownPaths = new Set(unknown.map(({ path }) => path));
  const hidden = form
    .findHiddenPaths(values)
    .filter(
      path =>
        !unknownPaths.has(path) && getValueAtPath(given, path) !== undefined,
    )
    .map(
      path =>
        `with these values the form does not show ${path}, so it was not validated, and the template may ignore it`,
    );
  return { values, warnings: [...warnings, ...hidden] };
}

function listDroppedValues(
  given: unknown,
  kept: unknown,
  path: string = '',
): string[] {
  if (given !== undefined && kept === undefined)
    return [
      `with these values the form skips the page with ${truncate(
        path.slice(1),
        128,
      )}, so the template doesn't get it`,
    ];
  return Object.entries(isRecord(given) ? given : {}).flatMap(([name, value]) =>
    listDroppedValues(value, Object(kept)[name], `${path}.${name}`),
  );
}

function describeUnknownValue({ path, fields }: UnknownValue): string {
  const known = truncate(fields.join(', ') || 'none', 200);
  return `the template has no field ${truncate(path, 128)}. It has: ${known}`;
}

/** Checks what an approver has edited. An edit runs exactly as it was approved, so it must not lack a default. */
export function findEditProblem(
  { actions }: Proposal,
  descriptors: ActionDescriptors,
  { edited = {} }: Selection,
): string | undefined {
  for (const action of actions) {
    const descriptor = findActionDescriptor(action, descriptors);
    const problem =
      descriptor &&
      Object.hasOwn(edited, action.id) &&
      findEditedInputProblem(descriptor, edited[action.id] ?? {});
    if (problem)
      return `The action ${action.id} can't run like this: ${problem}`;
  }
  return undefined;
}

function findEditedInputProblem(
  descriptor: ActionDescriptor,
  parameters: Schema,
): string | undefined {
  // At a gate of release 15110028, the first of two approvers may already have made this edit.
  if (descriptor.form && !descriptor.values)
    return (
      findSizeProblem(parameters) ?? findSchemaProblem(descriptor, parameters)
    );
  const checked = checkInput(descriptor, parameters);
  if ('problem' in checked) return checked.problem;
  const dropped =
    checked.values &&
    summarize(listDroppedValues(parameters.values, checked.values));
  if (dropped) return `${dropped}. Remove it from your edit`;
  const missing = summarize(
    listMissingDefaults(parameters.values, checked.values, ''),
  );
  return (
    missing &&
    `with these values, the template's form also sets ${missing}. Add the missing values to your edit`
  );
}

function listMissingDefaults(
  edited: unknown,
  filled: unknown,
  path: string,
): string[] {
  if (typeof filled === 'object' && filled && Object.keys(filled).length > 0)
    return Object.entries(filled).flatMap(([name, value]) =>
      listMissingDefaults(Object(edited)[name], value, `${path}.${name}`),
    );
  // A field of the type `null` only displays text.
  return edited !== undefined || filled === undefined || filled === null
    ? []
    : [truncate(`${path.slice(1)} to ${JSON.stringify(filled)}`, 200)];
}

function findSizeProblem(parameters: Schema): string | undefined {
  const bytes = Buffer.byteLength(JSON.stringify(parameters));
  return bytes > MAX_INPUT_BYTES
    ? `its parameters have ${bytes} bytes, and Backstage's actions accept at most ${MAX_INPUT_BYTES} (100 KiB). Pass large content by reference, e.g. as a URL`
    : undefined;
}

/** The scaffolder's backend validates the values again, with a different library than its form. Both must accept them. */
function findSchemaProblem(
  { input, form = [] }: ActionDescriptor,
  parameters: Schema,
  formErrors: readonly string[] = [],
): string | undefined {
  const getErrors = (value: unknown, schema: Schema, name: string) =>
    validate(value, schema).errors.map(error => ({
      isComposite: COMPOSITE_KEYWORDS.includes(error.name),
      text: `${error.property.replace(/^instance/, name)} ${error.message}`,
    }));
  const errors = [
    ...getErrors(parameters, input, 'parameters'),
    ...resolvePages(form, Object(parameters.values)).pages.flatMap(page =>
      getErrors(parameters.values ?? {}, page, 'parameters.values'),
    ),
  ];
  const clearestFirst = [
    errors.filter(({ isComposite }) => !isComposite).map(({ text }) => text),
    formErrors.map(error => `parameters.values${error}`),
    errors.map(({ text }) => `the scaffolder's validation fails: ${text}`),
  ];
  const texts = clearestFirst.find(({ length }) => length > 0) ?? [];
  return summarize(texts.map(text => truncate(text, 200)));
}

function getValueAtPath(values: Schema, path: string): unknown {
  const names = path.split(/[.[\]]+/).filter(Boolean);
  return names.reduce<unknown>(
    (part, name) => Object.getOwnPropertyDescriptor(Object(part), name)?.value,
    values,
  );
}

function summarize(problems: readonly string[]): string | undefined {
  return problems.slice(0, MAX_LISTED_PROBLEMS).join('; ') || undefined;
}
