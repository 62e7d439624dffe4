import { isRecord } from '../isRecord';
import { withoutOwnNulls } from './withoutNulls';

/**
 * The subset of JSON Schema from which the UI builds the form in which approvers edit the parameters of an agent's
 * proposed action.
 * @public
 */
export interface FormSchema {
  /** The value's JSON type. It is always a single type, because `nullable` says whether `null` is allowed. */
  type: 'string' | 'number' | 'integer' | 'boolean' | 'array' | 'object';
  /** True if the value can be `null`. */
  nullable?: boolean;
  /** The only values that are allowed. A `const` in the original schema becomes a list of one. */
  enum?: Array<string | number | null>;
  /** The schema of each element, if `type` is `array`. */
  items?: FormSchema;
  /** The schemas of the editable fields by name, if `type` is `object`. */
  properties?: Record<string, FormSchema>;
  /** Other supported JSON Schema keywords, such as `title`, `default` and `maxLength`. */
  [keyword: string]: unknown;
}

/**
 * The form in which approvers edit the parameters of an agent's proposed action: a schema of the editable parameters,
 * and a list of the read-only ones.
 * @public
 */
export interface ParametersForm {
  /** The schema of the editable parameters. Undefined if there are none. */
  schema?: FormSchema;
  /**
   * The read-only parameters, each with the unsupported keyword that makes it so. An empty name means all
   * parameters.
   */
  fixed: Array<{ name: string; keyword: string }>;
}

type Check = (value: unknown) => boolean;

const isText: Check = value => typeof value === 'string';
const isNumber: Check = value => typeof value === 'number';
const isChoice = (value: unknown): value is string | number =>
  isText(value) || isNumber(value);
const isLength: Check = value => Number.isInteger(value) && Number(value) >= 0;
const someOf =
  (check: Check): Check =>
  value =>
    Array.isArray(value) && value.length > 0 && value.every(check);

const OF_NUMBERS: Record<string, Check> = {
  enum: someOf(isNumber),
  const: isNumber,
  minimum: isNumber,
  maximum: isNumber,
  exclusiveMinimum: isNumber,
  exclusiveMaximum: isNumber,
  multipleOf: value => isNumber(value) && Number(value) > 0,
};

/**
 * The keywords that may limit a value, by its type. Agents are not trusted, so there are only simple ones: a `pattern` could
 * block the portal, and a `$ref` leads elsewhere.
 */
const LIMITS = new Map<unknown, Record<string, Check>>([
  [
    'string',
    {
      enum: someOf(isText),
      const: isText,
      minLength: isLength,
      maxLength: isLength,
    },
  ],
  ['number', OF_NUMBERS],
  ['integer', OF_NUMBERS],
  ['boolean', {}],
  ['array', { minItems: isLength, maxItems: isLength }],
  ['object', {}],
] satisfies Array<[FormSchema['type'], Record<string, Check>]>);

const isType = (type: unknown): type is FormSchema['type'] => LIMITS.has(type);

/** These keywords limit no value. */
const NOTE =
  /^(title|description|default|examples?|deprecated|\$schema|\$id|\$comment|\$defs|definitions|x-.*)$/;

const nothing = (keyword: string): ParametersForm => ({
  fixed: [{ name: '', keyword }],
});

/**
 * Derives an edit form from the JSON Schema of an action's parameters. An unsupported keyword is not an error:
 * it makes its parameter read-only.
 * @public
 */
export function parametersForm(schema: unknown): ParametersForm {
  const { type = 'object', ...rest } = isRecord(schema) ? schema : {};
  return type === 'object' ? formOf({ type, ...rest }) : nothing('type');
}

