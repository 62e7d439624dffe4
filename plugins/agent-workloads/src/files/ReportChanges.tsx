import { useMemo } from 'react';
import { Notice } from '../shared/components/Notice';
import { useText } from '../shared/hooks/useText';
import { compareReports } from './compareReports';

/** The differences between two reports, as plain text. */
export const ReportChanges = (props: { before: string; after: string }) => {
  const { before, after } = props;
  const t = useText();
  const changes = useMemo(() => compareReports(before, after), [before, after]);
  if (!changes?.length) {
    return (
      <Notice severity="info">
        {changes
          ? t('workload.artifacts.unchanged')
          : t('workload.artifacts.incomparable')}
      </Notice>
    );
  }
  return (
    <ul style={{ margin: 0, overflowWrap: 'anywhere' }}>
      {changes.map((change, at) => (
        <li key={at} dir="auto">
          {change.cell && `${change.cell}: `}
          {change.before && <del>{change.before}</del>}{' '}
          {change.after && <strong>{change.after}</strong>}
        </li>
      ))}
    </ul>
  );
};
