import { type ContentElement, createElement, findAll, peekText } from './tree';

const MAX_SPAN = 30;

/** Markdown has no spans, so a cell is repeated wherever it applies. A table that only lays out the page becomes blocks. */
export function normalizeTable(table: ContentElement): ContentElement {
  const rows = findAll(table, /^tr$/).map(row => findAll(row, /^t[dh]$/));
  if (
    rows.length < 2 ||
    rows.every(({ length }) => length < 2) ||
    findAll(table, /^(table|h1)$/).length > 0
  )
    return toBlocks(table);
  const grid: Array<Array<ContentElement | undefined>> = rows.map(() => []);
  const empty = createElement('td', []);
  rows.forEach((cells, y) => {
    let x = 0;
    for (const cell of cells) {
      while (grid[y]?.[x]) x += 1;
      const isCaption = cells.length === 1 && x === 0;
      const width = isCaption ? 1 : readSpan(cell.attributes.colspan);
      for (const row of grid.slice(y, y + readSpan(cell.attributes.rowspan)))
        for (let at = x; at < x + width; at++) row[at] = cell;
      x += width;
    }
  });
  const length = Math.max(...grid.map(row => row.length));
  const filled = grid
    .filter(row =>
      row.some(
        cell =>
          cell &&
          (peekText(cell) || findAll(cell, /^unknown-icon$/).length > 0),
      ),
    )
    .map((row, y) =>
      createElement(
        'tr',
        Array.from(
          // Only the first row must have every column, which bounds the padding.
          { length: y === 0 || length <= MAX_SPAN ? length : row.length },
          (_, x) => row[x] ?? empty,
        ),
      ),
    );
  return createElement('div', [
    ...findAll(table, /^caption$/).map(toBlocks),
    createElement('table', filled),
  ]);
}

function readSpan(value: string | undefined): number {
  return Math.min(Math.max(parseInt(value ?? '', 10) || 1, 1), MAX_SPAN);
}

function toBlocks({ children }: ContentElement): ContentElement {
  return createElement(
    'div',
    children.map(child =>
      typeof child !== 'string' && /^t(head|body|foot|[rdh])$/.test(child.tag)
        ? toBlocks(child)
        : child,
    ),
  );
}
