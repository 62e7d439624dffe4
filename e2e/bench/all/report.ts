import type { Cost, Costs } from './measure';
import { CATALOG_QUERY } from './operations';
import { CATALOG_PAGE } from './pages';

const round = (value = NaN, digits = 0) =>
  Number.isNaN(value) ? '' : value.toFixed(digits);

function getCost(costs: Costs | undefined, name: string): Cost | undefined {
  const cost = costs?.get(name);
  return cost instanceof Error ? undefined : cost;
}

/** One row for each case of the last data set, with the most CPU time first. */
export function formatReport(sets: readonly Costs[]): string {
  const [usual, large] = [sets.length > 1 ? sets[0] : undefined, sets.at(-1)];
  const query = getCost(large, CATALOG_QUERY)?.cpu ?? NaN;
  const page = getCost(large, CATALOG_PAGE)?.chrome ?? NaN;
  const rows = [...(large?.keys() ?? [])]
    .flatMap(name => {
      const cost = getCost(large, name);
      return cost ? { name, cost, small: getCost(usual, name) } : [];
    })
    .sort((a, b) => b.cost.cpu - a.cost.cpu)
    .map(({ name, cost, small }) => [
      name,
      round(cost.cpu),
      round(cost.cpu / query, 1),
      round(small && cost.cpu / small.cpu, 1),
      round(cost.sql),
      round(cost.kubernetes),
      round(cost.bytes / 1000, 1),
      round(cost.wall),
      round(cost.chrome),
      round(cost.chrome && cost.chrome / page, 1),
    ]);
  const head = [
    'Case',
    'CPU ms',
    '× query',
    '× usual',
    'SQL',
    'Kubernetes',
    'kB',
    'Wall ms',
    'Chrome ms',
    '× catalog',
  ];
  const table = [head, ...rows];
  const widths = head.map((_, column) =>
    Math.max(...table.map(row => row[column]?.length ?? 0)),
  );
  return table
    .map(row =>
      row
        .map((cell, at) => cell[at ? 'padStart' : 'padEnd'](widths[at] ?? 0))
        .join('  ')
        .trimEnd(),
    )
    .join('\n');
}

/** The cases that have failed, or that nothing drives. */
export function listFailures(sets: readonly Costs[]): string[] {
  return sets.flatMap(costs =>
    [...costs].flatMap(([name, cost]) =>
      cost instanceof Error ? `${name}: ${cost.message.slice(0, 400)}` : [],
    ),
  );
}
