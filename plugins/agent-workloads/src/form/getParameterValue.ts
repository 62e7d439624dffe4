/** The value for a parameter, or an empty text. Pipelines choose the names, so one may be `constructor`. */
export function getParameterValue(
  values: Readonly<Record<string, string>>,
  name: string,
): string {
  return Object.hasOwn(values, name) ? (values[name] ?? '') : '';
}
