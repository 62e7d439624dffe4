import { InputError } from '@backstage/errors';
import { createTemplateAction } from '@backstage/plugin-scaffolder-node';
import type { LintProblem } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  parseManifests,
  readableYaml,
  readLabels,
  readWorkspace,
  withLabels,
  type Manifest,
} from '../manifests';
import {
  asInitiator,
  clusterInput,
  clusterOf,
  plainly,
  type Portal,
} from '../support';
import type { People } from '../support/people';
import { toJsonObject } from '../support/jsonObject';
import { examples } from './applyTemplate.examples';
import { applyManifests } from './applyManifests';
import { checkBasis } from './checkBasis';
import { readAccess } from './readAccess';

/** Lints a WorkflowTemplate and applies it if there are no errors. */
export const createApplyTemplateAction = (portal: Portal & Partial<People>) =>
  createTemplateAction({
    id: 'argo:workflow-template:apply',
    description:
      'Validates a WorkflowTemplate as the controller and Argo would, then applies it so that it can be launched',
    supportsDryRun: true,
    examples,
    schema: {
      input: {
        ...clusterInput,
        namespace: z =>
          z.string().min(1).max(63).describe('Environment to apply it in'),
        path: z =>
          z.string().describe('File with the WorkflowTemplate').optional(),
        manifest: z =>
          z.string().describe('Instead: the WorkflowTemplate').optional(),
        labels: z =>
          z
            .union([z.string(), z.record(z.string())])
            .describe('To add: an object, or "name=value; name=value"')
            .optional(),
        failOnWarnings: z =>
          z
            .boolean()
            .describe('Treat lint warnings as errors, except approval-mode')
            .optional(),
        dryRun: z =>
          z.boolean().describe('Only report what would change').optional(),
        basis: z =>
          z
            .string()
            .describe(
              'Answer of the form field AgentWorkloadChanges: refuses to replace anything else',
            )
            .optional(),
        owner: z =>
          z
            .string()
            .describe(
              'Without a basis: refuses to replace a pipeline of another owner',
            )
            .optional(),
      },
      output: {
        cluster: z => z.string(),
        namespace: z => z.string(),
        name: z => z.string(),
        outcome: z => z.string().describe('created, configured or unchanged'),
        problems: z =>
          z
            .array(
              z.object({
                severity: z.string(),
                path: z.string(),
                rule: z.string().optional(),
                message: z.string(),
              }),
            )
            .describe('What the lint found'),
        url: z => z.string().describe('Path of the page that launches it'),
        mayLaunch: z =>
          z
            .boolean()
            .describe('False if the user may not launch in the environment'),
        environmentOwner: z =>
          z
            .string()
            .describe("The name of the environment's owner, as Markdown"),
        manifest: z => z.string().describe('The WorkflowTemplate as YAML'),
        managers: z =>
          z
            .string()
            .describe('Who owns it, so that it was not applied. Else empty'),
      },
    },
    handler: ctx =>
      plainly(
        ctx.signal,
        'If the WorkflowTemplate was applied already, it stays.',
        async () => {
          const { input } = ctx;
          const cluster = clusterOf(input);
          const manifest = withLabels(
            await findTemplate(ctx.workspacePath, input),
            readLabels(input.labels),
          );
          const { name } = assertTemplate(manifest, input.namespace);
          const problems = await portal.api.lintPipeline(
            cluster,
            { manifest: manifest.object, namespace: input.namespace },
            await asInitiator(portal, ctx),
          );
          ctx.output('problems', problems);
          // One log entry: the task's log does not keep the order of lines with the same time.
          ctx.logger.info(
            [
              `${name}: ${problems.length || 'no'} problems found`,
              ...problems.map(lineOf),
            ].join('\n'),
          );
          assertClean(name, problems, input.failOnWarnings ?? false);
          ctx.output('cluster', cluster);
          ctx.output('namespace', input.namespace);
          ctx.output('name', name);
          ctx.output('manifest', readableYaml(manifest.object));
          ctx.output('url', launchPath(cluster, input.namespace, name));
          const { namespace } = input;
          const access = await readAccess(portal, ctx, { cluster, namespace });
          ctx.output('mayLaunch', access.mayLaunch);
          ctx.output('environmentOwner', access.environmentOwner);
          const what = `the pipeline ${name}`;
          const tools = await checkBasis(ctx, input, what, async () =>
            portal.api.getPipelineForm(
              { cluster, namespace, name },
              await asInitiator(portal, ctx),
            ),
          );
          const managers = tools.join(' and ');
          ctx.output('managers', managers);
          if (managers !== '') {
            ctx.logger.info(`${managers} owns ${name}, so it is not applied`);
            ctx.output('outcome', 'unchanged');
            return;
          }
          const [applied] = await applyManifests(ctx, {
            ...portal,
            cluster,
            request: {
              manifests: [manifest.object],
              namespace,
              // The form began with these edits.
              ...(input.basis && { replaceEdits: true }),
            },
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
  wanted: string,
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
  if (namespace !== undefined && namespace !== wanted)
    throw new InputError(
      `${source}: metadata.namespace is ${namespace}, but the step's namespace is ${wanted}; leave one of them out`,
    );
  return { name };
}

function assertClean(
  name: string,
  problems: readonly LintProblem[],
  strict: boolean,
): void {
  const errors = problems.filter(
    // Requiring several approvers only when the policy asks people can be intended, and nothing silences that warning.
    ({ severity, rule }) =>
      severity === 'error' || (strict && rule !== 'approval-mode'),
  );
  if (errors.length === 0) return;
  throw new InputError(
    `${name} is not applied: ${errors.length} of its ${
      problems.length
    } problems must be corrected first.\n${errors.map(lineOf).join('\n')}`,
  );
}

function lineOf({ severity, path, rule, message }: LintProblem): string {
  const where = path === '' ? '' : `${path}: `;
  return `${severity}: ${where}${message}${rule ? ` (${rule})` : ''}`;
}

function launchPath(cluster: string, namespace: string, name: string): string {
  const pipeline = [cluster, namespace, 'WorkflowTemplate', name].join('/');
  return `/agent-workloads/launch?${new URLSearchParams({ pipeline })}`;
}
