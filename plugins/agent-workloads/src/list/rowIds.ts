import { toHeadline } from '../shared/format/headline';

type Titled = { name: string; objective: string; target?: string };

/** Returns a function that gives the ID of a row only if another row looks the same without it. */
export function findNeededIds(
  rows: readonly Titled[],
): (row: Titled) => string | undefined {
  const getTitle = ({ objective, target }: Titled) =>
    `${target} ${toHeadline(objective)}`;
  const names = new Map<string, Set<string>>();
  for (const row of rows)
    names.set(getTitle(row), new Set(names.get(getTitle(row))).add(row.name));
  return row => (names.get(getTitle(row))?.size === 1 ? undefined : row.name);
}
