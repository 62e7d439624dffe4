import { InputError } from '@backstage/errors';
import { createTemplateAction } from '@backstage/plugin-scaffolder-node';
import type { LintProblem } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  parseManifests,
  formatYaml,
  readLabels,
  readWorkspace,
  withLabels,
  type Manifest,
} from '../manifests';
import { blocksRuns } from '../pipeline/blocksRuns';
import {
  getDirectUserOptions,
  clusterInput,
  namespaceInput,
  resolveClusterName,
  withReadableErrors,
  type BackendOptions,
} from '../support';
import type { CatalogOptions } from '../support/displayNames';
import { toJsonObject } from '../support/jsonObject';
import { examples } from './applyTemplate.examples';
import { applyManifests } from './applyManifests';
import {
  assertNoReviewNeeded,
  checkBasis,
  listApplyObstacles,
} from './checkBasis';
import { readAccess } from './readAccess';

/** Lints a WorkflowTemplate and applies it if there are no errors. */
export const createApplyTemplateAction = (
  backend: BackendOptions & Partial<CatalogOptions>,
) =>
  createTemplateAction({
    id: 'argo:workflow-template:apply',
    description:
      'Lints an Argo WorkflowTemplate and, if it has no errors, applies it to an environment as a pipeline.',
    supportsDryRun: true,
    examples,
    schema: {
      input: {
        ...clusterInput,
        namespace: namespaceInput(
          'The namespace of the environment to which the pipeline is applied.',
        ),
        path: z =>
          z
            .string()
            .describe(
              'The workspace file that contains the WorkflowTemplate. Set either `path` or `manifest`.',
            )
            .optional(),
        manifest: z =>
          z
            .string()
            .describe(
              'The WorkflowTemplate as a YAML string. Set either `path` or `manifest`.',
            )
            .optional(),
        labels: z =>
          z
            .union([z.string(), z.record(z.string())])
            .describe(
              'Labels to add to the WorkflowTemplate, as an object or as a string such as `team=a; tier=b`.',
            )
            .optional(),
        failOnWarnings: z =>
          z
            .boolean()
            .describe(
              'If true, the step also fails if linting the WorkflowTemplate gives warnings, not only errors. The exceptions are `approval-mode`, the warning that the policy can auto-approve although several approvals are required, and `read-secret-after-gate`, the warning that a step after the gate has a Secret that is also allowed before it. Default: `false`.',
            )
            .optional(),
        dryRun: z =>
          z
            .boolean()
            .describe(
              'If true, reports what would change without applying anything. Default: `false`.',
            )
            .optional(),
        basis: z =>
          z
            .string()
            .describe(
              'Guards against concurrent changes to the pipeline. Pass the value of the form field `AgentWorkloadChanges`, which identifies the version that the user reviewed, or `new` if the pipeline must not exist yet. The step fails if the pipeline was created, changed or removed since, and otherwise overwrites manual edits.',
            )
            .optional(),
        unattended: z =>
          z
            .boolean()
            .describe(
              "If true, nobody has reviewed this pipeline's form, as with **Update all**. The step then fails with a `ConflictError` if it would overwrite a manual edit, or anything that the form can't show. Default: `false`.",
            )
            .optional(),
        owner: z =>
          z
            .string()
            .describe(
              "The entity ref of the user or group that is expected to own the pipeline. The step fails if the pipeline already exists with a different owner. Ignored if `basis` (the pipeline's expected version) is set.",
            )
            .optional(),
      },
      output: {
        cluster: z =>
          z.string().describe("The name of the pipeline's cluster."),
        namespace: z => z.string().describe('The namespace of the pipeline.'),
        name: z => z.string().describe('The name of the WorkflowTemplate.'),
        outcome: z =>
          z
            .string()
            .describe(
              'What happened to the WorkflowTemplate: `created`, `configured` (updated) or `unchanged`.',
            ),
        problems: z =>
          z
            .array(
              z.object({
                severity: z
                  .string()
                  .describe(
                    'The severity of the problem. It is always `warning`, because errors fail the step.',
                  ),
                path: z
                  .string()
                  .describe(
                    'The path of the affected field, such as `spec.templates[0].name`.',
                  ),
                rule: z
                  .string()
                  .describe(
                    'The name of the lint rule that reported the problem.',
                  )
                  .optional(),
                message: z.string().describe('A description of the problem.'),
              }),
            )
            .describe(
              'The lint warnings. Errors fail the step, and nothing is applied.',
            ),
        ready: z =>
          z
            .boolean()
            .describe(
              "False if `problems` has a reason why runs can't work yet, such as a missing Secret or model, too small a quota, or too few approvers.",
            ),
        url: z =>
          z
            .string()
            .describe("The path of the pipeline's launch page in Backstage."),
        mayLaunch: z =>
          z
            .boolean()
            .describe(
              "Whether the user who runs the template has permission to launch runs in the pipeline's namespace. Also true if that could not be checked.",
            ),
        environmentOwner: z =>
          z
            .string()
            .describe(
              "The display name of the environment's owner, escaped for Markdown. If the owner is unknown, it is `your platform team`.",
            ),
        manifest: z =>
          z
            .string()
            .describe(
              'The WorkflowTemplate as YAML, including the added labels.',
            ),
        managers: z =>
          z
            .string()
            .describe(
              "The external tools, such as Argo CD, that manage the existing pipeline. If not empty, the step applied nothing. Only checked if the input `basis` (the pipeline's expected version) is set.",
            ),
      },
    },
    handler: ctx =>
      withReadableErrors(
        ctx.signal,
        'If the WorkflowTemplate was applied already, it stays.',
        async () => {
          const { input } = ctx;
          const cluster = resolveClusterName(input);
          const manifest = withLabels(
            await findTemplate(ctx.workspacePath, input),
            readLabels(input.labels),
          );
          const { name } = assertTemplate(manifest, input.namespace);
          const problems = await backend.api.lintPipeline(
            cluster,
            { manifest: manifest.object, namespace: input.namespace },
            await getDirectUserOptions(backend, ctx),
          );
          ctx.output('problems', problems);
          ctx.output('ready', !problems.some(blocksRuns));
          // A single entry, because the task log can reorder entries with the same timestamp.
          ctx.logger.info(
            [
              `${name}: ${problems.length || 'no'} problems found`,
              ...problems.map(formatLintProblem),
            ].join('\n'),
          );
          assertNoLintErrors(name, problems, input.failOnWarnings ?? false);
          ctx.output('cluster', cluster);
          ctx.output('namespace', input.namespace);
          ctx.output('name', name);
          ctx.output('manifest', formatYaml(manifest.object));
          ctx.output('url', buildLaunchPath(cluster, input.namespace, name));
          const { namespace } = input;
          const access = await readAccess(backend, ctx, { cluster, namespace });
          ctx.output('mayLaunch', access.mayLaunch);
          ctx.output('environmentOwner', access.environmentOwner);
          const subject = `the pipeline ${name}`;
          const tools = await checkBasis(ctx, input, subject, async () => {
            const form = await backend.api.getPipelineForm(
              { cluster, namespace, name },
              await getDirectUserOptions(backend, ctx),
            );
            if (input.unattended)
              assertNoReviewNeeded(listApplyObstacles(form));
            return form;
          });
          const managers = tools.join(' and ');
          ctx.output('managers', managers);
          if (managers !== '') {
            ctx.logger.info(`${managers} owns ${name}, so it is not applied`);
            ctx.output('outcome', 'unchanged');
            return;
          }
          const [applied] = await applyManifests(ctx, {
            ...backend,
            cluster,
            request: {
              manifests: [manifest.object],
              namespace,
              // The form was prefilled with any manual edits, so the user has seen them.
              ...(input.basis && !input.unattended && { replaceEdits: true }),
            },
            unattended: input.unattended,
            dryRun: Boolean(ctx.isDryRun || input.dryRun),
            wait: false,
          });
          ctx.output('outcome', applied?.outcome ?? 'unchanged');
        },
      ),
  });

