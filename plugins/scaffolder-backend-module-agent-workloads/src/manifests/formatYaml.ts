import { writeYaml } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { JsonObject } from '@backstage/types';
import { visit } from 'yaml';

/** Kubernetes' parser refuses these, or takes them for line breaks. JSON and the YAML library leave them as they are. */
export const UNPRINTABLE = /[\u007f-\u009f\u2028\u2029\ufeff\ufffe\uffff]/g;

/** No YAML version reads such a text as a number or a date. The library quotes words such as `no` itself. */
const PLAIN = /^[a-zA-Z/]([-\w./:=@, ]*[\w/])?$/;
/** Lines that a literal block keeps as they are. */
const BLOCK = /^[!-~][ -~]*(\n([ -~]*[!-~])?)+$/;

/** Escapes the characters that Kubernetes can't read. They must be inside double quotes. */
export const escapeUnprintable = (text: string): string =>
  text.replace(
    UNPRINTABLE,
    character => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

/**
 * Formats an object for kubectl. Its parser differs from ours in flow style and in what it takes for a number, so this
 * uses block style, and quotes every text that isn't plainly a word.
 */
export function formatYaml(object: JsonObject): string {
  // A copy, because the library would write an anchor for an object that occurs twice.
  const text = writeYaml(JSON.parse(JSON.stringify(object)), {
    lineWidth: 0,
    change: document =>
      visit(document, {
        Scalar(key, node) {
          if (typeof node.value !== 'string' || PLAIN.test(node.value)) return;
          const isBlock =
            key !== 'key' &&
            BLOCK.test(node.value) &&
            !node.value.endsWith('\n\n');
          node.type = isBlock ? 'BLOCK_LITERAL' : 'QUOTE_DOUBLE';
        },
      }),
  });
  return escapeUnprintable(text);
}
