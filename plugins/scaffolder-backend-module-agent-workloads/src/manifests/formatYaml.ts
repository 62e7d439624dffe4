import { writeYaml } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { JsonObject } from '@backstage/types';
import { visit } from 'yaml';

const MAX_LINE_LENGTH = 100;
const fitsInLine = (json: string) =>
  json.length <= MAX_LINE_LENGTH && !json.includes('\\n');

/** Formats an object as compact YAML: lists and objects that fit on one line use flow style. */
export function formatYaml(object: JsonObject): string {
  return writeYaml(object, {
    lineWidth: 0,
    change: document =>
      visit(document, {
        Collection(_, node) {
          if (!fitsInLine(JSON.stringify(node))) return undefined;
          node.flow = true;
          return visit.SKIP;
        },
      }),
  });
}
