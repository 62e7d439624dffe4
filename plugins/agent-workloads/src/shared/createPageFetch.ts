import { repeatLostWrites } from './repeatLostWrites';
import { withDeadline } from './withDeadline';
import { withVisibleDirections } from './withVisibleDirections';

type FetchApi = { fetch: typeof fetch };

/** Adds what every request of a page needs. */
export function createPageFetch(fetchApi: FetchApi): FetchApi {
  return withVisibleDirections(repeatLostWrites(withDeadline(fetchApi)));
}
