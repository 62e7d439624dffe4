import { normalizeTable } from './tables';
import {
  type ContentElement,
  type ContentNode,
  createElement,
  findAll,
  isElement,
  peekText,
} from './tree';

const MIN_COLUMNS = 3;
const MAX_COLUMNS = 20;
/** In pixels. Anything narrower is an icon beside a text. */
const MIN_CELL_WIDTH = 40;
/** Most cells of a comparison are short. Cards, which also stand in rows, are not. */
const SHORT_TEXT = 30;
const MAX_CAPTION = 80;
/** A value such as a mark or a number, which says nothing without its label. */
const BARE_VALUE = 10;
const MAX_STACKED_ROWS = 300;

function boxOf({
  attributes,
}: ContentElement): Record<'left' | 'top' | 'right' | 'bottom', number> {
  const [left = NaN, top = NaN, right = NaN, bottom = NaN] =
    attributes['seen-box']?.split(',').map(Number) ?? [];
  return { left, top, right, bottom };
}

function centerOf(element: ContentElement): number {
  const { left, right } = boxOf(element);
  return (left + right) / 2;
}

/** Groups the elements that stand side by side. Returns nothing for running text. */
export function splitIntoLines(nodes: ContentNode[]): ContentElement[][] {
  if (nodes.some(node => !isElement(node) && peekText(node))) return [];
  const lines: ContentElement[][] = [];
  for (const element of nodes.filter(isElement)) {
    if (!element.attributes['seen-box'] && element.children.length === 0)
      continue;
    const last = lines.at(-1)?.at(-1);
    const [before, box] = [last && boxOf(last), boxOf(element)];
    if (before && box.left >= before.right - 2 && box.top <= before.bottom)
      lines.at(-1)?.push(element);
    else lines.push([element]);
  }
  return lines;
}

/** A stylesheet may show blocks in another order than the document has them. */
export function sortStack(nodes: ContentNode[]): ContentNode[] {
  const sorted = splitIntoLines(nodes)
    .flat()
    .map(element => ({ element, box: boxOf(element) }))
    .sort((a, b) => a.box.top - b.box.top);
  const isStack = sorted.every(({ element, box }, index) => {
    const above = sorted[index - 1]?.box;
    return (
      element.attributes['seen-display'] === 'block' &&
      (!above ||
        (box.top >= above.bottom &&
          box.left < above.right &&
          above.left < box.right))
    );
  });
  return sorted.length > 1 && isStack
    ? sorted.map(({ element }) => element)
    : nodes;
}

/** Each has its own heading, so it is read on its own, however well it lines up with the others. */
function areCards(elements: ContentElement[]): boolean {
  const filled = elements.filter(peekText);
  return (
    filled.length > 0 &&
    filled.every(
      element => findAll(createElement('div', [element]), /^h\d$/).length > 0,
    )
  );
}

function splitIntoCells(element: ContentElement): ContentElement[] {
  const [line = [], second] = splitIntoLines(element.children);
  const isRow =
    !second &&
    line.map(boxOf).every(({ left, right }) => right - left >= MIN_CELL_WIDTH);
  const cells = isRow ? line.flatMap(splitIntoCells) : [];
  return cells.length > 1 ? cells : [element];
}

/** Replaces elements that are laid out as a table with a real one. Their positions give the columns. */
export function convertGrid(nodes: ContentNode[]): ContentNode[] {
  const lines = splitIntoLines(nodes);
  if (lines.length < 2)
    return convertColumns(lines.flat().flatMap(splitIntoCells)) ?? nodes;
  const rows = lines.map(line => {
    const cells = line.flatMap(splitIntoCells);
    const [only] = cells;
    const [inner = [], second] =
      only && cells.length === 1 ? splitIntoLines(only.children) : [];
    // The cells of a row may be bare icons.
    return !second && inner.length >= MIN_COLUMNS ? inner : cells;
  });
  const columns = findColumns(rows);
  if (!columns) return nodes;
  const result: ContentNode[] = [];
  let table: ContentElement | undefined;
  for (const cells of rows) {
    const isCaption =
      table && cells.every(cell => peekText(cell).length <= MAX_CAPTION);
    if (cells.length === 1 && !isCaption) {
      table = undefined;
      result.push(...cells);
      continue;
    }
    if (!table) {
      table = createElement('table', []);
      result.push(table);
    }
    table.children.push(createRow(cells, columns));
  }
  return result;
}

