import type { Gap } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Notice } from '../shared/components/Notice';
import { formatGapPlaces } from '../shared/format/formatGapPlaces';
import { useText } from '../shared/hooks/useText';

/** One mistake can affect many namespaces, and a card has no room for all their reasons. */
export function IncompleteNotice({ gaps }: { gaps: readonly Gap[] }) {
  const t = useText();
  return (
    <Notice severity="warning">
      {t('entity.incomplete', { places: formatGapPlaces(t, gaps) })}
    </Notice>
  );
}
