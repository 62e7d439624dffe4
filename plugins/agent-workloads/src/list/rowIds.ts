import { toHeadline } from '../shared/format/headline';
import type { RowValues } from './rowValues';
import { getRunName, getRunTitle, type TitledRun } from './runTitle';

type Row = TitledRun & { name: string; target?: string };

/**
 * Returns a function that gives the ID of a row only if another row looks the same without it, or if somebody chose it in
 * Argo. `values` are those that the rows show.
 */
export function findNeededIds<T extends Row>(
  rows: readonly T[],
  values?: ReadonlyMap<Row, RowValues>,
): (row: T) => string | undefined {
  const describe = (row: Row) =>
    JSON.stringify([
      row.target,
      toHeadline(getRunTitle(row)),
      ...(values?.get(row) ?? []),
    ]);
  const names = new Map<string, Set<string>>();
  for (const row of rows)
    names.set(describe(row), new Set(names.get(describe(row))).add(row.name));
  return row =>
    names.get(describe(row))?.size !== 1 || hasChosenName(row)
      ? getId(row)
      : undefined;
}

/** A Workflow's name doesn't repeat the title that it starts with. */
function getId(row: Row): string {
  const name = row.external?.workflowName;
  const start = `${getRunName(row)}-`;
  return name?.startsWith(start)
    ? name.slice(start.length)
    : (name ?? row.name);
}

/** A generated name starts with that of the template or the CronWorkflow. */
function hasChosenName({ objective, external, pipeline }: Row): boolean {
  return (
    objective === external?.workflowName &&
    !objective.startsWith(external.cronWorkflow ?? pipeline?.name ?? '')
  );
}
