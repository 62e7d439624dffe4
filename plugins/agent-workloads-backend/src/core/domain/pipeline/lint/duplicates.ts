import { isRecord } from '../../isRecord';
import { error, type LintFinding } from './finding';

/** Lists whose items are known by their names. Argo and Kubernetes take one of two with the same name, or refuse both. */
const NAMED_LIST_KINDS = new Map([
  ['templates', 'template'],
  ['parameters', 'parameter'],
  ['artifacts', 'artifact'],
  ['volumes', 'volume'],
]);

/** Finds names that a list has twice, anywhere in a part of a pipeline. */
export function checkDuplicates(part: unknown, path: string): LintFinding[] {
  if (Array.isArray(part))
    return part.flatMap((item, index) =>
      checkDuplicates(item, `${path}[${index}]`),
    );
  if (!isRecord(part)) return [];
  return Object.entries(part).flatMap(([key, value]) => {
    const childPath = `${path}.${key}`;
    const kind = NAMED_LIST_KINDS.get(key);
    const items = kind && Array.isArray(value) ? value : [];
    const seen = new Set<unknown>();
    return [
      ...items.flatMap((item, index) => {
        const name = isRecord(item) ? item.name : undefined;
        const isNew = name === undefined || !seen.has(name);
        seen.add(name);
        return isNew
          ? []
          : error(
              `duplicate-${kind}`,
              `${childPath}[${index}].name`,
              `There are two ${kind}s with the name ${name}. Rename one of them`,
            );
      }),
      ...checkDuplicates(value, childPath),
    ];
  });
}
