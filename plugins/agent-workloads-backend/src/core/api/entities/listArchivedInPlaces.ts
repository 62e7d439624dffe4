import type {
  AttemptRecord,
  History,
  RunResult,
} from '../../storage/history/History';
import { buildArchiveQuery } from '../views/buildArchiveQuery';
import type { Caller } from '../callers/CallerResolver';
import type { Place } from './entityScope';

/** Each has its own subquery, and databases limit the size of a statement. */
const PLACES_PER_QUERY = 50;

/** The newest `limit` ended runs among all places. Only these are read with their large records. */
export async function listArchivedInPlaces(
  history: History,
  { places, limit }: { places: readonly Place[]; limit: number },
  caller: Caller,
): Promise<AttemptRecord[]> {
  let newest: RunResult[] = [];
  for (let start = 0; start < places.length; start += PLACES_PER_QUERY) {
    const filters = places
      .slice(start, start + PLACES_PER_QUERY)
      .flatMap(place => buildArchiveQuery(place, caller).filter ?? []);
    newest = [...newest, ...(await history.listLastResults(filters, limit))]
      .sort((a, b) => b.beganAt.localeCompare(a.beganAt))
      .slice(0, limit);
  }
  const records = await Promise.all(newest.map(run => history.findByName(run)));
  return records.flatMap(record => record ?? []);
}
