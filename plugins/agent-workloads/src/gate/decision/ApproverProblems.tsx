import { makeStyles } from '@material-ui/core/styles';
import Alert from '@material-ui/lab/Alert';
import AlertTitle from '@material-ui/lab/AlertTitle';
import { RefText } from '../../shared/components/RefText';
import { useText } from '../../shared/hooks/useText';

const useStyles = makeStyles(theme => ({
  alert: { marginBottom: theme.spacing(2) },
  list: { margin: 0, paddingLeft: theme.spacing(2.5) },
}));

/** Problems that may keep a gate from an approval. Renders nothing if there are none. */
export const ApproverProblems = ({ problems }: { problems?: string[] }) => {
  const t = useText();
  const classes = useStyles();
  if (!problems?.length) {
    return null;
  }
  return (
    <Alert severity="warning" className={classes.alert}>
      <AlertTitle>{t('launch.terms.approverProblems')}</AlertTitle>
      <ul className={classes.list}>
        {problems.map(problem => (
          <li key={problem}>
            <RefText text={problem} />
          </li>
        ))}
      </ul>
    </Alert>
  );
};
