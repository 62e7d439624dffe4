import type { Gap } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Text } from '../hooks/useText';

const MAX_PLACES = 6;

/** Names the first few clusters and namespaces that the backend can't read. */
export function formatGapPlaces(t: Text, gaps: readonly Gap[]): string {
  const places = gaps
    .slice(0, MAX_PLACES)
    .map(({ cluster, namespace }) => namespace ?? cluster)
    .join(', ');
  return gaps.length > MAX_PLACES
    ? t('common.otherPlaces', { places })
    : places;
}
