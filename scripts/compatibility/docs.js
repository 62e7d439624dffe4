'use strict';
/** Finds out what a version's user docs show. */

const USER_DOCS =
  /^(README|docs\/.*|(examples|packages|plugins|templates)\/.*README)\.md$/;
const FENCE = /^ *(`{3,})[^]*?^ *\1/gm;
const CODE = new RegExp(`${FENCE.source}|\`[^\`\n]+\`|\\]\\([^)#]*`, 'gm');

const hasWord = (text, word) =>
  new RegExp(`(?<![\\w-])${word.replace(/[^\w\s-]/g, '\\$&')}(?![\\w-])`).test(
    text,
  );

/**
 * @typedef {object} Docs
 * @property {string} text
 * @property {(name: string) => boolean} shows Only code and the addresses of links count, because many names are also words.
 */

/**
 * @param {Map<string, string>} files
 * @returns {Docs}
 */
function readDocs(files) {
  const pages = [...files]
    .filter(([path]) => USER_DOCS.test(path))
    .map(([, page]) => page);
  const code = pages.flatMap(page => page.match(CODE) ?? []).join('\n');
  return { text: pages.join('\n'), shows: name => hasWord(code, name) };
}

/** Returns the anchors that GitHub gives to a page's headings. A repeated heading has only that of the first. */
const listAnchors = page =>
  [...page.replace(FENCE, '').matchAll(/^#+ +(.*)$/gm)].map(([, heading]) =>
    heading
      .trim()
      .toLowerCase()
      .replace(/\]\([^)]*\)/g, '')
      .replace(/[^\p{L}\p{N}_ -]/gu, '')
      .replaceAll(' ', '-'),
  );

module.exports = { listAnchors, readDocs };
