import Alert from '@material-ui/lab/Alert';
import AlertTitle from '@material-ui/lab/AlertTitle';
import { useText } from '../shared/hooks/useText';

/** Lists the parts of a policy that have no effect. */
export const PolicyWarnings = (props: {
  warnings?: readonly string[];
  className: string;
}) => {
  const { warnings = [], className } = props;
  const t = useText();
  if (warnings.length === 0) return null;
  return (
    <Alert severity="warning" className={className}>
      <AlertTitle>{t('policy.warnings')}</AlertTitle>
      <ul style={{ margin: 0, paddingLeft: 16, overflowWrap: 'anywhere' }}>
        {warnings.map(warning => (
          <li key={warning}>{warning}</li>
        ))}
      </ul>
    </Alert>
  );
};
