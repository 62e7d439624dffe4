import {
  ENVIRONMENT_CONFIGMAP,
  type ManifestOutcome,
  type ManifestRequest,
  type ManifestResult,
  type ObjectKey,
  type ObjectReadiness,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { LoggerService } from '@backstage/backend-plugin-api';
import type { Clock } from '../../core/runtime/Clock';
import type {
  ClusterObjects,
  KubeObject,
} from '../../core/kube/ClusterObjects';
import type { ProvisioningConfig } from '../../core/config/provisioningConfig';
import { KubeApiError } from '../../core/kube/errors';
import { KINDS, type KindInfo } from '../../core/kube/kinds';
import { isEdit } from './fieldOwners';
import { fillSecret, withMissingValues } from './fillSecret';
import { namespaceOf, type Manifest } from './manifests';
import {
  awaitRights,
  canRehearse,
  noRights,
  notYetJudged,
  opensNamespace,
  readAccess,
  type AccessByNamespace,
} from './namespaceAccess';
import { assertGoverned } from './governed';
import {
  lineInWords,
  keysOf,
  missingSecrets,
  secretsOfObject,
} from './missingSecrets';
import { prune } from './prune';
import { reopen } from './reopen';
import { readinessOf, type Readiness } from './readiness';
import { readKeys, readWork } from './readWork';
import { outcomeOf, resultOf, writtenOf, type Written } from './outcomes';
import { judged, judgedMidway, refusalOf } from './refusal';
import { podSelectorOf, whyNotReady } from './whyNotReady';
import type { Author, Item, Work } from './work';

export interface ProvisionerOptions {
  objects: ClusterObjects;
  config: ProvisioningConfig;
  clock: Clock;
  logger: LoggerService;
}

/** The results so far. */
type Outcomes = Map<Item, ManifestOutcome>;

/** Some tools create Secrets a moment after what needs them. Later, only a person can help. */
const SECRET_MS = 60_000;

/** The most objects per response for which pods and events are read. */
const MAX_EXPLAINED = 10;

/** It never runs again. So applying it replaces it, because somebody may have removed the cause. */
const isFailedJob = (object: KubeObject | undefined): boolean =>
  object?.kind === 'Job' && readinessOf(object).state === 'Failed';

/** Without fields that the author would own twice. */
const bareOf = ({ apiVersion, kind, metadata }: Manifest) => ({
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
    author: Author,
  ): Promise<ManifestResult> {
    const { objects, config } = this.#options;
    const work = await readWork(request, author, this.#options);
    const access = await readAccess(objects, work.namespaces);
    const outcomes: ManifestOutcome[] = [];
    const checkable = work.items.filter(item => canRehearse(item, access));
    for (const item of work.items) {
      outcomes.push(
        checkable.includes(item)
          ? (await outcomeOf(item, judged, () => this.#rehearse(item, work)))
              .outcome
          : {
              ...item.key,
              outcome: 'created',
              message: notYetJudged(item, access),
            },
      );
    }
    const options = { limits: config, access, dryRun: true };
    return resultOf([
      ...outcomes,
      ...(await prune(objects, work, options)),
      ...(await reopen(objects, checkable, options)),
    ]);
  }

  /** Applies all objects after a dry run. Stops at the first failure. */
  async apply(
    request: ManifestRequest,
    author: Author,
  ): Promise<ManifestResult> {
    const { objects, config, logger } = this.#options;
    const work = await readWork(request, author, this.#options);
    const access = await readAccess(objects, work.namespaces);
    const done: Outcomes = new Map();
    const cleanup: ManifestOutcome[] = [];
    if (await this.#applyAll(work, access, done)) {
      const newAccess = await readAccess(objects, work.namespaces);
      const options = { limits: config, access: newAccess, dryRun: false };
      cleanup.push(
        ...(await prune(objects, work, options)),
        ...(await reopen(objects, work.items, options)),
      );
    }
    const applied = work.items.map(
      item => done.get(item) ?? { ...item.key, outcome: 'skipped' as const },
    );
    const result = resultOf([...applied, ...cleanup]);
    logger.info('manifests applied', {
      namespaces: work.namespaces.join(','),
      fieldManager: author.fieldManager,
      objects: result.objects.length,
      complete: result.complete,
    });
    return result;
  }

  /** Returns the readiness of objects. */
  async status(keys: readonly ObjectKey[]): Promise<ObjectReadiness[]> {
    const { objects } = this.#options;
    const answers: ObjectReadiness[] = [];
    let explained = 0;
    for (const { key, kind } of await readKeys(keys, this.#options)) {
      const reading = await judged(() => objects.read(kind, key));
      if ('refusal' in reading) {
        const { message } = reading.refusal;
        answers.push({ ...key, state: 'Waiting', message });
        continue;
      }
      const readiness = readinessOf(reading.value);
      const why =
        reading.value &&
        readiness.state !== 'Ready' &&
        explained < MAX_EXPLAINED
          ? await this.#whyNotReady(reading.value)
          : undefined;
      if (why) explained += 1;
      const message = [readiness.message, why?.message]
        .filter(Boolean)
        .join(': ');
      const { state } = { ...readiness, ...why };
      answers.push({ ...key, state, ...(message && { message }) });
    }
    return answers;
  }

  /** Best effort: gives no reason if the account may not read pods or events. */
  async #whyNotReady(
    object: KubeObject,
  ): Promise<Partial<Readiness> | undefined> {
    const { namespace = '', uid } = object.metadata;
    const labelSelector = podSelectorOf(object);
    if (!labelSelector) return undefined;
    const { objects } = this.#options;
    const reading = await judged(async () => ({
      pods: await objects.list(KINDS.pods, { namespace, labelSelector }),
      warnings: await objects.list(KINDS.events, {
        namespace,
        fieldSelector: `involvedObject.uid=${uid},type=Warning`,
      }),
      secrets: keysOf(await objects.list(KINDS.secrets, { namespace })),
    }));
    if ('refusal' in reading) return undefined;
    const { pods, warnings, secrets } = reading.value;
    const missing = missingSecrets(
      { namespace, secrets },
      secretsOfObject(object),
    );
    if (missing.length === 0) {
      const message = whyNotReady(pods, warnings);
      return message ? { message } : undefined;
    }
    const since = Math.max(
      ...pods.map(({ metadata }) => Date.parse(metadata.creationTimestamp)),
    );
    const isLate = this.#options.clock.now().getTime() - since > SECRET_MS;
    return {
      message: missing.map(lineInWords).join('\n'),
      ...(pods.length > 0 && isLate && { state: 'Failed' }),
    };
  }

  /** True if all were applied. */
  async #applyAll(
    work: Work,
    access: AccessByNamespace,
    done: Outcomes,
  ): Promise<boolean> {
    const checkable = work.items.filter(item => canRehearse(item, access));
    if (!(await this.#rehearseAll(checkable, work, done))) return false;

    // Apply the Namespace and its rights first: without them, the API server can't check the rest.
    const opening = work.items.filter(item => opensNamespace(item, access));
    if (!(await this.#perform(opening, work, done))) return false;
    const opened = work.items.filter(
      item => !checkable.includes(item) && !opening.includes(item),
    );
    if (!(await this.#areOpen(opened, done))) return false;
    if (!(await this.#rehearseAll(opened, work, done))) return false;

    const rest = work.items.filter(item => !opening.includes(item));
    return this.#perform(rest, work, done);
  }

  async #areOpen(items: readonly Item[], done: Outcomes): Promise<boolean> {
    const { objects, clock } = this.#options;
    const namespaces = new Set(
      items.map(({ manifest }) => namespaceOf(manifest)),
    );
    const waited = await judgedMidway(() =>
      awaitRights(objects, namespaces, clock),
    );
    const problem =
      'refusal' in waited
        ? waited.refusal.message
        : waited.value && noRights(waited.value);
    const [first] = items;
    if (problem === undefined || !first) return true;
    done.set(first, { ...first.key, outcome: 'failed', message: problem });
    return false;
  }

  /** Dry-runs all items, so that the response has all problems at once. */
  async #rehearseAll(
    items: readonly Item[],
    work: Work,
    done: Outcomes,
  ): Promise<boolean> {
    // Nothing has changed yet, so an unreachable cluster is the only thing to report.
    const judge = done.size === 0 ? judged : judgedMidway;
    let good = true;
    for (const item of items) {
      const { outcome, unreachable } = await outcomeOf(item, judge, () =>
        this.#rehearse(item, work),
      );
      if (outcome.outcome !== 'failed') continue;
      done.set(item, outcome);
      good = false;
      if (unreachable) break;
    }
    return good;
  }

  async #perform(
    items: readonly Item[],
    work: Work,
    done: Outcomes,
  ): Promise<boolean> {
    for (const item of items) {
      const { outcome } = await outcomeOf(item, judgedMidway, () =>
        this.#write(item, work),
      );
      done.set(item, outcome);
      if (outcome.outcome === 'failed') return false;
    }
    return true;
  }

  async #rehearse(item: Item, work: Work): Promise<Written> {
    const { manifest, key, kind, secret } = item;
    const { author } = work;
    const before = await this.#options.objects.read(kind, key);
    const whole = secret
      ? withMissingValues(manifest, secret, before)
      : manifest;
    const after = await this.#applyOne(kind, whole, work, { dryRun: true });
    if (before) assertGoverned(before, after, author);
    return isFailedJob(before) ? 'created' : writtenOf(before, after);
  }

  async #write(
    { manifest, key, kind, secret }: Item,
    work: Work,
  ): Promise<Written> {
    const { objects } = this.#options;
    const before = await objects.read(kind, key);
    const isReplaced = isFailedJob(before);
    if (before && isReplaced)
      await objects.remove(kind, key, before.metadata.uid);
    if (!before && key.name === ENVIRONMENT_CONFIGMAP)
      // It says whose environment this is. Of two authors at the same time, the cluster refuses one here.
      await objects.create(kind, bareOf(manifest), work.author);
    if (secret)
      await fillSecret(objects, kind, manifest, secret, work.replaceEdits);
    const after = await this.#applyOne(kind, manifest, work, {});
    return isReplaced ? 'created' : writtenOf(before, after);
  }

  async #applyOne(
    kind: KindInfo,
    manifest: Manifest,
    { author: { fieldManager }, replaceEdits }: Work,
    { dryRun }: { dryRun?: boolean },
  ): Promise<KubeObject> {
    const { objects } = this.#options;
    const options = { fieldManager, dryRun };
    try {
      return await objects.apply(kind, manifest, options);
    } catch (error) {
      if (!replaceEdits || !(error instanceof KubeApiError)) throw error;
      const { conflicts = [] } = refusalOf(error);
      const areEdits = conflicts.every(({ manager }) => isEdit(manager));
      if (conflicts.length === 0 || !areEdits) throw error;
      return objects.apply(kind, manifest, { ...options, force: true });
    }
  }
}
