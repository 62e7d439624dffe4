import {
  ENVIRONMENT_CONFIGMAP,
  type ManifestOutcome,
  type ManifestRequest,
  type ManifestResult,
  type ObjectKey,
  type ObjectReadiness,
  PHRASES,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { LoggerService } from '@backstage/backend-plugin-api';
import type { ProvisioningConfig } from '../../../core/config/provisioningConfig';
import type { Sealer } from '../../../core/domain/workload/seals/Sealer';
import type { KubeObject } from '../../../core/kube/ClusterObjects';
import { KINDS } from '../../../core/kube/kinds';
import type { Clock } from '../../../core/runtime/Clock';
import { applyObject } from './applyObject';
import {
  assertSecretsStayGated,
  type TemplateSources,
} from './assertSecretsStayGated';
import { changePipeline } from './changePipeline';
import { recordManifests, recordSecretDigests } from './environmentRecords';
import {
  describeKeptSecret,
  fillSecret,
  type FilledSecret,
  previewSecret,
  withMissingValues,
} from './fillSecret';
import { findStorageProblem } from './findStorageProblem';
import type { LastManifests } from './LastManifestStore';
import {
  containsOnlyPipelines,
  getData,
  getManifestNamespace,
  isEnvironmentConfigMap,
  type Manifest,
} from './manifests';
import { mayOverwriteEdit } from './manualEdits';
import {
  canDryRun,
  describeSkippedDryRun,
  formatMissingRoleBinding,
  isNamespacePrerequisite,
  readNamespaceAccess,
  waitForPermissions,
  type AccessByNamespace,
} from './namespaceAccess';
import type { SecretTarget } from './planSecretWrite';
import { prune } from './prune';
import { cancelRemovals } from './cancelRemovals';
import { computeReadiness } from './readiness';
import { readStatus } from './readStatus';
import { buildApplyPlan } from './buildApplyPlan';
import {
  captureOutcome,
  toManifestResult,
  classifyWrite,
  type WriteResult,
} from './outcomes';
import { tryKubeCall, tryKubeCallAfterWrite } from './kubeFailures';
import type { SecretPlan } from './secretValues';
import { assertRunsKeepImages } from './unfinishedWorkflows';
import type { ManifestAuthor, ApplyItem, ApplyPlan } from './ApplyPlan';

export interface ProvisionerOptions extends TemplateSources {
  config: ProvisioningConfig;
  /** The platform's values for this cluster. */
  sharedValues?: Readonly<Record<string, unknown>>;
  sealer: Sealer;
  lastManifests: LastManifests;
  clock: Clock;
  logger: LoggerService;
}

/** The results so far. */
type Outcomes = Map<ApplyItem, ManifestOutcome>;

/** A plan that is being applied, with the Secrets that it has filled so far. */
type Application = ApplyPlan & { filled: Map<Manifest, FilledSecret> };

/**
 * An update writes the environment's ConfigMap as late as it can, because that marks it as up to date. An update that
 * breaks off thus stays outdated. Only Jobs follow, because they read the ConfigMap when they start.
 */
function sortForUpdate(items: readonly ApplyItem[]): ApplyItem[] {
  const rank = ({ manifest }: ApplyItem) =>
    manifest.kind === 'Job' ? 2 : Number(isEnvironmentConfigMap(manifest));
  return items.toSorted((a, b) => rank(a) - rank(b));
}

/** A failed Job never runs again, so applying it replaces it: the cause may have been fixed. */
const isFailedJob = (object: KubeObject | undefined): boolean =>
  object?.kind === 'Job' && computeReadiness(object).state === 'Failed';

const findConfigMap = (items: readonly ApplyItem[], namespace: string) =>
  items.find(
    ({ manifest, key }) =>
      isEnvironmentConfigMap(manifest) && key.namespace === namespace,
  )?.manifest;

/** Without fields that the author would own twice. */
const toBareManifest = ({ apiVersion, kind, metadata }: Manifest) => ({
  apiVersion,
  kind,
  metadata: { namespace: metadata.namespace, name: metadata.name },
});

function withSecretResult(
  { outcome }: WriteResult,
  target: SecretTarget,
  filled: FilledSecret,
): WriteResult {
  const message = describeKeptSecret(target, filled);
  return {
    outcome:
      outcome === 'unchanged' && filled.isChanged ? 'configured' : outcome,
    ...(message && { message }),
  };
}

/** Applies manifests to one cluster as the provisioner. Calls can be repeated. */
export class Provisioner {
  readonly #options: ProvisionerOptions;

  constructor(options: ProvisionerOptions) {
    this.#options = options;
  }

  /** Asks the API server what applying would do. */
  async plan(
    request: ManifestRequest,
    author: ManifestAuthor,
  ): Promise<ManifestResult> {
    const { objects, config } = this.#options;
    const applyPlan = await buildApplyPlan(request, author, this.#options);
    const access = await readNamespaceAccess(objects, applyPlan.namespaces);
    const outcomes: ManifestOutcome[] = [];
    const checkable = applyPlan.items.filter(item => canDryRun(item, access));
    for (const item of applyPlan.items) {
      const outcome: ManifestOutcome = checkable.includes(item)
        ? (
            await captureOutcome(item, tryKubeCall, () =>
              this.#dryRun(item, applyPlan),
            )
          ).outcome
        : {
            ...item.key,
            outcome: 'created',
            message: describeSkippedDryRun(item, access),
          };
      // Not a refusal, because a static volume may be created afterwards.
      const storage = await findStorageProblem(objects, item.manifest);
      if (storage && outcome.outcome !== 'failed')
        outcome.message = `${PHRASES.warning}${storage}`;
      outcomes.push(outcome);
    }
    // The environment's form then names these conflicts, and its next update may overwrite them.
    if (applyPlan.renewSecrets && outcomes.some(({ conflicts }) => conflicts))
      await recordManifests(this.#options.lastManifests, applyPlan);
    const options = { limits: config, access, dryRun: true };
    return toManifestResult([
      ...outcomes,
      ...(await prune(objects, applyPlan, options)),
      ...(await cancelRemovals(objects, checkable, options)),
    ]);
  }

  /** Applies all objects after a dry run. Stops at the first failure. */
  async apply(
    request: ManifestRequest,
    author: ManifestAuthor,
  ): Promise<ManifestResult> {
    const { objects, config, logger, lastManifests } = this.#options;
    const applyPlan: Application = {
      ...(await buildApplyPlan(request, author, this.#options)),
      filled: new Map(),
    };
    const access = await readNamespaceAccess(objects, applyPlan.namespaces);
    const outcomes: Outcomes = new Map();
    const cleanup: ManifestOutcome[] = [];
    if (await this.#applyAll(applyPlan, access, outcomes)) {
      const newAccess = await readNamespaceAccess(
        objects,
        applyPlan.namespaces,
      );
      const options = { limits: config, access: newAccess, dryRun: false };
      cleanup.push(
        ...(await this.#recordSecrets(applyPlan)),
        ...(await prune(objects, applyPlan, options)),
        ...(await cancelRemovals(objects, applyPlan.items, options)),
      );
      await recordManifests(lastManifests, applyPlan);
    }
    const applied = applyPlan.items.map(
      item =>
        outcomes.get(item) ?? { ...item.key, outcome: 'skipped' as const },
    );
    const result = toManifestResult([...applied, ...cleanup]);
    logger.info('Applied manifests', {
      namespaces: applyPlan.namespaces.join(','),
      fieldManager: author.fieldManager,
      objects: result.objects.length,
      complete: result.complete,
    });
    return result;
  }

  status(keys: readonly ObjectKey[]): Promise<ObjectReadiness[]> {
    return readStatus(this.#options, keys);
  }

  /** True if all were applied. */
  async #applyAll(
    applyPlan: Application,
    access: AccessByNamespace,
    outcomes: Outcomes,
  ): Promise<boolean> {
    const checkable = applyPlan.items.filter(item => canDryRun(item, access));
    if (!(await this.#dryRunAll(checkable, applyPlan, outcomes))) return false;

    // Apply the Namespace and its RBAC objects first: without them, the API server can't check the rest.
    const prerequisites = applyPlan.items.filter(item =>
      isNamespacePrerequisite(item, access),
    );
    if (!(await this.#writeAll(prerequisites, applyPlan, outcomes)))
      return false;
    const dependents = applyPlan.items.filter(
      item => !checkable.includes(item) && !prerequisites.includes(item),
    );
    if (!(await this.#waitForAccess(dependents, outcomes))) return false;
    if (!(await this.#dryRunAll(dependents, applyPlan, outcomes))) return false;

    const rest = applyPlan.items.filter(item => !prerequisites.includes(item));
    return this.#writeAll(
      applyPlan.renewSecrets ? sortForUpdate(rest) : rest,
      applyPlan,
      outcomes,
    );
  }

  async #recordSecrets({
    namespaces,
    items,
    filled,
    prune: prunes,
  }: Application): Promise<ManifestOutcome[]> {
    const failures: ManifestOutcome[] = [];
    for (const namespace of namespaces) {
      const isWhole =
        prunes !== undefined && findConfigMap(items, namespace) !== undefined;
      failures.push(
        ...(await recordSecretDigests(
          this.#options,
          namespace,
          filled,
          isWhole,
        )),
      );
    }
    return failures;
  }

  async #waitForAccess(
    items: readonly ApplyItem[],
    outcomes: Outcomes,
  ): Promise<boolean> {
    const { objects, clock } = this.#options;
    const namespaces = new Set(
      items.map(({ manifest }) => getManifestNamespace(manifest)),
    );
    const waited = await tryKubeCallAfterWrite(() =>
      waitForPermissions(objects, namespaces, clock),
    );
    const problem =
      'failure' in waited
        ? waited.failure.message
        : waited.value && formatMissingRoleBinding(waited.value);
    const [first] = items;
    if (problem === undefined || !first) return true;
    outcomes.set(first, { ...first.key, outcome: 'failed', message: problem });
    return false;
  }

  /** Dry-runs all items, so that the response has all problems at once. */
  async #dryRunAll(
    items: readonly ApplyItem[],
    applyPlan: ApplyPlan,
    outcomes: Outcomes,
  ): Promise<boolean> {
    // Nothing has changed yet, so an unreachable cluster is the only thing to report.
    const tryCall = outcomes.size === 0 ? tryKubeCall : tryKubeCallAfterWrite;
    let isValid = true;
    for (const item of items) {
      const { outcome, unreachable } = await captureOutcome(item, tryCall, () =>
        this.#dryRun(item, applyPlan),
      );
      if (outcome.outcome !== 'failed') continue;
      outcomes.set(item, outcome);
      isValid = false;
      if (unreachable) break;
    }
    return isValid;
  }

  async #writeAll(
    items: readonly ApplyItem[],
    applyPlan: Application,
    outcomes: Outcomes,
  ): Promise<boolean> {
    for (const item of items) {
      const { outcome } = await captureOutcome(
        item,
        tryKubeCallAfterWrite,
        () => this.#write(item, applyPlan),
      );
      outcomes.set(item, outcome);
      if (outcome.outcome === 'failed') return false;
    }
    return true;
  }

  async #dryRun(item: ApplyItem, applyPlan: ApplyPlan): Promise<WriteResult> {
    const { manifest, key, kind, secret } = item;
    const { objects } = this.#options;
    const before = await objects.read(kind, key);
    if (before && isEnvironmentConfigMap(manifest))
      await assertRunsKeepImages(objects, getManifestNamespace(manifest));
    if (containsOnlyPipelines([key])) {
      const plan = { ...applyPlan, dryRun: true };
      if (before) return changePipeline(this.#options, before, item, plan);
      await assertSecretsStayGated(this.#options, item, manifest, plan);
    }
    const whole = secret
      ? withMissingValues(manifest, secret, before)
      : manifest;
    const after = await applyObject(objects, kind, whole, {
      fieldManager: applyPlan.author.fieldManager,
      mayOverwrite: conflict =>
        mayOverwriteEdit(applyPlan, before, manifest, conflict),
      dryRun: true,
    });
    if (!secret || !before)
      return classifyWrite(isFailedJob(before) ? undefined : before, after);
    const target = await this.#toSecretTarget(manifest, secret, applyPlan);
    const filled = previewSecret(target, before);
    return withSecretResult(classifyWrite(before, after), target, filled);
  }

  async #write(item: ApplyItem, applyPlan: Application): Promise<WriteResult> {
    const { manifest, key, kind, secret } = item;
    const { objects } = this.#options;
    const before = await objects.read(kind, key);
    if (containsOnlyPipelines([key])) {
      if (before) return changePipeline(this.#options, before, item, applyPlan);
      // A pipeline may already refer to the new template.
      await assertSecretsStayGated(this.#options, item, manifest, applyPlan);
    }
    const isReplaced = isFailedJob(before);
    if (before && isReplaced)
      await objects.remove(kind, key, before.metadata.uid);
    if (!before && key.name === ENVIRONMENT_CONFIGMAP)
      // This ConfigMap records who owns the environment. If two authors race, the API server rejects one here.
      await objects.create(kind, toBareManifest(manifest), applyPlan.author);
    const target =
      secret && (await this.#toSecretTarget(manifest, secret, applyPlan));
    const filled = target && (await fillSecret(objects, kind, target));
    const after = await applyObject(objects, kind, manifest, {
      fieldManager: applyPlan.author.fieldManager,
      mayOverwrite: conflict =>
        mayOverwriteEdit(applyPlan, before, manifest, conflict),
    });
    const result = classifyWrite(isReplaced ? undefined : before, after);
    if (!target || !filled) return result;
    applyPlan.filled.set(manifest, filled);
    return withSecretResult(result, target, filled);
  }

  async #toSecretTarget(
    manifest: Manifest,
    plan: SecretPlan,
    request: ApplyPlan,
  ): Promise<SecretTarget> {
    const { objects, sharedValues = {} } = this.#options;
    const { namespace = '' } = manifest.metadata;
    const stored = await objects.read(KINDS.configMaps, {
      namespace,
      name: ENVIRONMENT_CONFIGMAP,
    });
    return {
      manifest,
      plan,
      request,
      sharedValues,
      environment: getData(findConfigMap(request.items, namespace) ?? stored),
      configMap: stored,
    };
  }
}
