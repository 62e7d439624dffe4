import type { ScaffolderRJSFFieldProps } from '@backstage/plugin-scaffolder-react';

/** A field of a page, with the props that the form would give it. */
export type FormField = Pick<
  ScaffolderRJSFFieldProps,
  | 'name'
  | 'schema'
  | 'uiSchema'
  | 'idSchema'
  | 'formData'
  | 'errorSchema'
  | 'required'
  | 'onChange'
> & {
  /** E.g. `act.image`. */
  path: string;
};

export const matchesPath = (pattern: string, path: string): boolean =>
  pattern.endsWith('*')
    ? path.startsWith(pattern.slice(0, -1))
    : path === pattern;

/** Lists an object's fields in their `ui:order`. An object into which one of `patterns` leads is replaced by its own fields. */
export function listFormFields(
  parent: Omit<FormField, 'path'>,
  patterns: readonly string[],
  schemaUtils: ScaffolderRJSFFieldProps['registry']['schemaUtils'],
  prefix = '',
): FormField[] {
  const { schema, uiSchema, idSchema, formData, errorSchema } = parent;
  const order = [...(uiSchema['ui:order'] ?? []), '*'];
  const rank = (name: string) =>
    order.indexOf(order.includes(name) ? name : '*');
  return Object.entries(schema.properties ?? {})
    .sort(([a], [b]) => rank(a) - rank(b))
    .flatMap(([name, property]) => {
      if (typeof property !== 'object') return [];
      const path = prefix + name;
      const field: FormField = {
        path,
        name,
        schema: property,
        uiSchema: uiSchema[name] ?? {},
        idSchema: { $id: `${idSchema.$id}_${name}` },
        formData: formData?.[name],
        errorSchema: errorSchema?.[name],
        required: schema.required?.includes(name) ?? false,
        onChange: (value, errors, id) =>
          parent.onChange(
            { ...formData, [name]: value },
            errorSchema && { ...errorSchema, [name]: errors },
            id,
          ),
      };
      return patterns.some(pattern => pattern.startsWith(`${path}.`))
        ? listFormFields(
            {
              ...field,
              schema: schemaUtils.retrieveSchema(property, field.formData),
            },
            patterns,
            schemaUtils,
            `${path}.`,
          )
        : [field];
    });
}
