import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { outcomesOf } from '../gate/outcome/results';
import { useApproved } from '../gate/outcome/useApproved';
import {
  shownPart,
  pairsOf,
  isChanged,
  valueText,
} from '../gate/proposal/parameters';
import { Notice } from '../shared/components/Notice';
import { useText } from '../shared/hooks/useText';
import { useResults } from '../shared/hooks/useWorkload';

const MAX_NAMED = 5;

/** What the last attempt did. The next one does not repeat it. */
export const DoneAlready = ({ workload }: { workload: WorkloadDetail }) => {
  const { attempt } = workload;
  const t = useText();
  const results = useResults(workload, attempt).data;
  const approval = useApproved(workload);
  if (!results || (approval.data === undefined && !approval.error)) return null;
  const done = results.flatMap(one => one.done).filter(({ ok }) => ok);
  const ids = [...new Set(done.map(({ id }) => id))];
  const outcomes = outcomesOf(approval.data ?? null, results);
  const isSilent =
    approval.error !== null ||
    outcomes.some(({ state }) => state === 'notReported');
  const isUnclear =
    results.some(({ problem }) => problem) ||
    (workload.phase === 'Failed' && isSilent);
  const describe = (id: string) => {
    const {
      title = id,
      proposed,
      runs,
    } = outcomes.find(each => each.id === id) ?? {};
    // The agent's title can name the values from before an edit.
    const shown = shownPart(proposed ?? {});
    const changes = pairsOf(
      shown.of(proposed?.parameters),
      shown.of((runs ?? proposed)?.parameters),
    )
      .filter(isChanged)
      .map(({ name, after }) => `${name} ${valueText(after)}`)
      .join(', ');
    return changes ? t('control.edited', { title, changes }) : title;
  };
  const named = ids.slice(0, MAX_NAMED).map(describe).join('; ');
  return (
    <>
      {ids.length > 0 && (
        <div style={{ overflowWrap: 'anywhere' }}>
          {t('control.done', {
            count: ids.length,
            attempt: String(attempt),
            actions: ids.length > MAX_NAMED ? `${named}; …` : named,
          })}
        </div>
      )}
      {isUnclear && (
        <Notice severity="warning">
          {t('control.unclear', { attempt: String(attempt) })}
        </Notice>
      )}
    </>
  );
};
