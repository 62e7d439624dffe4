import { assertError, ConflictError } from '@backstage/errors';
import {
  createTemplateAction,
  type ActionContext,
} from '@backstage/plugin-scaffolder-node';
import {
  PHRASES,
  type EnvironmentRef,
  type EnvironmentTrial,
  type SetupLine,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { escapeMarkdown } from '../approval/escapeMarkdown';
import {
  getInitiatorOptions,
  clusterInput,
  namespaceInput,
  resolveClusterName,
  withReadableErrors,
  poll,
  type Backoff,
  type BackendOptions,
} from '../support';
import type { CatalogOptions } from '../support/displayNames';
import { hasErrorName } from '../support/hasErrorName';
import { examples } from './testEnvironment.examples';
import { ManifestsFailedError } from './outcomes';
import { readAccess } from './readAccess';

/** The backend's caches need a moment to find a new environment. */
const DISCOVERY_SECONDS = 30;
/** The backend ends a trial after ten minutes. */
const TRIAL_SECONDS = 660;
const BACKOFF: Backoff = { initialMs: 500, maxMs: 2_000 };
const RETRY_HINT = 'select **Test this environment** on the environment’s page';

async function runTrial(
  backend: BackendOptions,
  ctx: Pick<ActionContext<{}>, 'getInitiatorCredentials' | 'signal' | 'logger'>,
  ref: EnvironmentRef,
): Promise<EnvironmentTrial> {
  let failure = new Error(
    `Backstage doesn't see the environment ${ref.namespace}. Check namespaceSelector or namespaces of the cluster in app-config, and that you may view it`,
  );
  const start = async () =>
    backend.api
      .startEnvironmentTrial(ref, await getInitiatorOptions(backend, ctx))
      .catch(error => {
        if (hasErrorName(error, 'ServiceUnavailableError')) failure = error;
        else if (!hasErrorName(error, 'NotFoundError')) throw error;
      });
  const patience = { seconds: DISCOVERY_SECONDS, backoff: BACKOFF };
  if (!(await poll(start, ctx, patience))) throw failure;
  ctx.logger.info('The trial run has started. It usually takes a minute.');
  const readEnded = async () => {
    const trial = await backend.api.getEnvironmentTrial(
      ref,
      await getInitiatorOptions(backend, ctx),
    );
    return trial.state === 'Running' ? undefined : trial;
  };
  const trial = await poll(readEnded, ctx, {
    seconds: TRIAL_SECONDS,
    backoff: BACKOFF,
  });
  if (!trial) throw new Error("It didn't end in time");
  const stopped = trial.checks.find(({ reason }) =>
    reason?.startsWith(PHRASES.trialStopped),
  );
  if (stopped) throw new ConflictError(stopped.reason);
  return trial;
}

/** In the order of the report. */
const LABELS = ['Failed', 'Not checked', 'Warning', 'Note', 'Passed'];

function getLabel({ healthy, unchecked, warning, note }: SetupLine): string {
  if (unchecked) return 'Not checked';
  if (!healthy) return 'Failed';
  if (warning) return 'Warning';
  return note ? 'Note' : 'Passed';
}

function formatCheck(check: SetupLine): string {
  const { what, reason = '' } = check;
  const label = getLabel(check);
  if (label === 'Passed') return `- Passed: ${escapeMarkdown(what)}`;
  const cause = escapeMarkdown(reason.replace(/\s+/g, ' '));
  return `- **${label}: ${escapeMarkdown(what)}.** ${cause}`;
}

function formatTrial({ state, checks, network }: EnvironmentTrial): string {
  const rank = (check: SetupLine) => LABELS.indexOf(getLabel(check));
  const lines = [...checks, ...network].sort((a, b) => rank(a) - rank(b));
  const headline =
    state === 'Succeeded'
      ? '**The trial run passed.**'
      : `**The trial run failed.** Fix the cause, and then ${RETRY_HINT}.`;
  return [headline, '', ...lines.map(formatCheck)].join('\n');
}

function describeFailure({ checks, network }: EnvironmentTrial): string {
  const causes = [...checks, ...network]
    .filter(({ healthy }) => !healthy)
    .map(({ what, reason }) => [what, reason].filter(Boolean).join(': '));
  return ['its trial run failed', ...causes].join('. ');
}

/** Runs an environment's trial. By default it doesn't fail the task, because the environment exists either way. */
export const createTestEnvironmentAction = (
  backend: BackendOptions & Partial<CatalogOptions>,
) =>
  createTemplateAction({
    id: 'agent-workload:environment:test',
    description:
      "Tests a pipeline environment's services and network rules with a trial run, and reports the result. By default, a failed trial doesn't fail the task.",
    examples,
    schema: {
      input: {
        ...clusterInput,
        namespace: namespaceInput('The namespace of the environment to test.'),
        mustPass: z =>
          z
            .boolean()
            .describe(
              "If true, the step fails if the trial run fails or can't be run, unless an emergency stop prevents it. Default: `false`.",
            )
            .optional(),
      },
      output: {
        passed: z =>
          z
            .boolean()
            .describe(
              "True if the trial run passed. False if it failed or couldn't be run.",
            ),
        mayLaunch: z =>
          z
            .boolean()
            .describe(
              'False if the user lacks permission to launch runs in the environment. True if they have it, or if it could not be checked.',
            ),
        environmentOwner: z =>
          z
            .string()
            .describe(
              "The display name of the environment's owner, escaped for Markdown. If the owner is unknown, it is `your platform team`.",
            ),
        mayAddPipeline: z =>
          z
            .boolean()
            .describe(
              'False if the user lacks permission to add a pipeline to the environment. True if they have it, or if it could not be checked.',
            ),
        report: z =>
          z
            .string()
            .describe('A Markdown report with the result of each check.'),
      },
    },
    handler: ctx =>
      withReadableErrors(
        ctx.signal,
        'The environment stays as it is.',
        async () => {
          const ref = {
            cluster: resolveClusterName(ctx.input),
            namespace: ctx.input.namespace,
          };
          let problem: string | undefined;
          try {
            const trial = await runTrial(backend, ctx, ref);
            for (const { what, reason } of [...trial.checks, ...trial.network])
              if (reason) ctx.logger.warn(`${what}: ${reason}`);
            ctx.output('passed', trial.state === 'Succeeded');
            ctx.output('report', formatTrial(trial));
            if (trial.state !== 'Succeeded') problem = describeFailure(trial);
          } catch (error) {
            ctx.signal?.throwIfAborted();
            assertError(error);
            // A stop refuses the trial, but must not hold up an update: that is when a leaked key is replaced.
            const isStopped = hasErrorName(error, 'ConflictError');
            if (!isStopped) problem = `it wasn't tested: ${error.message}`;
            ctx.logger.warn(
              isStopped && ctx.input.mustPass
                ? `${PHRASES.notTested}${error.message}`
                : `The environment wasn't tested: ${error.message}`,
            );
            ctx.output('passed', false);
            ctx.output(
              'report',
              `**The environment wasn't tested.** ${escapeMarkdown(
                error.message,
              )}\n\nTo try again, ${RETRY_HINT}.`,
            );
          }
          if (problem && ctx.input.mustPass)
            throw new ManifestsFailedError(
              `The environment was applied, but ${problem}`,
            );
          const access = await readAccess(backend, ctx, ref);
          ctx.output('mayAddPipeline', access.mayAddPipeline);
          ctx.output('mayLaunch', access.mayLaunch);
          ctx.output('environmentOwner', access.environmentOwner);
        },
      ),
  });
