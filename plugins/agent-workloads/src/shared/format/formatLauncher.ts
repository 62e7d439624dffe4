import type { Text } from '../hooks/useText';

/** In a list of launchers, every signed-in user. */
export const EVERYBODY = '*';

/** An entry of a list of launchers, as text for `RefText`. */
export function formatLauncher(t: Text, subject: string): string {
  if (subject === EVERYBODY) return t('pipelines.launchers.everybody');
  return /^(user|group):/i.test(subject)
    ? subject
    : t('pipelines.launchers.service', { subject });
}
