import { createTemplateAction } from '@backstage/plugin-scaffolder-node';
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
      },
      output: {
        manifest: z =>
          z
            .string()
            .describe(
              'All objects as multi-document YAML, ready for `kubectl apply --server-side`.',
            ),
      },
    },
    handler: ctx =>
      withReadableErrors(ctx.signal, 'Nothing was changed.', async () => {
        const { path } = ctx.input;
        const { manifests, namespace } = await readWorkspace(
          ctx.workspacePath,
          [path],
        );
        const texts = manifests.map(({ object }) =>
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
      }),
  });
