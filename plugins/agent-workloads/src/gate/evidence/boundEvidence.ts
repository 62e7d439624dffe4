import type { ProposedAction } from '@agent-workloads/backstage-plugin-agent-workloads-common';

type Action = Pick<ProposedAction, 'evidence' | 'parameters'>;
export type BoundEvidence = NonNullable<ProposedAction['evidence']>;

export const listFailedChecks = (
  actions: readonly Action[],
): Array<NonNullable<BoundEvidence['failedCheck']>> =>
  actions.flatMap(({ evidence }) => evidence?.failedCheck ?? []);

/** A summary names a failed check for readers who get nothing else. The gate has a banner for it. */
export const omitFailedChecks = (
  summary: string,
  actions: readonly Action[],
): string =>
  summary
    .split(/(?<=\. )/)
    .filter(
      sentence =>
        !listFailedChecks(actions).some(
          ({ message }) => message === sentence.trim(),
        ),
    )
    .join('')
    .trimEnd();

export const listWarnings = (actions: readonly Action[]): string[] => [
  ...new Set(actions.flatMap(({ evidence }) => evidence?.warnings ?? [])),
];

/** False if another attempt would propose the same, whatever the approver writes. */
export const readsFeedback = (actions: readonly Action[]): boolean =>
  actions.length === 0 ||
  actions.some(({ evidence }) => !evidence?.ignoresFeedback);

/** Beside a file to review, hashes, empty texts and a repeated check result only distract. They are under "Rules and details". */
export const listDetailParameters = ({
  evidence,
  parameters = {},
}: Action): string[] =>
  Object.entries(evidence ? parameters : {})
    .filter(
      ([name, value]) =>
        typeof value === 'string' &&
        (/^([0-9a-f]{40}|[0-9a-f]{64}|)$/.test(value) ||
          (name === 'check' && evidence?.failedCheck?.message.includes(value))),
    )
    .map(([name]) => name);
