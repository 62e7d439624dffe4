import { computeDigest } from '../../domain/digest';
import {
  describePlatformFindings,
  hideGates,
  type UpgradeFinding,
} from '../../domain/gate/unconfirmedPolicy';
import type { ClusterStore } from '../../kube/ClusterStore';
import {
  findPolicy,
  listPoliciesByPipeline,
  type PipelineKey,
} from '../findPolicy';
import { readPolicyFile } from '../readPolicyFile';
import {
  computePolicyRevision,
  RegoEngine,
  type PolicyText,
} from '../RegoEngine';
import {
  checkLegacyPolicy,
  ESCAPED_SEARCH_FORM,
  isEscapedSearch,
  type RecordedGate,
} from './checkLegacyPolicy';
import { describeDifferences } from './describeDifferences';
import type { LegacyPolicy, LegacyPolicyStore } from './LegacyPolicyStore';
import {
  listPipelineGates,
  listPlatformGates,
  type GateRecords,
  type LegacyRevision,
} from './recordedGates';

interface Options extends GateRecords {
  legacyPolicies: LegacyPolicyStore;
  /** The next three are keys of `agentWorkloads.policy`. */
  settings?: object;
  file?: string;
  confirmedRevision?: string;
}

type Store = Pick<ClusterStore, 'clusterUid' | 'readPolicies'>;
type ListGates = (
  legacy: LegacyRevision & { pipeline: string },
) => AsyncIterable<RecordedGate>;

const PLATFORM_KEY = { scope: 'platform', pipeline: '' };

/** Generous, because a timeout on a busy machine would count as a finding. */
const CHECK_TIMEOUT_MS = 30_000;

function toNamespaceScope(
  { clusterUid }: Pick<Store, 'clusterUid'>,
  namespace: string,
): string {
  return `${clusterUid}/${namespace}`;
}

/** The config may still have a confirmation from before the check found such searches. */
function getRevisionToConfirm(
  { text }: PolicyText,
  findings: readonly UpgradeFinding[],
): string {
  return computePolicyRevision(
    text,
    findings.some(isEscapedSearch) ? { form: ESCAPED_SEARCH_FORM } : {},
  );
}

function getNextState(
  { state }: LegacyPolicy,
  { isOriginal, hasFindings }: { isOriginal: boolean; hasFindings: boolean },
): LegacyPolicy['state'] {
  if (isOriginal && !hasFindings) return 'settled';
  if (state === 'reopened') return state;
  return hasFindings && (isOriginal || state === 'open') ? 'open' : 'corrected';
}

/** Throws until the caches know them all. */
function listNamespaces({
  name,
  namespaces,
  environments,
  templates,
}: ClusterStore): string[] {
  if (!environments.synced || !templates.synced)
    throw new Error(`The cluster ${name} hasn't responded yet`);
  const objects = [...environments.list(), ...templates.list()];
  return [
    ...new Set([
      ...namespaces,
      ...objects.flatMap(({ metadata }) => metadata.namespace ?? []),
    ]),
  ];
}

/**
 * Earlier releases evaluated policies with regorus, which differs from OPA. This remembers the policies that were in
 * use at the upgrade, and finds those that may have become more permissive.
 */
export class PolicyUpgrade {
  readonly #options: Options;
  readonly #rego: RegoEngine;
  /** By text and pipeline. All gates of a pipeline ask at once after a start. */
  readonly #checks = new Map<string, Promise<UpgradeFinding[]>>();

  constructor(options: Options) {
    this.#options = options;
    this.#rego = new RegoEngine({ ...options, timeoutMs: CHECK_TIMEOUT_MS });
  }

  /** Empty if the policy is new, unaffected, corrected or confirmed. */
  async listFindings(
    store: Store,
    key: PipelineKey,
    policy: PolicyText,
  ): Promise<UpgradeFinding[]> {
    const legacy = await this.#findLegacyPolicy(store, key, policy);
    const { clusterUid } = store;
    return this.#getFindings(legacy, policy, ({ pipeline, ...old }) =>
      listPipelineGates(this.#options, { ...key, clusterUid, pipeline }, old),
    );
  }

