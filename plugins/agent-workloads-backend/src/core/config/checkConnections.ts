import type { z } from 'zod';
import { matchesPattern } from '../domain/matchesPattern';
import {
  NAMESPACE_PLACEHOLDER,
  OWNER_PLACEHOLDER,
} from '../domain/pipeline/connected/patterns';
import type { ApprovalFloor } from '../domain/pipeline/floor';
import type { ConnectionEntry } from './connectionConfig';
import {
  type ConnectionSection,
  isPattern,
  listEntries,
  listReservedNamespaces,
} from './listConnections';

interface Section extends ConnectionSection {
  approvalFloor: ApprovalFloor;
  provisioning: { namespaces: readonly string[] };
}

/** Checks the entries of `connectedNamespaces` against each other, and against the other settings. */
export function checkConnections(
  section: Section,
  { addIssue }: z.RefinementCtx,
): void {
  const clusters = section.clusters.map(({ name }) => name);
  const seen = new Set<string>();
  listEntries(section).forEach((entry, index) => {
    const { cluster, namespace } = entry;
    const report = (key: string, message: string | undefined) => {
      const path = ['connectedNamespaces', index, key];
      if (message) addIssue({ code: 'custom', path, message });
    };
    if (!clusters.includes(cluster))
      report('cluster', `must be one of ${clusters.join(', ')}`);
    if (seen.has(`${cluster}/${namespace}`))
      report('namespace', 'is connected twice. Merge the two entries');
    seen.add(`${cluster}/${namespace}`);
    report('approvalRules', checkRuleApprovers(entry, section));
    report('artifacts', checkPrefix(entry));
    if (isPattern(entry)) report('namespace', checkPattern(namespace, section));
    else if (entry.label)
      report('label', 'applies only to a pattern, such as jobs-*. Remove it');
  });
}

function checkRuleApprovers(
  entry: ConnectionEntry,
  { approvalFloor }: Section,
): string | undefined {
  // This also runs if the floor is malformed.
  const allowed = [approvalFloor?.approvers ?? []]
    .flat()
    .map(ref => String(ref).toLowerCase());
  if (allowed.length === 0) return undefined;
  const excluded = entry.approvalRules
    .flatMap(({ approvers }) => approvers)
    .map(ref =>
      ref === OWNER_PLACEHOLDER && !isPattern(entry) ? entry.owner : ref,
    )
    .find(ref => !allowed.includes(ref.toLowerCase()));
  if (excluded === OWNER_PLACEHOLDER)
    return `names ${excluded}, who may be somebody whom agentWorkloads.approvalFloor.approvers excludes. Name a group instead`;
  return (
    excluded &&
    `names ${excluded}, whom the approval floor excludes. Add them to agentWorkloads.approvalFloor.approvers`
  );
}

function checkPrefix(entry: ConnectionEntry): string | undefined {
  const isShared =
    isPattern(entry) &&
    entry.artifacts?.prefix.includes(NAMESPACE_PLACEHOLDER) === false;
  return isShared
    ? `must have ${NAMESPACE_PLACEHOLDER} in its prefix, or the pattern's namespaces could show each other's files. Put the namespace into Argo's keyFormat too`
    : undefined;
}

function checkPattern(pattern: string, section: Section): string | undefined {
  const isReserved = (name: string) =>
    listReservedNamespaces(section).some(each => matchesPattern(each, name));
  if (isReserved(pattern))
    return 'matches only namespaces of Kubernetes or of this plugin, which no pattern connects. Choose another pattern';
  const overlapping = [section.provisioning?.namespaces ?? []]
    .flat()
    .map(String)
    .find(other => !isReserved(other) && overlaps(pattern, other));
  return (
    overlapping &&
    `overlaps ${overlapping} in agentWorkloads.provisioning.namespaces, but a namespace can't be both connected and an environment. Change one of them`
  );
}

/** Whether some name matches both. If both have a `*`, only the text before the first and after the last can conflict. */
function overlaps(pattern: string, other: string): boolean {
  if (!other.includes('*')) return matchesPattern(pattern, other);
  const [a, b] = [getEnds(pattern), getEnds(other)];
  return (
    (a.prefix.startsWith(b.prefix) || b.prefix.startsWith(a.prefix)) &&
    (a.suffix.endsWith(b.suffix) || b.suffix.endsWith(a.suffix))
  );
}

function getEnds(pattern: string): { prefix: string; suffix: string } {
  return {
    prefix: pattern.slice(0, pattern.indexOf('*')),
    suffix: pattern.slice(pattern.lastIndexOf('*') + 1),
  };
}