async function findTemplate(
  workspacePath: string,
  { path, manifest }: { path?: string; manifest?: string },
): Promise<Manifest> {
  if ((path === undefined) === (manifest === undefined))
    throw new InputError(
      'Say what to apply with one of path and manifest, and not with both',
    );
  const manifests =
    manifest === undefined
      ? (await readWorkspace(workspacePath, [path ?? ''])).manifests
      : parseManifests(manifest, 'manifest');
  const [first, second] = manifests;
  if (!first)
    throw new InputError(
      'There is nothing to apply: no object was found; look at path, and at the steps before',
    );
  if (second)
    throw new InputError(
      `${second.source}: one WorkflowTemplate is expected, and there are ${manifests.length} objects; use a step for each, or kubernetes:apply`,
    );
  return first;
}

function assertTemplate(
  { object, source }: Manifest,
  expectedNamespace: string,
): { name: string } {
  if (object.kind !== 'WorkflowTemplate')
    throw new InputError(
      `${source}: a WorkflowTemplate is expected, not a ${object.kind}; use kubernetes:apply for other kinds`,
    );
  const { name, namespace } = toJsonObject(object.metadata);
  if (typeof name !== 'string' || name === '')
    throw new InputError(
      `${source}: metadata.name is missing; name the pipeline`,
    );
  if (namespace !== undefined && namespace !== expectedNamespace)
    throw new InputError(
      `${source}: metadata.namespace is ${namespace}, but the step's namespace is ${expectedNamespace}; leave one of them out`,
    );
  return { name };
}

/** These warnings can describe an intended setup, and authors have no way to silence them. */
const ADVISORY_RULES = ['approval-mode', 'read-secret-after-gate'];

function assertNoLintErrors(
  name: string,
  problems: readonly LintProblem[],
  strict: boolean,
): void {
  const errors = problems.filter(
    ({ severity, rule = '' }) =>
      severity === 'error' || (strict && !ADVISORY_RULES.includes(rule)),
  );
  if (errors.length === 0) return;
  throw new InputError(
    `${name} is not applied: ${errors.length} of its ${
      problems.length
    } problems must be corrected first.\n${errors
      .map(formatLintProblem)
      .join('\n')}`,
  );
}

function formatLintProblem({
  severity,
  path,
  rule,
  message,
}: LintProblem): string {
  const where = path === '' ? '' : `${path}: `;
  return `${severity}: ${where}${message}${rule ? ` (${rule})` : ''}`;
}

function buildLaunchPath(
  cluster: string,
  namespace: string,
  name: string,
): string {
  const pipeline = [cluster, namespace, 'WorkflowTemplate', name].join('/');
  return `/agent-workloads/launch?${new URLSearchParams({ pipeline })}`;
}
