import { InputError, isError } from '@backstage/errors';
import { createTemplateAction } from '@backstage/plugin-scaffolder-node';
import type { JsonObject } from '@backstage/types';
import {
  ENVIRONMENT_CONFIGMAP,
  type EnvironmentRef,
  type ManifestRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  MAX_OBJECTS,
  objectsOf,
  parseManifests,
  readWorkspace,
  type WorkspaceObjects,
} from '../manifests';
import { readPresent } from '../environment/presentEnvironment';
import {
  asInitiator,
  clusterInput,
  clusterOf,
  plainly,
  type Pace,
  type Portal,
} from '../support';
import { toJsonObject } from '../support/jsonObject';
import { examples } from './apply.examples';
import { applyManifests, keyOf, type ApplyContext } from './applyManifests';
import { checkBasis } from './checkBasis';
import { applyFailure, countsOf, listWarnings } from './outcomes';

const DEFAULT_WAIT = 300;

/** Applies manifests on behalf of the user who runs the template. The portal's config limits the namespaces. */
export const createApplyAction = (options: Portal & { pace?: Pace }) =>
  createTemplateAction({
    id: 'kubernetes:apply',
    description:
      'Applies Kubernetes manifests server-side, after a dry run of all of them, and waits until they are ready',
    supportsDryRun: true,
    examples,
    schema: {
      input: {
        ...clusterInput,
        namespace: z =>
          z
            .string()
            .max(63)
            .describe('For namespaced objects that name none')
            .optional(),
        path: z =>
          z
            .string()
            .describe(
              'File, folder (with or without kustomization.yaml) or glob in the workspace',
            )
            .optional(),
        paths: z => z.array(z.string()).describe('Several of them').optional(),
        manifest: z =>
          z.string().describe('YAML with one or more objects').optional(),
        manifests: z =>
          z.array(z.record(z.any())).describe('Objects').optional(),
        prune: z =>
          z
            .object({
              labelSelector: z.string().min(1).max(512),
              data: z
                .enum(['keep', 'delete'])
                .describe(
                  'keep: StatefulSets stay, with all objects of their names. delete: their volumes go too. Default: they go, and their volumes stay',
                )
                .optional(),
            })
            .describe(
              'Deletes what you, or the platform, applied earlier with these labels and no longer ask for',
            )
            .optional(),
        basis: z =>
          z
            .string()
            .min(1)
            .describe(
              'The version of the environment that the author saw, from agent-workload:environment:values. Another one is not changed. Edits with kubectl are replaced',
            )
            .optional(),
        wait: z =>
          z
            .union([
              z.boolean(),
              z.object({ timeout: z.number().min(1).max(86_400).optional() }),
            ])
            .describe(
              'Seconds to wait until everything is ready; default 300, false: do not wait',
            )
            .optional(),
        dryRun: z =>
          z.boolean().describe('Only report what would change').optional(),
      },
      output: {
        objects: z =>
          z
            .array(
              z.object({
                apiVersion: z.string(),
                kind: z.string(),
                namespace: z.string().optional(),
                name: z.string(),
                outcome: z.string(),
              }),
            )
            .describe('In the order in which they were applied'),
        lacking: z =>
          z
            .array(z.object({ reason: z.string(), command: z.string() }))
            .describe('What runs lack in the environment, if basis is set')
            .optional(),
        created: z => z.number(),
        configured: z => z.number(),
        unchanged: z => z.number(),
        pruned: z => z.number(),
      },
    },
    handler: ctx =>
      plainly(
        ctx.signal,
        'What was applied until then stays; start the task again to continue.',
        async () => {
          const { input } = ctx;
          const cluster = clusterOf(input);
          const { request, sources } = await requestOf(
            ctx.workspacePath,
            input,
          );
          ctx.logger.info(
            `Found ${request.manifests.length} objects to apply in ${cluster}`,
          );
          const isDryRun = Boolean(ctx.isDryRun || input.dryRun);
          const { basis } = input;
          const place = { cluster, namespace: request.namespace ?? '' };
          if (basis && !isDryRun)
            await checkBasis(
              ctx,
              { basis },
              `the environment ${place.namespace}`,
              () => readPresent(options, ctx, place),
              () =>
                claim(ctx, options, cluster, request).catch(error => {
                  throw located(error, sources);
                }),
            );
          const objects = await applyManifests(ctx, {
            ...options,
            cluster,
            request,
            dryRun: isDryRun,
            wait: secondsOf(input.wait),
          }).catch(error => {
            throw located(error, sources);
          });
          const counts = countsOf(objects);
          ctx.output(
            'objects',
            objects.map(object => ({
              ...keyOf(object),
              outcome: object.outcome,
            })),
          );
          if (basis && !isDryRun)
            ctx.output('lacking', await lackingIn(ctx, options, place));
          ctx.output('created', counts.created);
          ctx.output('configured', counts.configured);
          ctx.output('unchanged', counts.unchanged);
          ctx.output('pruned', counts.pruned);
        },
      ),
  });

