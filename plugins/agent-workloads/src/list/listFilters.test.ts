import {
  updateFilters,
  clearFilters,
  parseFilters,
  hasActiveFilters,
  NO_FILTERS,
  toSearchParams,
  FACETS,
  toListQuery,
  toggleSort,
  findActiveTile,
  TILES,
  withHistory,
  withTile,
} from './listFilters';

describe('filters in the address', () => {
  it.each([
    ['', NO_FILTERS],
    [
      'state=Running&mine=true',
      { ...NO_FILTERS, state: 'Running', mine: true },
    ],
    ['q=price&archived=true', { ...NO_FILTERS, text: 'price', archived: true }],
    [
      'pipeline=p&namespace=team-x&cluster=embedded',
      {
        ...NO_FILTERS,
        cluster: 'embedded',
        namespace: 'team-x',
        pipeline: 'p',
      },
    ],
    ['since=7d&sort=-owner', { ...NO_FILTERS, since: '7d', sort: '-owner' }],
    [
      'since=2026-12-01&until=2026-12-03',
      { ...NO_FILTERS, since: '2026-12-01', until: '2026-12-03' },
    ],
    ['ended=24h', { ...NO_FILTERS, ended: '24h' }],
    ['cursor=abc', { ...NO_FILTERS, cursor: 'abc' }],
    ['view=others', { ...NO_FILTERS, view: 'others' }],
  ])('reads and writes "%s"', (search, filters) => {
    expect(parseFilters(new URLSearchParams(search))).toEqual(filters);
    expect(
      toSearchParams(parseFilters(new URLSearchParams(search))).toString(),
    ).toBe(search);
  });

  it.each([
    'state=Exploded',
    'since=2026-99-99',
    'until=7d',
    'ended=1h',
    'ended=toString',
    'since=constructor',
    'sort=mood',
  ])('ignores %s', search => {
    expect(parseFilters(new URLSearchParams(search))).toEqual(NO_FILTERS);
  });
});

const NOW = Date.parse('2026-12-17T12:00:00Z');

describe('toListQuery', () => {
  it('counts an age back from now', () => {
    expect(toListQuery({ ...NO_FILTERS, since: '24h' }, NOW)).toMatchObject({
      beganSince: '2026-12-16T12:00:00.000Z',
    });
  });

  it('includes the whole last day', () => {
    const day = { since: '2026-12-01', until: '2026-12-01' };
    const query = toListQuery({ ...NO_FILTERS, ...day }, NOW);
    const { beganSince = '', beganUntil = '' } = query;
    expect(Date.parse(beganUntil) - Date.parse(beganSince)).toBe(
      (24 * 3600 - 1) * 1000,
    );
  });

  it('asks for nothing that is not filtered', () => {
    expect(JSON.parse(JSON.stringify(toListQuery(NO_FILTERS, NOW)))).toEqual({
      sort: '-began',
      limit: 25,
    });
  });
});

describe('updateFilters', () => {
  it('starts at the first page again', () => {
    const deep = { ...NO_FILTERS, cursor: 'page-3' };
    expect(updateFilters(deep, { mine: true }).cursor).toBeUndefined();
  });
});

describe('withHistory', () => {
  it.each([
    ['Running', undefined],
    ['Rejected', 'Rejected'],
  ] as const)('turns the state %s into %s', (state, want) => {
    const filters = { ...NO_FILTERS, state, waitingForMe: true };
    const { waitingForMe, ...history } = withHistory(filters, true);
    expect(waitingForMe).toBe(false);
    expect(history.state).toBe(want);
  });
});

describe('clearFilters', () => {
  it('stays in the archive', () => {
    const narrowed = { ...NO_FILTERS, text: 'x', archived: true };
    expect(clearFilters(narrowed)).toEqual({ ...NO_FILTERS, archived: true });
  });
});

describe('toggleSort', () => {
  it.each([
    ['name', undefined, 'name'],
    ['name', 'name', '-name'],
    ['name', '-name', 'name'],
    ['began', 'name', '-began'],
    ['began', undefined, 'began'],
  ] as const)('a click on %s after %s gives %s', (column, before, want) => {
    expect(toggleSort(column, before)).toBe(want);
  });
});

describe('tiles', () => {
  it.each(TILES)('%s shows what it counts, and all when chosen again', tile => {
    const chosen = withTile(NO_FILTERS, tile);
    expect(findActiveTile(chosen)).toBe(tile);
    expect(withTile(chosen, tile)).toEqual(NO_FILTERS);
  });

  it('failures are found by when they ended, as they are counted', () => {
    const chosen = withTile(NO_FILTERS, 'failures24h');
    const { beganSince, ...query } = toListQuery(chosen, NOW);
    expect(beganSince).toBeUndefined();
    expect(query).toMatchObject({
      shown: ['Failed'],
      finishedSince: '2026-12-16T12:00:00.000Z',
    });
  });

  it('running includes what is tried again, as it is counted', () => {
    const query = toListQuery(withTile(NO_FILTERS, 'running'), NOW);
    expect(query.state).toEqual(['Running']);
    expect(query.shown).toBeUndefined();
  });

  it('none is chosen in the archive, whose rows they do not count', () => {
    const archive = { ...NO_FILTERS, state: 'Failed' as const, archived: true };
    expect(findActiveTile(archive)).toBeUndefined();
  });
});

describe('hasActiveFilters', () => {
  it('does not count the choice between live and archived', () => {
    expect(hasActiveFilters({ ...NO_FILTERS, archived: true })).toBe(false);
    expect(hasActiveFilters({ ...NO_FILTERS, text: 'x' })).toBe(true);
  });

  it.each(FACETS)('counts the %s', place => {
    expect(hasActiveFilters({ ...NO_FILTERS, [place]: 'x' })).toBe(true);
  });
});
