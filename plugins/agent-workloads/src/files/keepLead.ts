/** A part of a Markdown text, as the parser gives it. */
export type Part = { type: string; value?: string; children?: Part[] };

/** Headings, notes in quotes, code and pictures are no answer. */
const SAYS_SOMETHING = ['paragraph', 'list', 'table'];
const MAX_ROWS = 10;
const MORE: Part = {
  type: 'paragraph',
  children: [{ type: 'text', value: '…' }],
};

export function textOf({ value = '', children = [] }: Part): string {
  return value + children.map(textOf).join('');
}

/** Removes all but the first paragraph, list or table of a report. If that ends with a colon, what it announces stays too. */
export function keepLead(root: Part): void {
  const { children: all = [] } = root;
  const at = all.findIndex(
    part => SAYS_SOMETHING.includes(part.type) && textOf(part).trim(),
  );
  const first = all[at];
  const lead = first
    ? all.slice(at, at + (/[:：]\s*$/.test(textOf(first)) ? 2 : 1))
    : [];
  root.children = [
    ...lead.flatMap(shortened),
    ...all.filter(
      ({ type }) => type === 'definition' || type === 'footnoteDefinition',
    ),
  ];
}

function shortened(part: Part): Part[] {
  const { type, children = [] } = part;
  return type !== 'paragraph' && children.length > MAX_ROWS
    ? [{ ...part, children: children.slice(0, MAX_ROWS) }, MORE]
    : [part];
}
