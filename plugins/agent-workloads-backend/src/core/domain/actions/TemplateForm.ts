import {
  createSchemaUtils,
  deepEquals,
  type RJSFValidationError,
  type SchemaUtilsType,
} from '@rjsf/utils';
import { customizeValidator } from '@rjsf/validator-ajv8';
import ajvErrors from 'ajv-errors';
import { isRecord } from '../isRecord';
import {
  toPageDefinitions,
  getFieldDefinitions,
  asRecord,
  expandBranches,
  type Schema,
} from './formFields';
import { omitInvalidLists } from './omitInvalidLists';
import { resolvePages } from './resolvePages';
import { findUnknownValues } from './unknownValues';

/** Each round can open a branch with more defaults. Real forms need two or three. */
const MAX_ROUNDS = 20;

/** The result of submitting values to a template's form. */
export interface FormResult {
  /** With the defaults. */
  values: Schema;
  errors: string[];
  /** Set if a page is not a valid JSON Schema, so that Create could not submit it. */
  schemaError?: string;
}

/**
 * A template's form without a browser. It uses the libraries and options of the scaffolder's `Stepper`, and
 * `e2e/contract/templateForm` compares the two. Don't keep an instance: its validator caches every schema that it compiles.
 */
export class TemplateForm {
  readonly #pages: readonly Schema[];
  #validator?: ReturnType<typeof customizeValidator>;

  constructor(pages: readonly Schema[]) {
    this.#pages = pages;
  }

  /** Enters the values, and selects Next on every page. Throws if the library can't resolve the schema. */
  submit(given: Schema): FormResult {
    const result: FormResult = { values: given, errors: [] };
    const pages = listVisiblePages(this.#pages, given);
    for (const page of pages) {
      // A default of an earlier page can show or hide this one.
      if (!resolvePages(pages, result.values).pages.includes(page)) continue;
      const utils = this.#getSchemaUtils(page);
      const values = fillDefaults(utils, page, result.values, given);
      const { errors } = utils
        .getValidator()
        .validateFormData(values, utils.retrieveSchema(page, values));
      result.values = values;
      for (const error of errors) {
        if (error.name) result.errors.push(formatError(error));
        else result.schemaError = error.stack;
      }
    }
    result.values = resolvePages(pages, result.values).values;
    // Approvers read the values in this order.
    const names = [
      ...getFieldDefinitions(
        expandBranches(toPageDefinitions(this.#pages)),
      ).keys(),
    ];
    const ordered = names
      .filter(name => Object.hasOwn(result.values, name))
      .map(name => [name, result.values[name]]);
    return {
      ...result,
      values: { ...Object.fromEntries(ordered), ...result.values },
    };
  }

  /** The paths of values whose field is in a branch that the other values don't select. */
  findHiddenPaths(values: Schema): string[] {
    return findUnknownValues(
      values,
      toPageDefinitions(this.#pages),
      (definition, value) => ({
        ...definition,
        schema: this.#getSchemaUtils(definition.page).retrieveSchema(
          withoutUiKeywords(definition.schema, 'ui:field'),
          value,
        ),
      }),
    ).map(({ path }) => path);
  }

  #getSchemaUtils(page: Schema): SchemaUtilsType {
    if (!this.#validator) {
      this.#validator = customizeValidator();
      ajvErrors(this.#validator.ajv);
    }
    return createSchemaUtils(this.#validator, page, {
      allOf: 'populateDefaults',
    });
  }
}

/** The form computes its defaults again after each change, including the changes that it makes itself. */
function fillDefaults(
  utils: SchemaUtilsType,
  page: Schema,
  start: Schema,
  given: Schema,
): Schema {
  let values = start;
  for (let round = 0; round < MAX_ROUNDS; round++) {
    // A field of the type `null` only displays text, and sets itself when it is rendered.
    const notes = Object.entries(
      utils.retrieveSchema(page, values).properties ?? {},
    )
      .filter(([, field]) => asRecord(field).type === 'null')
      .map(([name]) => [name, null]);
    const filled = {
      ...Object.fromEntries(notes),
      ...values,
      ...utils.getDefaultFormState(page, values),
    };
    const next = omitInvalidLists(utils, page, {
      given,
      before: values,
      filled: JSON.parse(JSON.stringify(preserveGivenValues(given, filled))),
    });
    if (deepEquals(next, values)) return next;
    values = next;
  }
  throw new Error('its defaults keep changing each other');
}

/** The library replaces an invalid choice with the default, and pads short lists. Here, both must fail validation. */
function preserveGivenValues(given: unknown, filled: unknown): unknown {
  if (Array.isArray(given) && Array.isArray(filled))
    return given.map((item, index) => preserveGivenValues(item, filled[index]));
  if (!isRecord(given) || !isRecord(filled)) return given;
  const kept = Object.entries(given).map(([name, value]) => [
    name,
    preserveGivenValues(value, filled[name]),
  ]);
  return { ...filled, ...Object.fromEntries(kept) };
}

/** Feature flags exist only in a browser. One counts as on if a field behind it is given or required. */
function listVisiblePages(pages: readonly Schema[], given: Schema): Schema[] {
  const activeFlags = new Set(
    pages.flatMap(page =>
      Object.entries(asRecord(page.properties))
        .filter(
          ([name]) =>
            Object.hasOwn(given, name) || [page.required].flat().includes(name),
        )
        .flatMap(([, field]) => [getFeatureFlag(page), getFeatureFlag(field)]),
    ),
  );
  const isVisible = (part: unknown) =>
    !getFeatureFlag(part) || activeFlags.has(getFeatureFlag(part));
  return pages.filter(isVisible).map(page => {
    const fields = Object.entries(asRecord(page.properties));
    const properties = Object.fromEntries(
      fields.filter(([, field]) => isVisible(field)),
    );
    // With empty `properties`, the library would ignore dependencies on the fields of other pages.
    const hasOnlyDependencies = !page.properties && page.dependencies;
    return withoutUiKeywords(
      hasOnlyDependencies ? page : { ...page, properties },
    );
  });
}

function getFeatureFlag(part: unknown): unknown {
  const { 'backstage:featureFlag': flag, 'ui:backstage': ui } = asRecord(part);
  return flag ?? asRecord(ui).featureFlag;
}

/** The library can't merge branches that disagree about a keyword it does not know. */
function withoutUiKeywords(schema: Schema, keep?: string): Schema {
  const text = JSON.stringify(schema, (name, value) =>
    /^(ui:|enumNames$)/.test(name) && name !== keep ? undefined : value,
  );
  return JSON.parse(text);
}

function formatError(error: RJSFValidationError): string {
  const { name, property = '', message, params } = error;
  const path = property.replace(/^\.?(?=.)/, '.');
  if (name === 'required') return `${path} is required`;
  const choices = name === 'enum' ? `: ${params.allowedValues.join(', ')}` : '';
  return `${path} ${message}${choices}`;
}
