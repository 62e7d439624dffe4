import { setTimeout as sleep } from 'node:timers/promises';
import type { ObjectStore } from '@agent-workloads/dev-cluster/src/store';
import type { CountedBackend } from '../startCountedBackend';
import type { DataSet } from './dataSet';
import type { Portal } from './Portal';

/** The product with one data set. */
export interface Bench {
  backend: CountedBackend;
  portal: Portal;
  store: ObjectStore;
  data: DataSet;
  /** Whether the user has asked for the case with this name. */
  isSelected(name: string): boolean;
}

/** What one request, task or visit has cost. Times are milliseconds. */
export interface Cost {
  /** The backend's. */
  cpu: number;
  sql: number;
  kubernetes: number;
  /** Of the responses, uncompressed. */
  bytes: number;
  wall: number;
  /** The CPU time of Chrome's main thread until the page can be used. */
  chrome?: number;
}

/** By the name of the case. An error is the reason why it has no figures. */
export type Costs = Map<string, Cost | Error>;

/** The share of a core below which the backend counts as idle. */
const IDLE_LOAD = 0.12;
/** An idle backend polls these every second. */
const POLL = /\/leases\b/;

/** Waits until the backend has finished what earlier requests have started. */
export async function untilQuiet(
  backend: CountedBackend,
  { patienceMs = 5_000, quietMs = 100 } = {},
): Promise<void> {
  await backend.takeCalls();
  for (let waited = 0; waited < patienceMs; waited += quietMs) {
    await sleep(quietMs);
    if ((await backend.takeCalls()).cpu < quietMs * IDLE_LOAD) return;
  }
}

export async function measureOnce(
  { backend, portal }: Bench,
  work: () => Promise<unknown>,
): Promise<Cost> {
  await backend.takeCalls();
  const [bytes, since] = [portal.bytes, performance.now()];
  await work();
  const wall = performance.now() - since;
  const { cpu, sql, kubernetes } = await backend.takeCalls();
  return {
    cpu,
    wall,
    sql: sql.length,
    kubernetes: kubernetes.filter(call => !POLL.test(call)).length,
    bytes: portal.bytes - bytes,
  };
}

function getMedian(values: number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? NaN;
}

/** The median of each figure. With several rounds, one more comes first, to warm up. */
export async function measureRounds(
  rounds: number,
  measure: () => Promise<Cost>,
): Promise<Cost | Error> {
  try {
    if (rounds > 1) await measure();
    const all: Cost[] = [];
    for (let round = 0; round < rounds; round++) all.push(await measure());
    const of = (name: keyof Cost) => getMedian(all.map(one => one[name] ?? 0));
    return {
      cpu: of('cpu'),
      sql: of('sql'),
      kubernetes: of('kubernetes'),
      bytes: of('bytes'),
      wall: of('wall'),
      ...(all[0]?.chrome !== undefined && { chrome: of('chrome') }),
    };
  } catch (error) {
    return error instanceof Error ? error : new Error(String(error));
  }
}

/** A name that no earlier case has used, also in a data set that was kept. */
export function newName(prefix: string): string {
  return `${prefix}-${Math.floor(performance.timeOrigin + performance.now()).toString(36)}`;
}
