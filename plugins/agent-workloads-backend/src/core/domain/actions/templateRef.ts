import { parseEntityRef, stringifyEntityRef } from '@backstage/catalog-model';

/** The whole ref in lower case. Undefined if the value names no template. */
export function normalizeTemplateRef(given: unknown): string | undefined {
  if (typeof given !== 'string') return undefined;
  try {
    const ref = stringifyEntityRef(
      parseEntityRef(given, { defaultKind: 'template' }),
    );
    return ref.startsWith('template:') ? ref : undefined;
  } catch {
    return undefined;
  }
}
