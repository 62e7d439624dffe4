import { Document, type Node } from 'yaml';

/**
 * Serializes a value as YAML that has the same meaning in YAML 1.1, which Kubernetes uses, and in YAML 1.2. For
 * example, the strings `yes` and `1_000` are quoted.
 * @param change - changes the style of the document before it is written
 * @public
 */
export function writeYaml(
  value: unknown,
  options: {
    lineWidth?: number;
    change?: (document: Document<Node>) => void;
  } = {},
): string {
  const { lineWidth = 100, change } = options;
  const document = new Document<Node>(value, { compat: 'yaml-1.1' });
  change?.(document);
  return document.toString({
    lineWidth,
    // When the library spreads a quoted text over lines, it turns a line of one space into a backslash.
    doubleQuotedMinMultiLineLength: Infinity,
  });
}
