import Chip from '@material-ui/core/Chip';
import { useText } from '../shared/hooks/useText';

/** As high as a line of text, so that the text does not move when the number comes. */
const STYLE = { height: 18, margin: 0, verticalAlign: 'middle' };

/** A number beside a link to the approvals. Nothing if no gate waits for the user. */
export const WaitingCount = ({ count = 0 }: { count?: number }) => {
  const t = useText();
  return count > 0 ? (
    <Chip
      component="span"
      size="small"
      style={STYLE}
      label={count > 99 ? '99+' : count}
      title={t('approvals.waiting', { count })}
    />
  ) : null;
};
