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
      'Removes a pipeline environment with everything in its namespace, including the data of an installed S3 server or database; its workloads are archived first',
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
        bucket: z => z.string().describe('The bucket that it used').optional(),
        dataLoss: z =>
          z
            .string()
            .describe('Which stored data is deleted, and which is kept')
            .optional(),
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
          const reportDataLoss = (sentences: string[] = []): void => {
            if (sentences.length === 0) return;
            ctx.logger.info(sentences.join(' '));
            ctx.output('dataLoss', sentences.join(' '));
          };
          if (ctx.isDryRun) {
            const planned = await options.api.deleteEnvironment(environment, {
              ...(await asInitiator(options, ctx)),
              dryRun: true,
            });
            ctx.logger.info(`Nothing is changed. ${describe(planned)}`);
            reportDataLoss(planned.dataLoss);
            ctx.output('state', planned.state);
            return;
          }
          // A recovered task can't read this any more. A failed read blocks no removal.
          const { bucket, dataLoss } = await ctx.checkpoint({
            key: `storage.${environment.cluster}.${environment.namespace}`,
            fn: async () => {
              const detail = await options.api
                .getEnvironment(environment, await asInitiator(options, ctx))
                .catch(() => undefined);
              return {
                bucket: detail?.bucket ?? '',
                dataLoss: detail?.dataLoss ?? [],
              };
            },
          });
          reportDataLoss(dataLoss);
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
