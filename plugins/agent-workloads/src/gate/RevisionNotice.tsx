import type { GateView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Notice } from '../shared/components/Notice';
import { RefText } from '../shared/components/RefText';
import { useText } from '../shared/hooks/useText';

/** Says what changed while the gate waited, so that it asked again. */
export const RevisionNotice = ({ gate }: { gate: GateView }) => {
  const { revision, state } = gate;
  const t = useText();
  if (!revision) return null;
  return (
    <Notice
      severity={state === 'Waiting' ? 'warning' : 'info'}
      title={t('gate.revision.title')}
      items={revision.changes.map(text => (
        <RefText text={text} />
      ))}
      gutterBottom
    >
      <RefText text={t('gate.revision.text', { at: revision.at })} />
    </Notice>
  );
};
