import {
  type ContentElement,
  type ContentNode,
  findAll,
  isElement,
  peekText,
} from './tree';

export const CONSENT =
  /cookie|consent|gdpr|eväste|kakor|informasjonskaps|ciasteczk|çerez|sütik|куки/i;
const NO_CONTENT =
  /^(title|script|style|noscript|noembed|noframes|template|iframe|embed|object|video|audio|canvas|textarea|datalist|dialog|hr)$/;
const DIALOG_NAME =
  /(^|\s)(modal|popup|dropdown-menu|cookies?[-_]?(banner|bar|notice|consent))(\s|$)/i;
const MARGIN_NAME =
  /(^|\s)((site|main|page|global)[-_])?(header|footer|navbar|nav|menu|banner|contentinfo)(\s|$)/i;

function namesOf({ tag, attributes }: ContentElement): string {
  return [tag, attributes.role, attributes.id, attributes.class].join(' ');
}

/** It stays at the edge of the window while the page scrolls. */
export function isFixedBar({ attributes }: ContentElement): boolean {
  return attributes['seen-fixed'] !== undefined;
}

/** A header, a footer or a fixed bar, where a group of links is a menu. */
export function isPageMargin(element: ContentElement): boolean {
  return (
    isFixedBar(element) ||
    (element.tag !== 'body' && MARGIN_NAME.test(namesOf(element)))
  );
}

function isConsentBar(element: ContentElement): boolean {
  if (!isFixedBar(element)) return false;
  // These words are as likely in an announcement.
  const text = peekText(element).replace(
    /consent|gdpr|cookie-?(less|free)/gi,
    '',
  );
  return CONSENT.test(namesOf(element)) || CONSENT.test(text);
}

/** Dialogs, menus and hidden elements. It judges by this page alone, so that the text is the same in every run. */
export function isClutter(
  element: ContentElement,
  isInMargin: boolean,
): boolean {
  const { tag, attributes } = element;
  if (tag === 'html' || tag === 'body') return false;
  if (
    NO_CONTENT.test(tag) ||
    /^((alert)?dialog|tooltip|search)$/.test(attributes.role ?? '') ||
    attributes['aria-modal'] === 'true' ||
    DIALOG_NAME.test(namesOf(element)) ||
    isConsentBar(element) ||
    isHiddenByMarkup(element)
  )
    return true;
  const isMenu =
    (tag === 'nav' && attributes.role !== 'tablist') ||
    /^(navigation|menu|menubar)$/.test(attributes.role ?? '') ||
    (isInMargin && hasOnlyLinks(element));
  // A menu that isn't closed properly holds the whole page.
  return isMenu && findAll(element, /^(main|h1|t[dh])$/).length === 0;
}

/** Only HTML that no browser has seen still has these attributes. */
export function isHiddenByMarkup({ attributes }: ContentElement): boolean {
  return (
    (attributes.hidden !== undefined && attributes.hidden !== 'until-found') ||
    /display:\s*none|visibility:\s*hidden/i.test(attributes.style ?? '')
  );
}

/** Links, perhaps under one heading. A share of link text would flip when a menu gains or loses a link. */
function hasOnlyLinks(element: ContentElement): boolean {
  return (
    !hasOwnWords(element) &&
    findAll(element, /^a$/).length >= 3 &&
    findAll(element, /^h\d$/).length <= 1
  );
}

function hasOwnWords(node: ContentNode): boolean {
  return isElement(node)
    ? !/^(a|h[3-6])$/.test(node.tag) && node.children.some(hasOwnWords)
    : /[\p{L}\p{N}]/u.test(node);
}

export function isForScreenReaders({ attributes }: ContentElement): boolean {
  return attributes['seen-display']
    ? attributes['seen-offscreen'] !== undefined
    : /(^|\s)(sr-only|visually-?hidden)(\s|$)/.test(attributes.class ?? '');
}
