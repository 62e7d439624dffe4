import {
  toPageDefinitions,
  getFieldDefinitions,
  TemplateForm,
  expandBranches,
  type Schema,
} from '../engine/backend';

const TEXTS = [
  'shop',
  'shop-api',
  'a@example.com',
  'https://example.com',
  'Shop',
  '123456789012',
  'com.example.shop',
  '1.0.0',
];
const MAX_CASES = 8;

/** Values to try on a form: only the required ones, and then other choices for the fields that open branches. */
export function sampleValues(pages: Schema[]): Schema[] {
  const fields = [
    ...getFieldDefinitions(expandBranches(toPageDefinitions(pages))),
  ].map(([name, [first, ...others]]) => ({
    name,
    schema: first?.schema ?? {},
    isCondition: others.length > 0,
  }));
  const conditions =
    JSON.stringify(pages)
      .match(/"if":.{0,80}/g)
      ?.join() ?? '';
  const choices = fields
    .filter(
      ({ name, isCondition }) =>
        isCondition || conditions.includes(`"${name}"`),
    )
    .flatMap(({ name, schema }) =>
      [schema.type === 'boolean' ? [true, false] : (schema.enum ?? [])]
        .flat()
        .map(value => ({ [name]: value })),
    );
  const complete = (start: Schema) => {
    const values = { ...start };
    for (let round = 0; round < 3; round++) {
      const { errors } = new TemplateForm(pages).submit(values);
      for (const { name, schema } of fields)
        if (
          errors.some(
            error =>
              error.startsWith(`.${name} is required`) ||
              error.startsWith(`.${name}.`),
          )
        )
          values[name] ??= sampleOf(schema);
    }
    return values;
  };
  return [{}, ...choices].slice(0, MAX_CASES).map(complete);
}

function sampleOf(schema: Schema): unknown {
  if (Array.isArray(schema.enum)) return schema.enum[0];
  switch (schema.type) {
    case 'boolean':
      return true;
    case 'integer':
    case 'number':
      return schema.minimum ?? 1;
    case 'array':
      return [sampleOf(Object(schema.items))];
    case 'object':
      return Object.fromEntries(
        Object.entries<Schema>(Object(schema.properties))
          .filter(([name]) => [schema.required].flat().includes(name))
          .map(([name, field]) => [name, sampleOf(field)]),
      );
    default:
      return (
        TEXTS.find(text =>
          new RegExp(String(schema.pattern ?? '')).test(text),
        ) ?? 'shop'
      );
  }
}
