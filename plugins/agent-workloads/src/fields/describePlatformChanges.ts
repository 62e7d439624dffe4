import type {
  OutdatedReason,
  TemplateForm,
  ValueQuestion,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { formatOutdatedReason } from '../shared/format/outdated';
import type { Text } from '../shared/hooks/useText';
import type { Answers } from './listChanges';

/** What a form takes from the platform besides its answers, and which doubtful values it keeps. */
export function describePlatformChanges(
  t: Text,
  { outdated = [], questions = [] }: TemplateForm,
  answers: Answers,
): { changes: string[]; followed: ValueQuestion[]; warnings: string[] } {
  const isIn =
    (ids: unknown) =>
    ({ id }: ValueQuestion) =>
      Array.isArray(ids) && ids.includes(id);
  const followed = questions.filter(isIn(answers.platformValues));
  const kept = questions.filter(isIn(answers.teamValues));
  const open = questions.filter(
    question => ![...followed, ...kept].includes(question),
  );
  const reasons: OutdatedReason[] = [
    ...outdated.filter(
      ({ type, name }) =>
        type === 'secret' ||
        (type === 'value' && !questions.some(each => each.name === name)),
    ),
    ...followed.map(({ name, value, platformValue }) => ({
      type: 'value' as const,
      name,
      before: value,
      after: platformValue,
    })),
  ];
  const warn = (key: 'kept' | 'open', some: ValueQuestion[]) =>
    some.length > 0
      ? [
          t(`updates.questions.${key}`, {
            values: some
              .map(({ name, value }) => `${name} (${value})`)
              .join(', '),
          }),
        ]
      : [];
  return {
    changes: reasons.map(reason => formatOutdatedReason(t, reason)),
    followed,
    warnings: [...warn('kept', kept), ...warn('open', open)],
  };
}
