import { NotFoundError, assertError } from '@backstage/errors';
import {
  createTemplateAction,
  type ActionContext,
} from '@backstage/plugin-scaffolder-node';
import type {
  EnvironmentRef,
  EnvironmentTrial,
  SetupLine,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { markdownText } from '../approval/markdownText';
import {
  asInitiator,
  clusterInput,
  clusterOf,
  plainly,
  poll,
  type Pace,
  type Portal,
} from '../support';
import type { People } from '../support/people';
import { examples } from './testEnvironment.examples';
import { readAccess } from './readAccess';

/** The backend's caches need a moment to find a new environment. */
const DISCOVERY_SECONDS = 30;
/** The backend ends a trial after ten minutes. */
const TRIAL_SECONDS = 660;
const PACE: Pace = { first: 500, most: 2_000 };
const REPEAT = 'select **Test this environment** on the environment’s page';

async function runTrial(
  portal: Portal,
  ctx: Pick<ActionContext<{}>, 'getInitiatorCredentials' | 'signal' | 'logger'>,
  ref: EnvironmentRef,
): Promise<EnvironmentTrial> {
  const start = async () =>
    portal.api
      .startEnvironmentTrial(ref, await asInitiator(portal, ctx))
      .catch(error => {
        if (NotFoundError.is(error)) return undefined;
        throw error;
      });
  if (!(await poll(start, ctx, { seconds: DISCOVERY_SECONDS, pace: PACE })))
    throw new Error(
      `Backstage doesn't see the environment ${ref.namespace}. Check namespaceSelector or namespaces of the cluster in app-config, and that you may view it`,
    );
  ctx.logger.info('The trial run has started. It usually takes a minute.');
  const readEnded = async () => {
    const trial = await portal.api.getEnvironmentTrial(
      ref,
      await asInitiator(portal, ctx),
    );
    return trial.state === 'Running' ? undefined : trial;
  };
  const trial = await poll(readEnded, ctx, {
    seconds: TRIAL_SECONDS,
    pace: PACE,
  });
  if (!trial) throw new Error("It didn't end in time");
  return trial;
}

function formatLine({ what, healthy, warning, reason }: SetupLine): string {
  if (healthy && !warning) return `- Passed: ${markdownText(what)}`;
  const label = healthy ? 'Warning' : 'Failed';
  const cause = markdownText((reason ?? '').replace(/\s+/g, ' '));
  return `- **${label}: ${markdownText(what)}.** ${cause}`;
}

function formatTrial({ state, checks, network }: EnvironmentTrial): string {
  const rank = ({ healthy, warning }: SetupLine) =>
    Number(healthy) + Number(healthy && !warning);
  const lines = [...checks, ...network].sort((a, b) => rank(a) - rank(b));
  const headline =
    state === 'Succeeded'
      ? '**The trial run passed.**'
      : `**The trial run failed.** Fix the cause, and then ${REPEAT}.`;
  return [headline, '', ...lines.map(formatLine)].join('\n');
}

/** Runs an environment's trial. It never fails the task, because the environment exists either way. */
export const createTestEnvironmentAction = (portal: Portal & Partial<People>) =>
  createTemplateAction({
    id: 'agent-workload:environment:test',
    description:
      "Tests a pipeline environment with a trial run, and reports the result. A failed trial doesn't fail the task",
    examples,
    schema: {
      input: {
        ...clusterInput,
        namespace: z =>
          z.string().min(1).max(63).describe("The environment's namespace"),
      },
      output: {
        passed: z => z.boolean().describe('Whether the trial run passed'),
        mayLaunch: z =>
          z
            .boolean()
            .describe('False if the user may not launch in the environment'),
        environmentOwner: z =>
          z
            .string()
            .describe("The name of the environment's owner, as Markdown"),
        mayAddPipeline: z =>
          z
            .boolean()
            .describe('False if the user may not add a pipeline to it'),
        report: z =>
          z.string().describe('The result of each check, as Markdown'),
      },
    },
    handler: ctx =>
      plainly(ctx.signal, 'The environment stays as it is.', async () => {
        const ref = {
          cluster: clusterOf(ctx.input),
          namespace: ctx.input.namespace,
        };
        try {
          const trial = await runTrial(portal, ctx, ref);
          for (const { what, reason } of [...trial.checks, ...trial.network])
            if (reason) ctx.logger.warn(`${what}: ${reason}`);
          ctx.output('passed', trial.state === 'Succeeded');
          ctx.output('report', formatTrial(trial));
        } catch (error) {
          ctx.signal?.throwIfAborted();
          assertError(error);
          ctx.logger.warn(`The environment wasn't tested: ${error.message}`);
          ctx.output('passed', false);
          ctx.output(
            'report',
            `**The environment wasn't tested.** ${markdownText(
              error.message,
            )}\n\nTo try again, ${REPEAT}.`,
          );
        }
        const access = await readAccess(portal, ctx, ref);
        ctx.output('mayAddPipeline', access.mayAddPipeline);
        ctx.output('mayLaunch', access.mayLaunch);
        ctx.output('environmentOwner', access.environmentOwner);
      }),
  });
