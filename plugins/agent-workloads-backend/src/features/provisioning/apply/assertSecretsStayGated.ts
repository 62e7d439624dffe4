import { NotAllowedError } from '@backstage/errors';
import { ENVIRONMENT_CONFIGMAP } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { describeGovernors } from '../../../core/domain/pipeline/pipelineEditor';
import {
  findAddedSecret,
  type TemplateManifest,
} from '../../../core/domain/pipeline/lint/findAddedSecret';
import { readSafeSecrets } from '../../../core/domain/pipeline/lint/secretsBeforeGate';
import type { ClusterObjects } from '../../../core/kube/ClusterObjects';
import type { ClusterStore } from '../../../core/kube/ClusterStore';
import { KINDS } from '../../../core/kube/kinds';
import type { ApplyItem, ApplyPlan } from './ApplyPlan';
import { getManifestNamespace } from './manifests';

/** Where the templates of a namespace come from. */
export interface TemplateSources {
  objects: ClusterObjects;
  /** The backend's cache, because the provisioner account can't read them. */
  clusterTemplates?: ClusterStore['clusterTemplates'];
}

/**
 * Throws if writing a WorkflowTemplate gives a pipeline a Secret before its gate, and the author is no governor. It asks
 * the cluster, because a cache can lack the author's previous change.
 */
export async function assertSecretsStayGated(
  { objects, clusterTemplates }: TemplateSources,
  item: ApplyItem,
  changed: TemplateManifest,
  { author, items, dryRun }: ApplyPlan & { dryRun?: boolean },
): Promise<void> {
  const namespace = getManifestNamespace(item.manifest);
  if (author.mayGovern(namespace)) return;
  // A dry run hasn't written the earlier objects of its request.
  const unwritten = (dryRun ? items.slice(0, items.indexOf(item)) : [])
    .map(({ manifest }) => manifest)
    .filter(({ metadata }) => metadata.namespace === namespace);
  const name = ENVIRONMENT_CONFIGMAP;
  const environment =
    unwritten.find(
      ({ kind, metadata }) => kind === 'ConfigMap' && metadata.name === name,
    ) ?? (await objects.read(KINDS.configMaps, { namespace, name }));
  const added = findAddedSecret({
    templates: [
      ...(clusterTemplates?.list() ?? []),
      ...(await objects.list(KINDS.templates, { namespace })),
      ...unwritten.filter(({ kind }) => kind === KINDS.templates.kind),
    ],
    changed,
    safeSecrets: readSafeSecrets(environment),
  });
  if (added)
    throw new NotAllowedError(
      `${added}. Correct that, or ask ${describeGovernors(
        author,
        namespace,
      )} to apply this change`,
    );
}
