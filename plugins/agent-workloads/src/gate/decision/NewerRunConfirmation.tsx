import Checkbox from '@material-ui/core/Checkbox';
import FormControlLabel from '@material-ui/core/FormControlLabel';
import { Notice } from '../../shared/components/Notice';
import { useText } from '../../shared/hooks/useText';
import type { NewerRunCheck } from './useNewerRunCheck';

/** Asks for a confirmation, because an older run can undo what a newer one did. */
export const NewerRunConfirmation = ({ check }: { check: NewerRunCheck }) => {
  const t = useText();
  if (check.passedCount === 0) return null;
  return (
    <Notice severity="warning">
      <div>{t('gate.newer.risk', { count: check.passedCount })}</div>
      <FormControlLabel
        control={
          <Checkbox
            color="primary"
            checked={check.isConfirmed}
            onChange={(_, checked) => check.onConfirm(checked)}
          />
        }
        label={t('gate.newer.confirm')}
      />
    </Notice>
  );
};
