import {
  agentWorkloadCreatePermission,
  agentWorkloadEnvironmentDeletePermission,
  agentWorkloadEnvironmentReadPermission,
  agentWorkloadManifestApplyPermission,
  ENVIRONMENT_CONFIGMAP,
  hasRunEnded,
  type EnvironmentContent,
  type EnvironmentDetail,
  type OutdatedReason,
  type TemplateForm,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { NotFoundError } from '@backstage/errors';
import { checkOwnersAndApprovers } from '../../../core/api/inventory/checkOwnersAndApprovers';
import {
  describeLaunchAccess,
  toEnvironmentView,
} from '../../../core/api/inventory/Environments';
import { isAllowedIn } from '../../../core/api/permissions/NamespacePermissions';
import type { NamespaceRef } from '../../../core/api/permissions/namespaceResource';
import { findUpdateRefusal } from '../../../core/domain/run/pinnedImages';
import { computeStanding } from '../../../core/domain/workload/standing';
import type { KubeObject } from '../../../core/kube/ClusterObjects';
import { getClusterOrThrow } from '../../../core/kube/Clusters';
import type { ClusterStore } from '../../../core/kube/ClusterStore';
import { findEnvironment } from '../../../core/kube/templates';
import type { CallContext } from '../../../core/api/callers/CallerResolver';
import type { ProvisioningServices } from '../services';
import { checkEnvironment } from './checkEnvironment';
import { buildEnvironmentForm } from './buildEnvironmentForm';
import { findManualEdits } from './findManualEdits';
import {
  findOutdated,
  listOutdatedReasons,
  readCatalogTemplates,
} from './findOutdated';
import { describeFilesToDelete, findRepository } from './gitRepository';
import { listEnvironmentResponsibilities } from './listEnvironmentResponsibilities';
import { listReviewReasons } from './listReviewReasons';
import { checkInheritedBucket } from './inheritedBucket';
import { type ObjectReader, shareLists } from './shareLists';
import { checkUntestedSecrets } from './untestedSecrets';
import { tryKubeCall } from '../apply/kubeFailures';
import type { ClusterProvisioning } from '../createProvisioning';
import { CONTENT_KINDS } from '../apply/environmentKinds';
import { describeDataLoss } from './dataLoss';
import { describeManager } from '../apply/fieldManagers';

const MAX_LISTED_NAMES = 50;

type FormSources = Pick<
  ClusterProvisioning,
  'objects' | 'sharedValues' | 'lastManifests'
>;

/** The same error for missing environments and for those that the caller may not see. */
const environmentNotFoundError = ({ cluster, namespace }: NamespaceRef) =>
  new NotFoundError(
    `There is no environment ${cluster}/${namespace}, or you don't have permission to view it`,
  );

const find = (
  objects: readonly KubeObject[] | undefined,
  kind: string,
  name: string,
) =>
  objects?.find(
    object => object.kind === kind && object.metadata.name === name,
  );

/** Undefined if it can't be told. */
function getVersion(
  reasons: readonly OutdatedReason[],
): EnvironmentDetail['version'] {
  if (reasons.length === 0) return 'current';
  return reasons.every(({ unchecked }) => unchecked) ? undefined : 'older';
}

/** Shows an environment as it is in its cluster. */
export async function getEnvironment(
  context: CallContext<ProvisioningServices>,
  ref: NamespaceRef,
  provisioning: FormSources | undefined,
  platformValues: readonly string[] = [],
): Promise<EnvironmentDetail> {
  const { credentials, clusters, config, namespacePermissions } = context;
  const store = getClusterOrThrow(clusters, ref.cluster);
  const allowed = await namespacePermissions.authorize(credentials, {
    visible: agentWorkloadEnvironmentReadPermission,
    launchable: agentWorkloadCreatePermission,
    changeable: agentWorkloadManifestApplyPermission,
    removable: agentWorkloadEnvironmentDeletePermission,
  });
  const found = store.resolve(ref.namespace, ['workloads']);
  const isEnvironment = found.kind !== 'connected' && !found.pattern;
  if (!isAllowedIn(allowed.visible, ref) || !isEnvironment)
    throw environmentNotFoundError(ref);

  const { namespace } = ref;
  const reader = provisioning && shareLists(provisioning.objects);
  const checks = Promise.all([
    checkEnvironment(reader, namespace, store, {
      config: config.provisioning,
    }),
    checkOwnersAndApprovers(
      context.members,
      listEnvironmentResponsibilities(context.settings, store, namespace),
    ),
    checkUntestedSecrets(context, { store, namespace }),
    checkInheritedBucket(context.history, store, namespace),
  ]);
  // If the provisioner account can't read the objects, the checks report why.
  const reading =
    reader && (await tryKubeCall(() => readEnvironment(reader, namespace)));
  const objects = reading && 'value' in reading ? reading.value : undefined;
  const configMap =
    find(objects, 'ConfigMap', ENVIRONMENT_CONFIGMAP) ??
    findEnvironment(store, namespace);
  if (!configMap) throw environmentNotFoundError(ref);

  const mayChange = allowed.changeable.includes(ref);
  const templates = await readCatalogTemplates(
    context,
    [configMap],
    store.templates.list(namespace),
  );
  const current = { ...context, templates };
  const reasons = listOutdatedReasons(current, ref.cluster, configMap);
  const content = summarizeContent(store, namespace);
  const unknowns = found.isListed
    ? []
    : ["The backend can't read its runs now, so some may be unfinished."];
  const form =
    mayChange &&
    provisioning &&
    objects &&
    (await readForm(provisioning, ref, objects, platformValues));
  const managedBy = describeManager(configMap);
  // No pull request renews a Secret.
  const pullRequest =
    managedBy !== undefined &&
    findRepository(config.provisioning, ref.cluster) !== undefined &&
    !(reasons.length > 0 && reasons.every(({ type }) => type === 'secret'));
  const updateRefusal = findUpdateRefusal(store.workflows.list(namespace));
  const needsReview = form
    ? listReviewReasons(
        { ...form, pullRequest },
        objects,
        reasons,
        content,
      ).concat(unknowns, updateRefusal ?? [])
    : [];
  return {
    ...toEnvironmentView(store, configMap),
    ...findOutdated(current, store, configMap, { withValues: mayChange }),
    ...describeLaunchAccess(allowed.launchable, ref),
    changeRefusal: allowed.changeable.findRefusal(
      ref,
      'change this environment',
    ),
    removeRefusal: allowed.removable.findRefusal(
      ref,
      'remove this environment',
    ),
    ...(mayChange && { updateRefusal }),
    version: getVersion(reasons),
    limits: readQuotaLimits(find(objects, 'ResourceQuota', 'agent-workloads')),
    ...((mayChange || allowed.removable.includes(ref)) && {
      managedBy,
      ...(managedBy && {
        filesToDelete: describeFilesToDelete(config.provisioning, ref),
      }),
      content,
      dataLoss: [...unknowns, ...describeDataLoss(store, namespace, objects)],
    }),
    ...(form && {
      form: {
        ...form,
        ...(pullRequest && { pullRequest }),
        ...(reasons.length > 0 && { outdated: reasons }),
        ...(needsReview.length > 0 && { needsReview }),
      },
      dataServices: objects.flatMap(({ kind, metadata }) =>
        kind === 'StatefulSet' ? metadata.name : [],
      ),
    }),
    checks: (await checks).flat(),
  };
}

/** The form for changing an environment, with the manual edits that it would overwrite. */
async function readForm(
  { objects: account, sharedValues, lastManifests }: FormSources,
  ref: NamespaceRef,
  objects: readonly KubeObject[],
  platformValues: readonly string[],
): Promise<TemplateForm> {
  const manifests = (await lastManifests.get(ref.namespace)) ?? [];
  const edits = await findManualEdits(
    account,
    manifests,
    objects,
    sharedValues,
  );
  return buildEnvironmentForm(ref, objects, sharedValues, {
    platformValues,
    edits,
  });
}

const QUOTA_KEYS = {
  cpu: 'limits.cpu',
  memory: 'limits.memory',
  pods: 'pods',
  storage: 'requests.storage',
};

function readQuotaLimits(
  quota: KubeObject | undefined,
): EnvironmentDetail['limits'] {
  const { hard = {} } = quota?.spec ?? {};
  const { used = {} } = quota?.status ?? {};
  return Object.fromEntries(
    Object.entries(QUOTA_KEYS).flatMap(([name, key]) => {
      const limit = hard[key];
      return limit === undefined ? [] : [[name, { limit, used: used[key] }]];
    }),
  );
}

/** Read from the backend's caches, which have everything that it runs. */
function summarizeContent(
  store: ClusterStore,
  namespace: string,
): EnvironmentContent {
  const active = store.workloads
    .list(namespace)
    .filter(({ status }) => !hasRunEnded(computeStanding(status)));
  const waiting = active.filter(({ status }) =>
    status?.gates?.some(({ state }) => state === 'Waiting'),
  );
  const names = (objects: ReadonlyArray<{ metadata: { name: string } }>) =>
    objects.map(({ metadata }) => metadata.name).sort();
  const schedules = store.schedules.cache
    .list(namespace)
    .filter(({ spec }) => !spec.suspend);
  return {
    waiting: names(waiting).slice(0, MAX_LISTED_NAMES),
    running: active.length - waiting.length,
    schedules: names(schedules).slice(0, MAX_LISTED_NAMES),
  };
}

/** All objects that an environment is made of. Secrets come without their values. */
async function readEnvironment(
  objects: ObjectReader,
  namespace: string,
): Promise<KubeObject[]> {
  const lists = CONTENT_KINDS.map(kind => objects.list(kind, { namespace }));
  return (await Promise.all(lists))
    .flat()
    .map(object =>
      object.kind === 'Secret' ? { ...object, data: undefined } : object,
    );
}
