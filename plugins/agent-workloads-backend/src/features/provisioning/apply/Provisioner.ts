import {
  ENVIRONMENT_CONFIGMAP,
  type ManifestOutcome,
  type ManifestRequest,
  type ManifestResult,
  type ObjectKey,
  type ObjectReadiness,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { LoggerService } from '@backstage/backend-plugin-api';
import {
  KINDS,
  type Clock,
  type KubeObject,
  type ProvisioningConfig,
} from '../../../core';
import { applyObject } from './applyObject';
import {
  assertSecretsStayGated,
  type TemplateSources,
} from './assertSecretsStayGated';
import { changePipeline } from './changePipeline';
import { fillSecret, withMissingValues } from './fillSecret';
import { findStorageProblem } from './findStorageProblem';
import { findAdmissionRefusal } from './findAdmissionRefusal';
import { findMissingPullSecrets } from './findMissingPullSecrets';
import { isPullFailing } from './findPodBlocker';
import {
  containsOnlyPipelines,
  getManifestNamespace,
  type Manifest,
} from './manifests';
import {
  canDryRun,
  describeSkippedDryRun,
  formatMissingRoleBinding,
  isNamespacePrerequisite,
  readNamespaceAccess,
  waitForPermissions,
  type AccessByNamespace,
} from './namespaceAccess';
import {
  formatCheckResult,
  indexSecretKeys,
  findMissingSecrets,
  listRequiredSecrets,
} from './findMissingSecrets';
import type { BackendUsers } from './manifestRestrictions';
import { prune } from './prune';
import { cancelRemovals } from './cancelRemovals';
import { computeReadiness, type Readiness } from './readiness';
import { resolveObjectKinds, buildApplyPlan } from './buildApplyPlan';
import {
  captureOutcome,
  toManifestResult,
  classifyWrite,
  type WriteResult,
} from './outcomes';
import { tryKubeCall, tryKubeCallAfterWrite } from './kubeFailures';
import { getPodSelector, diagnoseNotReady } from './diagnoseNotReady';
import type { ManifestAuthor, ApplyItem, ApplyPlan } from './ApplyPlan';

export interface ProvisionerOptions extends TemplateSources {
  config: ProvisioningConfig;
  /** The platform's values for this cluster. */
  sharedValues?: BackendUsers;
  clock: Clock;
  logger: LoggerService;
}

/** The results so far. */
type Outcomes = Map<ApplyItem, ManifestOutcome>;

/** Some tools create Secrets shortly after the objects that need them. After this period, a person must step in. */
const MISSING_SECRET_GRACE_MS = 60_000;

/** The most objects per response for which pods and events are read. */
const MAX_EXPLAINED = 10;

/** A failed Job never runs again, so applying it replaces it: the cause may have been fixed. */
const isFailedJob = (object: KubeObject | undefined): boolean =>
  object?.kind === 'Job' && computeReadiness(object).state === 'Failed';

/** Without fields that the author would own twice. */
const toBareManifest = ({ apiVersion, kind, metadata }: Manifest) => ({
  apiVersion,
  kind,
  metadata: { namespace: metadata.namespace, name: metadata.name },
});

/** Applies manifests to one cluster as the provisioner. All state is in the cluster, so calls can be repeated. */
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
        outcome.message = `Warning: ${storage}`;
      outcomes.push(outcome);
    }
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
    const { objects, config, logger } = this.#options;
    const applyPlan = await buildApplyPlan(request, author, this.#options);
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
        ...(await prune(objects, applyPlan, options)),
        ...(await cancelRemovals(objects, applyPlan.items, options)),
      );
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

  async status(keys: readonly ObjectKey[]): Promise<ObjectReadiness[]> {
    const { objects } = this.#options;
    const results: ObjectReadiness[] = [];
    let explained = 0;
    for (const { key, kind } of await resolveObjectKinds(keys, this.#options)) {
      const reading = await tryKubeCall(() => objects.read(kind, key));
      if ('failure' in reading) {
        const { message } = reading.failure;
        results.push({ ...key, state: 'Waiting', message });
        continue;
      }
      const readiness = computeReadiness(reading.value);
      const diagnosis =
        reading.value &&
        readiness.state !== 'Ready' &&
        explained < MAX_EXPLAINED
          ? await this.#diagnoseNotReady(reading.value)
          : undefined;
      if (diagnosis) explained += 1;
      const message = [readiness.message, diagnosis?.message]
        .filter(Boolean)
        .join(': ');
      const { state } = { ...readiness, ...diagnosis };
      results.push({ ...key, state, ...(message && { message }) });
    }
    return results;
  }

  /** Best effort: gives no reason if the account may not read pods or events. */
  async #diagnoseNotReady(
    object: KubeObject,
  ): Promise<Partial<Readiness> | undefined> {
    const { namespace = '', uid } = object.metadata;
    const labelSelector = getPodSelector(object);
    if (!labelSelector) return undefined;
    const { objects } = this.#options;
    const reading = await tryKubeCall(async () => ({
      pods: await objects.list(KINDS.pods, { namespace, labelSelector }),
      warnings: await objects.list(KINDS.events, {
        namespace,
        fieldSelector: `involvedObject.uid=${uid},type=Warning`,
      }),
      secrets: indexSecretKeys(
        await objects.list(KINDS.secrets, { namespace }),
      ),
    }));
    if ('failure' in reading) return undefined;
    const { pods, warnings, secrets } = reading.value;
    const now = this.#options.clock.now();
    const refusal = findAdmissionRefusal(object, reading.value, now);
    if (refusal) return { state: 'Failed', message: refusal };
    const missing = findMissingSecrets(
      { namespace, secrets },
      listRequiredSecrets(object),
    );
    // A public or cached image needs no pull Secret.
    if (pods.some(({ status = {} }) => isPullFailing(status)))
      missing.push(...findMissingPullSecrets({ namespace, secrets }, [object]));
    if (missing.length === 0) {
      const message = [
        diagnoseNotReady(pods, warnings),
        await findStorageProblem(objects, object),
      ]
        .filter(Boolean)
        .join('. ');
      return message ? { message } : undefined;
    }
    const since = Math.max(
      ...pods.map(({ metadata }) => Date.parse(metadata.creationTimestamp)),
    );
    const isLate = now.getTime() - since > MISSING_SECRET_GRACE_MS;
    return {
      message: missing.map(formatCheckResult).join('\n'),
      ...(pods.length > 0 && isLate && { state: 'Failed' }),
    };
  }

  /** True if all were applied. */
  async #applyAll(
    applyPlan: ApplyPlan,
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
    return this.#writeAll(rest, applyPlan, outcomes);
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
    applyPlan: ApplyPlan,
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
      replaceEdits: applyPlan.replaceEdits,
      dryRun: true,
    });
    return classifyWrite(isFailedJob(before) ? undefined : before, after);
  }

  async #write(item: ApplyItem, applyPlan: ApplyPlan): Promise<WriteResult> {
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
    if (secret)
      await fillSecret(objects, kind, manifest, secret, applyPlan.replaceEdits);
    const after = await applyObject(objects, kind, manifest, {
      fieldManager: applyPlan.author.fieldManager,
      replaceEdits: applyPlan.replaceEdits,
    });
    return classifyWrite(isReplaced ? undefined : before, after);
  }
}
