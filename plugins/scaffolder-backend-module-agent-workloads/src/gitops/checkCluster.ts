import { assertError, ConflictError } from '@backstage/errors';
import type { ActionContext } from '@backstage/plugin-scaffolder-node';
import {
  assertNoReviewNeeded,
  assertUnchanged,
  NEW_BASIS,
} from '../actions/checkBasis';
import { parseManifests } from '../manifests';
import { blocksRuns } from '../pipeline/blocksRuns';
import { getDirectUserOptions, type BackendOptions } from '../support';
import { hasErrorName } from '../support/hasErrorName';
import type { Warning } from './describePullRequest';
import { formatSubject, type Subject } from './locateFolder';

export interface ClusterCheck {
  warnings: Warning[];
  /** The subject's owner in the cluster, if the user may see it. */
  owner?: string;
}

const NOT_COMPARED = "**This wasn't compared with the cluster:**";

const isVersion = (basis = '') => /^[0-9a-f]{8}$/.test(basis);

/**
 * Refuses a pull request that would replace what the user hasn't seen in the cluster. Anybody may propose a change, so a
 * check that the user may not run is only a warning for the reviewer.
 */
export async function checkCluster(
  backend: BackendOptions,
  ctx: Pick<ActionContext<{}>, 'getInitiatorCredentials' | 'signal'>,
  input: Subject & { basis?: string; unattended?: boolean; manifest?: string },
): Promise<ClusterCheck> {
  const { api } = backend;
  const { cluster, namespace, pipeline, basis = '', manifest = '' } = input;
  const subject = formatSubject(input);
  const warnings: Warning[] = [];
  const warn = (reason: string) =>
    warnings.push({ text: `${NOT_COMPARED} ${reason}.` });
  let owner: string | undefined;
  try {
    const options = await getDirectUserOptions(backend, ctx);
    const environment = await api
      .getEnvironment({ cluster, namespace }, options)
      .catch(error => {
        if (hasErrorName(error, 'NotFoundError')) return undefined;
        throw error;
      });
    if (!environment) {
      warn(`it has no environment ${namespace} that the requester can see`);
      return { warnings };
    }
    const exists = !pipeline || environment.pipelines.includes(pipeline);
    if (exists && basis === NEW_BASIS)
      throw new ConflictError(
        `No pull request was opened, because ${subject} exists. Choose another name, or select "Change" on its page`,
      );
    if (!pipeline && environment.updateRefusal)
      throw new ConflictError(
        `No pull request was opened. ${environment.updateRefusal}`,
      );
    if (!pipeline) owner = environment.owner;
    if (exists && isVersion(basis)) {
      const form = pipeline
        ? await api.getPipelineForm(
            { cluster, namespace, name: pipeline },
            options,
          )
        : environment.form;
      owner ??= form?.answers.owner?.toString();
      if (form) assertUnchanged(form, basis, subject);
      else warn(`the requester may not change ${subject} in Backstage`);
      if (input.unattended) assertNoReviewNeeded(form?.needsReview);
    } else if (exists) warn(`it replaces ${subject}, which exists there`);
    else if (isVersion(basis)) warn(`${subject} doesn't exist there`);
    if (pipeline) {
      const [first] = parseManifests(manifest, 'pipeline.yaml');
      const problems = await api.lintPipeline(
        cluster,
        { manifest: first?.object ?? {}, namespace },
        options,
      );
      for (const problem of problems)
        if (problem.severity === 'error' || blocksRuns(problem))
          warnings.push({
            text: blocksRuns(problem)
              ? "**Runs of this pipeline can't work yet:**"
              : '**Backstage would refuse to apply this pipeline:**',
            detail: problem.message,
          });
    }
  } catch (error) {
    assertError(error);
    if (error.name === 'ConflictError') throw error;
    warnings.push({ text: NOT_COMPARED, detail: error.message });
  }
  return { warnings, owner };
}
