import { Link } from '@backstage/core-components';
import type { GetNotificationsResponse } from '@backstage/plugin-notifications';
import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';

const useStyles = makeStyles(theme => ({
  item: {
    padding: theme.spacing(1.5, 0),
    borderBottom: `1px solid ${theme.palette.divider}`,
    overflowWrap: 'anywhere',
  },
  title: {
    display: 'block',
    padding: theme.spacing(0.5, 0),
    fontSize: '1rem',
    fontWeight: 600,
  },
  text: { whiteSpace: 'pre-line' },
  foot: {
    display: 'flex',
    alignItems: 'center',
    justifyContent: 'space-between',
  },
}));

/** One notification. Who follows its link has read it. */
export const NotificationItem = (props: {
  notification: GetNotificationsResponse['notifications'][number];
  onRead(): void;
}) => {
  const { payload, read, created, updated } = props.notification;
  const { title, description, link } = payload;
  const classes = useStyles();
  return (
    <li className={classes.item}>
      {link ? (
        <Link to={link} className={classes.title} onClick={props.onRead}>
          {title}
        </Link>
      ) : (
        <span className={classes.title}>{title}</span>
      )}
      <Typography variant="body2" dir="auto" className={classes.text}>
        {description}
      </Typography>
      <div className={classes.foot}>
        <Typography variant="caption" color="textSecondary">
          {new Date(updated ?? created).toLocaleString(undefined, {
            dateStyle: 'medium',
            timeStyle: 'short',
          })}
        </Typography>
        {!read && (
          <Button size="small" color="primary" onClick={props.onRead}>
            Mark as read
          </Button>
        )}
      </div>
    </li>
  );
};
