import { ConflictError, InputError } from '@backstage/errors';
import { createTemplateAction } from '@backstage/plugin-scaffolder-node';
import type { JsonObject, JsonValue } from '@backstage/types';
import {
  completeEnvironmentValues,
  listValueProblems,
  shortDigest,
  type EnvironmentValues,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { escapeMarkdown } from '../approval/escapeMarkdown';
import { buildPlatformRecord } from '../environment/buildPlatformRecord';
import { chooseNetwork, listReplacedLists } from '../environment/chooseNetwork';
import { chooseSecretsBeforeGate } from '../environment/chooseSecretsBeforeGate';
import { chooseServices, withoutEmpty } from '../environment/chooseServices';
import {
  assertSamePipeline,
  assertSameOwnerAndStorage,
  describeUndecided,
  readExistingEnvironment,
  withExistingValues,
} from '../environment/existingEnvironment';
import type { SharedServices } from '../environment/sharedServices';
import type { GitProvider } from '../gitops/resolveRepository';
import {
  resolveClusterName,
  withReadableErrors,
  type BackendOptions,
} from '../support';
import { hasErrorName } from '../support/hasErrorName';
import { readTemplateVersion } from '../support/readTemplateVersion';
import { assertNoReviewNeeded, NEW_BASIS } from './checkBasis';
import { examples } from './environmentValues.examples';

function completeOrThrow(formValues: JsonObject): EnvironmentValues {
  const completed = completeEnvironmentValues(formValues);
  if ('values' in completed) return completed.values;
  throw new InputError(
    `These values are not valid for an environment. ${completed.problems.join(
      '. ',
    )}`,
  );
}

/** A Job is immutable, so another version of the template needs another name for it. */
function withVersion(
  values: EnvironmentValues,
  templateVersion = values.templateVersion,
): EnvironmentValues {
  if (templateVersion === values.templateVersion) return values;
  const prepareRevision = shortDigest(values.prepareRevision + templateVersion);
  return { ...values, templateVersion, prepareRevision };
}

/** Builds the values for an environment's skeleton from the form values and the shared services. */
export const createEnvironmentValuesAction = (
  options: BackendOptions & {
    shared: SharedServices;
    getDefaultApprovers?(): string[];
    getGitProvider?(repoUrl: string): GitProvider;
  },
) =>
  createTemplateAction({
    id: 'agent-workload:environment:values',
    description:
      "Builds the values for rendering a pipeline environment's manifests. Combines the form values with the platform's shared services and the defaults, and validates the result. Changes nothing in the cluster.",
    supportsDryRun: true,
    examples,
    schema: {
      input: {
        cluster: z =>
          z
            .string()
            .min(1)
            .describe(
              "The name of the environment's cluster, as listed in `agentWorkloads.clusters` in app-config.",
            ),
        values: z =>
          z
            .record(z.unknown())
            .describe(
              "The environment's settings from the form, such as `namespace`, `title`, `owner` and `bucket`. Empty values are treated as unset.",
            ),
        readSecrets: z =>
          z
            .array(z.string())
            .describe(
              "The names of the Secrets that pipelines may use before a gate, besides those of the environment's services. Their tokens must not be able to act. With `basis`, the step fails if this adds a Secret that a pipeline keeps behind its gate, or removes one that a pipeline uses before it. Default: those that the environment already has.",
            )
            .optional(),
        services: z => {
          const source = z.enum(['shared', 'bring', 'install', 'none']);
          return z
            .object({
              s3: source
                .describe(
                  'Which S3 server stores artifacts: that of the platform (`shared`), your own at `values.s3Endpoint` (`bring`), or a new one in the environment (`install`). Default: `bring`.',
                )
                .optional(),
              postgres: source
                .describe(
                  'Which PostgreSQL database agents save their progress in: that of the platform (`shared`), your own at `values.postgresDsn` (`bring`), a new one in the environment (`install`), or `none` if the pipeline needs none. Default: `bring`.',
                )
                .optional(),
              browserless: source
                .describe(
                  'Which headless browser agents use to visit websites: that of the platform (`shared`), your own at `values.browserlessUrl` (`bring`), a new one in the environment (`install`), or `none` if the pipeline needs none. Default: `bring`.',
                )
                .optional(),
              litellm: source
                .describe(
                  'Which LiteLLM gateway agents call language models through: that of the platform (`shared`), your own at `values.litellmUrl` (`bring`), a new one in the environment (`install`), or `none` if the pipeline needs none. Default: `bring`.',
                )
                .optional(),
            })
            .describe(
              "Where the environment gets its S3 storage (`s3`), database (`postgres`), headless browser (`browserless`) and model gateway (`litellm`). For each, `shared` uses the platform's, `bring` uses your own at the address in `values`, `install` installs it in the environment, and `none` omits it. The step fails if you choose `shared` for a service that the platform doesn't share, or `none` for one that the environment needs.",
            )
            .optional();
        },
        basis: z =>
          z
            .string()
            .describe(
              "Identifies the version of the environment that the user reviewed, so that concurrent changes are detected. Pass the value of the form field `AgentWorkloadChanges`. If set, an existing environment keeps the settings that the form doesn't show. API clients can pass an empty string, but the step then fails if it would change the owner, bucket, S3 endpoint or database.",
            )
            .optional(),
        platformValues: z =>
          z
            .array(z.string())
            .describe(
              "The IDs of those questions in an existing environment's form whose values came from the platform. They are replaced with the platform's current values.",
            )
            .optional(),
        teamValues: z =>
          z
            .array(z.string())
            .describe(
              "The IDs of those questions in an existing environment's form whose values are the team's own. They stay, and aren't asked about again. A value without an answer stays too, with a warning.",
            )
            .optional(),
        unattended: z =>
          z
            .boolean()
            .describe(
              "If true, nobody has reviewed this environment's form, as with **Update all**. The step then fails with a `ConflictError` if the change needs a review, for example because it moves data. Default: `false`.",
            )
            .optional(),
        repoUrl: z =>
          z
            .string()
            .describe(
              'The repository that the template will create for the manifests, if it does. The step fails unless its host is a GitHub or GitLab host in `integrations`.',
            )
            .optional(),
      },
      output: {
        publishTo: z =>
          z
            .enum(['github', 'gitlab'])
            .describe(
              "Which host's action must create the repository. Only returned if the input `repoUrl` is set.",
            )
            .optional(),
        emptySecrets: z =>
          z
            .array(z.string())
            .describe(
              'The Secrets that an existing environment has manifests without values for. Pass them as `keepEmptySecrets` to `kubernetes:manifests:show`.',
            ),
        undecided: z =>
          z
            .array(z.string())
            .describe(
              'Warnings, escaped for Markdown, about values that stay although they may be old ones of the platform. They are also in `warnings`.',
            ),
        values: z =>
          z
            .record(z.unknown())
            .describe(
              "The environment's validated settings, with defaults and the addresses of shared services filled in. Pass them as `values` to the `fetch:template` step that renders its Kubernetes manifests.",
            ),
        warnings: z =>
          z
            .array(z.string())
            .describe(
              "Warnings, escaped for Markdown, about traffic that the environment's NetworkPolicies would block or leave open, and about problems in `agentWorkloads.provisioning.sharedServices` in app-config.",
            ),
        basis: z =>
          z
            .string()
            .describe(
              'Identifies the version of the environment that the change is based on. Pass it as `basis` to `kubernetes:apply`, which then fails if somebody has changed the environment in the meantime. Only returned if the input `basis` is set.',
            )
            .optional(),
      },
    },
    handler: ctx =>
      withReadableErrors(ctx.signal, 'Nothing was changed.', async () => {
        const version = readTemplateVersion(ctx);
        const cluster = resolveClusterName(ctx.input);
        const {
          services: sources = {},
          basis,
          readSecrets,
          platformValues,
          teamValues = [],
          unattended,
        } = ctx.input;
        const publishTo =
          ctx.input.repoUrl && options.getGitProvider?.(ctx.input.repoUrl);
        if (publishTo) ctx.output('publishTo', publishTo);
        const formValues = withoutEmpty(ctx.input.values as JsonObject);
        const environmentRef = {
          cluster,
          namespace: String(formValues.namespace),
          ...(platformValues && { platformValues }),
        };
        const existing =
          basis === undefined
            ? undefined
            : await readExistingEnvironment(options, ctx, environmentRef).catch(
                error => {
                  // Opening a pull request needs no cluster access. If the template applies the manifests, that step
                  // refuses.
                  if (!hasErrorName(error, 'InputError')) throw error;
                  ctx.logger.warn(
                    `${error.message}. So the manifests have only what you answered`,
                  );
                  return undefined;
                },
              );
        if (existing) assertSamePipeline(formValues, existing);
        // An API client sees no preview, so it only clears the list on purpose.
        if (!basis && ctx.input.values.launchers === undefined)
          formValues.launchers = existing?.answers.launchers as JsonValue;
        ctx.output('emptySecrets', existing?.emptySecrets ?? []);
        const questions = (existing?.questions ?? []).filter(
          ({ id }) => !teamValues.includes(id),
        );
        const undecided = questions.map(describeUndecided);
        if (unattended)
          assertNoReviewNeeded(existing?.needsReview ?? undecided);
        const shared = options.shared.get(cluster) ?? {};
        formValues.approvers ??=
          shared.approvers ?? options.getDefaultApprovers?.() ?? [];
        const own = withoutEmpty(
          existing ? withExistingValues(formValues, existing) : formValues,
        );
        const replacedLists = listReplacedLists(formValues, existing);
        const chosen = chooseServices({
          cluster,
          answers: own,
          sources,
          shared: Object.fromEntries(
            Object.entries(shared).filter(
              ([name]) => !replacedLists.includes(name),
            ),
          ),
        });
        const completed = completeOrThrow(chosen);
        if (readSecrets)
          chosen.secretsBeforeGate = chooseSecretsBeforeGate(
            completed.secretsBeforeGate ?? '',
            readSecrets,
            existing,
          );
        const network = await chooseNetwork(options, ctx, {
          values: completed,
          wantsStrictRules: formValues.networkRules === 'strict',
          existing,
        });
        const values = completeOrThrow({ ...chosen, ...network.values });
        const warnings = [
          ...listValueProblems(shared).map(
            problem =>
              `In agentWorkloads.provisioning.sharedServices, ${problem}`,
          ),
          ...network.warnings,
          ...undecided,
        ];
        for (const warning of warnings) ctx.logger.warn(warning);
        ctx.output('warnings', warnings.map(escapeMarkdown));
        ctx.output('undecided', undecided.map(escapeMarkdown));
        if (existing && unattended)
          assertSameOwnerAndStorage(values, existing, ConflictError);
        if (existing && !basis) assertSameOwnerAndStorage(values, existing);
        if (basis !== undefined)
          ctx.output('basis', basis || (existing?.basis ?? NEW_BASIS));
        ctx.logger.info(
          `Environment ${values.namespace} in ${cluster}: artifacts in bucket ${
            values.bucket
          } at ${values.s3Endpoint}, checkpoints at ${
            values.postgresDsn || 'none'
          }, browser ${values.browserlessUrl || 'none'}, models ${
            values.litellmUrl || 'none'
          }`,
        );
        const platformRecord = buildPlatformRecord({
          values,
          own,
          sources,
          shared,
          replacedLists,
          undecided: questions.map(({ name }) => name),
          template: ctx.templateInfo?.entityRef,
        });
        ctx.output('values', {
          ...withVersion(values, version),
          platformRecord,
        });
      }),
  });
