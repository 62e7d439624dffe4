import { Parser } from 'htmlparser2';
import { cleanText } from './text';

export interface PageElement {
  tag: string;
  attributes: Record<string, string | undefined>;
  parent: PageElement | undefined;
  /** Its descendants are the elements after `index`, up to and including `lastIndex`. */
  index: number;
  lastIndex: number;
  /** Its range in the page's text. */
  start: number;
  end: number;
  /** The content of a script, a title or another element that is not rendered. */
  data: string;
}

/** A page as flat lists, so that no reader needs recursion and distances are differences of offsets. */
export interface Page {
  /** In document order. */
  elements: PageElement[];
  /** A line break separates blocks, and a tab separates inline elements. */
  text: string;
  /** The pieces of the text, in order. */
  runs: Array<{ start: number; element: PageElement }>;
  /** The first content of each meta tag, by its lower-case name or property. */
  meta: Map<string, string>;
  title: string;
  language: string;
}

/** The parser's time grows with the square of the depth. Browsers stop nesting at 512. */
const MAX_DEPTH = 1000;
/** The parser keeps a second stack for these, which grows if they are not closed properly. */
const FOREIGN =
  /^(svg|math|m[ions]|mtext|annotation-xml|foreignObject|desc|title)$/i;
const MAX_FOREIGN = 50_000;
const NOT_RENDERED =
  /^(script|style|noscript|noembed|noframes|template|title|svg|iframe)$/;
const BLOCK =
  /^(address|article|aside|blockquote|br|button|d[dlt]|details|div|fieldset|fig\w+|footer|form|h[1-6r]|header|li|main|nav|[ou]l|option|p|pre|section|select|summary|table|tr)$/;
const CENTS_CLASS = /cents?\b|decimal|fraction|penn|sup/i;

export function parsePage(html: string): Page {
  const root = createElement('', {}, undefined, -1, 0);
  const elements: PageElement[] = [];
  const runs: Page['runs'] = [];
  const parts: string[] = [];
  let current = root;
  let unrendered: PageElement | undefined;
  let depth = 0;
  let foreign = 0;
  let length = 0;
  let separator = '';
  let pending = '';

  const flush = (tag: string) => {
    const text = pending.trim().replace(/\s{2,}|[^\S ]/g, ' ');
    pending = '';
    if (text !== '') {
      if (isCents(text, current, parts.at(-1) ?? '')) separator = '.';
      if (length === 0) separator = '';
      runs.push({ start: length + separator.length, element: current });
      parts.push(separator, text);
      length += separator.length + text.length;
      separator = '';
    }
    if (separator !== '\n') separator = BLOCK.test(tag) ? '\n' : '\t';
  };

  new Parser({
    onopentag(tag, attributes) {
      if (++depth > MAX_DEPTH) {
        throw new Error(`Its elements are nested more than ${MAX_DEPTH} deep`);
      }
      if (FOREIGN.test(tag) && ++foreign > MAX_FOREIGN) {
        throw new Error(
          `It has more than ${MAX_FOREIGN} SVG or MathML elements`,
        );
      }
      flush(tag);
      const index = elements.length;
      current = createElement(tag, attributes, current, index, length);
      if (unrendered?.tag !== 'template' && unrendered?.tag !== 'svg') {
        elements.push(current);
      }
      if (!unrendered && NOT_RENDERED.test(tag)) unrendered = current;
    },
    ontext(text) {
      if (unrendered) current.data += text;
      else pending += text;
    },
    onclosetag(tag) {
      flush(tag);
      depth -= 1;
      current.end = length;
      current.lastIndex = elements.length - 1;
      if (current === unrendered) unrendered = undefined;
      current = current.parent ?? root;
    },
  }).end(html);
  flush('');
  root.end = length;
  root.lastIndex = elements.length - 1;

  const first = (tag: string) => elements.find(element => element.tag === tag);
  return {
    elements,
    text: parts.join(''),
    runs,
    meta: readMeta(elements),
    title: cleanText(first('title')?.data, 300),
    language: cleanText(first('html')?.attributes.lang, 20),
  };
}

function createElement(
  tag: string,
  attributes: PageElement['attributes'],
  parent: PageElement | undefined,
  index: number,
  start: number,
): PageElement {
  const lastIndex = index;
  return {
    tag,
    attributes,
    parent,
    index,
    lastIndex,
    start,
    end: start,
    data: '',
  };
}

/** Shops often raise the cents and leave out the decimal mark: `19<sup>99</sup>`. */
function isCents(text: string, element: PageElement, before: string): boolean {
  return (
    /^\d\d(?: ?[^\d%]{1,3})?$/.test(text) &&
    /(?<![.,]\d)\d$/.test(before.slice(-3)) &&
    (element.tag === 'sup' || CENTS_CLASS.test(labelOf(element)))
  );
}

function readMeta(elements: PageElement[]): Page['meta'] {
  const meta: Page['meta'] = new Map();
  for (const { tag, attributes } of elements) {
    if (tag !== 'meta' || !attributes.content) continue;
    for (const name of [attributes.property, attributes.name]) {
      if (name && !meta.has(name.toLowerCase())) {
        meta.set(name.toLowerCase(), cleanText(attributes.content, 500));
      }
    }
  }
  return meta;
}

/** The names that the page's authors gave an element. */
export function labelOf({ tag, attributes }: PageElement): string {
  const names = [
    tag.includes('-') ? tag : '',
    attributes.id,
    attributes['data-testid'] ?? attributes['data-test'],
    attributes.itemprop,
    attributes.class,
  ];
  return names.join(' ').slice(0, 400);
}

export function textOf(page: Page, element: PageElement, limit = 200): string {
  const end = Math.min(element.end, element.start + limit + 1);
  return cleanText(page.text.slice(element.start, end), limit);
}

export function contains(outer: PageElement, inner?: PageElement): boolean {
  return (
    inner !== undefined &&
    outer.index <= inner.index &&
    inner.index <= outer.lastIndex
  );
}

/** The element and its descendants, at most `limit`. */
export function subtreeOf(
  page: Page,
  { index, lastIndex }: PageElement,
  limit: number,
): PageElement[] {
  return page.elements.slice(index, Math.min(lastIndex + 1, index + limit));
}

/** The element and its ancestors, innermost first, at most `limit`. */
export function ancestorsOf(element: PageElement, limit = 40): PageElement[] {
  const found: PageElement[] = [];
  for (let at = element; at.parent && found.length < limit; at = at.parent) {
    found.push(at);
  }
  return found;
}
