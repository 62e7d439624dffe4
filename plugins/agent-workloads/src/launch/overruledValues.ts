import type {
  LaunchPreview,
  LaunchRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** A value of the form that does not count. */
export type OverruledValue =
  | {
      field: 'autoApproveThreshold' | 'requiredApprovals';
      given: string;
      counts: string;
    }
  | { field: 'mode' | 'opaPolicy' | 'onTimeout' };

/** The values that the floor of the pipeline or of the portal has replaced in the terms. */
export function overruledValues(
  {
    autoApproveThreshold,
    opaPolicy,
    approval = {},
  }: Pick<LaunchRequest, 'autoApproveThreshold' | 'opaPolicy' | 'approval'>,
  terms: LaunchPreview['terms'],
): OverruledValue[] {
  const numbers = [
    ['autoApproveThreshold', autoApproveThreshold, terms.threshold],
    ['requiredApprovals', approval.requiredApprovals, terms.requiredApprovals],
  ] as const;
  const choices = [
    ['mode', approval.mode, terms.mode],
    ['opaPolicy', opaPolicy, terms.opaPolicy],
    ['onTimeout', approval.onTimeout, terms.onTimeout],
  ] as const;
  return [
    ...numbers
      .filter(
        ([, given, counts]) =>
          given !== undefined && Number(given) < Number(counts),
      )
      .map(([field, given, counts]) => ({
        field,
        given: String(given),
        counts: String(counts),
      })),
    ...choices
      .filter(([, given, counts]) => given !== undefined && given !== counts)
      .map(([field]) => ({ field })),
  ];
}
