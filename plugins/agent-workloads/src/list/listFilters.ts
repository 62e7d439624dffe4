import {
  type ListWorkloadsQuery,
  SHOWN_STATES,
  type ShownState,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** Filters with a list of values from the server. */
export const PICKED = ['owner', 'pipeline', 'namespace', 'cluster'] as const;
export type Picked = (typeof PICKED)[number];

/** Choices for "launched" and "ended" in the last hours. */
const AGES = { '24h': 24, '7d': 7 * 24, '30d': 30 * 24 } as const;
type Age = keyof typeof AGES;

export type ListSort = NonNullable<ListWorkloadsQuery['sort']>;

export const SORTS: readonly ListSort[] = [
  '-created',
  'created',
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

/** Views of the approvals page. */
export const VIEWS = ['mine', 'others', 'decided'] as const;
export type View = (typeof VIEWS)[number];

/** Filters of the list, as in its URL. */
export type ListFilters = { [P in Picked]?: string } & {
  /** Only the approvals page has it. */
  view?: View;
  text: string;
  /** The word that people see. */
  state?: ShownState;
  /** An age, or the first day as YYYY-MM-DD. */
  since?: string;
  /** The last day as YYYY-MM-DD. */
  until?: string;
  /** Longest time since the end of the run. */
  ended?: Age;
  mine: boolean;
  waitingForMe: boolean;
  archived: boolean;
  sort?: ListSort;
  cursor?: string;
};

/** The tiles above the list. Each is a filter. */
export const TILES = [
  'waitingForMe',
  'waiting',
  'running',
  'failures24h',
] as const;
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

export function filtersFrom(params: URLSearchParams): ListFilters {
  const valid = (name: string, isValid: (value: string) => boolean) => {
    const value = params.get(name);
    return value && isValid(value) ? { [name]: value } : {};
  };
  return {
    ...Object.fromEntries(
      PICKED.flatMap(name => Object.entries(valid(name, () => true))),
    ),
    ...valid('since', value => isAge(value) || isDay(value)),
    ...valid('until', isDay),
    ...valid('ended', isAge),
    ...valid('sort', value => SORTS.some(sort => sort === value)),
    ...valid('cursor', () => true),
    ...valid('view', value => VIEWS.some(view => view === value)),
    ...valid('state', value => SHOWN_STATES.some(each => each === value)),
    text: params.get('q') ?? '',
    mine: params.get('mine') === 'true',
    waitingForMe: params.get('waitingForMe') === 'true',
    archived: params.get('archived') === 'true',
  };
}

export function paramsFrom({ text, ...rest }: ListFilters): URLSearchParams {
  const values = Object.entries({ q: text, ...rest });
  return new URLSearchParams(
    values.flatMap(([name, value]) => (value ? [[name, String(value)]] : [])),
  );
}

/** The query for the backend. */
export function queryFrom(
  filters: ListFilters,
  now: number,
): ListWorkloadsQuery {
  const { text, state, since, until, ended, view, ...rest } = filters;
  const { mine, waitingForMe, archived, ...same } = rest;
  return {
    ...same,
    q: text || undefined,
    // What runs also has a word of its own while a step can't start or is tried again.
    ...(state === 'Running' ? { state: [state] } : state && { shown: [state] }),
    createdSince: since && startOf(since, now),
    createdUntil: until && new Date(`${until}T23:59:59`).toISOString(),
    finishedSince: ended && startOf(ended, now),
    mine: mine || undefined,
    waitingForMe: waitingForMe || undefined,
    archived: archived || undefined,
    limit: PAGE_SIZE,
  };
}

/** Days start at midnight in the user's time zone. */
function startOf(since: string, now: number): string {
  const start = isAge(since)
    ? now - AGES[since] * HOUR
    : Date.parse(`${since}T00:00:00`);
  return new Date(start).toISOString();
}

/** Possible states of runs in the current list or in the history. */
export function statesIn({
  archived,
}: Pick<ListFilters, 'archived'>): readonly ShownState[] {
  return archived
    ? SHOWN_STATES.slice(SHOWN_STATES.indexOf('Completed'))
    : SHOWN_STATES;
}

/** Switches between the current list and the history. Removes filters that can't match there. */
export function withHistory(
  filters: ListFilters,
  archived: boolean,
): ListFilters {
  const state = statesIn({ archived }).find(each => each === filters.state);
  return changed(filters, { archived, state, waitingForMe: false });
}

/** Changes filters and returns to the first page. */
export function changed(
  filters: ListFilters,
  change: Partial<ListFilters>,
): ListFilters {
  return { ...filters, cursor: undefined, ...change };
}

/** Removes all filters, but keeps the order and the view. */
export function cleared({ archived, sort, view }: ListFilters): ListFilters {
  return {
    ...NO_FILTERS,
    archived,
    ...(sort && { sort }),
    ...(view && { view }),
  };
}

const OF_TILE: Record<Tile, Partial<ListFilters>> = {
  waitingForMe: { waitingForMe: true },
  waiting: { state: 'Suspended' },
  running: { state: 'Running' },
  failures24h: { state: 'Failed', ended: '24h' },
};

/** Shows only the runs of a tile. If the tile is already chosen, shows all runs. */
export function withTile(filters: ListFilters, tile: Tile): ListFilters {
  // The history has failures too, and its tile counts them.
  const all = {
    ...NO_FILTERS,
    archived: filters.archived && tile === 'failures24h',
  };
  return tileOf(filters) === tile ? all : { ...all, ...OF_TILE[tile] };
}

/** The tile with the same filters, if there is one. */
export function tileOf(filters: ListFilters): Tile | undefined {
  return TILES.find(tile => {
    if (filters.archived && tile !== 'failures24h') return false;
    const want = { ...NO_FILTERS, ...OF_TILE[tile] };
    return (
      want.waitingForMe === filters.waitingForMe &&
      want.state === filters.state &&
      want.ended === filters.ended
    );
  });
}

/** Number of active filters, without the search text. */
export function countFilters(filters: ListFilters): number {
  const { state, since, until, ended, mine, waitingForMe } = filters;
  return [
    state,
    since ?? until,
    ended,
    mine,
    waitingForMe,
    ...PICKED.map(name => filters[name]),
  ].filter(Boolean).length;
}

/** Whether a filter or a search text is active. */
export function isNarrowed(filters: ListFilters): boolean {
  return filters.text !== '' || countFilters(filters) > 0;
}

/** The order after a click on a column. A second click reverses it. */
export function sortedBy(
  column: Exclude<ListSort, `-${string}`>,
  sort: ListSort = '-created',
): ListSort {
  if (sort === column) {
    return `-${column}`;
  }
  // For the launch time, the newest runs come first.
  return column === 'created' && sort !== '-created' ? '-created' : column;
}