  /**
   * The same for `policy.file`. Its owner confirms it in the config. Call it without a policy too, so that a file that
   * is added later counts as new.
   */
  async listPlatformFindings(policy?: PolicyText): Promise<UpgradeFinding[]> {
    const { legacyPolicies, confirmedRevision } = this.#options;
    const { scope, pipeline } = PLATFORM_KEY;
    if (await legacyPolicies.isNewInstallation()) return [];
    if (!(await legacyPolicies.isScanned([scope])))
      await legacyPolicies.addScan(
        scope,
        new Map(policy && [[pipeline, policy.text]]),
      );
    if (!policy) return [];
    const legacy = await legacyPolicies.find(
      PLATFORM_KEY,
      computeDigest(policy.text),
    );
    const findings = await this.#getFindings(legacy, policy, old =>
      listPlatformGates(this.#options, old),
    );
    const isConfirmed =
      confirmedRevision === getRevisionToConfirm(policy, findings) &&
      !findings.some(({ isError }) => isError);
    if (findings.length === 0 || !isConfirmed) return findings;
    await legacyPolicies.settle(PLATFORM_KEY);
    return [];
  }

  /** Says what is wrong with `policy.file` and what to do, if it has findings. Only owners may learn at which gates. */
  async describePlatformProblem({ forOwners = false } = {}): Promise<
    string | undefined
  > {
    const { file } = this.#options;
    const policy = file === undefined ? undefined : await readPolicyFile(file);
    const findings = await this.listPlatformFindings(policy);
    if (!policy || findings.length === 0) return undefined;
    return describePlatformFindings(
      { file: policy.name, revision: getRevisionToConfirm(policy, findings) },
      forOwners ? findings : hideGates(findings),
    );
  }

