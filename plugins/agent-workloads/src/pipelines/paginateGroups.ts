import type { PipelineGroup } from './groupPipelines';

/** One request returns the activity of this many pipelines. */
const MAX_PIPELINES = 30;
/** Each environment's health is read from its cluster. */
const MAX_GROUPS = 10;

/** Splits the list into pages. A large environment continues on the next page. */
export function paginateGroups(
  groups: readonly PipelineGroup[],
): PipelineGroup[][] {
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
