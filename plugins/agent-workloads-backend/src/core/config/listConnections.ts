import { LABELS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Connection } from '../domain/pipeline/connected/Connection';
import {
  type ConnectionPattern,
  replacePlaceholders,
} from '../domain/pipeline/connected/patterns';
import type { ConnectionEntry } from './connectionConfig';

export interface ConnectionSection {
  clusters: ReadonlyArray<{ name: string }>;
  connectedNamespaces: readonly ConnectionEntry[];
  approvals: { namespace?: string };
  reconciler: { leaseNamespace: string };
}

export function isPattern({ namespace }: { namespace: string }): boolean {
  return namespace.includes('*');
}

/** With a single cluster, an entry needn't name it. */
export function listEntries({
  clusters,
  connectedNamespaces,
}: ConnectionSection): Array<ConnectionEntry & { cluster: string }> {
  const only = clusters.length === 1 ? clusters[0]?.name : undefined;
  return connectedNamespaces.map(entry => ({
    ...entry,
    cluster: entry.cluster ?? only ?? '',
  }));
}

/** The entries that name one namespace. */
export function listConnections(section: ConnectionSection): Connection[] {
  return listEntries(section)
    .filter(entry => !isPattern(entry))
    .map(replacePlaceholders);
}

export function listPatterns(section: ConnectionSection): ConnectionPattern[] {
  const excludedNamespaces = listReservedNamespaces(section);
  return listEntries(section)
    .filter(isPattern)
    .map(({ label = `${LABELS.connected}=true`, ...entry }) => {
      const [key = '', value] = label.split('=');
      return {
        ...entry,
        label: { key, value },
        excludedNamespaces,
        catalogEntities: entry.catalogEntities ?? false,
      };
    });
}

/** Patterns for the namespaces of Kubernetes and of this installation. */
export function listReservedNamespaces({
  approvals,
  reconciler,
}: ConnectionSection): string[] {
  // A malformed section is still checked for its other errors.
  const own = [approvals?.namespace, reconciler?.leaseNamespace];
  return [
    'kube-*',
    'default',
    'agent-workloads',
    'agent-workloads-*',
    ...own.flatMap(name => name ?? []),
  ];
}
