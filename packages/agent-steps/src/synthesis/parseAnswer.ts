import type { BlockContent, Content, PhrasingContent } from 'mdast';
import { fromMarkdown } from 'mdast-util-from-markdown';
import { gfmFromMarkdown } from 'mdast-util-gfm';
import { toString } from 'mdast-util-to-string';
import { gfm } from 'micromark-extension-gfm';
import { removeInvisible } from './markdown';

/** These stay text, so that the reader sees what the model wrote. */
const DISABLED = [
  'autolink',
  'codeIndented',
  'definition',
  'htmlFlow',
  'htmlText',
  'labelStartImage',
  'labelStartLink',
];
const MAX_DEPTH = 8;
const MAX_COLUMNS = 60;
const OUTER_FENCE = /^```(?:markdown|md)?\n([^]*)\n```$/;
/** As emphasis, 20*12*3 would read 20123. */
const TIMES = /(?<=[a-z\d)%\p{Sc}])\*(?=[\d(\p{Sc}])/giu;
/** A noncharacter, which hides such an asterisk from the parser. An escape would show in code. */
const ASTERISK = '\ufdd0';

/** Reads a model's Markdown. Only paragraphs, headings, lists, tables and emphasis remain, and all else becomes text. */
export function parseAnswer(text: string): BlockContent[] {
  const markdown = text
    .replace(OUTER_FENCE, '$1')
    .replace(TIMES, ASTERISK)
    .replace(/<br ?\/?>/gi, ' ');
  try {
    const { children } = fromMarkdown(markdown, {
      extensions: [
        gfm({ singleTilde: false }),
        { disable: { null: DISABLED } },
      ],
      mdastExtensions: [gfmFromMarkdown()],
    });
    return toBlocks(children, 0);
  } catch (error) {
    // Thousands of nested elements overflow the parser's stack.
    if (error instanceof RangeError) return toParagraphs(text);
    throw error;
  }
}

function toBlocks(nodes: readonly Content[], depth: number): BlockContent[] {
  return nodes.flatMap((node): BlockContent | BlockContent[] => {
    if (depth > MAX_DEPTH) return toParagraphs(toString(node));
    switch (node.type) {
      case 'paragraph':
        return { type: 'paragraph', children: toPhrasing(node.children) };
      case 'heading':
        // Below the report's own sections.
        return {
          type: 'heading',
          depth: 3,
          children: toPhrasing(node.children),
        };
      case 'blockquote':
        return toBlocks(node.children, depth + 1);
      case 'list':
        return {
          ...node,
          children: node.children.map(item => ({
            ...item,
            children: toBlocks(item.children, depth + 1),
          })),
        };
      case 'table':
        return {
          ...node,
          children: node.children.map(row => ({
            ...row,
            children: row.children
              .slice(0, MAX_COLUMNS)
              .map(cell => ({ ...cell, children: toPhrasing(cell.children) })),
          })),
        };
      default:
        return toParagraphs(toString(node));
    }
  });
}

function toShownText(text: string): string {
  return removeInvisible(text).replaceAll(ASTERISK, '*');
}

function toParagraphs(text: string): BlockContent[] {
  return text
    .split('\n')
    .map(line => toShownText(line).trim())
    .filter(Boolean)
    .map(value => ({ type: 'paragraph', children: [{ type: 'text', value }] }));
}

function toPhrasing(
  nodes: readonly PhrasingContent[],
  depth: number = 0,
): PhrasingContent[] {
  const result: PhrasingContent[] = [];
  for (const node of nodes) {
    const isEmphasis =
      node.type === 'strong' ||
      node.type === 'emphasis' ||
      node.type === 'delete';
    if (isEmphasis && depth < MAX_DEPTH) {
      result.push({ ...node, children: toPhrasing(node.children, depth + 1) });
      continue;
    }
    const value = node.type === 'break' ? ' ' : toShownText(toString(node));
    const last = result.at(-1);
    // Joined, so that an address can't hide in two halves.
    if (last?.type === 'text') last.value += value;
    else result.push({ type: 'text', value });
  }
  return result;
}
