/**
 * Argo's parameters are text. Other values become JSON, which `withParam` and `when` can read. A field that the user left
 * out has no value, so the pipeline's default applies.
 */
export function toArgoParameters(
  values: Record<string, unknown>,
): Record<string, string> {
  return Object.fromEntries(
    Object.entries(values)
      .filter(([, value]) => value !== undefined && value !== null)
      .map(([name, value]) => [
        name,
        typeof value === 'string' ? value : JSON.stringify(value),
      ]),
  );
}
