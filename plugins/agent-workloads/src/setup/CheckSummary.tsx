import type { SetupLine } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { StatusLabel } from '../shared/components/StatusLabel';
import { useText } from '../shared/hooks/useText';

/** How many checks found something, in words. */
export function CheckSummary({ lines }: { lines: readonly SetupLine[] }) {
  const t = useText();
  const unchecked = lines.filter(line => line.unchecked).length;
  const count = lines.filter(({ healthy }) => !healthy).length - unchecked;
  const warnings = lines.filter(line => line.warning).length;
  return (
    <>
      {count > 0 && (
        <StatusLabel tone="failed">
          {t('setup.problems', { count })}
        </StatusLabel>
      )}
      {unchecked > 0 && (
        <StatusLabel tone="idle">
          {t('setup.unchecked', { count: unchecked })}
        </StatusLabel>
      )}
      {warnings > 0 && (
        <StatusLabel tone="blocked">
          {t('setup.warnings', { count: warnings })}
        </StatusLabel>
      )}
      {count + unchecked + warnings === 0 && (
        <StatusLabel tone="ok">{t('setup.fine')}</StatusLabel>
      )}
    </>
  );
}
