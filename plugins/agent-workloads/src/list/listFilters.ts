import {
  type ListWorkloadsQuery,
  SHOWN_STATES,
  type ShownGateState,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** Filters with a list of values from the server. */
export const FACETS = ['owner', 'pipeline', 'namespace', 'cluster'] as const;
export type Facet = (typeof FACETS)[number];

/** Choices for "started" and "ended" in the last hours. */
const AGES = { '24h': 24, '7d': 7 * 24, '30d': 30 * 24 } as const;
type Age = keyof typeof AGES;

export type ListSort = Exclude<
  ListWorkloadsQuery['sort'],
  'created' | '-created' | undefined
>;

/** The run whose latest attempt began last comes first. */
export const DEFAULT_SORT = '-began';

export const SORTS: readonly ListSort[] = [
  '-began',
  'began',
  'name',
  '-name',
  'owner',
  '-owner',
  'pipeline',
  '-pipeline',
  'state',
  '-state',
  'deadline',
  '-deadline',
];

/** A run that Argo holds back shows that instead of its state. */
const STATES = ['Queued', 'Paused', ...SHOWN_STATES] as const;
type ListState = (typeof STATES)[number];

/** Views of the approvals page. */
export const VIEWS = ['mine', 'others', 'decided'] as const;
export type View = (typeof VIEWS)[number];

/** How a gate in Decided can have ended. */
export const OUTCOMES = [
  'Approved',
  'Changed',
  'NothingApproved',
  'NothingProposed',
  'Revoked',
  'Answered',
  'SentBack',
  'Rejected',
  'TimedOut',
  'Bypassed',
] as const satisfies readonly ShownGateState[];

/** Filters of the list, as in its URL. */
export type ListFilters = { [P in Facet]?: string } & {
  /** Only the approvals page has it. */
  view?: View;
  /** Only Decided has these two. */
  by?: string;
  outcome?: (typeof OUTCOMES)[number];
  text: string;
  /** The state as the UI displays it. */
  state?: ListState;
  /** An age, or the first day as YYYY-MM-DD. */
  since?: string;
  /** The last day as YYYY-MM-DD. */
  until?: string;
  /** Longest time since the end of the run. */
  ended?: Age;
  /** Only a link sets it. */
  cronWorkflow?: string;
  startedByMe?: boolean;
  mine: boolean;
  waitingForMe: boolean;
  archived: boolean;
  sort?: ListSort;
  cursor?: string;
};

/** The tiles above the list. Each is a filter. */
export const TILES = ['running', 'paused', 'failures24h'] as const;
export type Tile = (typeof TILES)[number];

export const NO_FILTERS: ListFilters = {
  text: '',
  mine: false,
  waitingForMe: false,
  archived: false,
};

const PAGE_SIZE = 25;
const HOUR = 3_600_000;
const DAY = /^\d{4}-\d\d-\d\d$/;

export const isAge = (value: string | undefined): value is Age =>
  value !== undefined && Object.hasOwn(AGES, value);

const isDay = (value: string): boolean =>
  DAY.test(value) && !Number.isNaN(Date.parse(value));

export function parseFilters(params: URLSearchParams): ListFilters {
  const readParam = (name: string, isValid: (value: string) => boolean) => {
    const value = params.get(name);
    return value && isValid(value) ? { [name]: value } : {};
  };
  const sort = SORTS.find(each => each === params.get('sort'));
  return {
    ...Object.fromEntries(
      FACETS.flatMap(name => Object.entries(readParam(name, () => true))),
    ),
    ...readParam('since', value => isAge(value) || isDay(value)),
    ...readParam('until', isDay),
    ...readParam('ended', isAge),
    ...(sort && { sort }),
    ...readParam('cronWorkflow', () => true),
    ...(params.get('startedByMe') === 'true' && { startedByMe: true }),
    ...readParam('cursor', () => true),
    ...readParam('view', value => VIEWS.some(view => view === value)),
    ...readParam('by', () => true),
    ...readParam('outcome', value => OUTCOMES.some(each => each === value)),
    ...readParam('state', value => STATES.some(each => each === value)),
    text: params.get('q') ?? '',
    mine: params.get('mine') === 'true',
    waitingForMe: params.get('waitingForMe') === 'true',
    archived: params.get('archived') === 'true',
  };
}

export function toSearchParams({
  text,
  ...rest
}: ListFilters): URLSearchParams {
  const values = Object.entries({ q: text, ...rest });
  return new URLSearchParams(
    values.flatMap(([name, value]) => (value ? [[name, String(value)]] : [])),
  );
}

/** The query for the backend. */
export function toListQuery(
  filters: ListFilters,
  now: number,
): ListWorkloadsQuery {
  const { text, state, since, until, ended, view, by, outcome, ...rest } =
    filters;
  const { mine, waitingForMe, archived, ...unchanged } = rest;
  return {
    ...unchanged,
    sort: filters.sort ?? DEFAULT_SORT,
    q: text || undefined,
    ...(state && toStateQuery(state)),
    beganSince: since && getStartTime(since, now),
    beganUntil: until && new Date(`${until}T23:59:59`).toISOString(),
    finishedSince: ended && getStartTime(ended, now),
    mine: mine || undefined,
    waitingForMe: waitingForMe || undefined,
    archived: archived || undefined,
    limit: PAGE_SIZE,
  };
}

function toStateQuery(state: ListState): ListWorkloadsQuery {
  if (state === 'Queued' || state === 'Paused') return { wait: state };
  // Running also includes the runs that are displayed as Blocked or Retrying.
  return state === 'Running'
    ? { state: [state], wait: 'None' }
    : { shown: [state] };
}

/** Days start at midnight in the user's time zone. */
function getStartTime(since: string, now: number): string {
  const start = isAge(since)
    ? now - AGES[since] * HOUR
    : Date.parse(`${since}T00:00:00`);
  return new Date(start).toISOString();
}

/** Possible states of runs in the current list or in the history. */
export function listAvailableStates({
  archived,
}: Pick<ListFilters, 'archived'>): readonly ListState[] {
  return archived
    ? SHOWN_STATES.slice(SHOWN_STATES.indexOf('Completed'))
    : STATES;
}

/** Switches between the current list and the history. Removes filters that can't match there. */
export function withHistory(
  filters: ListFilters,
  archived: boolean,
): ListFilters {
  const state = listAvailableStates({ archived }).find(
    each => each === filters.state,
  );
  return updateFilters(filters, { archived, state, waitingForMe: false });
}

/** Changes filters and returns to the first page. */
export function updateFilters(
  filters: ListFilters,
  change: Partial<ListFilters>,
): ListFilters {
  return { ...filters, cursor: undefined, ...change };
}

/** Removes all filters, but keeps the order and the view. */
export function clearFilters({
  archived,
  sort,
  view,
}: ListFilters): ListFilters {
  return {
    ...NO_FILTERS,
    archived,
    ...(sort && { sort }),
    ...(view && { view }),
  };
}

const TILE_FILTERS: Record<Tile, Partial<ListFilters>> = {
  running: { state: 'Running' },
  paused: { state: 'Paused' },
  failures24h: { state: 'Failed', ended: '24h' },
};

/** Shows only the runs of a tile. If the tile is already chosen, shows all runs. */
export function withTile(filters: ListFilters, tile: Tile): ListFilters {
  // The history has failures too, and its tile counts them.
  const all = {
    ...NO_FILTERS,
    archived: filters.archived && tile === 'failures24h',
  };
  return findActiveTile(filters) === tile
    ? all
    : { ...all, ...TILE_FILTERS[tile] };
}

/** The tile with the same filters, if there is one. */
export function findActiveTile(filters: ListFilters): Tile | undefined {
  return TILES.find(tile => {
    if (filters.archived && tile !== 'failures24h') return false;
    const expected = { ...NO_FILTERS, ...TILE_FILTERS[tile] };
    return (
      expected.waitingForMe === filters.waitingForMe &&
      expected.state === filters.state &&
      expected.ended === filters.ended
    );
  });
}

/** Number of active filters, without those that are never folded. */
export function countFilters(filters: ListFilters): number {
  const { state, since, until, ended, mine, waitingForMe } = filters;
  return [
    state,
    since ?? until,
    ended,
    mine,
    waitingForMe,
    ...FACETS.map(name => filters[name]),
  ].filter(Boolean).length;
}

/** Whether a filter or a search text is active. */
export function hasActiveFilters(filters: ListFilters): boolean {
  const { text, startedByMe, cronWorkflow, by, outcome } = filters;
  return [
    text,
    startedByMe,
    cronWorkflow,
    by,
    outcome,
    countFilters(filters),
  ].some(Boolean);
}

/** The order after a click on a column. A second click reverses it. */
export function toggleSort(
  column: Exclude<ListSort, `-${string}`>,
  sort: ListSort = DEFAULT_SORT,
): ListSort {
  if (sort === column) {
    return `-${column}`;
  }
  // For the start, the newest runs come first.
  return column === 'began' && sort !== '-began' ? '-began' : column;
}
