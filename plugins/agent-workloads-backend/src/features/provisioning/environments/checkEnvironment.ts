import { setTimeout as pause } from 'node:timers/promises';
import {
  LABELS,
  type SetupLine,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ProvisioningConfig } from '../../../core/config/provisioningConfig';
import type { WorkflowTemplate } from '../../../core/domain/argo/types';
import { formatNames } from '../../../core/domain/formatNames';
import { findLocalS3Service } from '../../../core/domain/pipeline/findLocalS3Service';
import { listStepRequirements } from '../../../core/domain/pipeline/lint/listStepRequirements';
import { usesModel } from '../../../core/domain/pipeline/usesModel';
import { getErrorMessage } from '../../../core/domain/text';
import type { KubeObject } from '../../../core/kube/ClusterObjects';
import type { ClusterStore } from '../../../core/kube/ClusterStore';
import { KubeApiError } from '../../../core/kube/errors';
import { KINDS } from '../../../core/kube/kinds';
import { requireNamespace } from '../../../core/kube/namespaces/requireNamespace';
import {
  createTemplateLookup,
  findEnvironment,
} from '../../../core/kube/templates';
import { ARGO_CONFIGMAP, listArgoSecretKeys } from './argoSecrets';
import { checkConfigSecrets } from './checkConfigSecrets';
import { findRenewalObstacle } from '../apply/planSecretWrite';
import { checkLitellm } from './checkLitellm';
import { CONTENT_KINDS } from '../apply/environmentKinds';
import {
  checkRunPrerequisites,
  skippedCheck,
  toCheckResults,
  WORKFLOW_SERVICE_ACCOUNT,
} from './environmentChecks';
import {
  formatCheckResult,
  indexSecretKeys,
} from '../apply/findMissingSecrets';
import {
  REQUIRED_OBJECT_KINDS,
  findMissingObjects,
} from './findMissingObjects';
import { checkPrepareJob } from './prepareJob';
import type { ObjectReader } from './shareLists';
import { toKubeFailure } from '../apply/kubeFailures';

/** A page waits for the answer. */
const CHECK_TIMEOUT_MS = 5_000;
const RUN_KINDS = ['Secret', 'ServiceAccount', 'RoleBinding', 'ResourceQuota'];
const SERVICE_KINDS = ['Deployment', 'StatefulSet'];
const PREPARE_JOB_KINDS = ['Job', 'Pod'];

/**
 * Checks that an environment has what runs need. `objects` is undefined if there is no provisioner account. With
 * `pipeline`, checks only what its runs need. With `config`, also compares the Secrets that were filled from it.
 */
export function checkEnvironment(
  objects: ObjectReader | undefined,
  namespace: string,
  store: ClusterStore,
  {
    pipeline,
    config,
  }: { pipeline?: WorkflowTemplate; config?: ProvisioningConfig } = {},
): Promise<SetupLine[]> {
  return checkWithTimeout(objects, async account => {
    requireNamespace(store, namespace, 'read');
    const kinds = [
      ...RUN_KINDS,
      ...SERVICE_KINDS,
      ...(pipeline ? [] : [...PREPARE_JOB_KINDS, ...REQUIRED_OBJECT_KINDS]),
    ];
    const [{ Secret = [], ...found }, forArgo] = await Promise.all([
      listAll(account, namespace, kinds),
      account.read(KINDS.configMaps, { namespace, name: ARGO_CONFIGMAP }),
    ]);
    const pipelines = pipeline
      ? [pipeline]
      : store.templates
          .list(namespace)
          .filter(
            ({ metadata }) => metadata.labels?.[LABELS.pipeline] === 'true',
          );
    const lacksModel =
      findEnvironment(store, namespace)?.data?.litellm_url === '';
    const lookup = createTemplateLookup(store, namespace);
    const runs = checkRunPrerequisites({
      namespace,
      needs: new Map(
        pipelines.map(template => [
          template.metadata.name,
          listStepRequirements(template, lookup),
        ]),
      ),
      withoutModel: pipelines
        .filter(template => lacksModel && usesModel(template))
        .map(({ metadata }) => metadata.name),
      secrets: indexSecretKeys(Secret),
      argoKeys: listArgoSecretKeys(forArgo),
      hasS3Identity: Boolean(
        findEnvironment(store, namespace)?.data?.s3_credentials_url,
      ),
      hasOwnSetup:
        pipeline &&
        !findEnvironment(store, namespace) &&
        pipeline.spec.serviceAccountName !== WORKFLOW_SERVICE_ACCOUNT,
      objects: found,
      isIdle: store.workflows
        .list(namespace)
        .every(({ status }) => status?.finishedAt),
    });
    if (pipeline) return runs;
    const addresses = {
      environment: findEnvironment(store, namespace)?.data ?? {},
      sharedValues:
        config?.sharedServices.find(({ cluster }) => cluster === store.name)
          ?.values ?? {},
    };
    const sharers = findNamespacesSharingBucket(namespace, store);
    const missing = findMissingObjects(
      findEnvironment(store, namespace),
      Object.entries(found).flatMap(([kind, list = []]) =>
        list.map(object => ({ ...object, kind })),
      ),
    ).map(({ part, effect }) => ({
      reason: `The ${part} does not exist, so ${effect}. Select "Change this environment" on its page, or apply its files again`,
    }));
    return [
      ...runs,
      ...(config
        ? checkConfigSecrets(
            config,
            namespace,
            Secret,
            (secret, values) => !findRenewalObstacle(secret, values, addresses),
          )
        : []),
      ...checkLitellm(found.Deployment ?? [], found.Pod ?? []),
      ...toCheckResults('Limits and network rules', missing),
      ...toCheckResults(
        'A bucket of its own',
        sharers.length > 0 ? [{ reason: describeSharedBucket(sharers) }] : [],
      ),
      checkPrepareJob(found.Job ?? [], found.Pod ?? []),
    ];
  });
}

