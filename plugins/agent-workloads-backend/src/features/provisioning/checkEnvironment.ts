import { setTimeout as pause } from 'node:timers/promises';
import {
  ENVIRONMENT_CONFIGMAP,
  LABELS,
  type SetupLine,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { runNeeds } from '../../core/domain/pipeline/lint';
import { ownObjectStore } from '../../core/domain/pipeline/ownObjectStore';
import type { WorkflowTemplate } from '../../core/domain/run/argo';
import { messageOf } from '../../core/domain/text';
import { assertListed } from '../../core/kube/Clusters';
import { templateLookup } from '../../core/kube/templates';
import type {
  ClusterObjects,
  KubeObject,
} from '../../core/kube/ClusterObjects';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { KubeApiError } from '../../core/kube/errors';
import { KINDS } from '../../core/kube/kinds';
import { ARGO_CONFIGMAP, keysForArgo } from './argoSecrets';
import { checkLitellm } from './checkLitellm';
import { CONTENT_KINDS } from './environmentKinds';
import { checkRuns, linesOf, notChecked } from './environmentChecks';
import { lineInWords, keysOf } from './missingSecrets';
import { KINDS_OF_PARTS, missingParts } from './missingParts';
import { prepareLine } from './prepareJob';
import { refusalOf } from './refusal';

/** A page waits for the answer. */
const LIMIT_MS = 5_000;
const FOR_RUNS = ['Secret', 'ServiceAccount', 'RoleBinding', 'ResourceQuota'];
const SERVICES = ['Deployment', 'StatefulSet'];
const FOR_PREPARE = ['Job', 'Pod'];

/**
 * What runs need in an environment, and whether it is there. Undefined `objects`: there is no provisioner's account. With
 * `pipeline`, only what its runs need.
 */
export function checkEnvironment(
  objects: ClusterObjects | undefined,
  namespace: string,
  store: ClusterStore,
  pipeline?: WorkflowTemplate,
): Promise<SetupLine[]> {
  return inTime(objects, async account => {
    assertListed(store, namespace);
    const kinds = [
      ...FOR_RUNS,
      ...SERVICES,
      ...(pipeline ? [] : [...FOR_PREPARE, ...KINDS_OF_PARTS]),
    ];
    const [{ Secret = [], ...found }, forArgo] = await Promise.all([
      listAll(account, namespace, kinds),
      account.read(KINDS.configMaps, { namespace, name: ARGO_CONFIGMAP }),
    ]);
    const pipelines = store.templates
      .list(namespace)
      .filter(({ metadata }) => metadata.labels?.[LABELS.pipeline] === 'true');
    const lookup = templateLookup(store, namespace);
    const runs = checkRuns({
      namespace,
      needs: new Map(
        (pipeline ? [pipeline] : pipelines).map(each => [
          each.metadata.name,
          runNeeds(each, lookup),
        ]),
      ),
      secrets: keysOf(Secret),
      argoKeys: keysForArgo(forArgo),
      objects: found,
      isIdle: store.workflows
        .list(namespace)
        .every(({ status }) => status?.finishedAt),
    });
    if (pipeline) return runs;
    const sharers = sharersOf(namespace, store).map(other => ({
      reason: `The environment ${other} uses the same bucket, so each can change the files of the other. Give one of them another bucket`,
    }));
    const missing = missingParts(
      store.environments.get({ namespace, name: ENVIRONMENT_CONFIGMAP }),
      Object.entries(found).flatMap(([kind, list = []]) =>
        list.map(object => ({ ...object, kind })),
      ),
    ).map(({ part, effect }) => ({
      reason: `The ${part} does not exist, so ${effect}. Select "Change this environment" on its page, or apply its files again`,
    }));
    return [
      ...runs,
      ...checkLitellm(found.Deployment ?? [], found.Pod ?? []),
      ...linesOf('Limits and network rules', missing),
      ...linesOf('A bucket of its own', sharers),
      prepareLine(found.Job ?? [], found.Pod ?? []),
    ];
  });
}

/** What runs of the pipeline lack, in words. Somebody may add it in time, so it refuses nothing. */
export async function lackingFor(
  pipeline: WorkflowTemplate,
  objects: ClusterObjects | undefined,
  namespace: string,
  store: ClusterStore,
): Promise<string[]> {
  const lines = await checkEnvironment(objects, namespace, store, pipeline);
  return lines
    .filter(({ healthy, unchecked }) => !healthy && !unchecked)
    .map(lineInWords);
}

async function inTime(
  objects: ClusterObjects | undefined,
  check: (objects: ClusterObjects) => Promise<SetupLine[]>,
): Promise<SetupLine[]> {
  if (!objects)
    return [
      notChecked(
        'the portal has no provisioner account in this cluster. Set agentWorkloads.clusters[].provisioner in its config',
      ),
    ];
  const late = notChecked(`no answer after ${LIMIT_MS / 1000} seconds`);
  try {
    return await Promise.race([
      check(objects),
      pause(LIMIT_MS, [late], { ref: false }),
    ]);
  } catch (error) {
    return [
      notChecked(
        error instanceof KubeApiError
          ? refusalOf(error).message
          : messageOf(error),
      ),
    ];
  }
}

async function listAll(
  objects: ClusterObjects,
  namespace: string,
  kinds: readonly string[],
): Promise<Record<string, KubeObject[] | undefined>> {
  const lists = [...CONTENT_KINDS, KINDS.pods]
    .filter(({ kind }) => kinds.includes(kind))
    .map(async info => [info.kind, await objects.list(info, { namespace })]);
  return Object.fromEntries(await Promise.all(lists));
}

/** Other environments with the same bucket. A host without dots is another one in each namespace. */
function sharersOf(namespace: string, { environments }: ClusterStore) {
  const all = environments.list();
  const own = all.find(({ metadata }) => metadata.namespace === namespace);
  const { bucket, s3_endpoint: endpoint } = own?.data ?? {};
  if (
    !bucket ||
    (ownObjectStore(endpoint, namespace) && !endpoint?.includes('.'))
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
