/** A node of the Markdown syntax tree. */
export type MarkdownNode = {
  type: string;
  value?: string;
  children?: MarkdownNode[];
};

/** Headings, blockquotes, code and images don't count as a report's lead. */
const CONTENT_TYPES = ['paragraph', 'list', 'table'];
const MAX_ROWS = 10;
const ELLIPSIS: MarkdownNode = {
  type: 'paragraph',
  children: [{ type: 'text', value: '…' }],
};

export function getNodeText({
  value = '',
  children = [],
}: MarkdownNode): string {
  return value + children.map(getNodeText).join('');
}

/** Removes all but the first paragraph, list or table of a report. If that ends with a colon, what it announces stays too. */
export function keepLead(root: MarkdownNode): void {
  const { children: all = [] } = root;
  const at = all.findIndex(
    node => CONTENT_TYPES.includes(node.type) && getNodeText(node).trim(),
  );
  const first = all[at];
  const lead = first
    ? all.slice(at, at + (/[:：]\s*$/.test(getNodeText(first)) ? 2 : 1))
    : [];
  root.children = [
    ...lead.flatMap(truncateNode),
    ...all.filter(
      ({ type }) => type === 'definition' || type === 'footnoteDefinition',
    ),
  ];
}

function truncateNode(node: MarkdownNode): MarkdownNode[] {
  const { type, children = [] } = node;
  return type !== 'paragraph' && children.length > MAX_ROWS
    ? [{ ...node, children: children.slice(0, MAX_ROWS) }, ELLIPSIS]
    : [node];
}
