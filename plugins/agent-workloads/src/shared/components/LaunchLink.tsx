import { useId } from 'react';
import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import { useMayLaunch } from '../hooks/useMayLaunch';
import { ButtonLink } from './ButtonLink';
import { useText } from '../hooks/useText';

const useStyles = makeStyles(theme => ({
  refused: {
    display: 'flex',
    alignItems: 'center',
    flexWrap: 'wrap',
    gap: theme.spacing(1.5),
    color: theme.palette.text.secondary,
  },
}));

/** A link to the launch page, or the reason why the user can't launch. */
export const LaunchLink = (props: {
  to: string;
  /** Where the user wants to launch. Default: anywhere. */
  place?: { cluster: string; namespace: string };
}) => {
  const { to, place } = props;
  const t = useText();
  const classes = useStyles();
  const reason = useId();
  if (useMayLaunch(place)) {
    return (
      <ButtonLink to={to} variant="contained" color="primary">
        {t('list.launch')}
      </ButtonLink>
    );
  }
  return (
    <div className={classes.refused}>
      <span id={reason}>
        {place
          ? t('launch.refused.here', { namespace: place.namespace })
          : t('launch.refused.short')}
      </span>
      <Button disabled variant="contained" aria-describedby={reason}>
        {t('list.launch')}
      </Button>
    </div>
  );
};
