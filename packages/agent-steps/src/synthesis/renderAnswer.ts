import type { BlockContent, PhrasingContent, RootContent } from 'mdast';
import { gfmToMarkdown } from 'mdast-util-gfm';
import { toMarkdown } from 'mdast-util-to-markdown';
import { toString } from 'mdast-util-to-string';
import { parseWebUrl } from '../parseWebUrl';
import { parseAnswer } from './parseAnswer';
import type { Annotation, QuotationChecker } from './QuotationChecker';

const ADDRESS =
  /((?:https?:\/\/|www\.)(?:[^\s()<>[\]`|\\]*[^\s()<>[\]`|\\.,;:!?])?|[\w.+-]{1,64}@[\w-]+(?:\.[\w-]+)+)/i;

/** A paragraph, a heading, or the cells of a row. */
type Line = Array<{ children: PhrasingContent[] }>;

/** Formats a model's answer as a block quote. Only checked quotations are links, which the model can't imitate. */
export function renderAnswer(text: string, checker: QuotationChecker): string {
  const children: BlockContent[] = parseAnswer(text);
  for (const parts of children.flatMap(listLines)) {
    const annotations = checker.check(
      parts.map(part => toString(part)).join(' '),
    );
    let offset = 0;
    for (const part of parts) {
      const { length } = toString(part);
      part.children = annotate(part.children, offset, annotations);
      offset += length + 1;
    }
  }
  return toMarkdown(
    { type: 'blockquote', children },
    {
      extensions: [gfmToMarkdown({ tablePipeAlign: false })],
      bullet: '-',
      bulletOther: '*',
      resourceLink: true,
    },
  ).trimEnd();
}

function listLines(node: RootContent): Line[] {
  switch (node.type) {
    case 'heading':
    case 'paragraph':
      return [[node]];
    case 'table':
      return node.children.map(row => row.children);
    case 'list':
      return node.children.flatMap(item => item.children.flatMap(listLines));
    default:
      return [];
  }
}

/** `offset` is where the nodes start in their line. A quotation can span several of them. */
function annotate(
  nodes: readonly PhrasingContent[],
  offset: number,
  annotations: readonly Annotation[],
): PhrasingContent[] {
  let end = offset;
  return nodes.flatMap((node): PhrasingContent[] => {
    const text = toString(node);
    const start = end;
    end += text.length;
    return node.type === 'strong' ||
      node.type === 'emphasis' ||
      node.type === 'delete'
      ? [{ ...node, children: annotate(node.children, start, annotations) }]
      : annotateText(text, start, annotations);
  });
}

function annotateText(
  text: string,
  offset: number,
  annotations: readonly Annotation[],
): PhrasingContent[] {
  const result: PhrasingContent[] = [];
  let done = 0;
  for (const { start, end, url = '', note, isWarning } of annotations) {
    const from = Math.max(start - offset, 0);
    const to = end - offset;
    if (to <= 0 || from >= text.length) continue;
    const target = parseWebUrl(url);
    result.push(...toText(text.slice(done, target ? from : to)));
    if (target)
      result.push({
        type: 'link',
        url: target.href,
        children: toText(text.slice(from, to)),
      });
    if (note && to <= text.length)
      result.push(...(isWarning ? toWarning(note) : [toNote(note)]));
    done = to;
  }
  return [...result, ...toText(text.slice(done))];
}

/** Addresses become code, because viewers would link even an escaped one. */
function toText(text: string): PhrasingContent[] {
  return text
    .split(ADDRESS)
    .flatMap((value, index): PhrasingContent[] =>
      value ? [{ type: index % 2 ? 'inlineCode' : 'text', value }] : [],
    );
}

function toNote(note: string): PhrasingContent {
  return { type: 'text', value: ` (${note})` };
}

/** The parentheses stay outside, because bold type can't end between punctuation and a letter. */
function toWarning(note: string): PhrasingContent[] {
  return [
    { type: 'text', value: ' ⚠️ (' },
    { type: 'strong', children: toText(note) },
    { type: 'text', value: ')' },
  ];
}
