import { makeStyles } from '@material-ui/core/styles';
import Alert from '@material-ui/lab/Alert';
import AlertTitle from '@material-ui/lab/AlertTitle';
import { RefText } from '../shared/components/RefText';
import { useText } from '../shared/hooks/useText';

const useStyles = makeStyles(theme => ({
  // A command in a message has its own line.
  list: { margin: 0, paddingLeft: theme.spacing(2.5), whiteSpace: 'pre-line' },
}));

const KINDS = [
  ['problems', 'error'],
  ['warnings', 'warning'],
] as const;

/** Problems block a launch. Warnings don't. */
export const LaunchNotices = (props: {
  problems: readonly string[];
  warnings: readonly string[];
}) => {
  const t = useText();
  const classes = useStyles();
  return KINDS.filter(([kind]) => props[kind].length > 0).map(
    ([kind, severity]) => (
      <Alert key={kind} severity={severity}>
        <AlertTitle>{t(`launch.dryRun.${kind}`)}</AlertTitle>
        <ul className={classes.list}>
          {[...new Set(props[kind])].map(message => (
            <li key={message}>
              <RefText text={message} />
            </li>
          ))}
        </ul>
      </Alert>
    ),
  );
};
