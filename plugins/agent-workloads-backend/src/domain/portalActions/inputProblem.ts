import type { Selection } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { validate, type Schema } from 'jsonschema';
import { isRecord } from '../run/nodeShape';
import { fit, messageOf } from '../text';
import type { Proposal } from '../contract/proposal';
import { findUse, type Use, type Uses } from './uses';

const MAX_NAMED = 3;

/** Says why an action of the portal can't run with these parameters. The scaffolder checks forms with the same library. */
export function inputProblem(
  { input, form = [] }: Use,
  parameters: Record<string, unknown>,
): string | undefined {
  if (form.length > 0 && parameters.secrets !== undefined)
    return 'it has secrets, and the portal stores none. Remove them';
  try {
    const errors = [
      ...unknownValues(parameters.values, form),
      ...errorsOf(parameters, input, 'parameters'),
      ...form.flatMap(page =>
        errorsOf(parameters.values ?? {}, page, 'parameters.values'),
      ),
    ];
    return errors.slice(0, MAX_NAMED).join('; ') || undefined;
  } catch (error) {
    return `the portal can't read its schema: ${messageOf(error)}`;
  }
}

/** The same for what an approver has edited. The form does not know all keywords of a schema. */
export function editProblem(
  { actions }: Proposal,
  uses: Uses,
  { edited = {} }: Selection,
): string | undefined {
  for (const action of actions) {
    const use = findUse(action, uses);
    const problem =
      use &&
      Object.hasOwn(edited, action.id) &&
      inputProblem(use, edited[action.id] ?? {});
    if (problem)
      return `The action ${action.id} can't run like this: ${problem}`;
  }
  return undefined;
}

/** The scaffolder ignores a misspelled value, and the default would run in its place. */
function unknownValues(values: unknown, form: readonly object[]): string[] {
  if (form.length === 0 || !isRecord(values)) return [];
  const known = new Set<string>();
  // Also those that a form shows only after another answer.
  JSON.stringify(form, (name, part) => {
    if (name === 'properties' && isRecord(part))
      Object.keys(part).forEach(field => known.add(field));
    return part;
  });
  const fields = fit([...known].join(', ') || 'none', 200);
  return Object.keys(values)
    .filter(name => !known.has(name))
    .map(
      name => `the template has no field ${fit(name, 64)}. It has: ${fields}`,
    );
}

function errorsOf(value: unknown, schema: Schema, name: string): string[] {
  return validate(value, schema).errors.map(({ property, message }) =>
    fit(`${property.replace(/^instance/, name)} ${message}`, 200),
  );
}
