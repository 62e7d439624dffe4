import { showDirectionControls } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { defaultSchema } from 'rehype-sanitize';
import type { MarkdownNode } from './keepLead';

interface SourceNode extends MarkdownNode {
  identifier?: string;
  title?: string | null;
  alt?: string | null;
  position?: { start: { offset?: number }; end: { offset?: number } };
  children?: SourceNode[];
}

/** Only an attribute with a quoted value can start a line, so that sentences don't pass for attributes. */
const ATTRIBUTE = String.raw`[ \t\r\n]+[\w:.-]+ *= *(?:"[^"\r\n]*"|'[^'\r\n]*')|[ \t]+[\w:.-]+(?:=[^\s"'<>]+)?`;
/** A comment within one line, a complete tag, or any other `<`. */
const MARKUP = new RegExp(
  String.raw`<!--.{0,1000}?-->|</?([a-z][\w-]*)(?:${ATTRIBUTE})*[ \t\r\n]*/?>|<`,
  'gi',
);
/** Browsers hide the content of `rp`. */
const RENDERED_TAGS = new Set(
  defaultSchema.tagNames?.filter(tag => tag !== 'rp'),
);
const ESCAPED = '&lt;';

/**
 * Lets the HTML parser see only complete tags that the page renders. An unclosed comment, attribute or `<template>`
 * would swallow the lines after it, and the sanitizer would remove placeholders such as `<name>`.
 */
export function showHiddenHtml(node: MarkdownNode): void {
  node.children?.forEach(showHiddenHtml);
  // The parser holds back the text in an unclosed table until something else follows.
  if (node.type === 'root') node.children?.push({ type: 'comment', value: '' });
  if (node.type !== 'raw' || !node.value) return;
  const html = node.value.replace(MARKUP, (markup, tag: string | undefined) => {
    if (tag && RENDERED_TAGS.has(tag.toLowerCase())) return markup;
    const isText = markup === '<' || (tag && isShownAsText(tag));
    return isText ? markup.replaceAll('<', ESCAPED) : '';
  });
  node.value = html.trimStart().startsWith(ESCAPED)
    ? node.value.replaceAll('<', ESCAPED).replace(/\r\n?|\n/g, '<br>\n')
    : html;
}

/** Runs after the HTML parser, because an entity can stand for a direction override. */
export function showDirections(node: MarkdownNode): void {
  node.children?.forEach(showDirections);
  if (node.type === 'text') node.value &&= showDirectionControls(node.value);
}

function isShownAsText(tag: string): boolean {
  return (
    /-|^script$/i.test(tag) ||
    document.createElement(tag) instanceof HTMLUnknownElement
  );
}

/** Shows the source of what Markdown doesn't render: unused definitions and footnotes, and titles of several lines. */
export function showHiddenMarkdown(
  root: SourceNode,
  file: { toString(): string },
): void {
  const source = file.toString();
  const used = new Set(listReferences(root));
  const getSource = ({ position }: SourceNode) =>
    source.slice(position?.start.offset, position?.end.offset);
  const isHidden = (node: SourceNode) => {
    const { type, identifier, title = '', alt = '' } = node;
    // Only the first definition of a name is used.
    if (isDefinition(type) && !used.delete(`${type} ${identifier}`))
      return true;
    return /[\r\n]/.test(
      type === 'definition' ? getSource(node) : `${title}${alt}`,
    );
  };
  const visit = (node: SourceNode): SourceNode[] => {
    if (!isHidden(node)) {
      node.children &&= node.children.flatMap(visit);
      return [node];
    }
    const text = { type: 'text', value: getSource(node) };
    return [
      node,
      isDefinition(node.type) ? { type: 'paragraph', children: [text] } : text,
    ];
  };
  visit(root);
}

function isDefinition(type: string): boolean {
  return type === 'definition' || type === 'footnoteDefinition';
}

/** References in a footnote don't count, because that footnote may be unused. */
function listReferences({
  type,
  identifier,
  children = [],
}: SourceNode): string[] {
  if (isDefinition(type)) return [];
  const target =
    type === 'footnoteReference' ? 'footnoteDefinition' : 'definition';
  return [
    ...(identifier ? [`${target} ${identifier}`] : []),
    ...children.flatMap(listReferences),
  ];
}
