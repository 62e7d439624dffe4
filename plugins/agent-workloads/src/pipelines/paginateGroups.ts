import type { PipelineGroup } from './groupPipelines';

/** One request returns the activity of this many pipelines. */
export const MAX_PIPELINES = 30;
/** Each environment's health is read from its cluster. */
const MAX_GROUPS = 10;

/** Splits the list into pages. A large environment continues on the next page. */
function paginateGroups(groups: readonly PipelineGroup[]): PipelineGroup[][] {
  const pages: PipelineGroup[][] = [];
  let page: PipelineGroup[] = [];
  let room = 0;
  for (const group of groups) {
    let offset = 0;
    do {
      if (room === 0 || page.length === MAX_GROUPS) {
        page = [];
        pages.push(page);
        room = MAX_PIPELINES;
      }
      const pipelines = group.pipelines.slice(offset, offset + room);
      page.push({ ...group, pipelines });
      offset += pipelines.length;
      room -= pipelines.length;
    } while (offset < group.pipelines.length);
  }
  return pages;
}

/** What one page of the Pipelines tab shows. */
export interface PagePlan {
  page: number;
  pageCount: number;
  groups: PipelineGroup[];
  /** The pipelines of connected namespaces that follow the groups. */
  connected: { offset: number; count: number };
}

/** The backend pages the pipelines of connected namespaces. They come last, starting on the last page of the groups. */
export function planPage(
  groups: readonly PipelineGroup[],
  connectedTotal: number,
  requested: number,
): PagePlan {
  const pages = paginateGroups(groups);
  const shared = Math.max(1, pages.length);
  const used = pages.at(-1)?.flatMap(group => group.pipelines).length ?? 0;
  const pageCount =
    shared -
    1 +
    Math.max(1, Math.ceil((used + connectedTotal) / MAX_PIPELINES));
  const exists =
    Number.isInteger(requested) && requested >= 1 && requested <= pageCount;
  const page = exists ? requested : 1;
  const start = (page - shared) * MAX_PIPELINES - used;
  const offset = Math.max(0, start);
  const end = Math.min(start + MAX_PIPELINES, connectedTotal);
  return {
    page,
    pageCount,
    groups: pages[page - 1] ?? [],
    connected: { offset, count: Math.max(0, end - offset) },
  };
}
