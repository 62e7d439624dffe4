import {
  LABELS,
  type ObjectMeta,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Connection } from '../../../domain/pipeline/connected/Connection';
import type { TemplateName } from '../../../domain/pipeline/connected/listedTemplates';
import type { Clusters } from '../../../kube/Clusters';
import { findKnownConnection } from '../../../kube/namespaces/getConnection';
import { listConnections } from '../../../kube/namespaces/listNamespaces';
import { findEnvironment } from '../../../kube/templates';
import type { NamespaceRef } from '../namespaceResource';
import { readRoleAnnotations } from './readRoleAnnotations';

type TemplateMetadata = Pick<ObjectMeta, 'labels' | 'annotations'>;

/** Who has a role in a namespace. One that the backend doesn't know has nobody. */
export interface Team extends NamespaceRef {
  connection?: Connection;
  owner?: string;
  operators: readonly string[];
  /** Older runs are from an earlier namespace of this name, so the roles don't apply to them. */
  since?: string;
  /** Those of an environment. A connection has them for each template. */
  launchers: readonly string[];
  /** The owner that a pipeline of an environment names. */
  findPipelineOwner(template: TemplateName): string | undefined;
  /** When a pipeline was created. Its owner has no role in older runs. */
  findPipelineCreation(name: string): string | undefined;
  listPipelineOwners(): Array<{ pipeline: string; owner: string }>;
}

/** Reads the roles from the config and the caches, so a change takes effect as soon as the backend sees it. */
export function readTeam(
  clusters: Clusters,
  { cluster, namespace }: NamespaceRef,
): Team {
  const connection = findKnownConnection(clusters, { cluster, namespace });
  const store = connection ? undefined : clusters.get(cluster);
  const environment = store && findEnvironment(store, namespace);
  const { owner, launchers } = readRoleAnnotations(environment?.metadata);
  return {
    cluster,
    namespace,
    connection,
    owner: connection?.owner ?? owner,
    operators: connection?.operators ?? [],
    since: connection?.ownedSince ?? environment?.metadata.creationTimestamp,
    launchers,
    findPipelineCreation: name =>
      store?.templates.get({ namespace, name })?.metadata.creationTimestamp,
    // A ClusterWorkflowTemplate is in every namespace, so its owner gets no role in any.
    findPipelineOwner: ({ name, kind }) =>
      kind === 'ClusterWorkflowTemplate'
        ? undefined
        : readPipelineOwner(
            store?.templates.get({ namespace, name })?.metadata,
          ),
    listPipelineOwners: () =>
      (store?.templates.list(namespace) ?? []).flatMap(template => {
        const own = readPipelineOwner(template.metadata);
        return own ? [{ pipeline: template.metadata.name, owner: own }] : [];
      }),
  };
}

/** The teams of all namespaces in which somebody can have a role, or of those in `scope`. */
export function listTeams(
  clusters: Clusters,
  scope: Partial<NamespaceRef> = {},
): Team[] {
  return [...clusters.values()]
    .filter(({ name }) => name === (scope.cluster ?? name))
    .flatMap(store => {
      const { name: cluster, environments, templates } = store;
      const namespaces = scope.namespace
        ? [scope.namespace]
        : new Set([
            ...listConnections(store).map(({ namespace }) => namespace),
            ...[...environments.list(), ...templates.list()].map(
              ({ metadata }) => metadata.namespace,
            ),
          ]);
      return Array.from(namespaces, namespace =>
        readTeam(clusters, { cluster, namespace }),
      );
    });
}

/** Whose members may change a pipeline without governing it: the owner that it names, or else that of its namespace. */
export function listPipelineTeam(
  team: Team,
  metadata: TemplateMetadata,
): string[] {
  const owner = readPipelineOwner(metadata) ?? team.owner;
  return owner && isPipeline(metadata) ? [owner] : [];
}

function readPipelineOwner(
  metadata: TemplateMetadata = {},
): string | undefined {
  return isPipeline(metadata) ? readRoleAnnotations(metadata).owner : undefined;
}

/** Other WorkflowTemplates have no team, because the pipelines of any team may call them. */
function isPipeline({ labels }: TemplateMetadata): boolean {
  return labels?.[LABELS.pipeline] === 'true';
}
