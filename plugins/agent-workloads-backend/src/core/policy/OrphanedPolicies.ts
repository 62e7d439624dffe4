import type { ClusterStore, PolicyFiles } from '../kube/ClusterStore';
import type { GateEvaluationStore } from './GateEvaluationStore';
import { getPolicyFileNames } from './findPolicy';
import type { PipelineKey } from './findPolicy';
import type { PolicyChangeStore } from './PolicyChangeStore';

type Store = Pick<
  ClusterStore,
  'clusterUid' | 'templates' | 'clusterTemplates'
>;
type Files = Pick<PolicyFiles, 'files' | 'unreadable'>;

const POLICY_FILE_PATTERN = /^(.+)(?<!_test)\.rego$/;

/** Names of the pipelines that have a policy in an environment, and don't exist. */
export function listMissingPipelines(
  { templates, clusterTemplates }: Omit<Store, 'clusterUid'>,
  namespace: string,
  { files, unreadable }: Files,
): string[] {
  return [...Object.keys(files), ...Object.keys(unreadable)]
    .filter(name => files[name]?.trim() !== '')
    .flatMap(name => POLICY_FILE_PATTERN.exec(name)?.[1] ?? [])
    .filter(
      name =>
        !templates.get({ namespace, name }) &&
        !clusterTemplates?.get({ namespace: '', name }),
    );
}

/**
 * A policy has the name of its pipeline. If somebody renames the pipeline, the policy stays behind, and nothing would
 * hold the limits that it had. So a new pipeline without a policy waits for people until somebody says whether such a
 * policy is for it.
 */
export class OrphanedPolicies {
  readonly #cases: Pick<GateEvaluationStore, 'getLastOpenedTimes'>;
  readonly #changes: Pick<PolicyChangeStore, 'listRecent'>;

  constructor(options: {
    cases: Pick<GateEvaluationStore, 'getLastOpenedTimes'>;
    changes: Pick<PolicyChangeStore, 'listRecent'>;
  }) {
    this.#cases = options.cases;
    this.#changes = options.changes;
  }

  /** Pipelines that are gone, and whose policy may be for this one. Ask only for a pipeline without a policy. */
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
    const [decided] = await this.#changes.listRecent(store.clusterUid, {
      namespace,
      pipeline,
    });
    const lastOpened = await this.#cases.getLastOpenedTimes(
      store.clusterUid,
      namespace,
      pipelines,
    );
    return pipelines.filter(name => {
      const last = lastOpened.get(name);
      return (
        last !== undefined &&
        // A pipeline that was there at the same time is another one.
        (createdAt === undefined || createdAt >= last) &&
        // Somebody has chosen since then what counts for this one.
        (decided === undefined || decided.at < last)
      );
    });
  }
}

/** Says why people must decide. */
export function buildOrphanedPolicyReason(pipelines: readonly string[]) {
  const names = pipelines.map(name => getPolicyFileNames(name).text).join(', ');
  return {
    code: 'policy-left-over',
    message: `The pipeline of the policy ${names} is gone. Perhaps this pipeline has replaced it.`,
    wouldPass: 'An answer on the page Policy whether it is for this pipeline.',
  };
}
