import { isRecord } from '../isRecord';
import { asRecord, type Schema } from './formFields';

// Gates that release 15110028 opened have no stored values. People may have approved what this computes, so it must not change.

export function fillLegacyDefaults(values: Schema, schema: Schema): Schema {
  const fields = Object.entries(asRecord(schema.properties));
  const defaults = fields.flatMap(([name, given]) => {
    const field = asRecord(given);
    const value = Object.hasOwn(values, name) ? values[name] : field.default;
    if (isRecord(value)) return [[name, fillLegacyDefaults(value, field)]];
    if (value !== undefined) return [[name, value]];
    const inner = fillLegacyDefaults({}, field);
    return Object.keys(inner).length > 0 ? [[name, inner]] : [];
  });
  // In the order of the form, followed by the values that have no field.
  const known = Object.fromEntries(defaults);
  return { ...known, ...values, ...known };
}

export function joinLegacyPages(pages: readonly Schema[]): Schema {
  return {
    type: 'object',
    properties: Object.assign({}, ...pages.map(page => page.properties)),
    required: pages.flatMap(({ required }) =>
      Array.isArray(required) ? required : [],
    ),
  };
}