/** Describes what runs of the pipeline lack. These are only warnings, because it may still be added in time. */
export async function findMissingPrerequisites(
  pipeline: WorkflowTemplate,
  objects: ObjectReader | undefined,
  namespace: string,
  store: ClusterStore,
): Promise<string[]> {
  const lines = await checkEnvironment(objects, namespace, store, { pipeline });
  return lines
    .filter(({ healthy, unchecked }) => !healthy && !unchecked)
    .map(formatCheckResult);
}

async function checkWithTimeout(
  objects: ObjectReader | undefined,
  check: (objects: ObjectReader) => Promise<SetupLine[]>,
): Promise<SetupLine[]> {
  if (!objects)
    return [
      skippedCheck(
        'no provisioner is configured for this cluster. Set agentWorkloads.clusters[].provisioner in app-config',
      ),
    ];
  const timedOut = skippedCheck(
    `no answer after ${CHECK_TIMEOUT_MS / 1000} seconds`,
  );
  try {
    return await Promise.race([
      check(objects),
      pause(CHECK_TIMEOUT_MS, [timedOut], { ref: false }),
    ]);
  } catch (error) {
    return [
      skippedCheck(
        error instanceof KubeApiError
          ? toKubeFailure(error).message
          : getErrorMessage(error),
      ),
    ];
  }
}

async function listAll(
  objects: ObjectReader,
  namespace: string,
  kinds: readonly string[],
): Promise<Record<string, KubeObject[] | undefined>> {
  const lists = [...CONTENT_KINDS, KINDS.pods]
    .filter(({ kind }) => kinds.includes(kind))
    .map(async info => [info.kind, await objects.list(info, { namespace })]);
  return Object.fromEntries(await Promise.all(lists));
}

function describeSharedBucket(others: readonly string[]): string {
  const names = formatNames(others);
  return others.length === 1
    ? `The environment ${names} uses the same bucket, so each can change the files of the other. Give one of them another bucket`
    : `The environments ${names} use the same bucket, so each can change the files of the others. Give each one its own bucket`;
}

/** Other environments with the same bucket. A host without dots resolves to a different service in each namespace. */
function findNamespacesSharingBucket(
  namespace: string,
  { environments }: ClusterStore,
) {
  const all = environments.list();
  const own = all.find(({ metadata }) => metadata.namespace === namespace);
  const { bucket, s3_endpoint: endpoint } = own?.data ?? {};
  if (
    !bucket ||
    (findLocalS3Service(endpoint, namespace) && !endpoint?.includes('.'))
  )
    return [];
  return all
    .filter(
      ({ metadata, data }) =>
        metadata.namespace !== namespace &&
        data?.bucket === bucket &&
        data?.s3_endpoint === endpoint,
    )
    .map(({ metadata }) => metadata.namespace);
}
