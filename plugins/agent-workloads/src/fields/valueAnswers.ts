import type { ValueQuestion } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** Whose value it is, by the key of each answered question. */
export type ValueAnswers = Readonly<
  Partial<Record<string, 'platform' | 'team'>>
>;

/** Environments share an answer only if it has the same effect in each. */
export const toQuestionKey = ({
  name,
  value,
  platformValue,
}: ValueQuestion): string => JSON.stringify([name, value, platformValue]);

/** The answers to an environment's questions, as parameters of its template. */
export function splitAnswers(
  questions: readonly ValueQuestion[],
  answers: ValueAnswers,
): { platformValues?: string[]; teamValues?: string[] } {
  const [platformValues = [], teamValues = []] = ['platform', 'team'].map(
    answer =>
      questions
        .filter(question => answers[toQuestionKey(question)] === answer)
        .map(({ id }) => id),
  );
  return {
    ...(platformValues.length > 0 && { platformValues }),
    ...(teamValues.length > 0 && { teamValues }),
  };
}
