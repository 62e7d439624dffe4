import type { ClusterStore, PolicyFiles } from '../kube/ClusterStore';
import type { RetiredPipelineStore } from '../storage/RetiredPipelineStore';
import type { GateEvaluationStore } from './GateEvaluationStore';
import { getPipelineOfFile, getPolicyFileNames } from './findPolicy';
import type { PipelineKey } from './findPolicy';
import type { PolicyChangeStore } from './PolicyChangeStore';

type Store = Pick<
  ClusterStore,
  'clusterUid' | 'templates' | 'clusterTemplates'
>;
type Files = Pick<PolicyFiles, 'files' | 'unreadable'>;

/** Names of the pipelines that have a policy in an environment, and don't exist. */
export function listMissingPipelines(
  { templates, clusterTemplates }: Omit<Store, 'clusterUid'>,
  namespace: string,
  { files, unreadable }: Files,
): string[] {
  return [...Object.keys(files), ...Object.keys(unreadable)]
    .filter(name => files[name]?.trim() !== '')
    .flatMap(name => getPipelineOfFile(name) ?? [])
    .filter(
      name =>
        !templates.get({ namespace, name }) &&
        !clusterTemplates?.get({ namespace: '', name }),
    );
}

/**
 * A policy is named after its pipeline. If the pipeline is renamed, the policy is orphaned and its limits would no
 * longer apply. So a new pipeline without a policy needs manual approval until someone decides whether an orphaned
 * policy belongs to it.
 */
export class OrphanedPolicies {
  readonly #evaluations: Pick<GateEvaluationStore, 'getLastOpenedTimes'>;
  readonly #changes: Pick<PolicyChangeStore, 'listRecent'>;
  readonly #retired: Pick<RetiredPipelineStore, 'getRemovalTimes'>;

  constructor(options: {
    gateEvaluations: Pick<GateEvaluationStore, 'getLastOpenedTimes'>;
    policyChanges: Pick<PolicyChangeStore, 'listRecent'>;
    retiredPipelines: Pick<RetiredPipelineStore, 'getRemovalTimes'>;
  }) {
    this.#evaluations = options.gateEvaluations;
    this.#changes = options.policyChanges;
    this.#retired = options.retiredPipelines;
  }

  /** Finds deleted pipelines whose policy may belong to this one. Call it only for a pipeline without a policy. */
  async findPossiblePredecessors(
    store: Store,
    { namespace, pipeline }: PipelineKey,
    files: Files,
  ): Promise<string[]> {
    const pipelines = listMissingPipelines(store, namespace, files);
    if (pipelines.length === 0) return [];
    const template =
      store.templates.get({ namespace, name: pipeline }) ??
      store.clusterTemplates?.get({ namespace: '', name: pipeline });
    const createdAt = template?.metadata.creationTimestamp;
    const [lastChange] = await this.#changes.listRecent(store.clusterUid, {
      namespace,
      pipeline,
    });
    const lastOpened = await this.#evaluations.getLastOpenedTimes(
      store.clusterUid,
      namespace,
      pipelines,
    );
    const removalTimes = await this.#retired.getRemovalTimes(
      store.clusterUid,
      namespace,
      pipelines,
    );
    return pipelines.filter(name => {
      const last = lastOpened.get(name);
      const removedAt = removalTimes.get(name);
      return (
        last !== undefined &&
        // A pipeline that a person removed wasn't renamed, unless it has come back since.
        (removedAt === undefined || Date.parse(removedAt) < Date.parse(last)) &&
        // A pipeline that existed at the same time is a different one.
        (createdAt === undefined || createdAt >= last) &&
        // A later policy change means that someone has decided what applies to this pipeline.
        (lastChange === undefined || lastChange.at < last)
      );
    });
  }
}

/** Builds the reason why the gate needs manual approval. */
export function buildOrphanedPolicyReason(pipelines: readonly string[]) {
  const names = pipelines.map(name => getPolicyFileNames(name).text).join(', ');
  return {
    code: 'policy-left-over',
    message: `The pipeline of the policy ${names} no longer exists. This pipeline may have replaced it.`,
    wouldPass:
      'A confirmation on the Policy page of whether it applies to this pipeline.',
  };
}
