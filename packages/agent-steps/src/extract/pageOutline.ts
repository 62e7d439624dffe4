import type { PageFacts } from '../model/pageFacts';
import type { Heading } from './heading';
import { isJsonLd } from './jsonLd';
import {
  contains,
  type Page,
  type PageElement,
  subtreeOf,
  textOf,
} from './parsePage';
import { cleanText } from './text';
import { isAsideElement } from './visiblePrices';

const SCRIPT_ONLY_CHARACTERS = 200;
const MAX_EXCERPT = 6000;

type Outline = Omit<
  PageFacts,
  'prices' | 'jsonLdTypes' | 'jsonLdErrors' | 'products' | 'kind' | 'offers'
>;

/** The facts that have nothing to do with prices. */
export function readOutline(page: Page, url: string): Outline {
  const all = (...tags: string[]) =>
    page.elements.filter(({ tag }) => tags.includes(tag));
  const scripts = all('script').filter(script => !isJsonLd(script)).length;
  const images = all('img');
  const text = page.text.slice(0, 1_000_000);
  return {
    title: page.title,
    description: page.meta.get('description') ?? '',
    language: page.language,
    headings: all('h1', 'h2', 'h3')
      .slice(0, 50)
      .map(heading => ({
        level: Number(heading.tag.slice(1)),
        text: textOf(page, heading),
      })),
    links: countLinks(all('a'), url),
    forms: all('form')
      .slice(0, 20)
      .map(form => readForm(page, form)),
    images: {
      total: images.length,
      withoutText: images.filter(({ attributes }) => !attributes.alt).length,
    },
    text: { characters: text.length, words: text.match(/\S+/g)?.length ?? 0 },
    scripts,
    scriptOnly: scripts > 0 && text.length < SCRIPT_ONLY_CHARACTERS,
  };
}

function countLinks(links: PageElement[], url: string): PageFacts['links'] {
  const { origin } = new URL(url);
  const counts = { internal: 0, external: 0 };
  for (const { attributes } of links) {
    const { href } = attributes;
    if (href === undefined) continue;
    // Most links are plain paths, which need no parsing.
    if (/^\/\w/.test(href)) {
      counts.internal += 1;
    } else if (URL.canParse(href, url)) {
      counts[new URL(href, url).origin === origin ? 'internal' : 'external'] +=
        1;
    }
  }
  return counts;
}

function readForm(page: Page, form: PageElement): PageFacts['forms'][number] {
  return {
    action: cleanText(form.attributes.action, 300),
    method: cleanText(form.attributes.method ?? 'get', 10).toLowerCase(),
    fields: subtreeOf(page, form, 10_000)
      .filter(({ tag }) => /^(input|select|textarea)$/.test(tag))
      .slice(0, 30)
      .map(({ tag, attributes }) => ({
        name: cleanText(attributes.name, 100),
        type: cleanText(attributes.type ?? tag, 30).toLowerCase(),
      })),
  };
}

/** The text from the heading on, then the text above it. Navigation and recommendations are left out. */
export function readExcerpt(page: Page, { element: heading }: Heading): string {
  const split =
    heading?.start ??
    page.elements.find(({ tag }) => tag === 'main')?.start ??
    0;
  const above: string[] = [];
  const below: string[] = [];
  let at = 0;
  const keepUntil = (end: number) => {
    above.push(page.text.slice(at, Math.min(end, split)));
    below.push(page.text.slice(Math.max(at, split), end));
  };
  for (const element of page.elements) {
    if (
      element.start >= at &&
      element.end > element.start &&
      !contains(element, heading) &&
      isAsideElement(element)
    ) {
      keepUntil(element.start);
      at = element.end;
    }
  }
  keepUntil(page.text.length);
  return [...below, ...above]
    .filter(Boolean)
    .join('\n')
    .slice(0, 2 * MAX_EXCERPT)
    .split('\n')
    .map(line => cleanText(line, MAX_EXCERPT))
    .filter(Boolean)
    .join('\n')
    .slice(0, MAX_EXCERPT);
}
