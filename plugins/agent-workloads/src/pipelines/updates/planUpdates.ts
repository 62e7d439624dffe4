import type {
  OutdatedReason,
  ValueQuestion,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { type ValueAnswers, toQuestionKey } from '../../fields/valueAnswers';
import { formatOutdatedReason } from '../../shared/format/outdated';
import type { Text } from '../../shared/hooks/useText';
import {
  type LoadedTargets,
  type Target,
  toEnvironmentKey,
} from './loadTargets';

export type UpdateState =
  | 'ready'
  | 'running'
  | 'updated'
  | 'untested'
  | 'proposed'
  | 'skipped'
  | 'unknown'
  | 'failed';

export interface Update extends Target {
  state: UpdateState;
  /** Why it was skipped or has failed, or what it still needs after the update. */
  reason?: string;
  /** What an update has left in place or untested. */
  notes?: string[];
  taskId?: string;
  pullRequestUrl?: string;
  /** When it continues, while it waits for the Git host's rate limit. */
  retryAt?: string;
}

/** One line of the review, with the updates that it applies to. */
export interface PlannedChange {
  text: string;
  updates: Update[];
}

const listQuestions = ({ form }: Target) => form?.questions ?? [];

function findSkipReason(
  t: Text,
  target: Target,
  oldTemplates: readonly string[],
  answers: ValueAnswers,
): string | undefined {
  const { form, problem = '' } = target;
  if (!form) return t('updates.skips.unreadable', { reason: problem });
  if (oldTemplates.includes(form.template))
    return t('updates.oldTemplate', { template: form.template });
  if (form.needsReview) return form.needsReview.join('. ');
  if (target.templateProblem)
    return t('updates.skips.noTemplate', {
      template: form.template,
      reason: target.templateProblem,
    });
  const questions = listQuestions(target);
  if (
    questions.some(
      question =>
        question.movesData && answers[toQuestionKey(question)] === 'platform',
    )
  )
    return t('updates.skips.movesData');
  const open = questions
    .filter(question => !answers[toQuestionKey(question)])
    .map(({ name }) => name);
  return open.length > 0
    ? t('updates.skips.unanswered', { names: [...new Set(open)].join(', ') })
    : undefined;
}

/** Decides which targets to update. A pipeline waits for its environment, which has the Secrets and rules that it needs. */
export function planUpdates(
  t: Text,
  { targets, oldTemplates }: LoadedTargets,
  answers: ValueAnswers,
): Update[] {
  const reasons = new Map(
    targets.map(target => [
      target.key,
      findSkipReason(t, target, oldTemplates, answers),
    ]),
  );
  const proposed = new Set(
    targets.filter(({ form }) => form?.pullRequest).map(({ key }) => key),
  );
  return targets.map(target => {
    const environment = toEnvironmentKey(target);
    const isWaiting =
      reasons.get(environment) ||
      (proposed.has(environment) && !proposed.has(target.key));
    const reason =
      reasons.get(target.key) ??
      (isWaiting ? t('updates.skips.environment') : undefined);
    return { ...target, state: reason ? 'skipped' : 'ready', reason };
  });
}

/** Each question once, with the environments that have its value. Answering helps none that needs its own review. */
export function groupQuestions(
  targets: readonly Target[],
): Array<{ question: ValueQuestion; namespaces: string[] }> {
  const groups = new Map<
    string,
    { question: ValueQuestion; namespaces: string[] }
  >();
  for (const target of targets.filter(({ form }) => !form?.needsReview))
    for (const question of listQuestions(target)) {
      const group = groups.get(toQuestionKey(question)) ?? {
        question,
        namespaces: [],
      };
      group.namespaces.push(target.namespace);
      groups.set(toQuestionKey(question), group);
    }
  return [...groups.values()].sort(
    (a, b) => b.namespaces.length - a.namespaces.length,
  );
}

function formatChange(
  t: Text,
  reason: OutdatedReason,
  { pipeline }: Update,
): string {
  const { type, name = '' } = reason;
  if (type !== 'value') return t(`updates.changes.${type}`, { name });
  // With a namespace or an owner in them, these differ in every pipeline.
  const isPerPipeline = pipeline && ['labels', 'annotations'].includes(name);
  return formatOutdatedReason(t, isPerPipeline ? { type, name } : reason);
}

/** What the planned updates change, the most common first. */
export function listPlannedChanges(
  t: Text,
  updates: readonly Update[],
  answers: ValueAnswers,
): PlannedChange[] {
  const changes = new Map<string, Update[]>();
  for (const update of updates.filter(({ state }) => state === 'ready')) {
    const answered = listQuestions(update)
      .filter(question => answers[toQuestionKey(question)] === 'platform')
      .map(({ name, value, platformValue }): OutdatedReason => ({
        type: 'value',
        name,
        before: value,
        after: platformValue,
      }));
    const asked = listQuestions(update).map(({ name }) => name);
    const recorded = (update.form?.outdated ?? []).filter(
      ({ type, name = '' }) => type !== 'value' || !asked.includes(name),
    );
    for (const text of new Set(
      [...recorded, ...answered].map(reason => formatChange(t, reason, update)),
    ))
      changes.set(text, [...(changes.get(text) ?? []), update]);
  }
  return [...changes]
    .map(([text, affected]) => ({ text, updates: affected }))
    .sort((a, b) => b.updates.length - a.updates.length);
}

/** For example "3 environments and 1 pipeline". */
export function countTargets(t: Text, targets: readonly Target[]): string {
  const pipelines = targets.filter(({ pipeline }) => pipeline).length;
  const first = t('updates.environments', {
    count: targets.length - pipelines,
  });
  const second = t('updates.pipelines', { count: pipelines });
  if (pipelines === 0) return first;
  return pipelines === targets.length
    ? second
    : t('updates.and', { first, second });
}
