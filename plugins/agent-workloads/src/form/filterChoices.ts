import { toSearchText } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** The choices whose labels contain a text. An equal one comes first, so that Enter takes `prod` and not `preprod`. */
export function filterChoices(
  labels: ReadonlyMap<string, string>,
  text: string,
): string[] {
  const term = toSearchText(text).trim();
  if (!term) return [...labels.keys()];
  const getRank = (label: string) =>
    Number(label === text.trim()) + Number(toSearchText(label) === term);
  return [...labels]
    .filter(([, label]) => toSearchText(label).includes(term))
    .sort(([, a], [, b]) => getRank(b) - getRank(a))
    .map(([value]) => value);
}
