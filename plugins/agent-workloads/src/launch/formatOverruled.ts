import type {
  LaunchPreview,
  LaunchRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Text } from '../shared/hooks/useText';

/** A warning for each value of the form that the pipeline or the backend replaces with a stricter one. */
export function formatOverruled(
  t: Text,
  { autoApproveThreshold, opaPolicy, approval = {} }: LaunchRequest,
  terms: LaunchPreview['terms'],
): string[] {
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
    ...numbers.flatMap(([field, given, applied]) =>
      given !== undefined &&
      Number(String(given).replace(',', '.')) < Number(applied)
        ? { field, given: String(given), applied: String(applied) }
        : [],
    ),
    ...choices.flatMap(([field, given, applied]) =>
      given && applied && given !== applied
        ? {
            field,
            given: t(`launch.choice.${given}`),
            applied: t(`launch.choice.${applied}`),
          }
        : [],
    ),
  ].map(({ field, given, applied }) =>
    t('launch.dryRun.overruled', {
      label: t(`launch.field.${field}.title`),
      given,
      applied,
    }),
  );
}
