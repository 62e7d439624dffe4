import {
  ANNOTATIONS,
  LABELS,
  type ObjectMeta,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { matchesPattern } from '../../matchesPattern';
import type { Connection } from './Connection';

/** An entry of `connectedNamespaces` whose `namespace` has a `*`. Its placeholders aren't replaced yet. */
export interface ConnectionPattern extends Connection {
  /** The label by which a Namespace consents. Without a value, any counts. */
  label: { key: string; value?: string };
  /** Patterns for the names that it never matches. */
  excludedNamespaces: readonly string[];
}

export const OWNER_PLACEHOLDER = '{owner}';
export const NAMESPACE_PLACEHOLDER = '{namespace}';

const ENTITY_NAME = '[a-z0-9][-\\w.]{0,62}';
/** As in a catalog entity's `spec.owner`, the kind and the namespace are optional. */
const GROUP_REF = new RegExp(
  `^(?:group:)?(?:(${ENTITY_NAME})/)?(${ENTITY_NAME})$`,
);

/** The first pattern that fits. Labels play no part, so nobody can choose a namespace's rules after it has its name. */
export function findPattern(
  patterns: readonly ConnectionPattern[],
  name: string,
): ConnectionPattern | undefined {
  return patterns.find(
    ({ namespace, excludedNamespaces }) =>
      matchesPattern(namespace, name) &&
      !excludedNamespaces.some(excluded => matchesPattern(excluded, name)),
  );
}

/** Undefined if the Namespace doesn't consent, or is an environment, whose templates the provisioner can change. */
export function connectByPattern(
  { label, excludedNamespaces: _, ...entry }: ConnectionPattern,
  namespace: Pick<ObjectMeta, 'name' | 'labels' | 'annotations'> & {
    creationTimestamp?: string;
  },
): Connection | undefined {
  const { name, labels = {} } = namespace;
  const consents =
    Object.hasOwn(labels, label.key) &&
    (label.value === undefined || labels[label.key] === label.value);
  if (!consents || labels[LABELS.environment] === 'true') return undefined;
  const title = namespace.annotations?.[ANNOTATIONS.title]?.trim();
  const owner = readNamespaceOwner(namespace);
  const ownedSince = owner && namespace.creationTimestamp;
  return replacePlaceholders({
    ...entry,
    ...(title && { title }),
    pattern: entry.namespace,
    namespace: name,
    owner: owner ?? entry.owner,
    ...(ownedSince && { ownedSince }),
  });
}

/** As in a label selector. */
export function formatLabel({ label }: ConnectionPattern): string {
  return label.value === undefined ? label.key : `${label.key}=${label.value}`;
}

/** The full ref of the group that a Namespace's annotation names. Undefined for a user, or any other text. */
export function readNamespaceOwner({
  annotations,
}: Pick<ObjectMeta, 'annotations'>): string | undefined {
  const value = annotations?.[ANNOTATIONS.owner]?.trim().toLowerCase() ?? '';
  const [, namespace = 'default', name] = GROUP_REF.exec(value) ?? [];
  return name && `group:${namespace}/${name}`;
}

export function replacePlaceholders(connection: Connection): Connection {
  const { namespace, owner, artifacts, approvers, approvalRules } = connection;
  const withOwner = (refs: string[]) =>
    refs.includes(OWNER_PLACEHOLDER)
      ? [...new Set(refs.map(ref => (ref === OWNER_PLACEHOLDER ? owner : ref)))]
      : refs;
  return {
    ...connection,
    ...(connection.pattern && { asConfigured: { approvers, approvalRules } }),
    approvers: withOwner(approvers),
    ...(connection.operators && { operators: withOwner(connection.operators) }),
    approvalRules: approvalRules.map(rule => ({
      ...rule,
      approvers: withOwner(rule.approvers),
    })),
    templates: connection.templates.map(entry =>
      entry.launchers
        ? { ...entry, launchers: withOwner(entry.launchers) }
        : entry,
    ),
    ...(artifacts && {
      artifacts: {
        ...artifacts,
        prefix: artifacts.prefix.replaceAll(NAMESPACE_PLACEHOLDER, namespace),
      },
    }),
  };
}
