import { ContextPart } from '../gate/context/ContextPart';
import { AfterReject } from '../gate/context/NextSteps';
import {
  getRejectionUnderStop,
  type SuspendDetails,
} from '../gate/context/plainGate';
import { ListSkeleton } from '../list/ListRow';
import { Await } from '../shared/components/Await';
import { ConfirmDialog } from '../shared/components/ConfirmDialog';
import { DividedList } from '../shared/components/DividedList';
import { Notice } from '../shared/components/Notice';
import { useText } from '../shared/hooks/useText';
import { useActiveStops } from '../stop/useStops';
import type { ChosenGate } from './approvable';
import { useCurrentGates, useWaitingNodes } from './useGates';
import { ValueFacts } from '../list/ValueFacts';

/** Shows what rejecting each gate starts, such as a rollback. */
export const RejectDialog = (props: {
  gates: readonly ChosenGate[];
  onConfirm(gates: readonly ChosenGate[]): Promise<void>;
  onClose(): void;
}) => {
  const t = useText();
  const query = useCurrentGates(props.gates);
  const count = props.gates.length;
  return (
    <ConfirmDialog
      title={t('approvals.rejectTitle', { count })}
      action={t('approvals.reject', { count })}
      disabled={!query.data}
      onConfirm={() => props.onConfirm(query.data ?? [])}
      onClose={props.onClose}
    >
      <Await
        query={query}
        errorTitle={t('approvals.failed')}
        skeleton={<ListSkeleton />}
      >
        {gates => (
          // Focusable, so that a keyboard can scroll it.
          <DividedList tabIndex={0}>
            {gates.map((gate, index) => (
              <Rejection key={index} {...gate} />
            ))}
          </DividedList>
        )}
      </Await>
    </ConfirmDialog>
  );
};

function Rejection(props: ChosenGate & { suspend?: SuspendDetails }) {
  const { label, workload, values, suspend } = props;
  const t = useText();
  const isStopped = useActiveStops(workload).length > 0;
  return (
    <li style={{ display: 'grid', gap: 8, overflowWrap: 'anywhere' }}>
      <div>
        <strong>{label}</strong>
        <div>
          <ValueFacts values={values} />
        </div>
      </div>
      <ContextPart title={t('gate.next.reject')}>
        {suspend?.next ? (
          <AfterReject next={suspend.next} beforeStart={suspend.beforeStart} />
        ) : (
          t(workload.connection ? 'approvals.rejectUnknown' : 'gate.next.stops')
        )}
      </ContextPart>
      {isStopped && workload.connection && <StopNotice {...props} />}
    </li>
  );
}

/** Under an emergency stop, the controller goes by the graph's prediction, which can have more steps than the gate's. */
function StopNotice({ workload, gate }: ChosenGate) {
  const t = useText();
  const node = useWaitingNodes(workload)?.find(({ id }) => id === gate.nodeId);
  return (
    <Notice severity="warning">
      {t('stop.connectedGate')}{' '}
      {t(`stop.reject.${getRejectionUnderStop(node?.suspend)}`)}
    </Notice>
  );
}
