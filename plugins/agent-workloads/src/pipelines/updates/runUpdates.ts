import pLimit from 'p-limit';
import { PHRASES } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { splitAnswers, type ValueAnswers } from '../../fields/valueAnswers';
import { asError, isOutcomeUnknown } from '../../shared/format/errors';
import type { Text } from '../../shared/hooks/useText';
import { CONCURRENCY } from './concurrency';
import { readForm, toEnvironmentKey } from './loadTargets';
import { retryAtRateLimit } from './retryAtRateLimit';
import type { UpdateClients } from './useUpdateClients';
import type { Update } from './planUpdates';
import { submitTask } from '../../tasks/submitTask';
import { waitForTask } from './waitForTask';

type Submit = UpdateClients['scaffolder']['scaffold'];
type TaskRequest = Parameters<Submit>[0];

export interface RunOptions extends UpdateClients {
  t: Text;
  answers: ValueAnswers;
  /** No task starts after this aborts. Those that have started go on. */
  signal?: AbortSignal;
  /** The keys of updates that failed before. They go last, so that they can't hold up the others for good. */
  failedBefore?: ReadonlySet<string>;
  onChange(update: Update): void;
}

/** Backstage's task broker can miss a task that arrives while it claims another. That task then waits for the next one. */
const SUBMIT_INTERVAL_MS = 1_000;

/** Wraps the client, so that it submits tasks one after the other, with a pause. */
function spaceOutTasks(scaffolder: UpdateClients['scaffolder']): Submit {
  let turn: Promise<unknown> = Promise.resolve();
  return request => {
    const submitted = turn.then(() => submitTask(scaffolder, request));
    turn = submitted
      .catch(() => {})
      .then(
        () => new Promise(resolve => setTimeout(resolve, SUBMIT_INTERVAL_MS)),
      );
    return submitted;
  };
}

/** Submits a target's form as the review saw it. The task refuses it if anything has changed since. */
async function runUpdate(
  options: RunOptions,
  update: Update,
  submit: Submit,
): Promise<Update> {
  const { t, answers, onChange } = options;
  const { form } = update;
  if (!form) return update;
  let running: Update = { ...update, state: 'running' };
  onChange(running);
  try {
    const ids = splitAnswers(form.questions ?? [], answers);
    const current = ids.platformValues
      ? await readForm(options, update, ids.platformValues)
      : form;
    const values = {
      ...current.answers,
      ...ids,
      basis: form.basis,
      delivery: form.pullRequest ? 'pullRequest' : 'apply',
      unattended: true,
    };
    const { taskId } = await submit({
      templateRef: form.template,
      values: values as TaskRequest['values'],
    });
    running = { ...running, taskId };
    onChange(running);
    const { status, error, output, log } = await waitForTask(options, taskId);
    const [openUrl] = readNotes(log, PHRASES.proposed);
    if (status === 'completed' && openUrl)
      return {
        ...running,
        state: 'proposed',
        reason: t('updates.alreadyProposed'),
        pullRequestUrl: openUrl.trim(),
      };
    if (status === 'completed' && form.pullRequest)
      return output?.pullRequestUrl
        ? {
            ...running,
            state: 'proposed',
            pullRequestUrl: String(output.pullRequestUrl),
          }
        : {
            ...running,
            state: 'skipped',
            reason: t('updates.skips.inRepository'),
          };
    if (status === 'completed')
      return {
        ...running,
        state:
          readNotes(log, PHRASES.notTested).length > 0 ? 'untested' : 'updated',
        reason: formatProblems(output?.problems),
        notes: [PHRASES.notTested, PHRASES.kept].flatMap(phrase =>
          readNotes(log, phrase),
        ),
      };
    const reason =
      error?.message ??
      t(`updates.skips.${status === 'cancelled' ? status : 'unknown'}`);
    return {
      ...running,
      state: error?.name === 'ConflictError' ? 'skipped' : 'failed',
      reason,
    };
  } catch (error) {
    // A task goes on even if the page can't follow it.
    if (running.taskId || isOutcomeUnknown(error))
      return { ...running, state: 'unknown', reason: t('updates.skips.lost') };
    const { message } = asError(error);
    // The scaffolder's client has only the text of the response.
    const [, errors] =
      /^Backend request failed, 400 [^{]*(.*)/s.exec(message) ?? [];
    return errors === undefined
      ? { ...running, state: 'failed', reason: message }
      : {
          ...running,
          state: 'skipped',
          reason: t('updates.skips.invalid', {
            reason: formatSchemaErrors(errors),
          }),
        };
  }
}

/** What an updated environment still needs, such as a Secret that it has kept. */
function formatProblems(problems: unknown): string | undefined {
  return (
    (Array.isArray(problems) &&
      problems.map(({ reason }) => reason).join('\n')) ||
    undefined
  );
}

/** The log entries that start with a phrase, after their level. Unlike an output, every copy of a template has them. */
function readNotes(log: readonly string[], phrase: string): string[] {
  const pattern = new RegExp(`^(?:\\S+ )?${phrase}(.*)`);
  return [...new Set(log.flatMap(entry => pattern.exec(entry)?.[1] ?? []))];
}

const hasSucceeded = ({ state }: Update) =>
  ['updated', 'untested', 'proposed'].includes(state);

function formatSchemaErrors(body: string): string {
  try {
    const { errors }: { errors: Array<{ stack: string }> } = JSON.parse(body);
    return errors
      .map(({ stack }) => stack.replace(/^instance\.?/, '').trim())
      .join('; ');
  } catch {
    return body;
  }
}

/**
 * Runs the planned updates, and starts no more after the first failure. Each cluster has its own config, so in each one
 * an environment must succeed alone before the others follow.
 */
export async function runUpdates(
  options: RunOptions,
  updates: readonly Update[],
): Promise<void> {
  const { t, signal, failedBefore, onChange } = options;
  const submit = spaceOutTasks(options.scaffolder);
  let hasFailed = false;
  /** Updates an environment, and then its pipelines. Returns whether the first of them was updated. */
  const runGroup = async (group: readonly Update[]): Promise<boolean> => {
    const results: Update[] = [];
    for (const update of group) {
      if (hasFailed || signal?.aborted) break;
      const isWaiting = results.some(
        result => !result.pipeline && !hasSucceeded(result),
      );
      const result: Update = isWaiting
        ? {
            ...update,
            state: 'skipped',
            reason: t('updates.skips.environment'),
          }
        : await retryAtRateLimit(options, update, () =>
            runUpdate(options, update, submit),
          );
      if (['failed', 'unknown'].includes(result.state)) hasFailed = true;
      results.push(result);
      onChange(result);
    }
    return results.slice(0, 1).some(hasSucceeded);
  };
  // Only an environment that Backstage applies has a trial run, so one of those goes first.
  const rank = (group: readonly Update[]) =>
    group.some(({ key }) => failedBefore?.has(key))
      ? 2
      : Number(
          group.every(({ pipeline, form }) => pipeline ?? form?.pullRequest),
        );
  const ready = updates.filter(({ state }) => state === 'ready');
  const groups = [...Map.groupBy(ready, toEnvironmentKey).values()].sort(
    (a, b) => rank(a) - rank(b),
  );
  for (const queue of Map.groupBy(
    groups,
    group => `${group[0]?.cluster} ${rank(group) === 2}`,
  ).values()) {
    let first = queue.shift();
    while (first && !(await runGroup(first))) first = queue.shift();
    await pLimit(CONCURRENCY).map(queue, group => runGroup(group));
  }
}
