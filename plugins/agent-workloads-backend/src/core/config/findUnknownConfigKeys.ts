import type { JsonValue } from '@backstage/types';

/** Known keys. An empty object stands for any value. */
export type ConfigKeyTree = { readonly [key: string]: ConfigKeyTree };

/** The paths of keys that the portal does not read, e.g. because somebody mistyped them. */
export function findUnknownConfigKeys(
  value: JsonValue,
  keys: ConfigKeyTree,
  at = '',
): string[] {
  if (Array.isArray(value))
    return value.flatMap((item, place) =>
      findUnknownConfigKeys(item, keys, `${at}[${place}]`),
    );
  const isFree = Object.keys(keys).length === 0;
  if (isFree || typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner = null]) => {
    const path = at ? `${at}.${key}` : key;
    const innerKeys = Object.hasOwn(keys, key) ? keys[key] : undefined;
    return innerKeys ? findUnknownConfigKeys(inner, innerKeys, path) : [path];
  });
}
