import {
  isFinalPhase,
  isRequestId,
  LOG_WAIT_MINUTES,
  type WorkloadSummary,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Muted } from '../shared/components/Muted';
import { Notice } from '../shared/components/Notice';
import { useText } from '../shared/hooks/useText';
import type { ControlAction } from './controlActions';
import { useDeletionLoss } from './useDeletionLoss';

/** Each check is a request. */
const MAX_CHECKED = 25;

const mayHaveApproval = ({ name, state, gateOutcome }: WorkloadSummary) =>
  isRequestId(name) &&
  !gateOutcome &&
  (state === 'Completed' || state === 'Running');

type Props = {
  runs: readonly WorkloadSummary[];
  getName(run: WorkloadSummary): string;
};

/** Says which logs and files an action loses, or may lose. */
export const LossWarnings = ({
  action,
  runs,
  getName,
}: Props & { action: ControlAction }) => {
  const t = useText();
  // Deleting an outside run leaves its Workflow and pods.
  const launched = runs.filter(run => !run.external);
  if (action === 'delete')
    return <DeletionLoss runs={launched} getName={getName} />;
  const mayKill =
    (action === 'stop' || action === 'terminate') &&
    launched.some(run => !run.connection && run.phase === 'Running');
  return mayKill ? <Muted>{t('control.loss.killed')}</Muted> : null;
};

function DeletionLoss({ runs, getName }: Props) {
  const t = useText();
  const { data } = useDeletionLoss(runs.slice(0, MAX_CHECKED));
  if (!data) return <Muted>{t('control.loss.loading')}</Muted>;
  const items = data.flatMap(({ run, dataLoss = [t('control.loss.failed')] }) =>
    dataLoss.map(text => (runs.length > 1 ? `${getName(run)}: ${text}` : text)),
  );
  if (runs.some(mayHaveApproval)) items.push(t('control.loss.revokes'));
  if (runs.length > MAX_CHECKED)
    items.push(t('control.loss.limit', { number: String(MAX_CHECKED) }));
  return (
    <>
      {runs.some(
        ({ phase }) => phase !== 'Pending' && !isFinalPhase(phase),
      ) && (
        <div>
          {t('control.loss.wait', { minutes: String(LOG_WAIT_MINUTES) })}
        </div>
      )}
      {items.length > 1 && <Notice severity="warning" items={items} />}
      {items.length === 1 && <Notice severity="warning">{items[0]}</Notice>}
    </>
  );
}
