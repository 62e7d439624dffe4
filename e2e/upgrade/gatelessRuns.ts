import type { Insights } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { expect } from 'vitest';

type Counts = { runs: number; failed: number };

const FAILED = { runs: 1, failed: 1 };
const OWNER = 'group:default/platform';

/** The outside runs without a gate in each recording, by pipeline. Their releases left them out of Insights. */
const GATELESS_RUNS: Record<string, Record<string, Counts>> = {
  '4f77c68f.tar.br': { 'team-platform/nightly-backup': FAILED },
  '964efdf1.tar.br': {
    'team-platform/nightly-backup': FAILED,
    'team-reports/failed-report': FAILED,
    'team-reports/paused-report': { runs: 1, failed: 0 },
  },
  'ee83c2fe.tar.br': {
    'team-data/nightly-cleanup': { runs: 2, failed: 1 },
    'team-data/nightly-import': { runs: 2, failed: 2 },
    'team-data/nightly-sync': { runs: 2, failed: 2 },
    'team-platform/nightly-backup': FAILED,
    'team-reports/failed-report': FAILED,
  },
};

/** The cost of these runs is unknown, so a sum that was exact may no longer be. */
function add<Row extends Partial<Counts>>(row: Row, added: Counts[]): object {
  if (added.length === 0) return row;
  const sum = (name: keyof Counts) =>
    added.reduce((total, each) => total + each[name], row[name] ?? 0);
  return {
    ...row,
    runs: sum('runs'),
    failed: sum('failed'),
    isCostLowerBound: expect.any(Boolean),
  };
}

/** Compares today's Insights with the recorded ones plus these runs. */
export function expectInsightsWithGatelessRuns(
  file: string,
  recorded: Insights,
  now: Insights,
): void {
  const added = GATELESS_RUNS[file] ?? {};
  const all = Object.values(added);
  const byName = ({ pipelines }: Insights) =>
    Object.fromEntries(
      pipelines.map(row => [`${row.namespace}/${row.pipeline}`, row]),
    );
  const byOwner = ({ teams }: Insights) =>
    Object.fromEntries(teams.map(row => [row.owner ?? '', row]));
  const [before, teams] = [byName(recorded), byOwner(recorded)];
  const pipelines = {
    ...before,
    ...Object.fromEntries(
      Object.entries(added).map(([name, counts]) => [
        name,
        add(before[name] ?? {}, [counts]),
      ]),
    ),
  };
  expect
    .soft({ ...now, pipelines: byName(now), teams: byOwner(now) })
    .toMatchObject({
      ...recorded,
      total: add(recorded.total, all),
      days: recorded.days.map(row =>
        add(row, row.day === recorded.to ? all : []),
      ),
      pipelineCount: Object.keys(pipelines).length,
      pipelines,
      teams: { ...teams, [OWNER]: add(teams[OWNER] ?? {}, all) },
    });
}
