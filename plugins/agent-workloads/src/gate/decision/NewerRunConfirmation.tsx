import Checkbox from '@material-ui/core/Checkbox';
import FormControlLabel from '@material-ui/core/FormControlLabel';
import { Notice } from '../../shared/components/Notice';
import { useText } from '../../shared/hooks/useText';
import type { NewerRunCheck } from './useNewerRunCheck';

/** Asks for a confirmation, because an older run can undo what a newer one did. */
export const NewerRunConfirmation = ({ check }: { check: NewerRunCheck }) => {
  const t = useText();
  const orders = check.passedRuns.map(({ order }) => order);
  if (orders.length === 0) return null;
  const count = orders.filter(order => !order).length;
  const otherRisk = orders.includes('SameSecond')
    ? t('gate.newer.sameSecondRisk')
    : t('gate.newer.olderRisk');
  const gateRisk = count > 0 ? t('gate.newer.risk', { count }) : otherRisk;
  const isAtGate = check.passedRuns.every(({ state }) => state !== 'Started');
  return (
    <Notice severity="warning">
      <div>{isAtGate ? gateRisk : t('gate.newer.startedRisk')}</div>
      <FormControlLabel
        control={
          <Checkbox
            color="primary"
            checked={check.isConfirmed}
            onChange={(_, checked) => check.onConfirm(checked)}
          />
        }
        label={t(count > 0 ? 'gate.newer.confirm' : 'gate.newer.confirmAny')}
      />
    </Notice>
  );
};