/**
 * Makes the object that says whose environment it is, with what it needs. The cluster lets only one of several tasks make
 * it, so no task replaces what another one makes at the same time.
 */
async function claim(
  ctx: ApplyContext,
  portal: Portal,
  cluster: string,
  { namespace, manifests }: ManifestRequest,
): Promise<void> {
  // Throws if the rest is refused, so that no half-made environment stays.
  const plan = await portal.api.planManifests(
    cluster,
    { namespace, manifests },
    await asInitiator(portal, ctx),
  );
  for (const warning of listWarnings(plan)) ctx.logger.warn(warning);
  const needed = manifests.filter(({ kind, metadata }) =>
    kind === 'ConfigMap'
      ? toJsonObject(metadata).name === ENVIRONMENT_CONFIGMAP
      : kind === 'Namespace' || kind === 'RoleBinding',
  );
  const result = await portal.api.applyManifests(
    cluster,
    { namespace, manifests: needed },
    await asInitiator(portal, ctx),
  );
  if (!result.complete) throw applyFailure(result, cluster);
}

/** What runs still lack, although all objects are ready. A warning counts if a command resolves it. */
async function lackingIn(
  ctx: Parameters<typeof asInitiator>[1],
  portal: Portal,
  environment: EnvironmentRef,
): Promise<Array<{ reason: string; command: string }>> {
  const { checks } = await portal.api.getEnvironment(
    environment,
    await asInitiator(portal, ctx),
  );
  return checks
    .filter(({ healthy, unchecked, warning, cure }) =>
      warning ? cure !== undefined : !healthy && !unchecked,
    )
    .map(({ what, reason = what, cure = [] }) => ({
      reason,
      command: cure.join('\n'),
    }));
}

/** Inputs that say what to apply. */
interface Source {
  path?: string;
  paths?: string[];
  manifest?: string;
  manifests?: Array<Record<string, unknown>>;
}

async function requestOf(
  workspacePath: string,
  input: Source &
    Pick<ManifestRequest, 'namespace' | 'prune'> & { basis?: string },
): Promise<{ request: ManifestRequest; sources: string[] }> {
  const { manifests, namespace: kustomized } = await find(workspacePath, input);
  if (manifests.length === 0)
    throw new InputError(
      'There is nothing to apply: no object was found; look at path, and at the steps before',
    );
  if (manifests.length > MAX_OBJECTS)
    throw new InputError(
      `There are ${manifests.length} objects; apply at most ${MAX_OBJECTS} in one step`,
    );
  if (kustomized && input.namespace && kustomized !== input.namespace)
    throw new InputError(
      `namespace is "${input.namespace}", but the kustomization says "${kustomized}"; leave one of them out`,
    );
  const namespace = kustomized ?? input.namespace;
  if (kustomized)
    for (const { object, source } of manifests)
      assertNamespace(object, kustomized, source);
  const request: ManifestRequest = {
    manifests: manifests.map(({ object }) => object),
    ...(namespace && { namespace }),
    ...(input.prune && { prune: input.prune }),
    ...(input.basis && { replaceEdits: true }),
  };
  return { request, sources: manifests.map(({ source }) => source) };
}

/** Replaces `manifests[0]` in the backend's message by the file and line. */
function located(error: unknown, sources: readonly string[]): unknown {
  if (isError(error))
    error.message = error.message.replace(
      /\bmanifests\[(\d+)\]\.?/g,
      (counted, index) => {
        const source = sources[Number(index)];
        return source === undefined ? counted : `${source}: `;
      },
    );
  return error;
}

async function find(
  workspacePath: string,
  input: Source,
): Promise<WorkspaceObjects> {
  const { path, paths, manifest, manifests } = input;
  const given = Object.entries({ path, paths, manifest, manifests }).filter(
    ([, value]) => value !== undefined,
  );
  if (given.length !== 1)
    throw new InputError(
      `Say what to apply with one of path, paths, manifest and manifests; ${
        given.length === 0
          ? 'none is set'
          : `set are ${given.map(([name]) => name).join(', ')}`
      }`,
    );
  if (manifest !== undefined)
    return { manifests: parseManifests(manifest, 'manifest') };
  if (manifests !== undefined)
    return {
      manifests: manifests.flatMap((object, index) =>
        objectsOf(object, `manifests[${index}]`),
      ),
    };
  return readWorkspace(workspacePath, paths ?? [path ?? '']);
}

/**
 * kustomize would move the object to its namespace. The portal refuses instead, so that no object ends up in an
 * unexpected place.
 */
function assertNamespace(
  { kind, metadata }: JsonObject,
  namespace: string,
  source: string,
): void {
  const own = toJsonObject(metadata).namespace;
  if (own !== undefined && own !== namespace)
    throw new InputError(
      `${source}: ${kind} names the namespace ${own}, but the kustomization says ${namespace}; correct one of them`,
    );
}

function secondsOf(
  wait: boolean | { timeout?: number } | undefined,
): number | false {
  if (wait === false) return false;
  return (typeof wait === 'object' && wait.timeout) || DEFAULT_WAIT;
}
