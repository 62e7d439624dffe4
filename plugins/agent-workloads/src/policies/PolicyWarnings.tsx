import Button from '@material-ui/core/Button';
import { Notice } from '../shared/components/Notice';
import { useText } from '../shared/hooks/useText';
import { parseErrorPosition, type SourcePosition } from './policyProblem';

/** What fails or has no effect in a policy, with a way to each line that is named. */
export const PolicyWarnings = (props: {
  warnings?: readonly string[];
  onShow(position: SourcePosition): void;
}) => {
  const { warnings = [], onShow } = props;
  const t = useText();
  if (warnings.length === 0) return null;
  const items = warnings.map(warning => {
    const position = parseErrorPosition(warning);
    return position ? (
      <>
        {warning}{' '}
        <Button color="inherit" size="small" onClick={() => onShow(position)}>
          {t('policy.trial.show', { line: String(position.line) })}
        </Button>
      </>
    ) : (
      warning
    );
  });
  return (
    <Notice
      severity="warning"
      title={t('policy.warnings')}
      items={items}
      gutterBottom
    />
  );
};
