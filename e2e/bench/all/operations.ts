import {
  type Bench,
  type Costs,
  measureOnce,
  measureRounds,
  untilQuiet,
} from './measure';
import { OPERATIONS } from './Portal';
import { listReads } from './reads';
import { releaseStops, SINGLE_WRITES, WRITES } from './writes';

export const CATALOG_QUERY = 'A query of the catalog';

/** Why an operation isn't driven. */
const EXCUSED: Record<string, string> = {
  continueActions:
    'It needs an action that has failed in the backend. It makes one write, like decideGate',
  refreshPullRequests:
    'It needs a pull request on a Git host. It only marks rows as due',
};

const toOperation = (name: string) => name.replace(/,.*/, '');

/** Measures every request that changes nothing. Each operation must be driven or excused. */
export async function measureReads(bench: Bench, costs: Costs): Promise<void> {
  const { portal, backend, isSelected } = bench;
  const measure = async (name: string, send: () => Promise<unknown>) => {
    await untilQuiet(backend);
    // The JIT compiler needs a few calls.
    await send().then(send, () => {});
    costs.set(name, await measureRounds(7, () => measureOnce(bench, send)));
  };
  await measure(CATALOG_QUERY, () =>
    portal.send('/catalog/entities/by-query?filter=kind=component&limit=20'),
  );
  const reads = await listReads(bench);
  for (const [name, call] of Object.entries(reads))
    if (isSelected(name))
      await measure(name, () => portal.request(toOperation(name), call));
  const known = Object.keys({
    ...reads,
    ...WRITES,
    ...SINGLE_WRITES,
    ...EXCUSED,
  }).map(toOperation);
  for (const { id } of OPERATIONS.filter(each => !known.includes(each.id)))
    costs.set(id, new Error('Add it to reads.ts or writes.ts, or excuse it'));
}

/** Measures each write until its response. */
export async function measureWrites(bench: Bench, costs: Costs): Promise<void> {
  for (const [id, prepare] of Object.entries({ ...WRITES, ...SINGLE_WRITES })) {
    if (!bench.isSelected(id)) continue;
    const cost = await measureRounds(id in WRITES ? 3 : 1, async () => {
      const call = await prepare(bench);
      await untilQuiet(bench.backend);
      return measureOnce(bench, () => bench.portal.request(id, call));
    });
    costs.set(id, cost);
    await releaseStops(bench);
  }
}
