import type { PipelineGroup } from './groupPipelines';

/** One request returns the activity of this many pipelines. */
export const MAX_PIPELINES = 30;
/** Each environment's health is read from its cluster. */
const MAX_GROUPS = 10;

const countPipelines = (groups: readonly PipelineGroup[] = []) =>
  groups.flatMap(group => group.pipelines).length;

const isFull = (page: readonly PipelineGroup[]) =>
  page.length === MAX_GROUPS || countPipelines(page) === MAX_PIPELINES;

/** Splits the groups into pages. A group that doesn't fit continues on the next page. */
function paginateGroups(groups: readonly PipelineGroup[]): PipelineGroup[][] {
  let page: PipelineGroup[] = [];
  const pages = [page];
  for (const group of groups) {
    const remaining = [...group.pipelines];
    // A group without pipelines is shown too.
    do {
      if (isFull(page)) {
        page = [];
        pages.push(page);
      }
      const freeRows = MAX_PIPELINES - countPipelines(page);
      page.push({ ...group, pipelines: remaining.splice(0, freeRows) });
    } while (remaining.length > 0);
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

/**
 * Says what the requested page shows, or the first page if there is no such page. The groups come first. The pipelines
 * of connected namespaces fill the rest of the groups' last page, and the pages after it. The backend pages those.
 */
export function planPage(
  groups: readonly PipelineGroup[],
  connectedTotal: number,
  requested: number,
): PagePlan {
  const groupPages = paginateGroups(groups);
  const rowsBeforeConnected =
    (groupPages.length - 1) * MAX_PIPELINES + countPipelines(groupPages.at(-1));
  const pageCount = Math.max(
    groupPages.length,
    Math.ceil((rowsBeforeConnected + connectedTotal) / MAX_PIPELINES),
  );
  const exists =
    Number.isInteger(requested) && requested >= 1 && requested <= pageCount;
  const page = exists ? requested : 1;
  const countConnectedUpTo = (lastPage: number) =>
    Math.min(
      connectedTotal,
      Math.max(0, lastPage * MAX_PIPELINES - rowsBeforeConnected),
    );
  const offset = countConnectedUpTo(page - 1);
  return {
    page,
    pageCount,
    groups: groupPages[page - 1] ?? [],
    connected: { offset, count: countConnectedUpTo(page) - offset },
  };
}