function formOf(given: unknown): ParametersForm {
  const { type, nullable, ...schema } = inOneWay(given);
  const { items, properties, required, additionalProperties, ...rest } = schema;
  const limits = LIMITS.get(type) ?? {};
  const unclear = Object.keys(rest).find(
    name =>
      !NOTE.test(name) &&
      !(Object.hasOwn(limits, name) && limits[name]?.(rest[name])),
  );
  if (unclear !== undefined) return nothing(unclear);
  if (!isType(type)) return nothing('type');
  const { title, description, default: preset, ...others } = rest;
  const { const: only, enum: values, ...bounds } = others;
  const choices = only === undefined ? values : [only];
  const field: FormSchema = {
    type,
    ...(isText(title) && { title }),
    ...(isText(description) && { description }),
    ...(preset !== undefined && { default: preset }),
    ...(nullable === true && { nullable }),
    ...(Array.isArray(choices) && enumOf(choices, nullable === true)),
    ...Object.fromEntries(
      Object.entries(bounds).filter(([name]) => Object.hasOwn(limits, name)),
    ),
  };
  if (type === 'array') return listForm(field, items);
  return type === 'object'
    ? objectForm(field, { properties, required, additionalProperties })
    : { schema: field, fixed: [] };
}

/** A schema that has a choice twice is not valid. If null is a choice, it is also the usual one. */
function enumOf(choices: unknown[], nullable: boolean) {
  const values = [...new Set(choices.filter(isChoice))];
  return nullable
    ? { enum: [...values, null], default: null }
    : { enum: values };
}

/** People can edit a list only if they can edit all of each row. */
function listForm(field: FormSchema, items: unknown): ParametersForm {
  const row = formOf(items);
  const [reason] = row.fixed;
  return row.schema && !reason
    ? { schema: { ...field, items: row.schema }, fixed: [] }
    : nothing(reason?.keyword ?? 'items');
}

/** What the form does not offer stays as it is. So it also ignores whether other properties are allowed. */
function objectForm(
  field: FormSchema,
  schema: Record<string, unknown>,
): ParametersForm {
  const { properties, required, additionalProperties } = schema;
  if (!isRecord(properties)) return nothing('properties');
  const parts = Object.entries(properties).map(([name, given]) => ({
    name,
    ...formOf(given),
  }));
  const fixed = parts.flatMap(part =>
    part.fixed.map(({ name, keyword }) => ({
      name: [part.name, name].filter(Boolean).join('.'),
      keyword,
    })),
  );
  const offered = parts.flatMap(part =>
    part.schema ? [[part.name, part.schema] as const] : [],
  );
  // Then people can also add and edit properties without a schema.
  const isOpen = additionalProperties === true && fixed.length === 0;
  if (offered.length === 0 && fixed.length > 0) return { fixed };
  const needed = Array.isArray(required) ? required : [];
  return {
    schema: {
      ...field,
      properties: Object.fromEntries(offered),
      required: offered
        .filter(([name]) => needed.includes(name))
        .map(([name]) => name),
      ...(isOpen && { additionalProperties }),
    },
    fixed,
  };
}

/** There are several ways to say that a value can be null. This leaves only `nullable`. */
function inOneWay(given: unknown): Record<string, unknown> {
  const own = withoutOwnNulls(given, ['const']);
  const { anyOf, ...schema } = isRecord(own) ? own : {};
  if (anyOf === undefined) return withOneType(schema);
  const all: unknown[] = Array.isArray(anyOf) ? anyOf : [];
  const others = all.filter(one => !(isRecord(one) && one.type === 'null'));
  return others.length === 1 &&
    Object.keys(schema).every(name => NOTE.test(name))
    ? {
        ...inOneWay(others[0]),
        ...schema,
        ...(all.length > 1 && { nullable: true }),
      }
    : { anyOf, ...schema };
}

function withOneType(schema: Record<string, unknown>): Record<string, unknown> {
  const { type, enum: values } = schema;
  const types: unknown[] = Array.isArray(type) ? type : [];
  const [one, ...more] = types.filter(each => each !== 'null');
  if (one === undefined || more.length > 0) return schema;
  return {
    ...schema,
    type: one,
    nullable: types.length > 1,
    ...(Array.isArray(values) && {
      enum: values.filter(value => value !== null),
    }),
  };
}
