import { assertError, ConflictError } from '@backstage/errors';
import type { ActionContext } from '@backstage/plugin-scaffolder-node';
import { parse } from 'yaml';
import { assertUnchanged, NEW_BASIS } from '../actions/checkBasis';
import { escapeMarkdown } from '../approval/escapeMarkdown';
import { getInitiatorOptions, type BackendOptions } from '../support';
import { hasErrorName } from '../support/hasErrorName';
import type { Subject } from './locateFolder';

const isVersion = (basis = '') => /^[0-9a-f]{8}$/.test(basis);

/**
 * Refuses a pull request that would replace what the user hasn't seen in the cluster. Returns warnings for the reviewer,
 * as Markdown. Anybody may propose a change, so a check that the user may not run is only one of those.
 */
export async function checkCluster(
  backend: BackendOptions,
  ctx: Pick<ActionContext<{}>, 'getInitiatorCredentials' | 'signal'>,
  {
    cluster,
    namespace,
    pipeline,
    basis,
    manifest = '',
  }: Subject & { basis?: string; manifest?: string },
): Promise<string[]> {
  const { api } = backend;
  const subject = pipeline
    ? `the pipeline ${pipeline}`
    : `the environment ${namespace}`;
  try {
    const options = await getInitiatorOptions(backend, ctx);
    const environment = await api
      .getEnvironment({ cluster, namespace }, options)
      .catch(error => {
        if (hasErrorName(error, 'NotFoundError')) return undefined;
        throw error;
      });
    if (!environment) return [];
    const exists = !pipeline || environment.pipelines.includes(pipeline);
    if (exists && basis === NEW_BASIS)
      throw new ConflictError(
        `No pull request was opened, because ${subject} exists. Choose another name, or select "Change" on its page`,
      );
    if (exists && basis && isVersion(basis)) {
      const form = pipeline
        ? await api.getPipelineForm(
            { cluster, namespace, name: pipeline },
            options,
          )
        : environment.form;
      if (form) assertUnchanged(form, basis, subject);
    }
    const problems = pipeline
      ? await api.lintPipeline(
          cluster,
          { manifest: parse(manifest), namespace },
          options,
        )
      : [];
    return [
      ...(exists && !isVersion(basis)
        ? [
            `**This replaces ${subject}, which exists in the cluster,** and nobody has compared the two.`,
          ]
        : []),
      ...problems
        .filter(({ severity }) => severity === 'error')
        .map(
          ({ message }) =>
            `**Backstage would refuse to apply this pipeline:** ${escapeMarkdown(
              message,
            )}`,
        ),
    ];
  } catch (error) {
    assertError(error);
    if (error.name === 'ConflictError') throw error;
    return [
      `**This wasn't checked against the cluster:** ${escapeMarkdown(
        error.message,
      )}`,
    ];
  }
}
