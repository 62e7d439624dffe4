import type { EmergencyStop } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Text } from '../shared/hooks/useText';

export function formatScope(t: Text, { scope }: EmergencyStop): string {
  const { cluster = '', namespace, pipeline } = scope;
  if (!namespace) return t('stop.scope.everything');
  return pipeline
    ? t('stop.scope.pipeline', { cluster, namespace, pipeline })
    : t('stop.scope.environment', { cluster, namespace });
}
