import type { JsonValue } from '@backstage/types';

/** Known keys. An empty object stands for any value. */
export type ConfigKeyTree = { readonly [key: string]: ConfigKeyTree };

/** The paths of keys that the backend does not read, e.g. because somebody mistyped them. */
export function findUnknownConfigKeys(
  value: JsonValue,
  keys: ConfigKeyTree,
  parentPath = '',
): string[] {
  if (Array.isArray(value))
    return value.flatMap((item, index) =>
      findUnknownConfigKeys(item, keys, `${parentPath}[${index}]`),
    );
  const acceptsAny = Object.keys(keys).length === 0;
  if (acceptsAny || typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner = null]) => {
    const path = parentPath ? `${parentPath}.${key}` : key;
    const innerKeys = Object.hasOwn(keys, key) ? keys[key] : undefined;
    return innerKeys ? findUnknownConfigKeys(inner, innerKeys, path) : [path];
  });
}
