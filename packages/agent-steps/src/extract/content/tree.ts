import { Parser } from 'htmlparser2';

export interface ContentElement {
  tag: string;
  attributes: Record<string, string | undefined>;
  children: ContentNode[];
}
export type ContentNode = ContentElement | string;

/** Deeper elements become siblings, which bounds every recursion. */
const MAX_DEPTH = 100;
const MAX_ELEMENTS = 40_000;

export function createElement(
  tag: string,
  children: ContentNode[],
  attributes: ContentElement['attributes'] = {},
): ContentElement {
  return { tag, attributes, children };
}

export function parseTree(html: string): {
  root: ContentElement;
  isCut: boolean;
} {
  const root = createElement('div', []);
  const open = [root];
  let elements = 0;
  const parser: Parser = new Parser({
    onopentag(tag, attributes) {
      if (++elements > MAX_ELEMENTS) parser.pause();
      const element = createElement(tag, [], attributes);
      open[Math.min(open.length - 1, MAX_DEPTH)]?.children.push(element);
      open.push(element);
    },
    ontext(text) {
      open.at(-1)?.children.push(text);
    },
    onclosetag() {
      open.pop();
    },
  });
  parser.end(html);
  return { root, isCut: elements > MAX_ELEMENTS };
}

export function isElement(node: ContentNode): node is ContentElement {
  return typeof node !== 'string';
}

const texts = new WeakMap<ContentElement, string>();

/** The start of a node's text, which is enough to classify it. */
export function peekText(node: ContentNode): string {
  if (!isElement(node)) return node.trim().slice(0, 1000);
  const text =
    texts.get(node) ?? node.children.map(peekText).join('').slice(0, 1000);
  texts.set(node, text);
  return text;
}

/** The outermost descendants with a matching tag. */
export function findAll(
  element: ContentElement,
  tag: RegExp,
): ContentElement[] {
  return element.children
    .filter(isElement)
    .flatMap(child => (tag.test(child.tag) ? child : findAll(child, tag)));
}
