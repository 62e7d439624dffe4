import { createSchemaUtils, type SchemaUtilsType } from '@rjsf/utils';
import { isRecord } from '../isRecord';
import type { Schema } from './formFields';

/**
 * The form library starts a list that has `minItems` with blank rows, or with no choice selected, for a person to fill in.
 * A client that omitted the list can't do that, so this removes it again. A list whose rows are valid with their defaults
 * stays, because Create submits it too.
 */
export function omitInvalidLists(
  utils: SchemaUtilsType,
  page: Schema,
  { given, before, filled }: Record<'given' | 'before' | 'filled', Schema>,
): Schema {
  if (!JSON.stringify(page).includes('"minItems"')) return filled;
  const validator = utils.getValidator();
  const unpadded = createSchemaUtils(validator, page, {
    allOf: 'populateDefaults',
    arrayMinItems: { computeSkipPopulate: () => true },
  }).getDefaultFormState(page, before);
  const values: Schema = JSON.parse(JSON.stringify(filled));

  const isInvalid = (pointer: string) => {
    const { errors = [] } = validator.rawValidation<{ instancePath: string }>(
      utils.retrieveSchema(page, values),
      values,
    );
    return errors.some(({ instancePath }) =>
      `${instancePath}/`.startsWith(`${pointer}/`),
    );
  };

  /** Returns true if it has removed a field of `part`. */
  function visit(
    part: unknown,
    givenPart: unknown,
    unpaddedPart: unknown,
    pointer: string,
  ): boolean {
    if (typeof part !== 'object' || !part) return false;
    let hasRemoved = false;
    for (const [name, value] of Object.entries(part)) {
      const own = getField(givenPart, name);
      const start = getField(unpaddedPart, name);
      const path = `${pointer}/${name
        .replace(/~/g, '~0')
        .replace(/\//g, '~1')}`;
      // An optional object may have been added only for its list.
      const isBlank =
        (Array.isArray(start) && start.length === 0) ||
        (visit(value, own, start, path) && Object.keys(value).length === 0);
      if (isRecord(part) && isBlank && own === undefined && isInvalid(path)) {
        delete part[name];
        hasRemoved = true;
      }
    }
    return hasRemoved;
  }

  visit(values, given, unpadded, '');
  return values;
}

function getField(parent: unknown, name: string): unknown {
  return Object.getOwnPropertyDescriptor(Object(parent), name)?.value;
}
