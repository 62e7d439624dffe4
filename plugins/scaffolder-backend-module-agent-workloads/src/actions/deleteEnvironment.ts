import { InputError, NotFoundError } from '@backstage/errors';
import { createTemplateAction } from '@backstage/plugin-scaffolder-node';
import type { EnvironmentRemoval } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  asInitiator,
  clusterInput,
  clusterOf,
  plainly,
  poll,
  TimedOutError,
  type Pace,
  type Portal,
} from '../support';
import { examples } from './deleteEnvironment.examples';
import { nameOfObject } from './outcomes';

const DEFAULT_TIMEOUT = 600;

/** Deletes an environment and waits until nothing of it is left. */
export const createDeleteEnvironmentAction = (
  options: Portal & { pace?: Pace },
) =>
  createTemplateAction({
    id: 'agent-workload:environment:delete',
    description:
      'Removes a pipeline environment with everything in its namespace; its workloads are archived first',
    supportsDryRun: true,
    examples,
    schema: {
      input: {
        ...clusterInput,
        namespace: z => z.string().min(1).max(63),
        confirmation: z =>
          z
            .string()
            .describe('The namespace as the user typed it. Must match')
            .optional(),
        timeout: z =>
          z
            .number()
            .min(1)
            .max(86_400)
            .describe('Seconds to wait until nothing is left; default: 600')
            .optional(),
      },
      output: {
        cluster: z => z.string(),
        namespace: z => z.string(),
        state: z => z.string().describe('Removed, or Planned in a dry run'),
        bucket: z => z.string().describe('Its files stay').optional(),
      },
    },
    handler: ctx =>
      plainly(
        ctx.signal,
        'What is deleted stays deleted, and the environment stays closed to launches; start the task again to continue, or set the environment up again to open it.',
        async () => {
          const { input } = ctx;
          const { namespace, confirmation = namespace } = input;
          if (confirmation.trim() !== namespace)
            throw new InputError(
              `Nothing was removed: you typed "${confirmation}", but the namespace is "${namespace}". Start over, and type its name`,
            );
          const environment = {
            cluster: clusterOf(input),
            namespace,
          };
          ctx.output('cluster', environment.cluster);
          ctx.output('namespace', environment.namespace);
          if (ctx.isDryRun) {
            const planned = await options.api.deleteEnvironment(environment, {
              ...(await asInitiator(options, ctx)),
              dryRun: true,
            });
            ctx.logger.info(`Nothing is changed. ${describe(planned)}`);
            ctx.output('state', planned.state);
            return;
          }
          // Afterwards, nobody knows it. The removal matters more than its name.
          const { bucket } = await options.api
            .getEnvironment(environment, await asInitiator(options, ctx))
            .catch((): { bucket?: string } => ({}));
          if (bucket) ctx.output('bucket', bucket);
          await ctx.checkpoint({
            key: `removed.${environment.cluster}.${environment.namespace}`,
            fn: async () => {
              const seconds = input.timeout ?? DEFAULT_TIMEOUT;
              let lastStatus = '';
              let isKnown = false;
              const continueRemoval = async () => {
                const removal = await options.api
                  .deleteEnvironment(
                    environment,
                    await asInitiator(options, ctx),
                  )
                  .catch((error): EnvironmentRemoval => {
                    if (isKnown && NotFoundError.is(error))
                      return { state: 'Removed', remaining: [] };
                    throw error;
                  });
                isKnown = true;
                const status = describe(removal);
                if (status !== lastStatus) ctx.logger.info(status);
                lastStatus = status;
                return removal.state === 'Removed' ? removal : undefined;
              };
              const removed = await poll(continueRemoval, ctx, {
                ...options,
                seconds,
              });
              if (!removed)
                throw new TimedOutError(
                  `After ${seconds} seconds ${environment.namespace} is not removed from ${environment.cluster}. ${lastStatus}. Start the task again to continue, or look at what remains`,
                );
            },
          });
          ctx.output('state', 'Removed');
        },
      ),
  });

function describe({ state, message, remaining }: EnvironmentRemoval): string {
  const parts = [
    state,
    message,
    remaining.length > 0 &&
      `${state === 'Planned' ? 'that is' : 'still there'}: ${remaining
        .map(nameOfObject)
        .join(', ')}`,
  ];
  return parts.filter(Boolean).join('; ');
}
