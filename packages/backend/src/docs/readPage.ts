import { readdirSync, readFileSync, statSync } from 'node:fs';
import { extname, join, posix } from 'node:path';
import MarkdownIt, { type Token } from 'markdown-it';

/** A link of a page to a file, which may have an anchor. */
export type FileLink = { file: string; anchor: string };

export type Page = {
  /** As HTML. */
  title: string;
  /** The words of the page as HTML without tags, for the search. */
  text: string;
  anchors: string[];
  links: FileLink[];
  /** Makes the HTML with the addresses of the linked files. Links without an address become text. */
  render(addressOf: (link: FileLink) => string | undefined): string;
};

const markdown = new MarkdownIt();

/** Shows folders as lists, and files that are not Markdown as code. */
function markdownOf(path: string): string {
  const name = posix.basename(path);
  if (statSync(path).isDirectory()) {
    const links = readdirSync(path).map(file => `- [${file}](${name}/${file})`);
    return [`# ${name}\n`, ...links.sort()].join('\n');
  }
  const text = readFileSync(path, 'utf8');
  const fence = '`'.repeat(9);
  return extname(path) === '.md'
    ? text
    : `# ${name}\n\n${fence}\n${text.trimEnd()}\n${fence}`;
}

const textOf = (token?: Token) =>
  (token?.children ?? [])
    .map(({ type, content }) => (type === 'softbreak' ? ' ' : content))
    .join('');

/** The anchor that GitHub gives to a heading. */
const anchorOf = (heading: string) =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\s_-]/gu, '')
    .replace(/\s/g, '-');

/** Reads a file of the repository as a page. */
export function readPage(root: string, file: string): Page {
  const tokens = markdown.parse(markdownOf(join(root, file)), {});
  const headings = tokens.flatMap((token, i) =>
    token.type === 'heading_open'
      ? [{ token, text: textOf(tokens[i + 1]) }]
      : [],
  );
  for (const { token, text } of headings) token.attrSet('id', anchorOf(text));

  const links = tokens
    .flatMap(({ children }) => children ?? [])
    .flatMap(token => {
      const name = token.type === 'image' ? 'src' : 'href';
      const url = String(token.attrGet(name) ?? '');
      if (!url || /^[a-z]+:/.test(url)) return [];
      const [path = '', anchor = ''] = decodeURI(url).split('#');
      const target = path ? posix.join(posix.dirname(file), path) : file;
      return [{ token, name, link: { file: target, anchor } }];
    });

  return {
    title: markdown.utils.escapeHtml(headings[0]?.text ?? file),
    text: markdown.utils.escapeHtml(
      tokens
        .map(token => (token.type === 'fence' ? token.content : textOf(token)))
        .filter(Boolean)
        .join('\n'),
    ),
    anchors: headings.map(({ text }) => anchorOf(text)),
    links: links.map(({ link }) => link),
    render(addressOf) {
      for (const { token, name, link } of links) {
        const address = addressOf(link);
        if (address) token.attrSet(name, address);
        else token.attrs = (token.attrs ?? []).filter(([key]) => key !== name);
      }
      return markdown.renderer.render(tokens, markdown.options, {});
    },
  };
}
