import type { Text } from '../../shared/hooks/useText';

/** The messages of these shipped rules name their limit already. */
const NAME_THEIR_LIMIT = [
  'confidence-low',
  'action-confidence-low',
  'destructive-action',
];

/** What the policy would allow. Empty if the reason does not say, or if its message says it too. */
export function sayWouldPass(
  t: Text,
  { code, wouldPass }: { code: string; wouldPass?: string },
): string {
  return wouldPass && !NAME_THEIR_LIMIT.includes(code)
    ? t('gate.verdict.wouldPass', { text: wouldPass })
    : '';
}
