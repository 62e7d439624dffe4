import type { z } from 'zod';
import { isRecord } from '../isRecord';
import { CHANGE_FIELDS } from './changeValues';
import { ENVIRONMENT_FIELDS } from './completeEnvironmentValues';

const SCHEMAS = new Map<string, z.ZodType>(
  Object.entries({ ...ENVIRONMENT_FIELDS, ...CHANGE_FIELDS }),
);

const describeUnknown = (path: string) =>
  `${path} is unknown, so it has no effect. Correct or remove it`;

/** The schemas drop keys that they don't know. */
function listDropped(given: unknown, parsed: unknown, path: string): string[] {
  if (Array.isArray(given) && Array.isArray(parsed))
    return given.flatMap((item, index) =>
      listDropped(item, parsed[index], `${path}[${index}]`),
    );
  if (!isRecord(given) || !isRecord(parsed)) return [];
  return Object.entries(given).flatMap(([key, value]) =>
    key in parsed
      ? listDropped(value, parsed[key], `${path}.${key}`)
      : `${path}.${key}`,
  );
}

/** The unknown and the invalid keys in a part of an environment's values. @internal */
export function listValueProblems(
  values: Readonly<Record<string, unknown>>,
): string[] {
  return Object.entries(values).flatMap(([key, value]) => {
    const result = SCHEMAS.get(key)?.safeParse(value);
    if (!result) return describeUnknown(key);
    if (value === '' || value === null) return [];
    return result.success
      ? listDropped(value, result.data, key).map(describeUnknown)
      : result.error.issues.map(
          ({ path, message }) => `${[key, ...path].join('.')}: ${message}`,
        );
  });
}
