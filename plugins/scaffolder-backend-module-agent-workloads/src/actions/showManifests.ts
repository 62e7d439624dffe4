import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { resolveSafeChildPath } from '@backstage/backend-plugin-api';
import { createTemplateAction } from '@backstage/plugin-scaffolder-node';
import { listSecretsToCreate, omitEmptySecret } from '../gitops/emptySecrets';
import { formatYaml, readWorkspace } from '../manifests';
import { createExamples, withReadableErrors } from '../support';

/** For users who apply the manifests themselves, for example because a GitOps tool manages the objects. */
export const createShowManifestsAction = () =>
  createTemplateAction({
    id: 'kubernetes:manifests:show',
    description:
      'Combines Kubernetes manifests from the workspace into one YAML string, without applying them.',
    supportsDryRun: true,
    examples: createExamples(
      { id: 'show', name: 'Show', action: 'kubernetes:manifests:show' },
      {
        'Return the manifests that an earlier step rendered': {
          path: 'environment',
        },
      },
    ),
    schema: {
      input: {
        path: z =>
          z
            .string()
            .describe(
              'A file, directory or glob in the workspace. If a directory has a `kustomization.yaml`, its resources are read.',
            ),
        keepEmptySecrets: z =>
          z
            .array(z.string())
            .describe(
              'If set, Secrets that only the backend can fill are left out, except those with these names. They get annotations that keep Flux and Argo CD from emptying or deleting them. By default, all objects are returned as they are.',
            )
            .optional(),
      },
      output: {
        manifest: z =>
          z
            .string()
            .describe(
              'All objects as multi-document YAML, ready for `kubectl apply --server-side`.',
            ),
        secrets: z =>
          z
            .string()
            .describe(
              'The Secrets and keys that a pipeline environment needs, as a Markdown list from the `README.md` in `path`. Empty if there is none.',
            ),
      },
    },
    handler: ctx =>
      withReadableErrors(ctx.signal, 'Nothing was changed.', async () => {
        const { path, keepEmptySecrets } = ctx.input;
        const { manifests, namespace } = await readWorkspace(
          ctx.workspacePath,
          [path],
        );
        const objects = manifests.flatMap(({ object }) =>
          keepEmptySecrets
            ? omitEmptySecret(object, keepEmptySecrets)
            : [object],
        );
        const texts = objects.map(object =>
          formatYaml(
            namespace && object.kind !== 'Namespace'
              ? {
                  ...object,
                  metadata: { ...(object.metadata as object), namespace },
                }
              : object,
          ),
        );
        ctx.output('manifest', texts.join('---\n'));
        const readme = resolveSafeChildPath(
          ctx.workspacePath,
          `${path}/README.md`,
        );
        ctx.output(
          'secrets',
          listSecretsToCreate(
            existsSync(readme) ? await readFile(readme, 'utf8') : '',
          ),
        );
      }),
  });
