import { isMap, parseDocument, visit, type Document } from 'yaml';

const ignoreSpacing = (line: string): string => line.replace(/(?<=\S) +/g, '');

/** It ends with its last indented line, because the comments after that may introduce the next section. */
export const matchSection = (
  text: string,
  key: string,
): RegExpExecArray | null =>
  new RegExp(
    `^['"]?${key}['"]? *:.*\\n(?:(?:[ \\t]*(?:#.*)?\\n)* +\\S.*\\n)*`,
    'm',
  ).exec(text);

export const hasSection = (text: string, key: string): boolean =>
  matchSection(`${text}\n`, key) !== null;

/** Adds a top-level section, unless there is one. */
export const withSection = (text: string, added: string): string =>
  hasSection(text, added.slice(0, added.indexOf(':')))
    ? text
    : `${text.trimEnd()}\n\n${added}`.trimStart();

function listComments(document: Document): string[] {
  const comments: Array<string | null | undefined> = [];
  visit(document, {
    Node(_, node) {
      comments.push(node.commentBefore, node.comment);
    },
  });
  return comments.flatMap(comment => comment?.split('\n') ?? []);
}

/**
 * Edits one top-level section of a YAML file, and adds it if it is missing. The rest of the file stays as it is, and so
 * do the section's comments. `sample` has the preferred spelling of new lines.
 */
export function editSection(
  text: string,
  key: string,
  edit: (document: Document) => void,
  sample: string = '',
): string {
  const plain = text.replace(/[^\n]$/, '$&\n');
  const match = matchSection(plain, key);
  const section = match?.[0] ?? '';
  const document = parseDocument(section);
  const comments = listComments(document);
  const value = document.get(key);
  if (!isMap(value) || value.items.length === 0)
    document.set(key, document.createNode({}));
  const before = JSON.stringify(document.contents);
  edit(document);
  if (JSON.stringify(document.contents) === before) return text;

  // The library pads either all brackets or none, so unchanged lines get their own spelling back.
  const spellings = new Map(
    `${sample}${section}`.split('\n').map(line => [ignoreSpacing(line), line]),
  );
  const printed = document
    .toString({
      indent: /^ +(?=[^\s#])/m.exec(section)?.[0].length ?? 2,
      indentSeq: !/^( +)\w+:.*\n\1- /m.test(section),
      flowCollectionPadding: false,
      lineWidth: 0,
      singleQuote: true,
      verifyAliasOrder: false,
    })
    .replace(/.+/g, line => spellings.get(ignoreSpacing(line)) ?? line);
  // The comments of a value that was replaced move to the end.
  const edited = comments
    .filter(comment => comment && !printed.includes(`#${comment}`))
    .reduce((all, comment) => `${all}  #${comment}\n`, printed);
  const result = match
    ? plain.slice(0, match.index) +
      edited +
      plain.slice(match.index + section.length)
    : `${plain}${plain && '\n'}${edited}`;
  if (parseDocument(result).errors.length > 0)
    throw new Error(
      `Can't add to the section ${key} without breaking the file. See docs/how-to/connect-a-namespace.md to connect the namespace by hand.`,
    );
  return result;
}