/** The centers of the cells that most rows share. */
function findColumns(rows: ContentElement[][]): number[] | undefined {
  const [aligned = []] = [
    ...Map.groupBy(
      rows.filter(
        ({ length }) => length >= MIN_COLUMNS && length <= MAX_COLUMNS,
      ),
      cells =>
        cells
          .slice(1)
          .map(cell => Math.round(centerOf(cell) / 10))
          .join(),
    ).values(),
  ].sort((a, b) => b.length - a.length);
  const cells = aligned.flat();
  const short = cells.filter(cell => peekText(cell).length <= SHORT_TEXT);
  const [widest] = aligned;
  return aligned.length >= 2 &&
    short.length >= cells.length / 2 &&
    !areCards(cells)
    ? widest?.map(centerOf)
    : undefined;
}

function createRow(cells: ContentElement[], columns: number[]): ContentElement {
  const row = columns.map(() => createElement('td', []));
  for (const cell of cells) {
    const { left, right } = boxOf(cell);
    const covered = columns.flatMap((x, index) =>
      left < x && x < right ? index : [],
    );
    const distances = columns.map(x => Math.abs(x - centerOf(cell)));
    const indexes =
      covered.length > 0
        ? covered
        : [distances.indexOf(Math.min(...distances))];
    for (const index of cells.length === 1 ? [0] : indexes)
      row[index]?.children.push(
        { ...cell, tag: cell.tag === 'li' ? 'div' : cell.tag },
        ' ',
      );
  }
  return createElement('tr', row);
}

function middleOf(element: ContentElement): number {
  const { top, bottom } = boxOf(element);
  return (top + bottom) / 2;
}

function splitIntoStack(element: ContentElement): ContentElement[] {
  const lines = element.tag === 'li' ? [] : splitIntoLines(element.children);
  const isStack = lines.every(
    ([first, second]) => first?.attributes['seen-box'] && !second,
  );
  const cells = isStack ? lines.flat().flatMap(splitIntoStack) : [];
  return cells.length > 1
    ? cells
    : [element.tag === 'li' ? { ...element, tag: 'div' } : element];
}

/** A table that is written column by column: first all labels, then the values of each plan. */
function convertColumns(columns: ContentElement[]): ContentNode[] | undefined {
  if (
    columns.length < MIN_COLUMNS ||
    columns.length > MAX_COLUMNS ||
    areCards(columns)
  )
    return undefined;
  const stacks = columns.map(splitIntoStack);
  if (stacks.some(({ length }) => length < 4 || length > MAX_STACKED_ROWS))
    return undefined;
  const labels = (stacks[0] ?? []).filter(peekText).map(boxOf);
  // Odd rows are beside a label, and even rows are between two.
  const edges = labels.flatMap(({ top, bottom }) => [top, bottom]);
  const rows = [0, ...edges].map(() =>
    stacks.map(() => createElement('td', [])),
  );
  stacks.forEach((stack, x) => {
    for (const cell of stack) {
      const middle = middleOf(cell);
      rows[edges.filter(edge => edge <= middle).length]?.[x]?.children.push(
        cell,
      );
    }
  });
  const labelled = rows.filter(
    ([label = '', ...values]) =>
      peekText(label).length > BARE_VALUE &&
      values.every(
        cell =>
          cell.children.length === 1 &&
          peekText(cell).replace(/\[image: .*\]/, '').length <= BARE_VALUE,
      ),
  );
  return labelled.length >= 2
    ? [
        normalizeTable(
          createElement(
            'table',
            rows.map(cells => createElement('tr', cells)),
          ),
        ),
      ]
    : undefined;
}