  /** Where an unchanged policy may differ for some values. Doesn't wait for a check that is still to come. */
  listDifferences(
    store: Store,
    { namespace, pipeline }: PipelineKey,
    text: string,
  ): Promise<string[]> {
    return this.#readDifferences(
      { scope: toNamespaceScope(store, namespace), pipeline },
      text,
    );
  }

  /** The same for `policy.file`. */
  async listPlatformDifferences(): Promise<string[]> {
    const { file } = this.#options;
    if (file === undefined) return [];
    const { text } = await readPolicyFile(file);
    return this.#readDifferences(PLATFORM_KEY, text);
  }

  /** Tells the platform's owners once. */
  async announcePlatform(
    notify: (problem: string) => Promise<void>,
  ): Promise<void> {
    const { legacyPolicies } = this.#options;
    const problem = await this.describePlatformProblem({ forOwners: true });
    if (
      !problem ||
      (await legacyPolicies.listUnnotified(PLATFORM_KEY.scope)).length === 0
    )
      return;
    await notify(problem);
    await legacyPolicies.markNotified(PLATFORM_KEY);
  }

  async confirm(
    store: Store,
    key: PipelineKey,
    policy: Pick<PolicyText, 'text'>,
  ): Promise<void> {
    const legacy = await this.#findLegacyPolicy(store, key, policy);
    if (legacy) await this.#options.legacyPolicies.settle(legacy);
  }

  /** Remembers the policies of a namespace, the first time that the backend looks at it after the upgrade. */
  async scan(store: Store, namespace: string): Promise<void> {
    const { legacyPolicies } = this.#options;
    const scope = toNamespaceScope(store, namespace);
    if (await legacyPolicies.isNewInstallation()) return;
    if (await legacyPolicies.isScanned([scope, store.clusterUid])) return;
    const { files } = await store.readPolicies(namespace);
    await legacyPolicies.addScan(scope, listPoliciesByPipeline(files));
  }

  /** Checks the policies of a cluster, and announces each affected one once. Rejects if some need another try. */
  async announce(
    store: ClusterStore,
    notify: (key: PipelineKey, findings: UpgradeFinding[]) => Promise<void>,
  ): Promise<void> {
    const { legacyPolicies } = this.#options;
    const { clusterUid } = store;
    if (await legacyPolicies.isNewInstallation()) return;
    if (!(await legacyPolicies.isScanned([clusterUid])))
      await legacyPolicies.planScans(
        clusterUid,
        listNamespaces(store).map(name => toNamespaceScope(store, name)),
      );
    const errors: unknown[] = [];
    for (const scope of await legacyPolicies.listUnfinishedScopes(clusterUid)) {
      const namespace = scope.slice(clusterUid.length + 1);
      // The backend may have no access to it any more.
      if (store.resolve(namespace, []).kind === 'unmanaged') continue;
      try {
        await this.scan(store, namespace);
        const policies = await store.readPolicies(namespace);
        for (const pipeline of await legacyPolicies.listUnnotified(scope)) {
          const key = { namespace, pipeline };
          const found = findPolicy(policies, pipeline);
          const findings =
            found && 'text' in found
              ? await this.listFindings(store, key, found)
              : [];
          if (findings.length > 0) await notify(key, findings);
          await legacyPolicies.markNotified({ scope, pipeline });
        }
      } catch (error) {
        errors.push(error);
      }
    }
    if (errors.length > 0) throw errors[0];
  }

  stop(): Promise<void> {
    return this.#rego.stop();
  }

  async #readDifferences(
    key: Pick<LegacyPolicy, 'scope' | 'pipeline'>,
    text: string,
  ): Promise<string[]> {
    const { legacyPolicies } = this.#options;
    if (await legacyPolicies.isNewInstallation()) return [];
    const digest = computeDigest(text);
    const legacy = await legacyPolicies.find(key, digest);
    return legacy?.digest === digest
      ? JSON.parse(legacy.differences ?? '[]')
      : [];
  }

  async #findLegacyPolicy(
    store: Store,
    { namespace, pipeline }: PipelineKey,
    { text }: Pick<PolicyText, 'text'>,
  ): Promise<LegacyPolicy | undefined> {
    const { legacyPolicies } = this.#options;
    if (await legacyPolicies.isNewInstallation()) return undefined;
    await this.scan(store, namespace);
    const scope = toNamespaceScope(store, namespace);
    return legacyPolicies.find({ scope, pipeline }, computeDigest(text));
  }

  async #getFindings(
    legacy: LegacyPolicy | undefined,
    policy: PolicyText,
    listGates: ListGates,
  ): Promise<UpgradeFinding[]> {
    if (!legacy || legacy.state === 'settled') return [];
    const digest = computeDigest(policy.text);
    if (digest === legacy.checked_digest)
      return JSON.parse(legacy.findings ?? '[]');
    const id = JSON.stringify([legacy.scope, legacy.pipeline, digest]);
    const check =
      this.#checks.get(id) ??
      this.#check(legacy, policy, listGates).finally(() => {
        this.#checks.delete(id);
        if (this.#checks.size === 0) void this.#rego.stop();
      });
    this.#checks.set(id, check);
    return check;
  }

  async #check(
    legacy: LegacyPolicy,
    policy: PolicyText,
    listGates: ListGates,
  ): Promise<UpgradeFinding[]> {
    const { legacyPolicies } = this.#options;
    const old = { ...policy, text: await legacyPolicies.getText(legacy) };
    const revision = this.#rego.getRevision(old);
    const digest = computeDigest(policy.text);
    const isOriginal = digest === legacy.digest;
    const isReopened = legacy.state === 'reopened';
    // GitOps can bring back a corrected line. Any other change after a correction was made for OPA.
    const isOpen = !isReopened && (isOriginal || legacy.state === 'open');
    const all = await checkLegacyPolicy(this.#rego, policy, {
      gates: isOpen
        ? listGates({ ...legacy, text: old.text, revision })
        : undefined,
      onlyForm: isReopened ? ESCAPED_SEARCH_FORM : undefined,
      onlyFrom: isOpen ? undefined : old.text,
    });
    const findings = all.filter(
      ({ line, isError }) => isOpen || (line && !isError),
    );
    const functions =
      isOriginal && !all.some(({ isError }) => isError)
        ? await this.#rego.listFunctions(policy, new AbortController().signal)
        : undefined;
    await legacyPolicies.saveCheck(legacy, {
      state: getNextState(legacy, {
        isOriginal,
        hasFindings: findings.length > 0,
      }),
      differences: functions && describeDifferences(functions),
      checked_digest: digest,
      findings,
    });
    return findings;
  }
}
