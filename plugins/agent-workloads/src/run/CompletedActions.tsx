import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getActionOutcomes } from '../gate/outcome/results';
import { useApprovedGates } from '../gate/outcome/useApprovedGates';
import {
  getParameterView,
  pairParameters,
  isChanged,
  stringifyValue,
} from '../gate/proposal/parameters';
import { Notice } from '../shared/components/Notice';
import { useText } from '../shared/hooks/useText';
import { useResults } from '../shared/hooks/useWorkload';

const MAX_NAMED = 5;

/** What the last attempt did. The next one does not repeat it. */
export const CompletedActions = ({
  workload,
}: {
  workload: WorkloadDetail;
}) => {
  const { attempt } = workload;
  const t = useText();
  const results = useResults(workload, attempt).data;
  const approval = useApprovedGates(workload);
  if (!results || (approval.data === undefined && !approval.error)) return null;
  const done = results.flatMap(one => one.done).filter(({ ok }) => ok);
  const ids = [...new Set(done.map(({ id }) => id))];
  const outcomes = getActionOutcomes(approval.data ?? null, results);
  const hasUnreported =
    approval.error !== null ||
    outcomes.some(({ state }) => state === 'notReported');
  const isUnclear =
    results.some(({ problem }) => problem) ||
    (workload.phase === 'Failed' && hasUnreported);
  const describe = (id: string) => {
    const {
      title = id,
      proposed,
      runs,
    } = outcomes.find(each => each.id === id) ?? {};
    // The agent's title can name the values from before an edit.
    const shown = getParameterView(proposed ?? {});
    const changes = pairParameters(
      shown.select(proposed?.parameters),
      shown.select((runs ?? proposed)?.parameters),
    )
      .filter(isChanged)
      .map(({ name, after }) => `${name} ${stringifyValue(after)}`)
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
