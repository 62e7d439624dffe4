import { createHash } from 'node:crypto';
import { cleanText } from '../text';
import { recognizeOutline } from './outlines';
import {
  type ContentElement,
  createElement,
  findAll,
  isElement,
  peekText,
} from './tree';

/** Words in an icon's name that say how it is drawn, not what it shows. */
const STYLE_WORD =
  /^(fa[srlb]?|bi|mdi|ti|ri|bxs?|pe|s|ion|ios|md|lucide|feather|\w*icons?|ico?|svg|png|gif|webp|circled?|square|o|outlined?|solid|fill(ed)?|line|bold|alt|lg|sm|small|mark|green|red|blue|white|black)$/;
const MARKS: Array<[RegExp, string]> = [
  [/^(x|xmark|times|close|cross|cancel|remove|no)$/, '✗'],
  [/^(minus|dash)$/, '–'],
  [/^(check|checkmark|tick|done|ok|yes)$/, '✓'],
];
/** Stylesheets often use these without a class that names them. */
const FONT_AWESOME: Record<string, string> = {
  '\uf00c': '✓',
  '\uf058': '✓',
  '\uf00d': '✗',
  '\uf057': '✗',
  '\uf068': '–',
};
const OFF_CLASS = /\b(disabled|inactive|unavailable|off)(\s|$)/;
const ICON_CLASS = /icon|\b(fa|bi|mdi)-/i;

/** What each of the page's SVG drawings shows, by its `seen-drawing`. */
export type Drawings = ReadonlyMap<string | undefined, string | undefined>;

export function recognizeDrawings(root: ContentElement): Drawings {
  return new Map(
    findAll(root, /^svg$/).flatMap(({ attributes }) => {
      const outline = attributes['seen-outline'];
      return outline
        ? [[attributes['seen-drawing'], recognizeOutline(outline)] as const]
        : [];
    }),
  );
}

/** Turns an image or icon into a `mark` element, or into an `unknown-icon` if nothing says what it means. */
export function readIcon(
  element: ContentElement,
  drawings: Drawings,
): ContentElement | undefined {
  if (!isIcon(element)) return undefined;
  const { tag, attributes } = element;
  const label = cleanText(
    attributes.alt ||
      attributes['aria-label'] ||
      attributes.title ||
      findAll(element, /^title$/).map(peekText)[0],
    300,
  );
  const names = listNames(element);
  const font = (element.children.find(isElement) ?? element).attributes[
    'seen-font'
  ];
  // As in `fa-check disabled`.
  const isOff =
    attributes['seen-faded'] || OFF_CLASS.test(attributes.class ?? '');
  const mark =
    drawings.get(attributes['seen-drawing']) ??
    (/awesome/i.test(font ?? '')
      ? FONT_AWESOME[peekText(element)]
      : undefined) ??
    MARKS.find(([pattern]) => names.some(name => pattern.test(name)))?.[1];
  // A label wins, because a gray check mark may be labelled "Not included".
  const text = label
    ? `[image: ${label}]`
    : mark && `${mark}${isOff && mark === '✓' ? ' (faded)' : ''}`;
  const box = { 'seen-box': attributes['seen-box'] };
  return text
    ? createElement('mark', [` ${text} `], box)
    : createElement('unknown-icon', [], {
        ...box,
        text:
          tag === 'img' && !names[0]
            ? '[icon]'
            : `[icon: ${names[0] || fingerprint(element)}]`,
      });
}

function isIcon(element: ContentElement): boolean {
  const { tag, attributes, children } = element;
  if (tag === 'img' || tag === 'svg') return true;
  if (!/^(i|em|span|div|.*-icon)$/.test(tag)) return false;
  const text = peekText(element);
  const hasOnlyGlyphs = children
    .filter(isElement)
    .every(
      child =>
        child.attributes['seen-font'] &&
        !child.attributes['seen-display'] &&
        !child.attributes['seen-picture'],
    );
  if (!hasOnlyGlyphs) return false;
  if (text)
    return (
      /^\p{Co}$/u.test(text) ||
      (/^[a-z_]+$/.test(text) &&
        /material.(icons|symbols)/i.test(
          `${attributes.class} ${attributes['seen-font']}`,
        ))
    );
  return Boolean(
    attributes['seen-picture'] ||
    attributes['seen-dot'] ||
    attributes.role === 'img' ||
    (!children.some(isElement) &&
      (tag === 'i' || ICON_CLASS.test(attributes.class ?? ''))),
  );
}

/** A name counts only as a whole: `user-check` and `check-off` are no check marks. */
function listNames(element: ContentElement): string[] {
  const { attributes } = element;
  const use = findAll(element, /^use$/)[0]?.attributes;
  const picture =
    attributes['seen-picture'] ??
    attributes.src ??
    use?.href ??
    use?.['xlink:href'] ??
    '';
  const classes = attributes.class?.split(/\s+/, 20) ?? [];
  return [
    picture.startsWith('data:')
      ? ''
      : picture.split('?')[0]?.split(/[/#]/).at(-1)?.split('.')[0],
    attributes['data-icon'],
    attributes['data-testid'],
    element.tag === 'svg' ? '' : peekText(element),
    // The class of a picture often names its slot, which holds a cross as well as a check mark.
    ...classes.filter(name =>
      picture || element.tag === 'svg'
        ? /^(fa|bi|lucide|feather|octicon)-/.test(name)
        : true,
    ),
  ]
    .map((name = '') =>
      name
        .slice(0, 60)
        .replace(/\b(\d+x|[\da-f]{8,}_?)/g, '')
        .replace(/([a-z])([A-Z])/g, '$1-$2')
        .toLowerCase()
        .split(/[^a-z]+/)
        .filter(word => word && !STYLE_WORD.test(word))
        .join('-'),
    )
    .filter(Boolean);
}

/** Lets a reader tell nameless icons apart. */
function fingerprint(element: ContentElement): string {
  const { attributes } = element;
  const look =
    attributes['seen-path'] ??
    attributes['seen-dot'] ??
    attributes['seen-picture'] ??
    findAll(element, /^path$/)[0]?.attributes.d ??
    peekText(element);
  return `shape-${createHash('sha256').update(look).digest('hex').slice(0, 3)}`;
}
