import { AuthenticationError, InputError } from '@backstage/errors';
import { createTemplateAction } from '@backstage/plugin-scaffolder-node';
import type {
  WorkloadDetail,
  WorkloadRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  asInitiator,
  clusterInput,
  clusterOf,
  plainly,
  poll,
  readable,
  TimedOutError,
  type Pace,
  type People,
  type Portal,
} from '../support';
import { workloadPath } from './launch';
import { examples } from './wait.examples';

const DEFAULT_TIMEOUT = 3600;
const PHASES = ['Suspended', 'Completed', 'Failed'] as const;
type Awaited = (typeof PHASES)[number];

/** The workload ended in a state that the template treats as a failure. */
export class WorkloadFailedError extends Error {
  override readonly name = 'WorkloadFailedError';
}

/** Waits until a workload needs a decision or has ended. */
export const createWaitAction = (options: Portal & People & { pace?: Pace }) =>
  createTemplateAction({
    id: 'agent-workload:wait',
    description:
      'Waits until an AI agent workload needs approval, completes or fails',
    supportsDryRun: true,
    examples,
    schema: {
      input: {
        ...clusterInput,
        namespace: z => z.string().min(1),
        name: z => z.string().min(1).describe("Workload's name"),
        until: z =>
          z
            .array(z.enum(PHASES))
            .min(1)
            .describe(
              'Phases that are waited for; default: all. A workload that is over ends the step in any case',
            )
            .optional(),
        failOn: z =>
          z
            .array(z.enum(PHASES))
            .describe(
              'Phases that fail the step; default: Failed, unless it is waited for',
            )
            .optional(),
        timeout: z =>
          z
            .number()
            .min(1)
            .max(604_800)
            .describe('Seconds to wait at most; default: 3600')
            .optional(),
      },
      output: {
        phase: z => z.string(),
        state: z =>
          z
            .string()
            .describe('The phase, or Rejected when its gate ended the run'),
        shown: z =>
          z.string().describe('The state that the UI shows, e.g. NothingFound'),
        gates: z =>
          z
            .array(z.object({ name: z.string(), deadline: z.string() }))
            .describe('Gates that are waiting for approval'),
        message: z => z.string().describe('Status message of the workload'),
        url: z => z.string().describe("Path of the workload's page"),
      },
    },
    handler: ctx =>
      plainly(
        ctx.signal,
        'The workload keeps running. Follow it on its page.',
        async () => {
          const { input, logger } = ctx;
          const ref: WorkloadRef = {
            cluster: clusterOf(input),
            namespace: input.namespace,
            name: input.name,
          };
          const until: readonly Awaited[] = input.until ?? PHASES;
          const failOn: readonly string[] =
            input.failOn ?? (input.until?.includes('Failed') ? [] : ['Failed']);
          ctx.output('url', workloadPath(ref));
          if (ctx.isDryRun) {
            logger.info(
              `Would wait until ${ref.name} is ${until.join(' or ')}`,
            );
            ctx.output('phase', until[0] ?? 'Completed');
            ctx.output('state', until[0] ?? 'Completed');
            ctx.output('shown', until[0] ?? 'Completed');
            ctx.output('gates', []);
            ctx.output('message', '');
            return;
          }
          const seconds = input.timeout ?? DEFAULT_TIMEOUT;
          let lastStatus = '';
          let shownStatus = 'nothing was heard of it';
          const readWorkload = async () => {
            const workload = await options.api
              .getWorkload(ref, await asInitiator(options, ctx))
              .catch(error => {
                throw explained(error, ref);
              });
            const status = describe(workload);
            if (status !== lastStatus) {
              shownStatus = await readable(options, ctx, status);
              logger.info(shownStatus);
            }
            lastStatus = status;
            return isAwaited(workload, until) ? workload : undefined;
          };
          const workload = await poll(readWorkload, ctx, {
            ...options,
            seconds,
          });
          if (!workload)
            throw new TimedOutError(
              `After ${seconds} seconds ${ref.namespace}/${
                ref.name
              } is not ${until.join(
                ' or ',
              )}: ${shownStatus}. It goes on; see ${workloadPath(ref)}`,
            );
          ctx.output('phase', workload.phase);
          ctx.output('state', workload.state);
          ctx.output('shown', workload.standing ?? workload.state);
          ctx.output(
            'gates',
            workload.gates.map(({ name, deadline }) => ({ name, deadline })),
          );
          ctx.output('message', workload.message ?? '');
          if (failOn.includes(workload.phase))
            throw new WorkloadFailedError(
              await readable(options, ctx, failureOf(workload)),
            );
        },
      ),
  });

function isAwaited(
  { phase, nextAttempt }: WorkloadDetail,
  until: readonly string[],
): boolean {
  if (phase === 'Failed' && nextAttempt !== undefined) return false;
  // The state of an ended workload does not change any more.
  return until.includes(phase) || phase === 'Completed' || phase === 'Failed';
}

function failureOf(workload: WorkloadDetail): string {
  const { state, standing, namespace, name, message } = workload;
  return `${namespace}/${name} is ${standing ?? state}${
    message ? `: ${message}` : ''
  }; see ${workloadPath(workload)}`;
}

function describe(workload: WorkloadDetail) {
  const { name, state, standing, message, progress, gates } = workload;
  const parts = [
    `${name} is ${standing ?? state}`,
    progress && `${progress.done} of ${progress.total} steps are done`,
    gates.length > 0 && `waiting at ${gates.map(gate => gate.name).join(', ')}`,
    message,
  ];
  return parts.filter(Boolean).join(', ');
}

function explained(error: unknown, ref: WorkloadRef): unknown {
  if (!AuthenticationError.is(error)) return error;
  return new InputError(
    `The credentials of the user who started the task have expired, so this step can't keep watching. The workload keeps running; see ${workloadPath(
      ref,
    )}, and use a shorter timeout`,
  );
}
