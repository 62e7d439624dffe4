import type { ProposedAction } from '@agent-workloads/backstage-plugin-agent-workloads-common';

type Action = Pick<ProposedAction, 'evidence' | 'parameters'>;
export type BoundEvidence = NonNullable<ProposedAction['evidence']>;

export const listFailedChecks = (
  actions: readonly Action[],
): Array<NonNullable<BoundEvidence['failedCheck']>> =>
  actions.flatMap(({ evidence }) => evidence?.failedCheck ?? []);

/** False if another attempt would propose the same, whatever the approver writes. */
export const readsFeedback = (actions: readonly Action[]): boolean =>
  actions.length === 0 ||
  actions.some(({ evidence }) => !evidence?.ignoresFeedback);

/** Beside a file to review, hashes and empty texts only distract. They are under "Rules and details". */
export const listDetailParameters = ({
  evidence,
  parameters = {},
}: Action): string[] =>
  Object.entries(evidence ? parameters : {})
    .filter(
      ([, value]) =>
        typeof value === 'string' &&
        /^([0-9a-f]{40}|[0-9a-f]{64}|)$/.test(value),
    )
    .map(([name]) => name);
