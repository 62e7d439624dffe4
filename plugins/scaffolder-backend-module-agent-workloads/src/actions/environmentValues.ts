import { InputError } from '@backstage/errors';
import { createTemplateAction } from '@backstage/plugin-scaffolder-node';
import type { JsonObject } from '@backstage/types';
import {
  completeEnvironmentValues,
  listValueProblems,
  type EnvironmentValues,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { markdownText } from '../approval/markdownText';
import {
  chooseNetwork,
  withoutReplacedLists,
} from '../environment/chooseNetwork';
import { chooseServices, withoutEmpty } from '../environment/chooseServices';
import {
  assertSamePipeline,
  assertStays,
  readPresent,
  withPresent,
} from '../environment/presentEnvironment';
import type { SharedServices } from '../environment/sharedServices';
import { clusterOf, plainly, type Portal } from '../support';
import { NEW } from './checkBasis';
import { examples } from './environmentValues.examples';

function completeOrThrow(given: JsonObject): EnvironmentValues {
  const completed = completeEnvironmentValues(given);
  if ('values' in completed) return completed.values;
  throw new InputError(
    `These values are not valid for an environment. ${completed.problems.join(
      '. ',
    )}`,
  );
}

/** Makes the values for the skeleton of an environment from the user's answers and the shared services. */
export const createEnvironmentValuesAction = (
  options: Portal & { shared: SharedServices },
) =>
  createTemplateAction({
    id: 'agent-workload:environment:values',
    description:
      'Completes and checks the values of a pipeline environment, with the services that the platform shares in its cluster',
    supportsDryRun: true,
    examples,
    schema: {
      input: {
        cluster: z =>
          z.string().min(1).describe('Name of the cluster in app-config.yaml'),
        values: z =>
          z
            .record(z.unknown())
            .describe('The form values. Optional ones may be empty'),
        services: z => {
          const source = z.enum(['shared', 'bring', 'install', 'none']);
          return z
            .object({
              s3: source.optional(),
              postgres: source.optional(),
              browserless: source.optional(),
              litellm: source.optional(),
            })
            .describe(
              'Where each service comes from: shared by the platform, your own (with its URL in values), installed, or none. Default: bring',
            )
            .optional();
        },
        basis: z =>
          z
            .string()
            .describe(
              "If set, existing settings that the form doesn't show are kept. The version that the user saw in the form, or empty for API clients, which can't change the owner or where files and checkpoints are stored",
            )
            .optional(),
      },
      output: {
        values: z => z.record(z.unknown()).describe('For fetch:template'),
        warnings: z =>
          z
            .array(z.string())
            .describe(
              'What the network rules would block or leave open, and unknown values in app-config, as Markdown',
            ),
        basis: z =>
          z
            .string()
            .describe('For kubernetes:apply, if basis is set')
            .optional(),
      },
    },
    handler: ctx =>
      plainly(ctx.signal, 'Nothing was changed.', async () => {
        const cluster = clusterOf(ctx.input);
        const { services: sources = {}, basis } = ctx.input;
        const given = withoutEmpty(ctx.input.values as JsonObject);
        const place = { cluster, namespace: String(given.namespace) };
        const present =
          basis === undefined
            ? undefined
            : await readPresent(options, ctx, place).catch(error => {
                // A pull request needs no account. Whoever applies is refused by the next step.
                if (!InputError.is(error)) throw error;
                ctx.logger.warn(
                  `${error.message}. So the manifests have only what you answered`,
                );
                return undefined;
              });
        if (present) assertSamePipeline(given, present);
        const shared = options.shared.get(cluster);
        const chosen = chooseServices({
          cluster,
          answers: present ? withPresent(given, present) : given,
          sources,
          shared: withoutReplacedLists(shared, given, present),
        });
        const network = await chooseNetwork(options, ctx, {
          values: completeOrThrow(chosen),
          wantsStrictRules: given.networkRules === 'strict',
          present,
        });
        const values = completeOrThrow({ ...chosen, ...network.values });
        const warnings = [
          ...listValueProblems(shared ?? {}).map(
            problem =>
              `In agentWorkloads.provisioning.sharedServices, ${problem}`,
          ),
          ...network.warnings,
        ];
        for (const warning of warnings) ctx.logger.warn(warning);
        ctx.output('warnings', warnings.map(markdownText));
        if (present && !basis) assertStays(values, present);
        if (basis !== undefined)
          ctx.output('basis', basis || (present?.basis ?? NEW));
        ctx.logger.info(
          `Environment ${values.namespace} in ${cluster}: artifacts in bucket ${
            values.bucket
          } at ${values.s3Endpoint}, checkpoints at ${
            values.postgresDsn || 'none'
          }, browser ${values.browserlessUrl || 'none'}, models ${
            values.litellmUrl || 'none'
          }`,
        );
        ctx.output('values', { ...values });
      }),
  });
