/** The part of a Markdown syntax tree that is needed here. */
export type SyntaxNode = {
  type: string;
  value?: string;
  url?: string;
  alt?: string | null;
  depth?: number;
  children?: SyntaxNode[];
  position?: { start: { offset?: number }; end: { offset?: number } };
};

const BLOCK_PARENTS = ['root', 'listItem'];
const SAFE_URL = /^(https?:\/\/|mailto:)/i;

/**
 * Most descriptions weren't written as Markdown, and have globs, regular expressions and placeholders. This turns
 * everything back into its source text that isn't clearly formatting, including HTML and unsafe links.
 */
export function keepPlainText(parent: SyntaxNode, source: string): void {
  parent.children = parent.children?.map((node): SyntaxNode => {
    if (node.type === 'image') return { type: 'text', value: node.alt ?? '' };
    const start = node.position?.start.offset;
    const end = node.position?.end.offset;
    // Only links that were found in plain text, and the text around them, have no position.
    const written =
      start === undefined ? getText(node) : source.slice(start, end);
    const before = source.slice(0, start).slice(-1);
    const after = source.slice(end).slice(0, 2);
    if (isFormatting(node, written, before, after)) {
      keepPlainText(node, source);
      return node;
    }
    // The position of a text that ends with `&amp;` omits the semicolon.
    const isCut =
      node.type === 'text' && after.startsWith(';') && /&#?\w+$/.test(written);
    const text = { type: 'text', value: isCut ? `${written};` : written };
    return BLOCK_PARENTS.includes(parent.type)
      ? { type: 'paragraph', children: [text] }
      : text;
  });
}

function isFormatting(
  node: SyntaxNode,
  written: string,
  before: string,
  after: string,
): boolean {
  switch (node.type) {
    case 'paragraph':
    case 'inlineCode':
    case 'code':
    case 'break':
    case 'listItem':
      return true;
    // Not "* means all".
    case 'list':
      return (node.children?.length ?? 0) > 1;
    // Not "# of replicas".
    case 'heading':
      return node.depth !== 1;
    // Not the "address" in git@example.com:shop.git.
    case 'link':
      return SAFE_URL.test(node.url ?? '') && /^(\[|<?http|www)/i.test(written);
    // Not 2*3*4, job-*-eu-*, *.tif* or __init__.
    case 'emphasis':
    case 'strong':
      return (
        /^[\s(["“*_]?$/.test(before) &&
        /^($|[\s)\]"”*_]|[.,:;!?](?!\w))/.test(after) &&
        /^[*_]+[\p{L}\p{N}`["“(]/u.test(written) &&
        !/^__\w+__$/.test(written)
      );
    default:
      return false;
  }
}

function getText({ value, children = [] }: SyntaxNode): string {
  return value ?? children.map(getText).join('');
}
